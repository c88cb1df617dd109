import assert from 'node:assert/strict';
import type { FieldId } from '../../../../src/log/syntax/auditEvent';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';
import { fieldHovers, phraseText } from '../../../fixtures/hoverText';

function hoverOf(text: string, id: FieldId, row = 0): string {
  return fieldHovers(AuditLog.of(text), row).find(({ field }) => field.id === id)!.text;
}

const time = 'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812';
const success = 'Response : 0:HSM Return: SUCCESS';

/** One event a second, each with these lines after its time. */
function logOf(...events: readonly string[]): string {
  return events
    .map((lines, at) => `${time.replace(/\d(?=\d{6}$)/, `${at}`)}\n${lines}\n`)
    .join('\n');
}

function keyLog(...opcodes: readonly string[]): string {
  return logOf(
    ...opcodes.map((name) => `Opcode : ${name}\n${success}\nPriv/Secret Key Handle : 7`),
  );
}

// The usual cases are in test/fixtures/guideHovers.txt.
describe('the hover of a field', () => {
  it('names both keys if the key lines of a command differ', () => {
    const text = `${keyLog('CN_WRAP_KEY')}Key Handle : 6`;
    for (const id of ['opcode', 'privateKey', 'key'] as const)
      assert.match(hoverOf(text, id), /key `7` or `6`/, id);
  });

  const oddLines: readonly (readonly [what: string, line: string, id: FieldId, says: RegExp])[] = [
    [
      'says which known opcode an unlisted variant is read as',
      'Opcode : CN_EXTRACT_MASKED_KEY (0xe1)',
      'opcode',
      /It is read as `CN_EXTRACT_MASKED_OBJECT_USER`/,
    ],
    [
      'marks the meaning of an unknown opcode as a guess',
      'Opcode : CN_BACKUP_V9 (0x7777)',
      'opcode',
      /Unknown opcode[^]*backup \(a guess, from `BACKUP`/,
    ],
    [
      'warns if an opcode is printed with the wrong code',
      'Opcode : CN_LOGIN (0xe)',
      'opcode',
      /Warning:.*0xd.*0xe/,
    ],
    [
      'shows an unknown error response as a failure',
      'Response : 999:HSM Error: NEW',
      'response',
      /^\*\*Failed[^]*AWS does not publish this code[^]*0x3e7/,
    ],
    ['says that a label is unknown', 'Shiny new : 1', 'unknown', /Unknown field\*\* · `Shiny new`/],
    [
      'says that a damaged number is invalid',
      'Sequence No : 0xzz',
      'sequence',
      /not a valid number/,
    ],
  ];
  for (const [title, line, id, expected] of oddLines)
    it(title, () => assert.match(hoverOf(`${time}\n${line}`, id), expected));

  it('does not attribute an unknown opcode to AWS because of its name', () => {
    const text = logOf(
      `Sequence No : 0x9\nReboot counter : 0x1\nOpcode : CN_BACKUP_V9\nSession Handle : 0x7004004\n${success}`,
    );
    assert.match(hoverOf(text, 'opcode'), /The sender is unknown/);
  });

  it('warns if the date and the usecs disagree, and gives the difference', () => {
    assert.match(hoverOf(time.replace(/812$/, '000'), 'time'), /Warning:.* disagree by 812 µs/);
  });

  it('compares a reboot counter with the earlier event, also in a newest-first log', () => {
    const text = logOf('Reboot counter : 0x1', 'Reboot counter : 0x2');
    assert.match(
      hoverOf(text, 'rebootCounter', 1),
      /Up from `0x1` in \[the previous event\]\(#1\)/,
    );
    const reversed = text.trim().split('\n\n').reverse().join('\n\n');
    assert.match(hoverOf(reversed, 'rebootCounter'), /Up from `0x1` in .*\(#4\)/);
    assert.doesNotMatch(hoverOf(reversed, 'rebootCounter', 1), /previous/);
  });

  it('says that a key was exported only if the response is a success', () => {
    const hoversFor = (response: string): string => {
      const event = `${time}\nOpcode : CN_WRAP_KEY (0x1a)\n${response}Priv/Secret Key Handle : 7`;
      return hoverOf(event, 'opcode') + hoverOf(event, 'privateKey');
    };
    assert.match(hoversFor(`${success}\n`), /Exported key `7`[^]*The exported key/);
    const refused = hoversFor('Response : 198:HSM Error: Key Access is denied\n');
    assert.match(refused, /failed for key `7`: no right to the key/);
    assert.doesNotMatch(refused, /exported/i);
    assert.doesNotMatch(hoversFor(''), /exported|failed/i);
  });

  it('does not attribute a login without a response to the user that it names', () => {
    const event = `${time}\nOpcode : CN_LOGIN (0xd)\nUser Name : admin`;
    assert.match(hoverOf(event, 'opcode'), /A client asked to log in as \*\*admin/);
    assert.match(hoverOf(event, 'userName'), /Anyone can try any name/);
  });

  it('describes an admin’s password change as such, not as the cluster’s activation', () => {
    const user = 'User Name : admin\nUser Type : CN_CRYPTO_OFFICER (2)';
    const event = `${time}\nOpcode : CN_CHANGE_PSWD (0x9)\n${success}\n${user}`;
    assert.match(hoverOf(event, 'opcode'), /^Changed the password of \*\*admin/m);
  });

  it('warns on both lines if a label occurs twice, and says which value is used', () => {
    const log = AuditLog.of(`${time}\nNew Thing : alice\nNew Thing : mal\u202elory\n`);
    const [, first, second] = fieldHovers(log, 0);
    assert.match(first!.text, /Warning:.* occurs twice.* the other is `mal\\u202elory`\./);
    assert.match(second!.text, /Warning:.* occurs earlier.* is used: `alice`\./);
  });

  it('warns first if the code and the text of a response contradict each other', () => {
    for (const response of ['0:HSM Error: RET_USER_LOGIN_FAILURE', '206:HSM Return: SUCCESS'])
      assert.match(
        hoverOf(`${time}\nResponse : ${response}`, 'response'),
        /^.*\n\*\*Warning:.* counted as a failure/,
      );
  });

  it('says whether a key was shared or unshared, if the event does', () => {
    const hoversFor = (line: string): string =>
      fieldHovers(AuditLog.of(`${keyLog('CN_SHARE_OBJECT')}${line}UserIDs : 4`), 0)
        .map(({ text }) => text)
        .join('\n');
    assert.match(hoversFor(''), /Shared or unshared key `7`/);
    assert.match(
      hoversFor('Operation : unshare (0)\n'),
      /Stopped sharing key `7`[^]*The unshared key/,
    );
    assert.doesNotMatch(hoversFor('Operation : share (1)\n'), /shared? or unshare/i);
  });

  it('calls a destroyed key a session key only if the log shows that', () => {
    const titleAfter = (...opcodes: string[]) => {
      const lines = [...opcodes, 'DESTROY_OBJECT'].map((name, at) => `${at} a 1.1 ${name} 7`);
      return hoverOf(scriptedLogs(...lines)[0]!.log.text, 'opcode', opcodes.length).split('**')[1];
    };
    assert.equal(titleAfter('GENERATE_KEY'), 'Delete session key');
    assert.equal(titleAfter('GENERATE_KEY', 'EXTRACT_MASKED_OBJECT_USER'), 'Delete key');
    assert.equal(titleAfter(), 'Delete key');
  });

  it('names the user of an id, but not for a refused login', () => {
    const lines = ['0 a 1.1 LOGIN bob', '1 a 2.1 WRAP_KEY 7', '2 a 3.1 LOGIN eve !163'];
    const { text } = scriptedLogs(...lines.map((line) => `${line} | User id : 14`))[0]!.log;
    for (const row of [0, 1]) assert.match(hoverOf(text, 'userId', row), /The ID of \*\*bob\*\*\./);
    assert.doesNotMatch(hoverOf(text, 'userId', 2), /\*\*eve/);
  });

  it('begins a new key at each creation or import after a deletion, and not at the deletion', () => {
    const [make, unwrap, drop] = ['CN_GENERATE_KEY', 'CN_UNWRAP_KEY', 'CN_DESTROY_OBJECT'];
    const text = keyLog(make, drop, unwrap, drop, make, drop);
    const links = (row: number) =>
      /another key with this handle\..*\n- (\S+)/.exec(hoverOf(text, 'privateKey', row))?.[1];
    assert.deepEqual([0, 1, 2, 3, 4, 5].map(links), [
      '[Deleted](#6)',
      '[Created](#1)',
      '[Deleted](#16)',
      '[Imported](#11)',
      '[Deleted](#26)',
      '[Created](#21)',
    ]);
  });

  it('takes a use before the first creation, or after the deletion, for the same key', () => {
    const text = keyLog('CN_WRAP_KEY', 'CN_GENERATE_KEY', 'CN_DESTROY_OBJECT', 'CN_WRAP_KEY');
    for (const row of [0, 1, 2, 3])
      assert.doesNotMatch(hoverOf(text, 'privateKey', row), /another key/);
  });

  it('says why a certificate operation failed, and that it was done only if it succeeded', () => {
    const sentenceFor = (response: string) => {
      const event = { object_handle: 7, op_code: 'DestroyObject', response, attributes: null };
      const log = AuditLog.of(JSON.stringify({ ...event, timestamp: Date.UTC(2026, 2, 12) }));
      const { hover } = fieldHovers(log, 0).find(({ field }) => field.id === 'opCode')!;
      return hover.paragraphs.map(phraseText).join();
    };
    assert.deepEqual(['OK', 'DuplicateAttribute', 'Unheard'].map(sentenceFor), [
      'Deleted certificate `7`.',
      'The operation failed: duplicate attribute.',
      'The operation failed: `Unheard`.',
    ]);
  });

  it('explains an opcode or a response that is printed without its code', () => {
    assert.match(
      hoverOf(`${time}\nOpcode : CN_WRAP_KEY`, 'opcode'),
      /\(0x1a\)[^]*---\nExports a copy/,
    );
    assert.match(
      hoverOf(`${time}\nResponse : RET_MXN_AUTH_FAILED`, 'response'),
      /Quorum not reached[^]*What to do/,
    );
  });
});
