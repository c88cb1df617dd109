import assert from 'node:assert/strict';
import { LogSet } from '../../../../src/answers/logSet/logSet';
import type { NamedLog } from '../../../../src/answers/input/namedLog';
import { formatAnyOfTerm } from '../../../../src/log/search/searchText';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { toSearch } from '../../../fixtures/filters';
import { documentedPage } from '../../../fixtures/printedForms';
import { explorerWithListings, shownInventory } from '../../../fixtures/shownInventory';
import { runCommand } from '../../cli/fakeIo';

const id = 'hsm-abcde234567';
const text = documentedPage().join('\n\n');

function stream(name: string, content = text): NamedLog {
  return {
    name,
    arn: 'arn:aws:logs:us-east-1:111122223333:log-group:g',
    log: AuditLog.of(content),
  };
}

/** The number of events that an export takes from each log. */
function exportedCounts(logs: readonly NamedLog[], search: string): readonly number[] {
  const found = atOnce(new LogSet(logs).findRows({ search: toSearch(search), duplicates: 'drop' }));
  return found.map(({ length }) => length);
}

describe('the name of a stream whose HSMs are guessed', () => {
  it('selects the same events in the explorer and its exports, as does a guessed name', () => {
    const logs = [stream(id)];
    const model = explorerWithListings(logs);
    for (const [search, count] of [
      [`hsm:${id}`, 29],
      ['abcde', 29],
      [`-hsm:${id}`, 0],
      ['hsm:0x1', 8],
    ] as const) {
      assert.equal(atOnce(model.search(search)).coverage.shown, count, search);
      assert.deepEqual(exportedCounts(logs, search), [count], search);
    }
  });

  it('selects the keys of that stream in the Keys view', () => {
    const model = explorerWithListings([stream(id)]);
    const { rows } = shownInventory(model, 'keys', 'hsm:0x');
    assert.notEqual(rows.length, 0);
    assert.deepEqual(shownInventory(model, 'keys', `hsm:${id}`).rows, rows);
  });

  it('selects only that stream, among copies with similar and odd names @slow', () => {
    const names = [id, `${id}_copy`, `old-${id}`, id.toUpperCase(), 'a', 'hsm-a', 'a "b", c/d\\'];
    const logs = names.map((name) => stream(name));
    const model = explorerWithListings(logs);
    for (const name of names) {
      const search = formatAnyOfTerm('hsm', [name]);
      const { coverage, facets } = atOnce(model.search(search));
      assert.equal(coverage.shown, 29, search);
      const { term, count, state } = facets.find(({ title }) => title === 'HSM')!.values[0]!;
      assert.deepEqual([term, count, state], [search, '29', 'only']);
      assert.deepEqual(
        exportedCounts(logs, search),
        names.map((one) => (one === name ? 29 : 0)),
      );
    }
  });

  it('selects events whose text names another stream', () => {
    const logs = [
      stream(
        'forwarded',
        text.replaceAll(/^Time/gm, `2018-01-01T00:00:00.000000+00:00 ${id} Time`),
      ),
    ];
    assert.equal(logs[0]!.log.table.stream(0), id);
    assert.equal(atOnce(explorerWithListings(logs).search('hsm:forwarded')).coverage.shown, 29);
    assert.deepEqual(exportedCounts(logs, 'hsm:forwarded'), [29]);
  });

  for (const command of ['decode', 'summary', 'count --by hsm', 'state', 'audit']) {
    it(`selects every event for ${command} --where`, async () => {
      const run = async (search: string): Promise<string> => {
        const { stdout } = await runCommand(
          [...command.split(' '), `${id}.log`, '--where', search],
          {
            [`${id}.log`]: text,
          },
        );
        return stdout.replaceAll(search, '');
      };
      const all = await run('hsm:*');
      assert.notEqual(all, '');
      assert.equal(await run(`hsm:${id}`), all);
    });
  }
});
