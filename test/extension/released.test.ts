import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import * as path from 'node:path';
import { cp, readFile } from 'node:fs/promises';
import { commandHandlers } from '../../src/vscode/commands/commandTable';
import {
  resolveExplorerTarget,
  decodedAddressOf,
} from '../../src/vscode/commands/views/explorerTarget';
import { streamUri } from '../../src/vscode/addresses/streamAddress';
import { baseName } from '../../src/vscode/addresses/tabName';
import { LoadedExtents } from '../../src/vscode/streams/streamStore';
import { Favourites } from '../../src/vscode/tree/favourites';
import { parseQueryDocument, buildRunnableQuery } from '../../src/sources/insights/queryDocument';
import { openWorkbench, type Workbench } from '../../src/vscode/workbench';
import { type Endpoint, startEndpoint } from '../endpoint/server';
import { projectRoot } from '../host/projectPaths';
import { type TemporaryFolder, temporaryFolder } from '../host/temporaryFolder';
import { loginOf, someTimeUsecs } from './auditTexts';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  resetSettings,
  setSetting,
  until,
  decodedUri,
} from './openDocuments';
import { parseStreamScope } from '../../src/vscode/addresses/explorerAddress';

/** Version 0.1.0 wrote all of this, about four logins of alice and bob in turn. Its workspace was /tmp/released. */
const fixtures = path.join(projectRoot, 'test/fixtures/released');
const place = {
  connection: 'prod',
  logGroup: '/aws/cloudhsm/cluster-abcdefghij2',
  stream: 'hsm-a4tzqk7wnme',
};

interface State {
  readonly connections: readonly object[];
  readonly workspaceState: Record<string, unknown>;
  readonly globalState: Record<string, unknown>;
  readonly tabs: Record<string, { scheme: string; path: string; query: string }>;
  readonly commands: readonly string[];
  readonly keys: readonly string[];
  readonly settings: readonly string[];
}

function memento(values: Record<string, unknown>): vscode.Memento {
  return {
    keys: () => Object.keys(values),
    get: (key: string, fallback?: unknown) => values[key] ?? fallback,
    update: () => Promise.resolve(),
  };
}

/** As the desktop names a profile on a network share. Outside Windows, `//tmp/a` is `/tmp/a`. */
function onShare(folder: string): vscode.Uri {
  const shared = process.platform === 'win32' ? folder : `/${folder}`;
  return vscode.Uri.file(shared).with({ scheme: 'vscode-userdata' });
}

const sequences = (text = ''): readonly number[] =>
  Array.from(text.matchAll(/ 0x(\d)$/gm), ([, digit]) => Number(digit));

