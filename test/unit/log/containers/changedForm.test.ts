import assert from 'node:assert/strict';
import {
  type ChangedForm,
  detectChangedForm,
  detectChangedLog,
} from '../../../../src/log/containers/changedForm';
import { headLength } from '../../../../src/log/containers/containers';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { isRawLogText } from '../../../../src/answers/input/textKind';
import { auditLog, loginOf } from '../../../extension/auditTexts';
import { colourings, grepMatch, lineChanges } from '../../../fixtures/containers/changedForms';
import { recordForms } from '../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { textForms } from '../../../fixtures/containers/textForms';
import { hostileTexts } from '../../../fixtures/hostileTexts';

const stored = sampleEvents(1, 12);
const events = stored.filter(({ message }) => message.startsWith('Time'));
const certificates = stored.filter((event) => !events.includes(event));
const log = auditLog(...events.map(({ message }) => message));

describe('the form of a text that a tool has changed', () => {
  const expected: Readonly<Record<string, ChangedForm>> = {
    'numbers, as cat -n prints them': 'prefixed',
    'what a mail puts before a quotation': 'prefixed',
    'marks at the ends of lines': 'suffixed',
    'quotes around lines with a comma, as a spreadsheet saves them': 'quoted',
    'lines in reverse order': 'reversed',
    'lines broken at a blank, as mail programs do': 'wrapped',
    'lines broken at column 50': 'wrapped',
  };

  it('names what was done to its lines', () => {
    for (const [title, form] of Object.entries(expected))
      assert.equal(detectChangedForm(lineChanges[title]!(events)), form, title);
    for (const [title, write] of Object.entries(lineChanges))
      assert.notEqual(detectChangedForm(write(events)), undefined, title);
    assert.equal(detectChangedForm(log.replaceAll('\n', '^M\n')), 'suffixed');
    assert.equal(detectChangedForm(log.split('\n').sort().join('\n')), 'sorted');
  });

  it('is coloured, even if the first code is far down', () => {
    for (const [title, colour] of Object.entries(colourings)) {
      assert.equal(detectChangedForm(colour(log)), 'coloured', title);
      assert.equal(detectChangedForm(log.repeat(3) + colour(log)), 'coloured', title);
    }
  });

  it('is coloured if the first code follows the head, unless that is in a user name', () => {
    const logins = Array.from({ length: 300 }, (_, sequence) => loginOf('alice', { sequence }));
    const detect = (event: string) =>
      detectChangedLog(AuditLog.of(auditLog(...logins, event, log)));
    for (const word of ['Time', '03/12', 'Opcode', 'CN_LOGIN', '0x107', '0x7014006', 'SUCCESS'])
      assert.equal(detect(loginOf('bob').replace(word, grepMatch('$&'))), 'coloured', word);
    for (const before of ['', '\nOpcode : ', '\nTime: 03/12/26\nOpcode : '])
      assert.equal(detect(loginOf(before + grepMatch('x'))), undefined, before);
  });

  it('tells columns and escaped line ends from records', () => {
    const forms: Readonly<Record<string, ChangedForm>> = {
      'aws-cli-text': 'columns',
      'escaped-lines': 'escaped',
    };
    for (const { title, container, write } of recordForms) {
      const text = write(events);
      if (typeof text === 'string')
        assert.equal(detectChangedForm(text), forms[container] ?? 'records', title);
    }
  });

  it('is joined for excerpts that lack the separator of grep', () => {
    const lines = loginOf('alice').split('\n');
    const excerpt = [...lines.slice(4), ...lines.slice(0, 2)].join('\n');
    assert.equal(detectChangedForm(`${excerpt}\n`.repeat(5)), 'joined');
    assert.equal(detectChangedForm(`${excerpt}\n--\n`.repeat(5)), undefined);
  });
});

