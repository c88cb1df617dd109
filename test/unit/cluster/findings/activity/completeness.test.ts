import assert from 'node:assert/strict';
import type { Fault } from '../../../../../src/cluster/findings/activity/faults';
import { buildInventory } from '../../../../../src/cluster/findings/activity/inventory/inventory';
import {
  buildInventoryCell,
  keyColumns,
  userColumns,
} from '../../../../../src/cluster/findings/activity/inventory/inventoryColumns';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { buildNamedState } from '../../../../../src/cluster/record/names/namedState';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptedLogs, scriptStartUsecs } from '../../../../fixtures/cluster/scriptedLog';

const day = 86_400;

const login = (second: number, hsms: string): string[] =>
  Array.from(hsms, (hsm) => `${second} ${hsm} ${second + 1}.1 LOGIN bob`);

/** Creates a key on the first HSM, and copies it to the others. */
const create = (second: number, key: number, hsms: string): string[] => [
  `${second} ${hsms[0]} 1.1 GENERATE_KEY ${key}`,
  `${second}.1 ${hsms[0]} 1.1 EXTRACT_MASKED_OBJECT_USER ${key}`,
  ...Array.from(hsms.slice(1), (hsm) => `${second}.2 ${hsm} 1.1 INSERT_MASKED_OBJECT_USER ${key}`),
];

const start = [...login(0, 'abc'), ...create(1, 7, 'abc')];

function inventoryOf(lines: readonly string[], faults: readonly Fault[] = []) {
  const record = new ClusterRecord(scriptedLogs(...lines));
  const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity));
  facts.faults = faults;
  return atOnce(buildInventory(facts, buildNamedState(record, record.lastUsecs)));
}

/** The last export of each key, and where it is stored. */
function keyCells(lines: readonly string[], faults?: readonly Fault[]): readonly string[] {
  return inventoryOf(lines, faults).keys.map((key) =>
    (['lastExport', 'on'] as const)
      .map((column) => buildInventoryCell(keyColumns(), column, key).text)
      .join(', '),
  );
}

describe('“Never” and the number of HSMs that hold a key', () => {
  const [whole, partial] = ['Never, 3 of 3 HSMs', 'Not in log, At least 3'];

  it('are given if every HSM was heard from the creation to the end', () => {
    assert.deepEqual(keyCells([...start, ...login(day, 'abc')]), [whole]);
  });

  it('are given if an HSM is only idle, a few minutes late, deleted, or back without a gap', () => {
    assert.deepEqual(keyCells([...start, `${day} a 1.1 LOGOUT`]), [whole]);
    assert.deepEqual(keyCells([...start, ...login(300, 'ab')]), [whole]);
    assert.deepEqual(keyCells([...start, ...login(day, 'ab'), ...login(2 * day, 'abc')]), [whole]);
    assert.deepEqual(keyCells([...start, '60 c 0.0 END_MARKER_OPCODE', ...login(day, 'ab')]), [
      'Never, 2 of 2 HSMs',
    ]);
  });

  it('are withheld after scaling down to one HSM, because the log of a third may be absent', () => {
    const lines = [...login(0, 'ab'), ...create(1, 7, 'ab'), '60 b 0.0 END_MARKER_OPCODE'];
    assert.match(keyCells([...lines, ...login(day, 'a')])[0]!, /^Not in log/);
  });

  it('are withheld while an HSM misses logins or the copies of new keys', () => {
    assert.deepEqual(keyCells([...start, ...login(day, 'ab')]), [partial]);
    assert.deepEqual(keyCells([...start, ...create(day, 8, 'ab')]), [
      partial,
      'Not in log, At least 2',
    ]);
  });

  it('are withheld if an HSM logs nothing for over a day while clients use the others', () => {
    for (const event of ['1.1 WRAP_KEY 5', '2.1 LOGIN bob !163']) {
      const cells = (second: number) => keyCells([...start, `${second} a ${event}`]);
      assert.ok(cells(day / 2).includes(whole), event);
      assert.ok(cells(2 * day).includes(partial), event);
    }
  });

  it('are withheld for a key that is newer than the last event of an HSM', () => {
    assert.deepEqual(keyCells([...start, ...create(60, 8, 'ab')]), [
      whole,
      'Not in log, At least 2',
    ]);
  });

  it('are withheld if keys came from an HSM whose log is absent', () => {
    const copies = Array.from('abc', (hsm) => `60 ${hsm} 1.1 INSERT_MASKED_OBJECT_USER 8`);
    assert.deepEqual(keyCells([...start, ...copies, ...login(day, 'abc')]), [partial, partial]);
  });

  it('are withheld for a key that is older than a gap or a fault, but not for a newer one', () => {
    const later = [...create(2 * day, 8, 'abc'), ...login(3 * day, 'abc')];
    const gap = ['50 c 1.1 -', ...login(60, 'abc')];
    assert.deepEqual(keyCells([...start, ...gap, ...later]), [partial, whole]);
    const fault = { kind: 'no-command', timeUsecs: scriptStartUsecs } as const;
    assert.deepEqual(keyCells([...start, ...later], [fault]), [partial, whole]);
    assert.deepEqual(keyCells([...start, ...later], [{ kind: 'damaged-file' }]), [
      partial,
      partial,
    ]);
  });

  it('differ if an export names no key: only “Never” is withheld, for older keys', () => {
    assert.deepEqual(keyCells([...start, '50 a 1.1 WRAP_KEY', ...create(60, 8, 'abc')]), [
      'Not in log, 3 of 3 HSMs',
      whole,
    ]);
  });

  it('are withheld for a key that is older than the log, even if every HSM has it', () => {
    const uses = Array.from('abc', (hsm, at) => `${at + 1} ${hsm} 1.1 WRAP_KEY 5`);
    assert.match(keyCells([...login(0, 'abc'), ...uses]).join(), /At least 3$/);
  });
});

describe('the number of HSMs that have a user who is older than the log', () => {
  const cellOf = (lines: readonly string[]): string | undefined =>
    buildInventoryCell(userColumns(), 'on', inventoryOf(lines).users[0]!).text;

  it('is given if it logs in to all of them, and is a minimum if one is silent or absent', () => {
    assert.equal(cellOf(start), '3 of 3 HSMs');
    assert.equal(cellOf([...start, ...login(day, 'ab')]), 'At least 3');
    assert.equal(cellOf([...login(0, 'a'), ...create(1, 7, 'a')]), 'At least 1');
  });
});
