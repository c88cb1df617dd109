import assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { atOnce } from '../../../../../src/log/collections/slices';
import { loginOf } from '../../../../extension/auditTexts';
import { exploredText, linesOf, sentenceOf, textOf } from '../../../../fixtures/exploredCluster';

const usecsOf = (minute: number): number => Date.UTC(2026, 2, 2, 23, minute) * 1000;

/** Logins at these minutes after 23:00, in a tab that was read up to `liveMinute` and is then live. */
function liveTab(
  minutes: readonly number[],
  liveMinute: number,
  fromMinute = liveMinute,
): ExplorerModel {
  const texts = minutes.map((minute, sequence) =>
    loginOf('signer', { sequence, usecs: BigInt(usecsOf(minute)) }),
  );
  const model = exploredText(texts.join('\n\n'));
  const arrivals = { sinceUsecs: usecsOf(liveMinute), fromUsecs: usecsOf(fromMinute) };
  model.setState({ ...model.facts.state, live: 'on', arrivals });
  atOnce(model.search(''));
  return model;
}

function tableOf(model: ExplorerModel): readonly string[] {
  return linesOf(model).map((line) => {
    if (line.kind === 'day') return 'day';
    return line.kind === 'event'
      ? sentenceOf(line)
      : textOf(line.content).replace(/since .*, /, 'since ');
  });
}

describe('the events that Live adds', () => {
  it('fold only with each other, and are separated from older events by a line that points at them', () => {
    const model = liveTab([0, 10, 20, 25, 26], 24);
    assert.deepEqual(tableOf(model), [
      'day',
      'signer: Logged in 2× since 23:25:00',
      '↑ New since 23:24',
      'signer: Logged in 3× since 23:00:00, every 10 min',
    ]);
    model.sort('oldest');
    assert.deepEqual(tableOf(model), [
      'day',
      'signer: Logged in 3× until 23:20:00, every 10 min',
      '↓ New since 23:24',
      'signer: Logged in 2× until 23:26:00',
    ]);
  });

  it('include an event that was logged before Live began but arrived later', () => {
    // The arrivals begin before that event, or exactly with it.
    for (const fromMinute of [1, 23]) {
      assert.deepEqual(tableOf(liveTab([0, 23], 24, fromMinute)), [
        'day',
        'signer: Logged in',
        '↑ New since 23:24',
        'signer: Logged in',
      ]);
    }
  });

  it('have the “New since” line under the day on which Live began', () => {
    assert.deepEqual(tableOf(liveTab([50, 65], 55)), [
      'day',
      'signer: Logged in',
      '↑ New since 23:55',
      'day',
      'signer: Logged in',
    ]);
  });

  it('get no “New since” line until the first one arrives', () => {
    assert.deepEqual(tableOf(liveTab([0, 10], 24)), ['day', 'signer: Logged in 2× since 23:00:00']);
  });
});