describe('a text that can be read in place', () => {
  it('may have the prefix of any known tool', () => {
    for (const { title, write } of textForms) {
      assert.equal(detectChangedForm(write(stored)), undefined, title);
      assert.equal(detectChangedForm(write(certificates)), undefined, title);
    }
    const named = events.map(({ stream, message }) => `[${stream}] ${message}`);
    assert.equal(detectChangedForm(auditLog(...named)), undefined);
  });

  it('may hold certificate events with a member that we do not know', () => {
    const lines = certificates.map(({ message }) =>
      JSON.stringify({ response: 'SUCCESS', region: 'x', ...(JSON.parse(message) as object) }),
    );
    assert.equal(detectChangedForm(auditLog(...lines)), undefined);
  });

  const names = [
    grepMatch('mallory'),
    `\nOpcode : ${grepMatch('x')}`,
    `x\nUser Type : ${grepMatch('y')}`,
    'x\t1772441836082\thsm-aaaaaaaaaaa\nTime: 03/',
    'x\na,b\n1,"Time: 03/12/26\n"',
    'MemberId SequenceNo RebootCounter',
    ...hostileTexts.map(({ text }) => text),
  ];
  const damaged = loginOf('bob', { sequence: 1 }).replace(/^Opcode.*\n/m, '');
  const places: Readonly<Record<string, (event: string) => string>> = {
    'in its first event': (event) => auditLog(event, log),
    'beside a damaged event': (event) => auditLog(event, damaged, log),
    'below a heading': (event) => auditLog('Logins of Monday', event, log),
    'in an event without line ends': (event) => auditLog(event.replaceAll('\n', ' '), log),
  };
  for (const [where, write] of Object.entries(places)) {
    it(`may have any user name ${where}`, () => {
      for (const name of names) {
        const text = write(loginOf(name));
        assert.equal(detectChangedForm(text), undefined, JSON.stringify(name));
        assert.ok(isRawLogText(text), JSON.stringify(name));
      }
    });
  }

  it('may have a user and a target whose names imitate each other’s labels', () => {
    const coloured = '\nTime:\u001b[1m\u001b[m';
    for (const [user, target] of [
      ['bob', `User Type:${coloured}`],
      ['bob', 'User Type:\thsm-aaaaaaaaaaa\n'],
      [`${coloured}Target User Name:`, 'bob'],
    ] as const) {
      const event = `${loginOf(user)}\nTarget User Name : ${target}\nTarget User Type : CN_CRYPTO_USER (1)`;
      assert.equal(detectChangedLog(AuditLog.of(auditLog(event, event, log))), undefined, event);
    }
  });

  it('is recognised at once, although a value has thousands of colour codes', () => {
    const value = '\u001b[1m'.repeat(15_000);
    const start = process.cpuUsage();
    assert.equal(detectChangedForm(`${loginOf('bob')}\nNote : ${value}\n`), undefined);
    assert.ok(process.cpuUsage(start).user < 500_000);
  });

  it('may have a user name where the examined part ends', () => {
    const text = auditLog(log, loginOf(`\nOpcode : ${grepMatch('x')}`));
    const padding = '\n'.repeat(headLength - text.lastIndexOf('User Type'));
    assert.equal(detectChangedForm(padding + text), undefined);
  });

  it('may begin with one event that looks like a row or is escaped', () => {
    for (const event of [
      `${loginOf('bob')}\nMechanism : x\t1772441836082`,
      loginOf('bob').replaceAll('\n', '\\n'),
    ])
      assert.equal(detectChangedForm(auditLog(event, log)), undefined, event);
  });

  it('may have colour codes in the name of a cut event, of a target, and in other free text', () => {
    const code = grepMatch('mallory');
    for (const event of [
      loginOf(code).replace(/\nUser Type.*/, ''),
      `${loginOf('bob')}\nTarget User Name : ${code}\nTarget User Type : CN_CRYPTO_USER (1)`,
      `${loginOf('bob')}\nMechanism : ${code}`,
    ])
      assert.equal(detectChangedForm(auditLog(event, log)), undefined, event);
  });
});
