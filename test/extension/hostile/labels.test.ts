import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { withoutLinks } from '../../../src/log/text/withoutLinks';
import { decodedViewUri } from '../../../src/vscode/addresses/decodedAddress';
import { clusterUri, logsUri } from '../../../src/vscode/addresses/explorerAddress';
import { noLogsUri } from '../../../src/vscode/addresses/noLogsAddress';
import { renderNoLogsReport } from '../../../src/vscode/health/noLogsDocuments';
import { streamUri } from '../../../src/vscode/addresses/streamAddress';
import { trailUri } from '../../../src/vscode/addresses/trailAddress';
import { tailNotes } from '../../../src/answers/loaders/clusterNotes';
import { resultUri } from '../../../src/vscode/queries/resultDocuments';
import { HumanError } from '../../../src/sources/humanError';
import { itKeepsTextInert, type Surface, stringsIn } from '../../fixtures/hostileSurfaces';
import { hostileTexts } from '../../fixtures/hostileTexts';
import { queryResult } from '../../fixtures/queryResults';
import { FakeSource } from '../fakeSource';
import { treeOf, type Row } from '../tree/treeRows';

/** A row's label, description, screen reader text and tooltip lines. */
function textsOf({ label, item }: Row): readonly string[] {
  assert.ok(typeof item.tooltip === 'string', 'a tooltip in Markdown');
  const description = typeof item.description === 'string' ? item.description : '';
  const spoken = item.accessibilityInformation?.label ?? '';
  return [label, description, spoken, ...item.tooltip.split('\n')];
}

const surfaces: Readonly<Record<string, Surface>> = {
  'the tree': {
    holds: 'all',
    async texts() {
      const names = hostileTexts.map(({ text }) => text);
      const source = new FakeSource([names], [names.map((name) => ({ name, kind: 'other' }))]);
      const { row, rows } = treeOf({ prod: source });
      const clusters = await rows(await row('prod'));
      const streams = await rows(clusters[0]);
      return [...clusters, ...streams].flatMap(textsOf);
    },
  },
  'a notification': {
    holds: 'all',
    also: (text) => assert.doesNotMatch(text, /\]\(/),
    texts: () =>
      hostileTexts.flatMap(({ text }) => withoutLinks(`“${text}” cannot be read.`).split('\n')),
  },
  'the tree’s connection and error rows': {
    holds: 'all',
    async texts() {
      const found: string[] = [];
      for (const { text } of hostileTexts) {
        const name = text.replace(/[\p{Cc}/\\]/gu, '-').slice(0, 200);
        const source = new FakeSource([[]]);
        source.failure = new HumanError(text);
        const { rows } = treeOf({ [name]: source });
        const connections = await rows();
        found.push(...[...connections, ...(await rows(connections[0]))].flatMap(textsOf));
      }
      return found;
    },
  },
  'the notes on a tail': {
    holds: 'all',
    longest: 1000,
    texts: () =>
      hostileTexts.flatMap(({ text }) =>
        [new HumanError(text), undefined].flatMap((trouble) =>
          stringsIn(
            tailNotes({
              viewer: { wantsLive: () => true, isVisible: () => true },
              state: { way: 'polling', reason: text, trouble, isSampled: false },
            }),
          ),
        ),
      ),
  },
  'the name of a tab': {
    holds: 'all',
    icons: true,
    also: (path) => assert.doesNotMatch(path, /\\/),
    texts: () =>
      hostileTexts.flatMap(({ text }) => {
        const cut = text.slice(0, 500);
        const place = { connection: cut, logGroup: cut, stream: cut };
        const { query } = queryResult;
        const uris = [
          decodedViewUri({ sources: [vscode.Uri.file('/tmp/hsm-a.log')], search: text }),
          streamUri(place),
          clusterUri(cut, cut),
          logsUri([vscode.Uri.file(cut)]),
          noLogsUri(place),
          trailUri({ kind: 'connection', ...place }),
          resultUri('1', { ...queryResult, title: text, query: { ...query, connection: cut } }),
        ];
        return uris.map(({ path }) => path);
      }),
  },
  'the report on missing logs': {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line.replace(/\\[!-/:-@[-`{-~]/g, ''), /[<[]|\]\(/),
    texts: () =>
      hostileTexts.flatMap(({ text }) =>
        renderNoLogsReport(text, text, 0, [
          { title: text, outcome: 'failed', finding: text, remedy: text },
        ]).split('\n'),
      ),
  },
};

describe('hostile text stays plain text', () => itKeepsTextInert(surfaces));
