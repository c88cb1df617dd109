import assert from 'node:assert/strict';
import { buildDecodedView } from '../../../src/answers/decoded/viewBuilder';
import type { ExplorerModel } from '../../../src/answers/explorerModel/explorerModel';
import { atOnce } from '../../../src/log/collections/slices';
import { isTextIn, stringsIn, type Surface } from '../../fixtures/hostileSurfaces';
import { hostileTexts } from '../../fixtures/hostileTexts';
import { hostileLabels, labelledExplorer, labelledLog } from '../../fixtures/labelledCluster';
import { runCommand } from '../cli/fakeIo';

function printed(...words: readonly string[]): Surface {
  const files = { 'a.log': hostileLabels.events, '-': hostileLabels.keys };
  return {
    holds: 'all',
    longest: 1000,
    async shown() {
      const io = { isTerminal: true, width: 5000 };
      const { stdout, stderr } = await runCommand([...words, 'a.log', '-'], files, io);
      return `${stdout}\n${stderr}`.split('\n');
    },
  };
}

function explored(ask: (model: ExplorerModel, mark: string, key: number) => unknown): Surface {
  return {
    holds: 'all',
    shown() {
      const model = labelledExplorer(hostileLabels);
      atOnce(model.replay());
      return hostileTexts.flatMap(({ mark }, at) => stringsIn(ask(model, mark, 100 + at)));
    },
  };
}

describe('a hostile key label is shown as plain text', () =>
  isTextIn({
    'the table of decode': printed('decode'),
    'the table of count': printed('count', '--by', 'key'),
    'the history of a user': printed('life', '--user', 'bob'),
    'the changes between two times': printed('state', '--compare', '2026-01-01'),
    'the rows, details, filter and banner of the explorer': explored((model, _, key) => [
      atOnce(model.search(`key:${key}`)),
      model.lines(0, 9),
      model.details(1),
    ]),
    'a suggestion, which finds its key': explored((model, mark) => {
      const [item] = model.suggest(mark, mark.length).items;
      assert.equal(atOnce(model.search(item?.insert ?? 'none')).coverage.shown, 1);
      return item;
    }),
    'a correction': explored((model, mark) => atOnce(model.search(`key:${mark}`))),
    'Show as Text': {
      holds: 'all',
      longest: 1000,
      also: (line) => assert.equal(line.split(/ {2,}/).length, 2, line),
      shown() {
        const request = { columns: ['subject', 'opcode'], maxCharacters: 1e6 } as const;
        const { text } = atOnce(
          buildDecodedView({ ...request, logs: [labelledLog(hostileLabels)] }),
        );
        return text.trimEnd().split('\n');
      },
    },
  }));
