import assert from 'node:assert/strict';
import { buildDecodedView } from '../../../src/answers/decoded/viewBuilder';
import type { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { atOnce } from '../../../src/log/collections/slices';
import { itKeepsTextInert, stringsIn, type Surface } from '../../fixtures/hostileSurfaces';
import { hostileTexts } from '../../fixtures/hostileTexts';
import { hostileLabels, labelledExplorer, labelledLog } from '../../fixtures/labelledCluster';
import { runCommand } from '../cli/fakeIo';

function commandSurface(...args: readonly string[]): Surface {
  const files = { 'a.log': hostileLabels.events, '-': hostileLabels.keys };
  return {
    holds: 'all',
    longest: 1000,
    async texts() {
      const io = { isTerminal: true, width: 5000 };
      const { stdout, stderr } = await runCommand([...args, 'a.log', '-'], files, io);
      return `${stdout}\n${stderr}`.split('\n');
    },
  };
}

function explorerSurface(
  ask: (model: ExplorerModel, mark: string, key: number) => unknown,
): Surface {
  return {
    holds: 'all',
    texts() {
      const model = labelledExplorer(hostileLabels);
      atOnce(model.replay());
      return hostileTexts.flatMap(({ mark }, at) => stringsIn(ask(model, mark, 100 + at)));
    },
  };
}

describe('a hostile key label is shown as plain text', () =>
  itKeepsTextInert({
    'the table of decode': commandSurface('decode'),
    'the table of count': commandSurface('count', '--by', 'key'),
    'the history of a user': commandSurface('life', '--user', 'bob'),
    'the changes between two times': commandSurface('state', '--compare', '2026-01-01'),
    'the rows, details, filter and banner of the explorer': explorerSurface((model, _, key) => [
      atOnce(model.search(`key:${key}`)),
      model.lines(0, 9),
      model.details(1),
    ]),
    'a suggestion, which finds its key': explorerSurface((model, mark) => {
      const [item] = model.suggest(mark, mark.length).items;
      assert.equal(atOnce(model.search(item?.insert ?? 'none')).coverage.shown, 1);
      return item;
    }),
    'a correction': explorerSurface((model, mark) => atOnce(model.search(`key:${mark}`))),
    'Show as Text': {
      holds: 'all',
      longest: 1000,
      also: (line) => assert.equal(line.split(/ {2,}/).length, 2, line),
      texts() {
        const request = { columns: ['subject', 'opcode'], maxCharacters: 1e6 } as const;
        const { text } = atOnce(
          buildDecodedView({ ...request, logs: [labelledLog(hostileLabels)] }),
        );
        return text.trimEnd().split('\n');
      },
    },
  }));
