import assert from 'node:assert/strict';
import { VisibleEvents, hasFailed } from '../../../../src/answers/decoded/visibleEvents';
import { eventIdOfRow } from '../../../../src/answers/explorerModel/columns/eventIds';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { auditLog, loginOf, someTimeUsecs } from '../../../extension/auditTexts';
import { seededRandom } from '../../../../generators/sample/random';
import {
  clusterStory,
  recordLogs,
  smallCluster,
  simulateWork,
} from '../../../fixtures/cluster/clusterStory';
import {
  emptyExplorer,
  eventLinesOf,
  exploredCluster,
  exploredLogs,
  linesOf,
  sentenceOf,
  shownTexts,
  textOf,
} from '../../../fixtures/exploredCluster';
import { matchesNaively } from '../../../fixtures/slowSearch';
import { steadyEvent, steadyHsms } from '../../../fixtures/steadyCluster';
import type { ExplorerModel } from '../../../../src/answers/explorerModel/explorerModel';
import { joinMessages } from '../../../../src/sources/model/storedEvents';
import { LogSet } from '../../../../src/answers/logSet/logSet';

const searches = [
  '',
  'failed',
  'is:failed -user:admin',
  'user:payments_app',
  'user:PAY* outcome:succeeded',
  'what:"key export"',
  'key:262145',
  'CN_LOGIN hsm:bbbb',
  'app -backup',
  'since:2026-03-02T08:20Z until:2026-03-02T08:25Z',
  '"User Name : admin"',
  'nobody_says_this',
];

