import assert from 'node:assert/strict';
import { buildDecodedView } from '../../../../src/answers/decoded/viewBuilder';
import type { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { toPlainText } from '../../../../src/answers/explorerModel/viewModel';
import { buildFilterPattern } from '../../../../src/log/cloudwatchSearch/searchQuery';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { atOnce } from '../../../../src/log/collections/slices';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import {
  kmsId,
  labelledCluster,
  labelledExplorer,
  labelledLog,
} from '../../../fixtures/labelledCluster';
import { keyList, plainKey } from '../../../fixtures/listings';
import { runCommand } from '../../cli/fakeIo';
import { offeredSearch } from '../../../fixtures/pageActions';

const { events, keys } = labelledCluster;

function run(...args: readonly string[]) {
  return runCommand([...args, 'a.log', '-'], { 'a.log': events, '-': keys });
}

function explorer(cluster = labelledCluster): ExplorerModel {
  const model = labelledExplorer(cluster);
  atOnce(model.replay());
  return model;
}

const sentences = (model: ExplorerModel): readonly string[] =>
  model.lines(0, 99).flatMap((line) => (line.kind === 'event' ? toPlainText(line.what) : []));

describe('a search for a label', () => {
  const counts = [
    ['key:tls-root', 2],
    ['key:TLS-Root', 2],
    ['key:7', 4],
    ['key:0x7', 4],
    ['key:7 -key:tls-root', 2],
    ['key:"ledger master"', 1],
    ['key:tls-*', 3],
    ['key:twin,8', 3],
    [`key:${kmsId}`, 1],
    ['key:7d1f0c52', 1],
    ['key:7d1f*', 1],
  ] as const;

  it('finds the same events in the explorer, decode and count @slow', async () => {
    const model = explorer();
    for (const [search, count] of counts) {
      const decodeResult = await run('decode', '--format', 'ndjson', '--where', search);
      const countResult = await run('count', '--by', 'hsm', '--format', 'json', '--where', search);
      assert.deepEqual(
        [
          atOnce(model.search(search)).coverage.shown,
          decodeResult.stdout.split('\n').length - 1,
          Number(/"events":(\d+)/.exec(countResult.stdout)?.[1]),
        ],
        [count, count, count],
        search,
      );
    }
  });

  const commands = [
    ['decode'],
    ['summary'],
    ['check'],
    ['state'],
    ['audit'],
    ['count', '--by', 'hsm'],
  ];

  it('says in every command that a label is not unique @slow', async () => {
    for (const command of commands) {
      const { stderr } = await run(...command, '--where', 'key:twin');
      assert.match(stderr, /"twin" is not unique. All 2 keys .*: 9, 10\./, command[0]);
    }
  });

  it('exits with 2 for an unknown label, or without a key list @slow', async () => {
    for (const command of commands) {
      const args = [...command, '--where', 'key:tls-rot'];
      const unknown = await run(...args);
      const unlisted = await runCommand([...args, 'a.log'], { 'a.log': events });
      assert.deepEqual(
        [unknown.code, unknown.stdout, unlisted.code, unlisted.stdout],
        [2, '', 2, ''],
      );
      assert.match(unknown.stderr, /label "tls-rot"\. Did you mean "tls-root"\?/);
      assert.match(unlisted.stderr, /add the output of “cloudhsm-cli key list”/);
    }
  });

  it('does not match an earlier key with the same handle in state --at @slow', async () => {
    const { stdout } = await run('decode', '--format', 'ndjson', '--where', 'key:7');
    const at = /"time":"([^"]+)"/.exec(stdout)?.[1] ?? '';
    const handles = async (search: string) =>
      (await run('state', '--at', at, '--format', 'json', '--where', search)).stdout.match(
        /"handle":"\d+"/g,
      );
    assert.deepEqual(
      [await handles('key:7'), await handles('key:tls-root')],
      [['"handle":"7"'], null],
    );
  });

  it('sends CloudWatch no pattern that would lose the events of a label', async () => {
    assert.equal(buildFilterPattern({ where: parseSearch('key:7,twin', clockOfNow(0)) }), '');
    for (const command of ['fetch', 'search', 'tail'])
      await assert.rejects(
        runCommand([command, 'cluster-a', '--where', 'key:twin'], {}),
        /mistake/,
      );
  });

  it('waits for the replay in the explorer before it reports an unknown label', () => {
    const model = labelledExplorer(labelledCluster);
    const early = atOnce(model.search('key:tls-rot'));
    assert.deepEqual(
      [early.faults, toPlainText(early.empty?.content ?? [])],
      [[], 'Matching the key list with the log…'],
    );
    const { faults } = atOnce(model.replay());
    assert.match(faults[0]?.sentence ?? '', /No listed key has the label/);
    assert.ok(
      atOnce(model.diagnose()).diagnosis?.some(
        ({ action }) => offeredSearch(action) === 'key:tls-root',
      ),
    );
    const unlisted = explorer({ events, keys: '' });
    assert.match(atOnce(unlisted.search('key:a')).faults[0]?.sentence ?? '', /key list/);
    const foreign = explorer({ events, keys: keyList([plainKey(99, 'a')]) });
    assert.match(atOnce(foreign.search('key:a')).faults[0]?.sentence ?? '', /no label is applied/);
  });

  it('is suggested with its handle, and offered for a bare word', () => {
    const model = explorer();
    assert.deepEqual(model.suggest('key:led', 7).items, [
      {
        label: 'key:"ledger master"',
        detail: '8 · 1 event',
        insert: 'key:"ledger master" ',
        isValue: true,
      },
    ]);
    assert.equal(model.suggest('tls-r', 5).items[0]?.detail, '7 · 2 events');
    atOnce(model.search('twin'));
    assert.match(toPlainText(atOnce(model.diagnose()).diagnosis ?? []), /Did you mean key:twin /);
  });
});

