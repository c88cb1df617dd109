import assert from 'node:assert/strict';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { toPlainText } from '../../../../src/answers/explorerModel/viewModel';
import type { ReadTime } from '../../../../src/answers/loaders/logLoader';
import { atOnce } from '../../../../src/log/collections/slices';
import { hourMs, minuteMs } from '../../../../src/log/time/units';
import { TabClock } from '../../../../src/vscode/explorer/tabClock';
import { scriptedLogs } from '../../../fixtures/cluster/scriptedLog';

describe('a tab that stays open', () => {
  /** A minute after the last of 30 refused logins. */
  const readMs = Date.parse('2026-03-02T08:06Z');
  const script = Array.from({ length: 30 }, (_, at) => `${10 * (at + 1)} a 2.3 LOGIN bob !163`);
  let nowMs: number;
  let lastRead: ReadTime | undefined;
  let redraws: number;
  let model: ExplorerModel;
  let clock: TabClock;

  function open(zone?: string): void {
    nowMs = readMs;
    lastRead = { serviceMs: readMs, localMs: readMs };
    redraws = 0;
    model = new ExplorerModel({ nowMs: () => nowMs, locale: 'en-GB', zone });
    model.setState({ isReading: false, progressText: 'Read up to', canFetch: true, live: 'off' });
    atOnce(model.setLogs(scriptedLogs(...script).map(toExploredLog)));
    atOnce(model.replay());
    atOnce(model.checkRules());
    clock = new TabClock(model, {
      lastRead: () => lastRead,
      redraw: (steps) => {
        redraws++;
        atOnce(steps());
      },
    });
  }

  function passTo(time: number | string): void {
    nowMs = new Date(time).getTime();
    clock.check();
  }

  const notes = (canReload = true): string =>
    clock
      .notes(canReload)
      .map(({ content, action }) => `${toPlainText(content)} [${action?.kind ?? ''}]`)
      .join();
  const heading = (): string => JSON.stringify(model.lines(0, 1));
  const bannerTime = (): string | undefined => model.overview.findings[0]?.incident?.when;

  it('dates its rows once they are an hour old, and offers to reload them', () => {
    open();
    passTo(readMs + hourMs - 1);
    assert.deepEqual([notes(), redraws], ['', 0]);
    passTo(readMs + hourMs);
    assert.equal(
      notes(),
      'Read up to 2 March 2026, 08:06 UTC. Later events are not shown. [reload]',
    );
    assert.match(notes(false), /\[\]$/);
    assert.equal(model.overview.coverage.progressText, '');
    passTo(readMs + 2 * hourMs);
    assert.equal(redraws, 1);
  });

  it('calls an incident ongoing only while its rows are current', () => {
    open();
    assert.equal(bannerTime(), 'today at 08:00, ongoing');
    passTo(readMs + hourMs);
    assert.equal(bannerTime(), 'today at 08:00, until the log ends');
    lastRead = { serviceMs: nowMs, localMs: nowMs };
    clock.check();
    assert.deepEqual([bannerTime(), notes()], ['today at 08:00, ongoing', '']);
  });

  it('measures the age by its own clock, and gives the time by that of the events', () => {
    open('Asia/Tokyo');
    lastRead = { serviceMs: readMs - 3 * hourMs, localMs: readMs };
    passTo(readMs + minuteMs);
    assert.equal(notes(), '');
    passTo(readMs + hourMs);
    assert.match(notes(), /^Read up to 2 March 2026, 14:06 UTC\+0?9/);
  });

  it('redraws today and yesterday at midnight in its own zone, and never dates files', () => {
    open('Asia/Tokyo');
    lastRead = undefined;
    passTo('2026-03-02T14:59:59Z');
    assert.match(heading(), /today/);
    const { version } = model.overview;
    const { format } = model.facts;
    passTo('2026-03-02T15:00Z');
    assert.match(bannerTime()!, /^yesterday at 17:00/);
    assert.match(heading(), /yesterday/);
    assert.ok(model.overview.version > version, 'the page asks for its lines again');
    assert.notEqual(model.facts.format, format, 'the other views word their texts again');
    passTo('2026-03-03T00:00Z');
    assert.equal(redraws, 1);
    passTo('2026-03-05T01:00Z');
    assert.match(bannerTime()!, /^2 March at 17:00/);
    assert.equal(notes(), '');
  });

  it('keeps the rows of a search for the last hour', () => {
    open();
    atOnce(model.search('since:1h'));
    passTo(readMs + 30 * hourMs);
    assert.deepEqual([redraws, model.overview.coverage.shown], [1, script.length]);
  });
});