describe('the explorer', () => {
  it('marks the parts of the table that have a failure @slow', () => {
    const long = clusterStory(3);
    simulateWork(long, 2500);
    for (const model of [exploredCluster(clusterStory(3)), exploredCluster(long)]) {
      const { lines, marks } = model.overview;
      const size = Math.ceil(lines / 100);
      const failed = linesOf(model).flatMap((line, at) =>
        line.kind === 'event' && line.isFailed ? (at - (at % size)) / lines : [],
      );
      assert.notEqual(marks.length, 0);
      assert.deepEqual(marks, [...new Set(failed)]);
    }
  });

  it('regroups its days in local time, and says that a typed time is still UTC', () => {
    const cluster = smallCluster();
    for (let hour = 0; hour < 4; hour++) {
      cluster.tryPassword('payments_app', cluster.hsms[0]!);
      cluster.pass(3000);
    }
    const model = exploredCluster(cluster);
    const summariseSearch = (search: string) => {
      const { coverage } = atOnce(model.search(search));
      const days = linesOf(model).filter(({ kind }) => kind === 'day').length;
      return [
        days,
        eventLinesOf(model).length,
        coverage.notes.some(({ content }) => textOf(content).includes('are UTC')),
      ];
    };
    assert.deepEqual(summariseSearch('is:failed since:08:00'), [1, 1, false]);
    model.setZone('Pacific/Honolulu');
    assert.deepEqual(summariseSearch('is:failed since:08:00'), [2, 2, true]);
    assert.deepEqual(summariseSearch('is:failed since:2026-03-02T08:00Z'), [2, 2, false]);
  });

  it('names a local time zone beside the tabs, where every view shows it', () => {
    const model = emptyExplorer(smallCluster());
    const briefTexts = (): readonly string[] =>
      atOnce(model.search('')).coverage.notes.flatMap(({ content, isBrief }) =>
        isBrief ? textOf(content) : [],
      );
    assert.deepEqual(briefTexts(), []);
    model.setZone('Pacific/Honolulu');
    assert.deepEqual(briefTexts(), ['Pacific/Honolulu time']);
  });

  it('describes even a malformed event in its row @slow', () => {
    const beyondDates =
      'Time: 01/01/26 00:00:00.0, usecs:9000000000000000000\nOpcode : CN_LOGIN (0xd)';
    for (const text of [
      'Time: soon',
      'Opcode : \n',
      beyondDates,
      `${loginOf('bob')}\n\n${beyondDates}`,
    ]) {
      for (const zone of [undefined, 'Europe/Berlin']) {
        const model = emptyExplorer(smallCluster());
        model.setZone(zone);
        atOnce(model.setLogs([{ name: 'hsm-a', log: AuditLog.of(text) }].map(toExploredLog)));
        atOnce(model.replay());
        atOnce(model.checkRules());
        assert.match(model.details(1)?.title ?? '', /^[A-Z]/, text);
        assert.notEqual(textOf(eventLinesOf(model)[0]?.what), '', text);
      }
    }
  });

  it('shows each event that a search finds once, in either order @slow', () => {
    const cluster = clusterStory(3);
    const logs = recordLogs(cluster.events);
    const model = emptyExplorer(cluster);
    atOnce(model.setLogs(logs));
    for (const text of searches) {
      const search = parseSearch(text, clockOfNow(Number(cluster.now)));
      const expected = logs.flatMap(({ log, name }) =>
        Array.from({ length: log.length }, (_, row) => log.eventText(row)).filter(
          (eventText, row) =>
            matchesNaively(search, log.event(row), eventText) ||
            (text.includes('hsm:') && name.includes('bbbb') && eventText.includes('CN_LOGIN')),
        ),
      );
      atOnce(model.search(text));
      for (const order of ['newest', 'oldest'] as const) {
        model.sort(order);
        assert.deepEqual([...shownTexts(model)].sort(), [...expected].sort(), text);
        assert.equal(shownTexts(model).length, expected.length, text);
      }
      const { coverage, chart } = model.overview;
      assert.ok(coverage.count.startsWith(`${expected.length} `), coverage.count);
      const inBars = chart?.events.reduce((sum, count) => sum + count, 0) ?? 0;
      if (!text.includes('since:')) assert.equal(inBars, expected.length, text);
    }
  });

  it('labels a chart of any length with four to nine times @slow', () => {
    const model = emptyExplorer(smallCluster());
    for (let seconds = 10; seconds < 10 * 365 * 86_400; seconds = Math.round(seconds * 1.5)) {
      const times = [someTimeUsecs, someTimeUsecs + BigInt(seconds) * 1_000_000n];
      const events = times.map((usecs, sequence) => loginOf('alice', { usecs, sequence }));
      atOnce(
        model.setLogs([{ name: 'a', log: AuditLog.of(auditLog(...events)) }].map(toExploredLog)),
      );
      const { length } = model.overview.chart!.ticks;
      assert.ok(length >= 4 && length <= 9, `${length} times in ${seconds} s`);
    }
  });

  it('shows the same whether a search is typed or pasted @slow', () => {
    const cluster = clusterStory(3);
    const typed = exploredCluster(cluster);
    const pasted = exploredCluster(cluster);
    const text = 'app -by:admin key:262145';
    for (let length = 1; length <= text.length; length++) {
      pasted.sort('newest'); // clears the selection cache
      const [one, other] = [typed, pasted].map((model) => ({
        ...atOnce(model.search(text.slice(0, length))),
        version: 0,
        lines: linesOf(model),
      }));
      assert.deepEqual(one, other);
    }
  });

  it('shows beside each filter the number of events that clicking it selects @slow', () => {
    const model = exploredCluster(clusterStory(4));
    for (const { values } of model.overview.facets) {
      for (const { term, count } of values) {
        const { coverage } = atOnce(model.search(term));
        assert.equal(coverage.count.split(' ')[0], count, term);
        assert.equal(model.withTerm(term), '');
        assert.equal(model.withTerm(term, true), `-${term}`);
      }
    }
  });

  it('accepts the heading and label of each filter as a search term @slow', () => {
    const model = exploredCluster(clusterStory(4));
    const { facets } = model.overview;
    assert.equal(facets.length, 5);
    for (const { title, values } of facets) {
      for (const { label, count } of values) {
        const term = `${title}:${label.includes(' ') ? `"${label}"` : label}`;
        const { coverage, faults, facets: after } = atOnce(model.search(term));
        assert.deepEqual([coverage.count.split(' ')[0], faults], [count, []], term);
        // The start of an HSM's name can match several.
        if (title === 'HSM') continue;
        const chosen = after.flatMap((one) => one.values).filter(({ state }) => state === 'only');
        assert.deepEqual(
          chosen.map((one) => one.label),
          [label],
          term,
        );
      }
    }
  });

  it('finds each row by its id, in either sort order @slow', () => {
    const model = exploredCluster(clusterStory());
    for (const order of ['newest', 'oldest'] as const) {
      model.sort(order);
      for (const { id } of eventLinesOf(model)) {
        const [found] = model.lines(model.lineOf(id) ?? assert.fail(id), 1);
        assert.equal(found?.kind === 'event' && found.id, id);
      }
    }
  });

  it('shows the same whether logs arrive whole or in parts, newest first @slow', () => {
    const cluster = clusterStory(2);
    const whole = exploredCluster(cluster);
    const model = emptyExplorer(cluster);
    const random = seededRandom(5);
    const times = [0, 1, 2].map(() => cluster.events[0]?.[random.integer(5, 60)]?.usecs ?? 0n);
    const limits = [0n, ...times.sort((one, other) => Number(one - other)), 1n << 62n];
    const logs = limits
      .slice(1)
      .flatMap((to, index) =>
        recordLogs(cluster.events, ({ usecs }) => usecs >= (limits[index] ?? 0n) && usecs < to),
      );
    const parts = logs.reverse();
    for (let count = 3; count < parts.length; count += 3)
      atOnce(model.setLogs(parts.slice(0, count)));
    atOnce(model.replay());
    atOnce(model.setLogs(parts));
    atOnce(model.replay());
    const lines = (one: typeof model): string =>
      one.copy(Array.from({ length: one.overview.lines }, (_, line) => line));
    assert.equal(lines(model), lines(whole));
  });

  it('counts an event once if two logs contain it @slow', () => {
    const cluster = clusterStory();
    const logs = recordLogs(cluster.events);
    const whole = exploredCluster(cluster);
    const model = emptyExplorer(cluster);
    const [first, second] = logs;
    if (first === undefined || second === undefined) return assert.fail();
    atOnce(model.setLogs([...logs, { ...first, name: 'copy.log' }, second]));
    atOnce(model.replay());
    const repeats = first.events.length + second.events.length;
    assert.equal(model.overview.coverage.count, whole.overview.coverage.count);
    assert.deepEqual(eventLinesOf(model).map(sentenceOf), eventLinesOf(whole).map(sentenceOf));
    const notes = model.overview.coverage.notes.map(({ content }) => textOf(content));
    assert.ok(notes.includes(`Duplicates left out: ${repeats}`), notes.join());
  });

  it('starts over when a file has been replaced @slow', () => {
    const old = clusterStory(7);
    const cluster = clusterStory(8);
    const model = exploredCluster(old);
    atOnce(model.setLogs(recordLogs(cluster.events).slice(0, 2)));
    atOnce(model.setLogs(recordLogs(cluster.events)));
    atOnce(model.replay());
    const whole = exploredCluster(cluster);
    assert.deepEqual(eventLinesOf(model).map(sentenceOf), eventLinesOf(whole).map(sentenceOf));
  });

  it('reads the new events of a growing log and finds their actors @slow', () => {
    const cluster = clusterStory(6);
    const model = emptyExplorer(cluster);
    const ends = cluster.states.filter((_, at) => at % 25 === 0).map(({ time }) => BigInt(time));
    let before: readonly AuditLog[] = [];
    for (const end of [...ends, 1n << 62n]) {
      const logs = recordLogs(cluster.events, ({ usecs }) => usecs <= end);
      before = logs.map(({ log }, index) => AuditLog.of(log.text, before[index]));
      const grown = logs.map((one, index) => {
        const log = before[index] ?? one.log;
        return { ...one, log, table: log.table };
      });
      atOnce(model.setLogs(grown));
      atOnce(model.replay());
    }
    const whole = exploredCluster(cluster);
    assert.deepEqual(eventLinesOf(model).map(sentenceOf), eventLinesOf(whole).map(sentenceOf));
  });

  it('gives senders to the events of an HSM that lags, and keeps those of the rows that move', () => {
    const names = steadyHsms.slice(0, 2);
    const logsOf = (...counts: readonly number[]) =>
      counts.map((length, hsm) => {
        const events = Array.from({ length }, (_, at) => steadyEvent(hsm, at, 1e12 + 2000 * at));
        return toExploredLog({ name: names[hsm], log: AuditLog.of(joinMessages(events)) }, hsm);
      });
    const senders = ({ facts: { events } }: ExplorerModel) =>
      Array.from({ length: events.length }, (_, position) => events.kindAt(position)?.who);
    const model = exploredLogs(logsOf(6, 3));
    for (let count = 7; count <= 20; count++) {
      atOnce(model.setLogs(logsOf(count, count - 3)));
      atOnce(model.replay());
    }
    assert.ok(model.facts.events.moves > 0);
    assert.deepEqual(senders(model), senders(exploredLogs(logsOf(20, 17))));
    assert.ok(!senders(model).includes(undefined));
  });

  it('names the correct actor in each row @slow', () => {
    const cluster = clusterStory(5);
    const model = exploredCluster(cluster);
    const actorsByText = new Map(cluster.events.flat().map(({ text, by }) => [text, by]));
    const texts = shownTexts(model);
    const lines = eventLinesOf(model).filter(({ fold }) => fold !== 'open');
    lines.forEach(({ who }, index) => {
      const text = texts[index] ?? '';
      assert.equal(textOf(who) || undefined, actorsByText.get(text), text);
    });
  });
});

