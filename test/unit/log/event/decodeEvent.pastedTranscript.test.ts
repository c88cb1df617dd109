import assert from 'node:assert/strict';
import { describeTextBefore } from '../../../../src/answers/decoded/decodedNote';
import { maskEventSecrets } from '../../../../src/log/event/decodeEvent';
import { formatEventMarkdown } from '../../../../src/log/export/markdown';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditLog, auditText, loginOf, someTimeUsecs } from '../../../extension/auditTexts';
import { recordLogs, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { emptyExplorer, linesOf, shownTexts } from '../../../fixtures/exploredCluster';
import { runCommand } from '../../cli/fakeIo';

const transcript = [
  'Command:  loginHSM -u CU -s bob -p Sekret01',
  'Command:  loginHSM -u CU -s eve -p Sekret02',
  'aws-cloudhsm>loginHSM CO admin Sekret03',
  'Enter password: Sekret04',
  'loginHSM CO admin Sekret05:Sekret06',
  'setx n3fips_password bob:Sekret07',
  'aws-cloudhsm>\u001b[1mloginHSM\u001b[0m CO admin Sekret08',
].join('\n');

const eventWithTranscript = (sequence: number): string =>
  `${auditText({
    sequence,
    usecs: someTimeUsecs + BigInt(sequence),
    opcode: { name: 'CN_CREATE_USER', code: 3 },
  })}\n${transcript}`;

describe('a transcript directly after an audit event', () => {
  it('is decoded with its passwords masked, and with spans that point to the original text', () => {
    const log = AuditLog.of(eventWithTranscript(0));
    const event = log.event(0);
    assert.doesNotMatch(formatEventMarkdown(event, { stream: undefined }), /Sekret/);
    const { value, valueSpan } = event.fields.find(({ label }) => label === 'Command')!;
    assert.equal(value, 'loginHSM -u CU -s bob -p ****');
    assert.equal(
      log.text.slice(valueSpan.offset, valueSpan.offset + valueSpan.length),
      'loginHSM -u CU -s bob -p Sekret01',
    );
    assert.equal(log.eventText(0), eventWithTranscript(0));
  });

  it('is masked in the text for display, where known fields stay as printed', () => {
    const event = loginOf('pin=1234');
    assert.equal(
      maskEventSecrets(`${event}\r\nHSM_PASSWORD=Sekret01\r\nNote : none`),
      `${event}\r\nHSM_PASSWORD=****\r\nNote : none`,
    );
  });

  it('is quoted by check without its password', async () => {
    const { stdout } = await runCommand(['check', 'a.log'], {
      'a.log': auditLog(eventWithTranscript(0), auditText({ sequence: 1 })),
    });
    assert.match(stdout, /loginHSM CO admin \*{4}/);
  });

  it('has the rest of a YAML block masked after the blank line that ends the event', async () => {
    const text = `${loginOf('bob')}\npassword: |\n  Sekret01\n\n  Sekret02\n  Sekret03\nuser: bob\n`;
    assert.match(
      describeTextBefore(AuditLog.of(text), 1) ?? '',
      /: \*{4}\\n {2}\*{4}\\nuser: bob$/,
    );
    for (const command of ['decode', 'check', 'state', 'audit']) {
      const { stdout, stderr } = await runCommand([command, 'a.log'], { 'a.log': text });
      assert.doesNotMatch(stdout + stderr, /Sekret/, command);
    }
  });

  it('is masked in the details of the explorer', () => {
    const model = emptyExplorer(smallCluster());
    const log = AuditLog.of(eventWithTranscript(0));
    atOnce(model.setLogs([{ ...recordLogs(smallCluster().events)[0]!, log, table: log.table }]));
    const [text = ''] = shownTexts(model);
    assert.match(text, /^Command: {2}loginHSM -u CU -s bob -p \*{4}$/m);
    assert.doesNotMatch(text, /Sekret/);
    const line = linesOf(model).findIndex(({ kind }) => kind === 'event');
    assert.equal(model.details(line)?.rawTitle, 'Raw text, passwords hidden');
  });

  // Enough events for templates to be learned.
  const log = auditLog(...Array.from({ length: 400 }, (_, at) => eventWithTranscript(at)));
  for (const command of [
    'decode',
    'decode --format ndjson',
    'decode --format csv',
    'audit --format html',
    'audit --format md',
    'audit --format json',
  ]) {
    it(`shows no password in ${command} @slow`, async () => {
      const { stdout, stderr } = await runCommand([...command.split(' '), 'a.log'], {
        'a.log': log,
      });
      assert.doesNotMatch(stdout + stderr, /Sekret/);
      assert.match(stdout, /admin \*{4}/);
    });
  }
});
