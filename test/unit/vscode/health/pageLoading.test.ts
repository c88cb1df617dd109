import assert from 'node:assert/strict';
import { loadHealthParts, type LoadedParts } from '../../../../src/vscode/health/pageLoading';
import { HumanError } from '../../../../src/sources/humanError';
import { sampleNowMs } from '../../../../src/sources/sample/sampleHealth';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { minuteMs } from '../../../fixtures/healthPages';
import { waitForever, lastOf } from '../../../fixtures/lastOf';
import { listedItems } from '../../../fixtures/listedItems';

describe('the parts of a health page', () => {
  const source = new SampleSource();
  const range = { from: sampleNowMs - 24 * 60 * minuteMs, to: sampleNowMs };

  async function load(denied: readonly string[], from = range.from) {
    const health = await source.health();
    const broken = Object.create(health) as typeof health;
    for (const name of denied) {
      Object.assign(broken, {
        [name]: () => Promise.reject(new HumanError(`You may not do ${name}.`)),
      });
    }
    const [cluster] = await listedItems(source.clusters());
    const parts = loadHealthParts(
      broken,
      cluster!,
      { ...range, from },
      new AbortController().signal,
      waitForever,
    );
    return (await lastOf(parts))!;
  }

  it('do not wait for slow alarms, and are updated when those arrive', async () => {
    const health = await source.health();
    let release: (() => void) | undefined;
    const slow = Object.assign(Object.create(health) as typeof health, {
      alarms: async (...args: Parameters<typeof health.alarms>) => {
        await new Promise<void>((resolve) => (release = resolve));
        return health.alarms(...args);
      },
    });
    const [cluster] = await listedItems(source.clusters());
    const { signal } = new AbortController();
    const parts = loadHealthParts(slow, cluster!, range, signal, () => Promise.resolve());

    const { value: early } = (await parts.next()) as { value: LoadedParts };
    assert.ok(early.metrics);
    assert.deepEqual([early.alarms, early.notes], [[], ['The alarms are still being read.']]);
    release?.();
    const { value: late } = (await parts.next()) as { value: LoadedParts };
    assert.equal(late.metrics, early.metrics);
    assert.ok(late.alarms.length > 0);
    assert.deepEqual(late.notes, []);
    assert.equal((await parts.next()).done, true);
  });

  it('are complete if every permission is granted @slow', async () => {
    const { metrics, alarms, alarmTimes, hsmType, notes } = await load([]);
    assert.ok(metrics && metrics.series.length > 0 && alarms.length > 0 && alarmTimes);
    assert.equal(hsmType, 'hsm1.medium');
    assert.deepEqual(notes, []);
  });

  it('say which HSM publishes nothing, and which one CloudHSM reports as degraded', async () => {
    const health = await source.health();
    const [cluster] = await listedItems(source.clusters());
    const facts = await health.facts(cluster!);
    assert.ok(facts);
    const [first, second] = facts.hsms;
    const hsms = [
      first!,
      { ...second!, state: 'DEGRADED' },
      { ...first!, id: 'hsm-dead' },
      { ...first!, id: 'hsm-new', state: 'CREATE_IN_PROGRESS' },
    ];
    const failing = Object.assign(Object.create(health) as typeof health, {
      facts: () => Promise.resolve({ ...facts, hsms }),
    });
    const { signal } = new AbortController();
    const parts = await lastOf(loadHealthParts(failing, cluster!, range, signal, waitForever));
    assert.match(
      parts!.summary.sentence,
      /^CloudHSM reports hsm-c2pmvg5lsoa as degraded\..* No recent data from hsm-dead\.$/,
    );
  });

  it('have the same summary of the current state, however long the charted range is @slow', async () => {
    for (const denied of [[], ['facts']]) {
      const month = await load(denied, sampleNowMs - 30 * 24 * 60 * minuteMs);
      assert.deepEqual(month.summary, (await load(denied)).summary);
    }
  });

  for (const name of ['metrics', 'alarms', 'facts']) {
    it(`have a note if reading ${name} is denied, and include the other parts`, async () => {
      const { metrics, alarms, hsmType, notes, causes } = await load([name]);
      assert.deepEqual(notes, [`You may not do ${name}.`]);
      assert.equal(causes.length, 1);
      assert.equal(metrics === undefined, name === 'metrics');
      assert.equal(alarms.length === 0, name === 'alarms');
      assert.equal(hsmType === undefined, name === 'facts');
    });
  }

  it('have a note that alarm times are computed if reading the alarm history is denied', async () => {
    const { alarms, alarmTimes, notes } = await load(['alarmTimes']);
    assert.equal(alarmTimes, undefined);
    assert.ok(alarms.length > 0);
    assert.match(
      notes.join(),
      /^You may not do alarmTimes\. Until then the times of alarms are comp/,
    );
  });
});
