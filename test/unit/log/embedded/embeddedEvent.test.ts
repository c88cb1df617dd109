import * as assert from 'node:assert/strict';
import fc from 'fast-check';
import { embeddedEventAt } from '../../../../src/log/embedded/embeddedEvent';
import { eventReach } from '../../../../src/log/embedded/eventClue';
import { holdsEvents, isRawLog } from '../../../../src/answers/input/textKind';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditLog, auditText, loginOf, newerText } from '../../../extension/auditTexts';
import { flatObject, recordForms } from '../../../fixtures/containers/recordForms';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';

const json = (text: string): string => JSON.stringify(text).slice(1, -1);
const csv = (text: string): string => text.replaceAll('"', '""');
const lineEnds = (end: string) => (text: string) => text.replaceAll('\n', end);
const unicode = (one: string): string => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** What stands before an event, how its text is changed, and what follows it. */
const forms: Readonly<Record<string, readonly [string, (text: string) => string, string]>> = {
  JSON: ['{\n  "timestamp": 1,\n  "message": "', json, '",\n  "id": 2\n},\n'],
  'JSON on one line': ['{"attributes":{"message":"', json, '\\n"}},'],
  'JSON with CRLF': ['"', (text) => json(lineEnds('\r\n')(text)), '"\r\n'],
  'JSON of PHP': ['["', (text) => json(text).replaceAll('/', '\\/'), '"]'],
  'JSON of .NET': ['["', (text) => text.replace(/["\\<>`\n]|[^\0-~]/g, unicode), '"]'],
  'JSON in JSON': ['{"log":"{\\"message\\":\\"', (text) => json(json(text)), '\\"}"}\n'],
  'JSON without line breaks': ['{"m":"', (text) => json(lineEnds(' ')(text)), '"}\n'],
  'JSON in CSV': ['1,"{""m"":""', (text) => csv(json(text)), '""}"\n'],
  CSV: ['1,"', csv, '",hsm-a\n'],
  'CSV with CRLF': ['"1";"', (text) => csv(lineEnds('\r\n')(text)), '\r\n";"a"\r\n'],
  'CSV without line breaks': ['1,"', (text) => csv(lineEnds(' ')(text)), '",hsm-a\n'],
  'CSV that starts with a line break': ['1,"\n', csv, '",hsm-a\n'],
  'CSV without quotes': ['1;', lineEnds(' '), ';hsm-a\n'],
  'the AWS CLI’s text': ['EVENTS\t1\t', String, '\t2\n'],
  'the last of tab-separated cells': ['EVENTS\t1\t', String, '\n'],
  'a Python dictionary': ["{'message': '", json, "', 'id': 2}\n"],
  rsyslog: ['Mar 12 03:12:07 host hsm: ', lineEnds('#012'), '\n'],
  'a fence': ['See "this":\n```cloudhsm\n', String, '\n```\nResponse: none\n'],
  'a quotation': ['> > ', lineEnds('\n> > '), '\n\n'],
  'a list': ['- ', lineEnds('\n- '), '\n\n'],
  'a table': ['| 1 | ', lineEnds(' '), ' | hsm-a |\n'],
  'a table with line breaks': ['|1|', lineEnds('<br>'), '|hsm-a|\n'],
  'inline code': ['We saw `', lineEnds(' '), '` twice.\n'],
};

const events = [
  auditText(),
  newerText(),
  '{"object_handle":72339069014639683,"op_code":"CreateObject","response":"OK","attributes":null,"timestamp":1727301010325}',
  ...['a"b', 'CORP\\nick', 'a | b`c', 'zoë😀', 'x Time: 01/01/26 00:00:00.0'].map((name) =>
    loginOf(name),
  ),
];

const mentions = [
  JSON.stringify({ FilterPattern: '"Opcode : CN_LOGIN" "HSM Error"' }),
  'Response: call us if you see HSM Error: anything.\nOwner: security\n',
  JSON.stringify({ level: 'error', msg: 'HSM Error: connection timed out' }),
  JSON.stringify({ types: ['CN_MGMT_CMD'] }),
  'Alert on `Opcode : CN_LOGIN` in the log.',
];

function fieldsAt(text: string, at: number) {
  const from = Math.max(0, at - eventReach);
  const found = embeddedEventAt(text.slice(from, at + eventReach), at - from);
  return found?.event.fields.map(({ id, value, labelSpan, valueSpan }) => ({
    id,
    value,
    start: from + found.outerOffset(labelSpan.offset),
    end: from + found.outerOffset(valueSpan.offset + valueSpan.length),
  }));
}

const valuesAt = (text: string, word: string) =>
  fieldsAt(text, text.indexOf(word))?.map(({ id, value }) => `${id}=${value}`);

describe('an event inside another document', () => {
  for (const [name, [before, changed, after]] of Object.entries(forms)) {
    it(`has the fields of the raw event, each at its place, in ${name}`, () => {
      const records = events.map((event) => before + changed(event) + after);
      events.forEach((event, index) => {
        const start = records.slice(0, index).join('').length + before.length;
        const place = (offset: number): number => start + changed(event.slice(0, offset)).length;
        const expected = AuditLog.of(event)
          .event(0)
          .fields.map(({ id, value, labelSpan, valueSpan }) => ({
            id,
            value,
            start: place(labelSpan.offset),
            end: place(valueSpan.offset + valueSpan.length),
          }));
        for (const at of expected.flatMap((field) => [field.start, field.end]))
          assert.deepEqual(fieldsAt(records.join(''), at), expected);
      });
    });
  }

  it('may lack its first lines, and takes none from the event before it', () => {
    const excerpt = 'Opcode : CN_WRAP_KEY (0x1a)\nKey Handle : 7';
    const both = [auditText(), excerpt];
    for (const text of [both.join('\n\nThen:\n\n'), JSON.stringify(both)])
      assert.deepEqual(valuesAt(text, 'Key Handle'), ['opcode=CN_WRAP_KEY (0x1a)', 'key=7']);
  });

  it('is a single value where each field has a member or a column', () => {
    const text = JSON.stringify(flatObject({ message: auditText(), stream: 'a', timestamp: 1 }));
    assert.deepEqual(valuesAt(text, 'CN_LOGIN'), ['opcode=CN_LOGIN (0xd)']);
    assert.deepEqual(valuesAt(text, 'SUCCESS'), ['response=0:HSM Return: SUCCESS']);
    assert.deepEqual(fieldsAt('1,CN_MGMT_CMD,2', 4), [
      { id: 'commandType', value: 'CN_MGMT_CMD', start: 2, end: 13 },
    ]);
  });

  it('is not the text around it', () => {
    const text = JSON.stringify([{ message: auditText(), note: 'Response: 404', in: 'CN_NORTH' }]);
    for (const word of ['message', 'note', '404', 'CN_NORTH'])
      assert.equal(valuesAt(text, word), undefined, word);
  });

  it('is not prose or a filter pattern that borrows a label', () => {
    for (const text of mentions.slice(0, 3))
      assert.deepEqual(fieldsAt(text, text.indexOf('HSM Error')) ?? [], [], text);
  });

  it('stays within a document that is cut or damaged anywhere', () => {
    const anyForm = fc.constantFrom(...Object.values(forms));
    const noise = fc.string({ unit: fc.constantFrom(...Array.from('\\"|`\n{u')), maxLength: 4 });
    fc.assert(
      fc.property(anyForm, fc.nat(400), noise, fc.nat(400), ([before, changed], cut, put, at) => {
        const whole = before + changed(newerText());
        const text = whole.slice(0, cut) + put + whole.slice(cut * 2);
        for (const { start, end } of fieldsAt(text, at) ?? [])
          assert.ok(start >= 0 && start <= end && end <= text.length);
      }),
    );
  });
});

describe('a text with events', () => {
  it('is no raw log in any form of JSON or CSV that shows its events', () => {
    const shown = recordForms
      .filter(({ container }) => container === 'json' || container === 'csv')
      .map(({ title, write }) => ({ title, text: String(write(sampleEvents(1, 2))) }))
      .filter(({ text }) => text.includes('CN_'));
    assert.ok(shown.length > 15);
    for (const { title, text } of shown)
      assert.deepEqual([holdsEvents(text.slice(0, -200)), isRawLog(text)], [true, false], title);
    assert.ok(isRawLog(auditLog(auditText())));
  });

  it('is no raw log in a copied table', () => {
    const text = `| @timestamp | @message |\n| --- | --- |\n| 1 | ${auditText()} |\n`;
    assert.deepEqual([holdsEvents(text), isRawLog(text)], [true, false]);
  });

  it('does more than mention them', () => {
    for (const text of mentions) assert.ok(!holdsEvents(text), text);
  });
});
