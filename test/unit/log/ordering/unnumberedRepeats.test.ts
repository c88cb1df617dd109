import assert from 'node:assert/strict';
import { atOnce } from '../../../../src/log/collections/slices';
import { findUnnumberedRepeats } from '../../../../src/log/ordering/unnumberedRepeats';
import { AuditLog } from '../../../../src/log/table/auditLog';

const hsm = 'hsm-aaaaaaaaaaa';

function eventAt(fraction: string, ...lines: readonly string[]): string {
  const time = `Time: 03/12/26 03:12:07.${fraction}, usecs:1773285127${fraction}`;
  return `${[time, 'Opcode : CN_CREATE_USER (0x3)', ...lines].join('\n')}\n\n`;
}

const session = 'Session Handle : 0x3004001';
const details = [session, 'Response : 0:HSM Return: SUCCESS', 'User Name : bob'];
const numbered = (sequence: number): string =>
  eventAt('140812', ...details).replace('\n', `\nSequence No : 0x${sequence}\n`);
const row = (...lines: readonly string[]): string => eventAt('140000', session, ...lines);

/** The duplicates in each file. A file is its events, after its name if that is not `hsm`. */
function findRepeats(...files: readonly (readonly string[])[]): readonly (readonly number[])[] {
  const logs = files.map((file) => {
    const [name, ...events] = file[0]?.startsWith('Time') ? [hsm, ...file] : file;
    const log = AuditLog.of(events.join(''));
    return { name: name!, log, table: log.table };
  });
  return atOnce(findUnnumberedRepeats(logs)).map((rows = new Set()) =>
    [...rows].sort((one, other) => one - other),
  );
}

describe('duplicates without sequence numbers', () => {
  it('are the rows that a numbered event of another file stands for, in either order', () => {
    assert.deepEqual(findRepeats([numbered(1)], [row()]), [[], [0]]);
    assert.deepEqual(findRepeats([row('User Name : bob')], [numbered(1)]), [[0], []]);
    assert.deepEqual(findRepeats(['all.log', numbered(1)], [row()]), [[], [0]]);
  });

  const others: Readonly<Record<string, readonly string[]>> = {
    'another user': [row('User Name : eve')],
    'another changed user': [row('changedUser : eve')],
    'a key': [row('Priv/Secret Key Handle : 7')],
    'a role': [row('User Type : CN_CRYPTO_OFFICER (2)')],
    'a failure': [row('Response : 163:HSM Error: RET_USER_LOGIN_FAILURE')],
    'an unknown line': [row('Note : by hand')],
    'another microsecond': [eventAt('140813', session)],
    'another millisecond': [eventAt('141000', session)],
    'another HSM': ['hsm-bbbbbbbbbbb', row()],
  };
  for (const [what, file] of Object.entries(others)) {
    it(`do not include a row with ${what}`, () => {
      assert.deepEqual(findRepeats([numbered(1)], file), [[], []]);
    });
  }

  it("may have the columns of a built-in query, and CloudWatch's own fields", () => {
    const rows = [row('changedUser : bob', '@ptr : Cm4K')];
    assert.deepEqual(findRepeats([numbered(1)], rows), [[], [0]]);
  });

  it('name the target of a command as the changed user, with a role that the event has', () => {
    const roles = ['User Type : CN_CRYPTO_OFFICER (2)', 'Target User Type : CN_CRYPTO_USER (1)'];
    const event = `${numbered(1).trim()}\nTarget User Name : eve\n${roles.join('\n')}\n\n`;
    const isRepeat = (user: string, type: string): boolean =>
      findRepeats([event], [row(`changedUser : ${user}`, `changedType : ${type}`)])[1]?.length ===
      1;
    assert.ok(isRepeat('eve', 'CN_CRYPTO_USER') && isRepeat('eve', 'CN_CRYPTO_OFFICER'));
    assert.ok(!isRepeat('bob', 'CN_CRYPTO_USER') && !isRepeat('eve', 'CN_APPLIANCE_USER'));
  });

  it('match one to one, however many copies of the log there are', () => {
    const log = [numbered(1), numbered(2)];
    const rows = [row(), row('User Name : bob'), row('User Name : bob')];
    assert.deepEqual(findRepeats(log, log, rows, rows), [[], [], [1, 2], [0, 1, 2]]);
  });

  it('are not the rows of one millisecond in one file, unless the file comes back to it', () => {
    assert.deepEqual(findRepeats([row(), row()]), [[]]);
    assert.deepEqual(findRepeats([numbered(1), row()]), [[]]);
    const part = [row(), row(), eventAt('900000', session)];
    assert.deepEqual(findRepeats([...part, ...part]), [[3, 4, 5]]);
  });

  it('leave the row that says more', () => {
    assert.deepEqual(findRepeats([row()], [row('User Name : bob')]), [[0], []]);
  });

  it('are looked for once for the same logs, and anew if another is added', () => {
    const [full, result, other] = [numbered(1), row(), row()].map((text) => {
      const log = AuditLog.of(text);
      return { name: hsm, log, table: log.table };
    });
    const first = atOnce(findUnnumberedRepeats([full!, result!]));
    assert.equal(atOnce(findUnnumberedRepeats([{ ...full! }, result!])), first);
    assert.equal(atOnce(findUnnumberedRepeats([full!, result!, other!]))[2]?.size, 1);
    const elsewhere = { ...result!, name: 'hsm-bbbbbbbbbbb' };
    assert.equal(atOnce(findUnnumberedRepeats([full!, elsewhere]))[1], undefined);
  });

  it('are found among 20,000 rows of one millisecond @slow', () => {
    const rows = Array.from({ length: 10_000 }, (_, key) => row(`Key Handle : ${key % 5000}`));
    assert.deepEqual(
      findRepeats(rows, rows).map(({ length }) => length),
      [0, 10_000],
    );
  });
});
