import assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { findRow, nameRow } from '../../../../../src/answers/explorerModel/table/rowLookup';
import { atOnce } from '../../../../../src/log/collections/slices';
import { auditLog, loginOf, someTimeUsecs } from '../../../../extension/auditTexts';
import { exploredText } from '../../../../fixtures/exploredCluster';

/** The lines: the day, `cyd`, a fold of `bob`, and `ann`. */
function table(): ExplorerModel {
  const logins = ['ann', 'bob', 'bob', 'cyd'].map((user, sequence) =>
    loginOf(user, { sequence, usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n }),
  );
  return exploredText(auditLog(...logins));
}

describe('a named row', () => {
  it('is found after the lines have moved', () => {
    const model = table();
    const rows = [0, 1, 2, 3].map((line) => nameRow(model, line));
    model.fold(2, true);
    assert.deepEqual(
      rows.map((row) => findRow(model, row)),
      [0, 1, 2, 5],
    );
  });

  it('tells an open fold from the event that represents it', () => {
    const model = table();
    model.fold(2, true);
    const rows = [2, 3].map((line) => nameRow(model, line));
    atOnce(model.search(''));
    assert.deepEqual(
      rows.map((row) => findRow(model, row)),
      [2, 3],
    );
  });

  it('is not mistaken for the row that has taken its line', () => {
    const model = table();
    const rows = [nameRow(model, 1), { version: model.overview.version, line: 1 }];
    atOnce(model.search('bob'));
    assert.deepEqual(
      rows.map((row) => findRow(model, row)),
      [undefined, undefined],
    );
  });
});
