import assert from 'node:assert/strict';
import { fieldOf, type FieldId } from '../../../../src/log/event/auditEvent';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { describeField } from '../../../../src/cluster/describe/describeField';
import { Locale } from '../../../../src/log/time/moments';
import type { Description } from '../../../../src/log/reference/description';

const reader = new Locale(() => Date.UTC(2026, 2, 12, 4, 12, 7), 'en', 'Europe/Berlin');

function describeFirst(text: string, id: FieldId, row = 0): Description {
  const log = AuditLog.of(text);
  const event = log.event(row);
  assert.ok(event.kind === 'audit');
  const field = fieldOf(event, id);
  assert.ok(field);
  return describeField(field, log.event(row), reader, { log, row });
}

function words({ title, sentences, facts }: Description): string {
  return [title, ...sentences, ...facts.map(([name, value]) => `${name}: ${value}`)].join('\n');
}

const time = 'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812';
const success = 'Response : 0:HSM Return: SUCCESS';

describe('the description of', () => {
  it('a command whose key lines differ names both keys', () => {
    const text = `${time}\nOpcode : CN_WRAP_KEY (0x1a)\n${success}\nPriv/Secret Key Handle : 7\nKey Handle : 6`;
    for (const id of ['opcode', 'privateKey', 'key'] as const)
      assert.match(words(describeFirst(text, id)), /key 7 or 6/, id);
  });

  it('an undocumented form of an opcode says how it is read', () => {
    const text = words(describeFirst(`${time}\nOpcode : CN_EXTRACT_MASKED_KEY (0xe1)`, 'opcode'));
    assert.match(text, /does not list this opcode\. It is read as CN_EXTRACT_MASKED_OBJECT_USER/);
  });

  it('a time gives UTC, the local clock and how long ago', () => {
    const text = words(describeFirst(time, 'time'));
    assert.match(text, /UTC: 2026-03-12T03:12:07\.140812Z/);
    assert.match(text, /Local: Mar 12, 2026, 04:12:07\.140 GMT\+1/);
    assert.match(text, /recorded this event 59 minutes ago/);
    assert.doesNotMatch(text, /Warning/);
  });

  it('a time whose two parts disagree says so and by how much', () => {
    const text = words(
      describeFirst('Time: 03/12/26 03:12:07.140812, usecs:1773285127140000', 'time'),
    );
    assert.match(text, /Warning: the text and usecs disagree by 812 µs/);
  });

  it('a sequence number gives its decimal value, and the previous one if there is a gap', () => {
    const log = `${time}\nSequence No : 0x3\nReboot counter : 0x1\n\n${time}\nSequence No : 0x9\nReboot counter : 0x1\n`;
    const text = words(describeFirst(log, 'sequence', 1));
    assert.match(text, /This is event 9 since the HSM started, counting from 0/);
    assert.match(text, /5 events are missing between 0x3 \(line 1\) and this one/);
  });

  it('an opcode says what happened to whom, and which commands cause it', () => {
    const event = `${time}\nOpcode : CN_CREATE_CO (0x4)\n${success}\nUser Name : eve`;
    const description = describeFirst(event, 'opcode');
    assert.match(description.sentences[0] ?? '', /^Created admin "eve"/);
    assert.match(words(description), /In CloudHSM CLI: user create --role admin/);
    assert.match(description.link ?? '', /^https:/);
    assert.match(words(describeFirst(event, 'userName')), /"eve" is the target/);
  });

  it('an opcode and its key claim no success unless the response does', () => {
    const said = (response: string): string[] => {
      const event = `${time}\nOpcode : CN_WRAP_KEY (0x1a)\n${response}Priv/Secret Key Handle : 7`;
      return (['opcode', 'privateKey'] as const).map(
        (id) => describeFirst(event, id).sentences[0]?.split('. ')[0] ?? '',
      );
    };
    assert.deepEqual(said(`${success}\n`), [
      'Exported a copy of key 7',
      'Key 7 is the exported key, not the wrapping key',
    ]);
    assert.deepEqual(said('Response : 198:HSM Error: Key Access is denied\n'), [
      '“Wrap key for export” failed for key 7: no right to the key.',
      'The command failed for key 7',
    ]);
    assert.doesNotMatch(said('').join(), /exported|failed/i);
  });

  it('a change of password says so only if it activates the cluster', () => {
    const said = (type: string): string => {
      const user = `User Name : admin\nUser Type : ${type}`;
      const event = `${time}\nOpcode : CN_CHANGE_PSWD (0x9)\n${success}\n${user}`;
      return describeFirst(event, 'opcode').sentences.join(' ');
    };
    assert.match(said('CN_CRYPTO_PRE_OFFICER (6)'), /^Activated the cluster/);
    assert.equal(said('CN_CRYPTO_OFFICER (2)'), 'Changed the password of "admin".');
  });

  it('a label that is twice in an event warns at both, and says which counts', () => {
    const log = AuditLog.of(`${time}\nNew Thing : alice\nNew Thing : mal\u202elory\n`);
    const event = log.event(0);
    assert.ok(event.kind === 'audit');
    const [, first, second] = event.fields.map((field) =>
      words(describeField(field, log.event(0), reader, { log, row: 0 })),
    );
    assert.match(first ?? '', /Warning: this label occurs twice.* the other is "mal\\u202elory"\./);
    assert.match(second ?? '', /Warning: this label occurs earlier.* is used: "alice"\./);
    assert.doesNotMatch(words(describeFirst(time, 'time')), /Warning/);
  });

  it('an unknown opcode says that it is unknown and marks the guess as one', () => {
    const text = words(describeFirst(`${time}\nOpcode : CN_BACKUP_V9 (0x7777)`, 'opcode'));
    assert.match(text, /Unknown opcode/);
    assert.match(text, /backup \(a guess, from BACKUP in its name\)/);
  });

  it('an opcode whose name and code do not belong together warns', () => {
    assert.match(
      words(describeFirst(`${time}\nOpcode : CN_LOGIN (0xe)`, 'opcode')),
      /Warning: .*0xd.*0xe/,
    );
  });

  it('a response gives the code in hex, the cause and what to do', () => {
    const text = words(
      describeFirst(`${time}\nResponse : 163:HSM Error: RET_USER_LOGIN_FAILURE`, 'response'),
    );
    assert.match(text, /Code in client tools: 0xa3/);
    assert.match(text, /Usual cause: /);
    assert.match(text, /What to do: /);
  });

  it('a response that no table knows still says that the command failed', () => {
    assert.match(
      words(describeFirst(`${time}\nResponse : 999:HSM Error: NEW`, 'response')),
      /The command failed/,
    );
  });

  it('a response whose code and words contradict each other warns before anything else', () => {
    for (const response of ['0:HSM Error: RET_USER_LOGIN_FAILURE', '206:HSM Return: SUCCESS']) {
      const [first = ''] = describeFirst(`${time}\nResponse : ${response}`, 'response').sentences;
      assert.match(first, /^Warning: .* counted as a failure/, response);
    }
  });

  it('a session names the login and marks it as inferred', () => {
    const login = `${time}\nSequence No : 0x1\nReboot counter : 0x1\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x7004004\nResponse : 0:HSM Return: SUCCESS\nUser Name : payments_app`;
    const wrap = `${time}\nSequence No : 0x2\nReboot counter : 0x1\nOpcode : CN_WRAP_KEY (0x1a)\nSession Handle : 0x7004003\nResponse : 0:HSM Return: SUCCESS`;
    const text = words(describeFirst(`${login}\n\n${wrap}\n`, 'sessionHandle', 1));
    assert.match(text, /Login \(inferred\): 2026-03-12T03:12:07\.140812Z, line 1/);
    assert.match(text, /probably belongs to user "payments_app"/);
  });

  it('a key lists the other events on it, and no more than a few of many', () => {
    const event = `${time}\nOpcode : CN_WRAP_KEY (0x1a)\nPriv/Secret Key Handle : 7\n\n`;
    const few = describeFirst(event.repeat(3), 'privateKey', 1);
    assert.match(words(few), /2 other events name it/);
    assert.match(words(few), /line 1\n.*line 9/);
    const many = describeFirst(event.repeat(100), 'privateKey', 50);
    assert.match(words(many), /99 other events .* the nearest 8/);
    assert.equal(many.facts.length, 9);
  });

  it('key handle 0 says that there is no key', () => {
    assert.match(
      words(describeFirst(`${time}\nPublic Key Handle : 0`, 'publicKey')),
      /0 means no key/,
    );
  });

  it('a user type gives the role under its old and its new name', () => {
    const text = words(describeFirst(`${time}\nUser Type : CN_CRYPTO_OFFICER (2)`, 'userType'));
    assert.match(text, /role admin \(CO\).*crypto officer/);
    assert.match(text, /In CloudHSM CLI: admin/);
  });

  it('an unknown label says so', () => {
    assert.match(
      words(describeFirst(`${time}\nShiny new : 1`, 'unknown')),
      /Unknown label "Shiny new"/,
    );
  });
});