describe('a row of the explorer', () => {
  it('groups a command with its copies, and a backup from start to end', () => {
    const cluster = smallCluster();
    const [first] = cluster.hsms;
    const from = cluster.now;
    const admin = cluster.connect(first).logIn('admin');
    admin.createUser('report_app');
    admin.leave();
    cluster.backUp(first ?? assert.fail());
    const model = exploredCluster(cluster, ({ usecs }) => usecs > from);
    const lines = eventLinesOf(model);
    assert.deepEqual(
      lines.map(sentenceOf).map((sentence) => sentence.replace(/[\d.]+ m?s$/, '…')),
      [
        'nobody: Backup · …',
        'admin: Logged out',
        'admin: Created crypto user report_app',
        'admin: Logged in',
      ],
    );
    assert.deepEqual(
      lines.map(({ hsms }) => hsms.length),
      [1, 1, 3, 3],
    );
  });

  it('groups a repeated failure despite other activity, but not the failure that locks the user', () => {
    const cluster = smallCluster();
    const [first, second] = cluster.hsms;
    if (first === undefined || second === undefined) return assert.fail();
    const from = cluster.now;
    const other = cluster.connect(second).logIn('signing_app');
    for (let attempt = 0; attempt < 40; attempt++) {
      cluster.tryPassword('payments_app', first);
      if (attempt % 7 === 0) other.makeTokenKey();
    }
    const model = exploredCluster(cluster, ({ usecs }) => usecs > from);
    for (const order of ['newest', 'oldest'] as const) {
      model.sort(order);
      const failures = eventLinesOf(model).filter(({ isFailed }) => isFailed);
      const [repeated, fifth] = order === 'newest' ? failures : [...failures].reverse().reverse();
      assert.equal(failures.length, 2);
      assert.match(
        sentenceOf(repeated ?? assert.fail()),
        /^payments_app: Login failed · wrong password 39×/,
      );
      assert.match(sentenceOf(fifth ?? assert.fail()), /probably locks the user on this HSM$/);
    }
  });

  it('shows its events when expanded, and hides them when collapsed @slow', () => {
    const model = exploredCluster(clusterStory());
    const { lines } = model.overview;
    const line = linesOf(model).findIndex((one) => one.kind === 'event' && one.fold === 'closed');
    const addedLines = model.fold(line, true).lines - lines;
    assert.ok(addedLines > 1);
    const inner = model.lines(line + 1, addedLines);
    assert.ok(inner.every((one) => one.kind === 'event' && one.fold === 'inner'));
    assert.equal(model.fold(line, false).lines, lines);
  });

  it('shows the same events as the text view and the exports, even if logs overlap @slow', () => {
    const cluster = clusterStory();
    const once = recordLogs(cluster.events).map(({ log, name }) => ({ log, name }));
    const logs = [...once, once[0]!];
    const model = emptyExplorer(cluster);
    atOnce(model.setLogs(logs.map(toExploredLog)));
    atOnce(model.replay());
    const set = new LogSet(logs);
    for (const text of ['', 'failed', 'by:security_officer', '-user:admin key', '"CN_LOGIN"']) {
      atOnce(model.search(text));
      const eventTexts = (events: VisibleEvents) =>
        Array.from({ length: events.length }, (_, at) => events.at(at)!)
          .map(({ auditLog, row }) => auditLog.eventText(row))
          .sort();
      const order = atOnce(set.timeline({ search: model.parse(text), duplicates: 'drop' }));
      assert.ok(order.length > 0, text);
      assert.deepEqual(
        eventTexts(
          new VisibleEvents(
            logs.map(({ log }) => log),
            order,
          ),
        ),
        eventTexts(model.events(0).events),
        text,
      );
    }
  });

  it('steps through the rows with failures without skipping any @slow', () => {
    const model = exploredCluster(clusterStory());
    const failed = linesOf(model).flatMap((line, index) =>
      line.kind === 'event' && line.isFailed ? index : [],
    );
    const visitedLines: number[] = [];
    for (let line = failed[0]; line !== undefined;) {
      visitedLines.push(line);
      const { events, at } = model.events(line);
      const next = events.at(events.findNeighbour(at, 'next', hasFailed) ?? -1);
      line = next && model.lineOf(eventIdOfRow(next.auditLog.table, next.row));
    }
    assert.ok(visitedLines.length > 1);
    assert.deepEqual(visitedLines, failed);
  });
});
