import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { ClientTimeline } from '../../../src/answers/explorerModel/client/clientTimeline';
import { indexClientLog } from '../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../src/log/collections/slices';
import { parseSearch } from '../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../src/log/search/searchTimes';
import { KeptSafety } from '../../../src/sources/clusterHealth/keptSafety';
import { exploredSources, parseExplorerUri } from '../../../src/vscode/addresses/explorerAddress';
import {
  type ExplorerSourceHost,
  openExplorerSource,
} from '../../../src/vscode/explorer/explorerSource';
import { SavedSearches } from '../../../src/vscode/explorer/savedSearches';
import { TabStates } from '../../../src/vscode/explorer/tabStates';
import { ConnectionRetries } from '../../../src/vscode/platform/connectionRetries';
import { projectRoot } from '../../host/projectPaths';

type Values = Record<string, unknown>;
type Stored = Record<'workspaceState' | 'globalState', Values> & { settings?: Values };

function memento(values: Values): vscode.Memento {
  return {
    keys: () => Object.keys(values),
    get: (key: string, fallback?: unknown) => values[key] ?? fallback,
    update: (key, value) => Promise.resolve(void (values[key] = value)),
  };
}

const tab = { uri: 'cloudhsm:/Mock/cluster-abcdefghijk', column: 1 };

async function readStored(fixture: string): Promise<Stored> {
  const file = path.join(projectRoot, 'test/fixtures/released', fixture);
  return JSON.parse(await readFile(file, 'utf8')) as Stored;
}

async function readClientRows(version: string, name: string): Promise<ClientTimeline> {
  const file = path.join(projectRoot, `test/fixtures/released/clientLogs-${version}`, name);
  const log = atOnce(indexClientLog(await readFile(file, 'utf8')));
  return atOnce(ClientTimeline.build([{ log, name }]));
}

/** Returns the numbers of the lines of a client log that a saved search finds. */
async function findSavedLines(
  version: string,
  file: string,
  searchName: string,
): Promise<readonly number[]> {
  const { settings } = await readStored(`tabs-${version}.json`);
  const value = settings!['cloudhsm.savedSearches'];
  const saved = new SavedSearches({ value, share: () => Promise.resolve() });
  const rows = await readClientRows(version, file);
  const { terms } = parseSearch(saved.suggestions(searchName)[0]!.insert, clockOfNow(0));
  const found = atOnce(rows.match(terms));
  const matches = [...found.keys()].filter((row) => found[row] === 1);
  return [...new Set(matches.map((row) => rows.logs[0]!.log.lineNumber(row)))];
}

/** Opens the cluster as a new window does, with a source that sends no request. */
function open(stored: Stored, connection: Values) {
  const never = new vscode.EventEmitter().event;
  const facts = () => Promise.resolve({ nameTag: 'production', hsms: [] });
  const source = { identify: () => ({ id: 'a' }), health: () => Promise.resolve({ facts }) };
  const host = {
    connections: { byName: () => connection, source: () => source, onDidChange: never },
    listings: { of: () => [], onDidChange: never },
    retries: new ConnectionRetries(),
    keptSafety: new KeptSafety(),
    globalState: memento(stored.globalState),
    logError: assert.ifError,
  };
  const address = parseExplorerUri(vscode.Uri.parse(tab.uri))!;
  return openExplorerSource(address, host as unknown as ExplorerSourceHost);
}

describe('a cluster’s tab that version 0.9.0 stored', () => {
  const settings = { name: 'Mock', region: 'us-east-1', endpoint: 'http://127.0.0.1:41277' };
  let stored: Stored;
  beforeEach(async () => {
    stored = await readStored('explorerTab-0.9.0.json');
  });

  it('has its whole state', () => {
    const states = new TabStates(memento(stored.workspaceState), () => [tab], assert.ifError);
    const { search, view, isPaused } = states.get(tab) ?? {};
    assert.deepEqual([search, view, isPaused], ['deleted', 'users', true]);
  });

  it('keeps its streams, and gains a name that only the same settings see after a reload', async () => {
    const first = await open(stored, settings);
    assert.equal(first.identify?.()?.nameTag, undefined);
    await first.listHsms?.(new AbortController().signal);
    assert.deepEqual(Object.values(stored.globalState)[0], {
      streams: ['hsm-aaaaaaaaaaa'],
      nameTag: 'production',
    });
    const later = [
      await open(stored, settings),
      await open(stored, { ...settings, region: 'eu-west-1' }),
    ];
    const names = later.map((source) => source.identify?.()?.nameTag);
    for (const source of [first, ...later]) source.dispose();
    assert.deepEqual(names, ['production', undefined]);
  });

  it('keeps that name for a hidden tab when another tab of the cluster closes', async () => {
    const closed = await open(stored, settings);
    await closed.listHsms?.(new AbortController().signal);
    closed.dispose();
    const hidden = await open(stored, settings);
    const name = hidden.identify?.()?.nameTag;
    hidden.dispose();
    assert.equal(name, 'production');
  });
});

