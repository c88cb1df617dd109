import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { eventReach } from '../../../src/log/embedded/eventClue';
import { ForeignDocumentHover } from '../../../src/vscode/hovers/foreignDocumentHover';
import { auditLog, auditText, hostileNames, loginOf, someTimeUsecs } from '../auditTexts';
import {
  activateExtension,
  closeEditors,
  writeAndOpen,
  resetSettings,
  setSetting,
  until,
} from '../openDocuments';
import { hoverAt, hoverOn, liveMarkup } from './hovers';

const refusal = auditText({
  response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
}).replaceAll(' : ', '\t\t: ');
const keyExport = auditText({
  sequence: 9,
  opcode: { name: 'CN_WRAP_KEY', code: 0x1a },
  details: { kind: 'keys', secret: 262_152, public: 0 },
});
const earlier = auditText({ usecs: someTimeUsecs - 1n });
const header = 'Mar 12 04:12:08 fwd app: ';
const json = (text: string): string => JSON.stringify(text).slice(1, -1);
const page = (...messages: string[]): string =>
  JSON.stringify({ events: messages.map((message) => ({ timestamp: 1, message })) }, undefined, 4);

describe('a hover on an event in another kind of document', () => {
  before(activateExtension);
  afterEach(async () => {
    await closeEditors();
    await resetSettings();
  });

  for (const [name, language, text, encode] of [
    ['a.json', 'json', page(refusal), json],
    ['a.jsonl', 'jsonl', `${JSON.stringify({ message: refusal })}\n`, json],
    ['a.py', 'python', `event = "${json(refusal)}"\n`, json],
    ['grep.hsmaudit', 'cloudhsm-audit', refusal.replace(/^/gm, '12:'), String],
    ['syslog.hsmaudit', 'cloudhsm-audit', refusal.replace(/^/gm, header), String],
    ['escaped.hsmaudit', 'cloudhsm-audit', header + json(refusal), json],
    [
      'columns.hsmaudit',
      'cloudhsm-audit',
      `\n${refusal}\t1773285127140\thsm-abcdefghij2\n`,
      String,
    ],
    [
      'mixed.hsmaudit',
      'cloudhsm-audit',
      `\n${auditLog(earlier, earlier)}${refusal.replace(/^/gm, header)}`,
      String,
    ],
    ['json.log', 'log', page(refusal), json],
    ['a.csv', 'plaintext', `timestamp,message\n1773285127140,"${refusal}\n"\n`, String],
    [
      'a.md',
      'markdown',
      `${'\n'.repeat(2000)}~~~\n${refusal}\n~~~`.replaceAll('\n', '\r\n'),
      String,
    ],
  ] as const) {
    it(`has the same content and range in ${name} as in a raw log`, async () => {
      const raw = await writeAndOpen('embedded/raw.hsmaudit', auditLog(refusal));
      await until(
        'the raw log has hovers',
        async () => (await hoverAt(raw, new vscode.Position(0, 1))) !== undefined,
      );
      const document = await writeAndOpen(`embedded/${name}`, text);
      for (const line of refusal.split('\n').filter((one) => !one.startsWith('Session'))) {
        const hover = await hoverOn(document, encode(line));
        assert.equal(hover.markdown, (await hoverOn(raw, line)).markdown);
        assert.equal(document.getText(hover.range), encode(line));
      }
      assert.equal(await hoverAt(document, new vscode.Position(0, 1)), undefined);
      assert.equal(document.languageId, language);
    });
  }

  it('makes no claim about other events, such as gaps or inferred senders', async () => {
    const document = await writeAndOpen(
      'embedded/alone.jsonl',
      page(keyExport, auditText(), keyExport),
    );
    for (const word of ['Sequence No', 'Session Handle', 'CN_WRAP_KEY', '262152']) {
      const { visibleText } = await hoverOn(document, word);
      assert.doesNotMatch(visibleText, /missing|this log|other event|unknown|inferred/i);
    }
  });

  for (const [name, text] of [
    ['note.md', 'We saw `NAME` twice.'],
    ['alarm.yaml', `FilterPattern: '"NAME"'`],
    ['query.cwli', 'filter @message like /NAME/'],
    ['note.hsmaudit', 'Look for NAME below.'],
  ] as const) {
    it(`explains a known name in ${name}, and no other word`, async () => {
      const meanings = {
        CN_WRAP_KEY: /export/i,
        CN_MGMT_CMD: /management/i,
        CN_CRYPTO_USER: /crypto user/i,
        RET_USER_LOGIN_FAILURE: /password/i,
      };
      const lines = ['CN_NORTH_1', ...Object.keys(meanings)].map((one) =>
        text.replace('NAME', one),
      );
      const document = await writeAndOpen(`embedded/${name}`, lines.join('\n'));
      for (const [word, meaning] of Object.entries(meanings)) {
        const { visibleText, range } = await hoverOn(document, word);
        assert.match(visibleText, meaning);
        assert.equal(document.getText(range), word);
      }
      for (const column of [1, text.indexOf('NAME') + 1])
        assert.equal(await hoverAt(document, new vscode.Position(0, column)), undefined);
    });
  }

  it('shows hostile names as text', async () => {
    const document = await writeAndOpen(
      'embedded/names.jsonl',
      page(...hostileNames.map((name) => loginOf(name))),
    );
    for (const { index } of document.getText().matchAll(/User Name/g)) {
      const hover = await hoverAt(document, document.positionAt(index));
      assert.equal(hover && liveMarkup(hover.markdown), '');
    }
  });

  it('is turned off by cloudhsm.detectLogFiles', async () => {
    await setSetting('cloudhsm.detectLogFiles', false);
    const document = await writeAndOpen('embedded/off.md', refusal);
    assert.equal(await hoverAt(document, new vscode.Position(0, 1)), undefined);
  });

  it('passes a bounded piece of text to the decoder, and only near an event', async () => {
    const other = '{"Opcode":"ADD","Response":"zh_CN_Hans"},'.repeat(1000);
    const document = await writeAndOpen('embedded/long.jsonl', other + json(refusal) + other);
    const lengths: number[] = [];
    const hovers = new ForeignDocumentHover({ valueFor: () => true }, ({ text }) => {
      lengths.push(text.length);
      return Promise.resolve(undefined);
    });
    for (const at of [5, other.length, other.length * 2])
      await hovers.provideHover(document, document.positionAt(at));
    assert.deepEqual(lengths, [2 * eventReach]);
  });
});
