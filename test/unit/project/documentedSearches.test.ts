import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { toExploredLog, type ExploredLog } from '../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { parseSearch } from '../../../src/log/search/parseSearch';
import { isEmptySearch } from '../../../src/log/search/search';
import { searchFieldOf } from '../../../src/log/search/searchFields';
import { clockOfNow } from '../../../src/log/search/searchTimes';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { collectPages } from '../../../src/sources/model/listPage';

const read = (file: string): string => readFileSync(file, 'utf8');
const captureAll = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map((found) => found.slice(1).join(''));
const codeIn = (text: string): readonly string[] => captureAll(text, /`([^`\n]+)`/g);

/** The values of `--where`, the first column of tables headed Search, and terms in sentences. */
function searchesIn(page: string): readonly string[] {
  const text = read(page);
  const tables = captureAll(text, /^\| Search +\|.*\n((?:\|.*\n)+)/gm);
  const terms = codeIn(text).filter((code) => {
    const [, field = ''] = /^(?:failed )?-?([a-z]+):[^\s/]/.exec(code) ?? [];
    return searchFieldOf(field) !== undefined;
  });
  return [
    ...captureAll(text, /^cloudhsm-logs .*--where[ =](?:'([^']+)'|(\S+))/gm),
    ...tables.flatMap((table) => captureAll(table, /^\|([^|]*)/gm)).flatMap(codeIn),
    ...terms,
  ];
}

const pages = ['README.md', ...readdirSync('docs').map((page) => `docs/${page}`)];

/** The walkthrough introduces a search with “type:”. */
const ofWalkthrough = Object.entries(JSON.parse(read('package.nls.json')) as Record<string, string>)
  .filter(([key]) => key.startsWith('walkthrough.'))
  .flatMap(([, text]) => captureAll(text, /\btype: (.+)$/gm));

async function exploredSample(): Promise<ExplorerModel> {
  const source = new SampleSource();
  const health = await source.health();
  const model = new ExplorerModel({ nowMs: () => health.nowMs(), locale: 'en-GB' });
  const [cluster] = await collectPages(source.clusters());
  assert.ok(cluster);
  const logs: ExploredLog[] = [];
  for (const stream of await collectPages(source.streams(cluster))) {
    const texts: string[] = [];
    for await (const { events } of source.read(stream, { direction: 'newer' })) {
      texts.push(...events.map(({ message }) => message));
    }
    logs.push(
      toExploredLog({ name: stream.name, log: AuditLog.of(texts.join('\n')) }, logs.length),
    );
  }
  atOnce(model.setLogs(logs));
  atOnce(model.replay());
  return model;
}

describe('the searches in the manual and the walkthrough', () => {
  it('all parse without an error', () => {
    const searches = [...pages.flatMap(searchesIn), ...ofWalkthrough];
    assert.ok(searches.length > 50, `only ${searches.length} searches were found`);
    for (const text of searches) {
      const search = parseSearch(text, clockOfNow(Date.UTC(2026, 2, 12, 12) * 1000));
      assert.deepEqual(search.faults, [], text);
      assert.ok(!isEmptySearch(search), text);
    }
  });

  it('find events in the sample wherever the explorer is introduced @slow', async () => {
    assert.notEqual(ofWalkthrough.length, 0);
    const model = await exploredSample();
    const ofSearchBox = model.overview.hint.replace(/^[^:]*: /, '').split(', ');
    assert.match(ofSearchBox.join(), /^by:payments_app,failed,/);
    const searches = [
      ...['README.md', 'docs/explorer.md'].flatMap(searchesIn),
      ...ofWalkthrough,
      ...ofSearchBox,
    ];
    const inVain = searches.filter((text) => atOnce(model.search(text)).coverage.shown === 0);
    assert.deepEqual(inVain, []);
  });
});