describe('a cluster’s tab that version 0.10.0 stored', () => {
  it('has its whole state', async () => {
    const { workspaceState } = await readStored('tabs-0.10.0.json');
    assert.deepEqual(new TabStates(memento(workspaceState), () => [tab], assert.ifError).get(tab), {
      search: 'deleted',
      selected: '1798827025461000 3 50348036',
      order: 'newest',
      isLive: true,
      isPaused: true,
      isDetailsClosed: false,
      view: 'users',
    });
  });

  it('has its name before any request is sent', async () => {
    const settings = { name: 'Mock', region: 'us-east-1', endpoint: 'http://127.0.0.1:37353' };
    const source = await open(await readStored('tabs-0.10.0.json'), settings);
    const name = source.identify?.()?.nameTag;
    source.dispose();
    assert.equal(name, 'payments');
  });
});

describe('the tabs that version 0.12.0 stored', () => {
  const folder = 'file:///tmp/st13/ws';
  let uris: readonly string[];
  let states: TabStates;
  beforeEach(async () => {
    const { workspaceState } = await readStored('tabs-0.12.0.json');
    uris = (workspaceState['explorer tabs'] as { uri: string }[]).map(({ uri }) => uri);
    states = new TabStates(memento(workspaceState), () => [], assert.ifError);
  });

  it('give each half of a split explorer its own state', () => {
    const halves = [1, 2].map((column) => states.get({ ...tab, column }));
    assert.deepEqual(
      halves.map((state) => [state?.search, state?.view]),
      [
        ['is:failed', 'findings'],
        ['key:8', 'keys'],
      ],
    );
  });

  it('name both files of a tab with an audit log and a client log', () => {
    const uri = vscode.Uri.parse(uris.find((one) => one.startsWith('cloudhsm://logs/'))!);
    assert.deepEqual(exploredSources(parseExplorerUri(uri)!).map(String), [
      `${folder}/hsm-aaaaaaaaaaa.hsmaudit`,
      `${folder}/oneLine.json`,
    ]);
  });

  for (const name of ['lines.json', 'oneLine.json', 'indented.json', 'app.json']) {
    it(`select the same record of the client log ${name}`, async () => {
      const rows = await readClientRows('0.12.0', name);
      const { selected = '' } = states.get({ uri: `${folder}/${name}`, column: 1 })!;
      const position = rows.findById(selected)!;
      assert.equal(rows.idOf(position), selected);
      assert.match(rows.samples[rows.kinds[position]!]!.message, /Incorrect authentication/);
    });
  }
});

describe('the tabs and searches that version 0.13.0 stored', () => {
  for (const [name, message] of [
    ['pino.log', /CKR_PIN_INCORRECT/],
    ['pinoArray.json', /CKR_PIN_INCORRECT/],
    // The tab selected the last of four rows of a record that now has one.
    ['nested.log', /is disconnected/],
  ] as const) {
    it(`select the same record of the client log ${name}`, async () => {
      const { workspaceState } = await readStored('tabs-0.13.0.json');
      const states = new TabStates(memento(workspaceState), () => [], assert.ifError);
      const { selected = '' } = states.get({ uri: `file:///tmp/st14/ws/${name}`, column: 1 })!;
      const rows = await readClientRows('0.13.0', name);
      const { log, row } = rows.at(rows.findById(selected)!);
      assert.match(log.recordText(row)!, message);
    });
  }

  it('find failures that lack the word “failed”, unless it was saved in quotes', async () => {
    assert.deepEqual(await findSavedLines('0.13.0', 'pino.log', 'Failures'), [1, 2, 3, 4]);
    assert.deepEqual(await findSavedLines('0.13.0', 'pino.log', 'The word'), [3]);
  });
});

describe('the tabs and searches that version 0.14.0 stored', () => {
  for (const [name, message] of [
    // The record had no time, and its message was no row.
    ['log4js.log', /CKR_PIN_INCORRECT/],
    // The tab selected the last line of a request's body, which is no longer shown.
    ['requests.log', /currency=EUR/],
  ] as const) {
    it(`select the same record of the client log ${name}`, async () => {
      const { workspaceState } = await readStored('tabs-0.14.0.json');
      const states = new TabStates(memento(workspaceState), () => [], assert.ifError);
      const uri = `file:///tmp/s4/stored/ws/${name}`;
      const { selected = '' } = states.get({ uri, column: 1 })!;
      const rows = await readClientRows('0.14.0', name);
      const { log, row } = rows.at(rows.findById(selected)!);
      assert.match(log.recordText(row)!, message);
    });
  }

  it('match the name of a member that is false or 0 only if it was saved in quotes', async () => {
    const findLines = (search: string) => findSavedLines('0.14.0', 'requests.log', search);
    assert.deepEqual(await findLines('Not retried'), [3]);
    assert.deepEqual(await findLines('Failures'), [1, 3]);
    assert.deepEqual(await findLines('The member'), [1, 3]);
    assert.deepEqual(await findLines('The value'), [3]);
  });
});