describe('labels beside handles', () => {
  it('appear in the explorer’s rows only for the listed key, not an earlier one with its handle', () => {
    const model = explorer();
    atOnce(model.search('key:7'));
    assert.deepEqual(
      sentences(model).map((text) => text.includes('tls-root 7')),
      [true, true, false, false],
    );
    atOnce(model.search('key:11'));
    assert.match(model.details(1)?.title ?? '', /KMS key 7d1f0c52… 11$/);
  });

  it('are in the banner, and in the Key filter unless the handle was reused', () => {
    const model = explorer();
    const banner = (search: string) =>
      toPlainText(atOnce(model.search(search)).findings[0]?.content ?? []);
    assert.match(
      banner('key:tls-root'),
      /^Key tls-root 7: AES-256 key of bob, created on .* by bob, exported on/,
    );
    assert.match(banner('key:twin'), /not unique/);
    const filter = atOnce(model.search('key:tls-leaf')).facets.at(-1)?.values.slice(0, 3);
    assert.deepEqual(
      filter?.map(({ label, state }) => [label, state]),
      [
        ['12 tls-leaf', 'only'],
        ['7', 'none'],
        ['8 ledger master', 'none'],
      ],
    );
  });

  it('are in Show as Text, and follow a changed listing', () => {
    const request = { columns: ['subject'], maxCharacters: 1e6 } as const;
    const view = atOnce(buildDecodedView({ ...request, logs: [labelledLog(labelledCluster)] }));
    assert.match(view.text, /key 7\nkey 7\nkey 7 "tls-root"\n/);
    const renamed = labelledLog({ events, keys: keys.replace('tls-root', 'new-root') });
    assert.match(
      atOnce(buildDecodedView({ ...request, logs: [renamed] }, view)).text,
      /"new-root"/,
    );
  });

  it('are in the table of decode, also in a long run of similar events', async () => {
    const script = Array.from({ length: 300 }, (_, at) => `${at + 1} a 1.1 GENERATE_KEY ${at + 1}`);
    const [log = ''] = scriptedTexts(script).values();
    const files = { 'a.log': log, '-': keyList([plainKey(1, 'first'), plainKey(250, 'late')]) };
    const { stdout } = await runCommand(['decode', '--columns', 'subject', 'a.log', '-'], files);
    assert.deepEqual(stdout.match(/key \d+ ".*"/g), ['key 1 "first"', 'key 250 "late"']);
  });
});