describe('what version 0.1.0 stored', () => {
  let state: State;
  let storage: TemporaryFolder;
  let laterVersion: Workbench;

  before(async () => {
    const { extensionUri } = await activateExtension();
    state = JSON.parse(await readFile(path.join(fixtures, 'state.json'), 'utf8')) as State;
    storage = await temporaryFolder('cloudhsm-released');
    await cp(path.join(fixtures, 'storage'), storage.path, { recursive: true });
    await setSetting('cloudhsm.connections', state.connections);
    laterVersion = openWorkbench({
      log: vscode.window.createOutputChannel('A later version', { log: true }),
      extensionUri,
      logError: assert.ifError,
      version: '9.0.0',
      id: 'later.version',
      state: memento(state.workspaceState),
      globalState: memento(state.globalState),
      storage: onShare(storage.path),
      onSharingChanged: () => undefined,
    });
  });
  after(async () => {
    laterVersion.dispose();
    await closeEditors();
    await resetSettings();
    await storage.remove();
  });

  function tab(name: string): vscode.Uri {
    const { query, ...rest } = state.tabs[name]!;
    return vscode.Uri.from({
      ...rest,
      query: query.replace('file:///tmp/released', vscode.Uri.file(fixtures).toString()),
    });
  }

  it('still opens its fetched events and search results without the service', async () => {
    assert.deepEqual(sequences((await laterVersion.streams.read(tab('fetched')))?.text), [0, 1, 2]);
    assert.deepEqual(
      sequences((await laterVersion.legacyDocuments.read(tab('search')))?.text),
      [1, 3],
    );
    assert.deepEqual(
      sequences((await laterVersion.decoded.read(tab('merged')))?.text),
      [0, 0, 2, 2],
    );
  });

  it('restores tabs with their filter and time', async () => {
    for (const [name, shown] of [
      ['filtered', [3]],
      ['range', [1, 2]],
    ] as const) {
      assert.deepEqual(
        sequences((await vscode.workspace.openTextDocument(tab(name))).getText()),
        shown,
        name,
      );
    }
  });

  it('opens each tab in the explorer with the same filter and time range', async () => {
    const [cluster, log] = ['cluster-abcdefghij2', `${place.stream}.hsmaudit`];
    for (const [name, tabName, search] of [
      ['stream', place.stream, ''],
      ['fetched', place.stream, 'since:2026-03-12T03:12:07.14Z until:2026-03-12T03:14:37.14Z'],
      [
        'searchDecoded',
        cluster,
        'user:bob since:2026-03-12T03:12:07.14Z until:2026-03-12T04:12:07.14Z',
      ],
      ['filtered', log, 'user:bob since:2026-03-12T03:13:47.140812Z'],
      ['range', log, 'since:2026-03-12T03:12:37.14Z until:2026-03-12T03:14:37.140001Z'],
    ] as const) {
      const target = await resolveExplorerTarget(decodedAddressOf(tab(name)));
      assert.deepEqual([baseName(target.uri), target.search], [tabName, search]);
      const streams = tabName === place.stream ? [place.stream] : undefined;
      assert.deepEqual(parseStreamScope(target.uri)?.streams, streams);
    }
  });

  it('keeps favourites, hidden problems and how far back a stream was opened', () => {
    assert.deepEqual(new Favourites(memento(state.globalState)).addresses(), [
      { ...place, stream: undefined },
    ]);
    assert.ok(
      laterVersion.hiddenProblems.isHidden(
        vscode.Uri.file(`/tmp/released/${place.stream}.hsmaudit`),
        'sequence-gap',
      ),
    );
    assert.equal(
      typeof new LoadedExtents(memento(state.workspaceState), assert.ifError).fromMs(place),
      'number',
    );
  });

  it('opens its evidence with each event once, and its query', async () => {
    await vscode.window.showTextDocument(
      decodedUri(vscode.Uri.file(path.join(fixtures, 'evidence'))),
    );
    assert.deepEqual(sequences(activeEditor().document.getText()), [0, 1, 2, 3]);
    const document = parseQueryDocument(await readFile(path.join(fixtures, 'query.cwli'), 'utf8'));
    const nowMs = Date.UTC(2026, 2, 12);
    const query = buildRunnableQuery(document, { nowMs, newestMs: undefined });
    assert.ok('connection' in query);
    assert.deepEqual(
      [query.connection, query.logGroups, query.range.to - query.range.from],
      ['prod', [place.logGroup], 7 * 86_400_000],
    );
  });

  it('still has its commands and key bindings, and all its settings but one', async () => {
    const { contributes } = (await activateExtension()).packageJSON as {
      contributes: {
        keybindings: { key: string; command: string }[];
        configuration: { properties: object };
      };
    };
    const known = [
      ...(await vscode.commands.getCommands()).filter((id) => id in commandHandlers),
      ...contributes.keybindings.map(({ key, command }) => `${key} ${command}`),
      ...Object.keys(contributes.configuration.properties),
    ];
    assert.deepEqual(
      [...state.commands, ...state.keys, ...state.settings].filter((one) => !known.includes(one)),
      ['cloudhsm.tail.maxEvents'],
    );
  });

  it('resumes its tail as filtered text, by polling instead of Live Tail', async () => {
    const endpoint = await startEndpoint();
    const send = (name: string, sequence: number): void => {
      const timestamp = Date.now();
      endpoint.store.seed(place.logGroup, place.stream, [
        { timestamp, message: loginOf(name, { sequence, usecs: BigInt(timestamp) * 1000n }) },
      ]);
    };
    try {
      await setSetting('cloudhsm.connections', [
        { ...state.connections[0], endpoint: endpoint.url },
      ]);
      send('bob', 0);
      const { document } = await vscode.window.showTextDocument(tab('tail'));
      send('alice', 1);
      send('bob', 2);
      await until('what comes is shown', () => sequences(document.getText()).join() === '0,2');
      assert.equal(endpoint.live.count, 0);
    } finally {
      await closeEditors();
      await endpoint.stop();
    }
  });
});

describe('the raw tabs that version 0.14.0 stored', () => {
  const connection = 'Prod EU';
  const logGroup = '/aws/cloudhsm/cluster-abcdefghij3';
  let endpoint: Endpoint;

  before(async () => {
    await activateExtension();
    endpoint = await startEndpoint();
    const timestamp = Number(someTimeUsecs / 1000n);
    const users = { 'app-east': 'alice', 'APP-East': 'bob', 'Web 1/Ä%': 'carol' };
    for (const [stream, user] of Object.entries(users))
      endpoint.store.seed(logGroup, stream, [{ timestamp, message: loginOf(user) }]);
    await setSetting('cloudhsm.connections', [
      { name: connection, region: 'us-east-1', endpoint: endpoint.url },
    ]);
  });
  after(async () => {
    await closeEditors();
    await resetSettings();
    await endpoint.stop();
  });

  it('open streams with capitals and escaped signs, at the addresses that new tabs get', async () => {
    const stored = await readFile(path.join(fixtures, 'tabs-0.14.0.json'), 'utf8');
    const { rawTabs } = JSON.parse(stored) as { rawTabs: readonly string[] };
    const users = [];
    for (const tab of rawTabs) {
      const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(tab));
      users.push(/^User Name : (\w+)/m.exec(document.getText())?.[1]);
    }
    assert.deepEqual(users, ['bob', 'carol']);
    assert.deepEqual(
      ['APP-East', 'Web 1/Ä%'].map((stream) =>
        streamUri({ connection, logGroup, stream }).toString(),
      ),
      rawTabs,
    );
  });
});
