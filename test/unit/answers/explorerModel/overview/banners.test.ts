import assert from 'node:assert/strict';
import { nextGap } from '../../../../../src/answers/explorerModel/missingEvents';
import { describeKind } from '../../../../../src/answers/explorerModel/table/sentences';
import { certificateOperations } from '../../../../../src/log/reference/certificateEvents';
import { opcodes } from '../../../../../src/log/reference/opcodes';
import { atOnce } from '../../../../../src/log/collections/slices';
import { clusterStory, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import {
  eventLinesOf,
  exploredCluster,
  linesOf,
  sentenceOf,
  textOf,
} from '../../../../fixtures/exploredCluster';
import { opcodes as codes, responses } from '../../../../../generators/sample/codes';
import type { KnownEvent } from '../../../../fixtures/cluster/simulatedHsm';
import { offeredSearch } from '../../../../fixtures/pageActions';

describe('the banners and chart of the explorer', () => {
  it('names who tries the old password, since when, and who changed it', () => {
    const cluster = smallCluster();
    const [first] = cluster.hsms;
    if (first === undefined) return assert.fail();
    const officer = cluster.connect(first).logIn('security_officer');
    officer.changePassword('payments_app');
    officer.leave();
    for (let attempt = 0; attempt < 12; attempt++) cluster.tryPassword('payments_app', first);
    const model = exploredCluster(cluster);
    const [finding] = model.overview.findings;
    assert.match(textOf(finding?.content), /payments_app was refused 12 times/);
    assert.equal(finding?.incident?.when, 'today at 08:10, until the log ends');
    assert.equal(finding.level, 'high');
    const { coverage } = atOnce(model.search(`${finding.search} is:failed`));
    assert.equal(coverage.shown, 12, 'the link shows its events');
    const [line] = linesOf(model).flatMap((one, index) => (one.kind === 'event' ? index : []));
    const detailsText =
      model
        .details(line ?? 0)
        ?.paragraphs.map(textOf)
        .join('\n') ?? '';
    assert.match(detailsText, /still has the old password\. security_officer changed the password/);
    assert.match(detailsText, /What to do:/);
    cluster.pass(5);
    cluster.tryPassword('payments_app', first);
    const later = atOnce(exploredCluster(cluster).search(`${finding.search} is:failed`));
    assert.equal(later.coverage.shown, 13, 'and those that come later');
  });

  it('says how often a password is tried, and infers no lockout across a gap', () => {
    const cluster = smallCluster();
    for (let attempt = 0; attempt < 7; attempt++) {
      cluster.pass(60);
      cluster.tryPassword('payments_app', cluster.hsms[0]!);
    }
    const rowsText = (isKept?: (event: KnownEvent) => boolean) =>
      eventLinesOf(exploredCluster(cluster, isKept)).map(sentenceOf).join('\n');
    assert.match(rowsText(), /6× .* every 64 s\n.*locks the user/);
    const middle = cluster.hsms[0]!.events.filter(({ opcode }) => opcode === 'CN_LOGIN').at(-4);
    assert.doesNotMatch(
      rowsText((event) => event !== middle),
      /locks the user/,
    );
  });

  it('shows a gap under the day it occurred, and hides it if its HSM is filtered out', () => {
    const cluster = smallCluster();
    const hsm = cluster.hsms[0]!;
    const lost = hsm.events.at(-2);
    cluster.pass(3 * 86_400);
    cluster.tryPassword('payments_app', hsm);
    const model = exploredCluster(cluster, (event) => event !== lost);
    const kinds = (search: string): string => {
      atOnce(model.search(search));
      return linesOf(model)
        .map((line) => (line.kind === 'gap' ? line.id.split(' ')[1] : line.kind))
        .join(' ');
    };
    assert.equal(kinds('is:failed'), 'day event day end start');
    assert.doesNotMatch(kinds(`-hsm:${hsm.name}`), /end|start/);
  });

  it('goes to each gap in turn from the “2 missing” link, whatever the search @slow', () => {
    const cluster = clusterStory();
    const { events } = cluster.hsms[0]!;
    const lost = [events.at(-3), events[20]];
    const model = exploredCluster(cluster, (event) => !lost.includes(event));
    const [, note] = model.overview.coverage.notes;
    assert.deepEqual(note?.content, [{ text: '2 missing', action: { kind: 'showGap' } }]);
    let selected: string | undefined;
    for (const sequence of [...lost, lost[0]].map((event) => event!.sequence)) {
      const gap = nextGap(model.facts.missing, model.parse('nobody'), selected)!;
      for (const search of ['', gap.search]) {
        atOnce(model.search(search));
        const [line] = model.lines(model.lineOf(gap.id) ?? -1, 1);
        assert.match(
          line?.kind === 'gap' ? textOf(line.content) : '',
          new RegExp(`number 0x${sequence.toString(16)}$`),
        );
      }
      selected = gap.id;
    }
  });

  it('does not call a key exported if the export failed', () => {
    const cluster = smallCluster();
    const key = cluster.connect().logIn('payments_app').makeTokenKey();
    cluster.hsms[0]?.write({
      usecs: cluster.now,
      opcode: codes.wrapKey,
      sessionHandle: 0xc004003,
      response: responses.unknownUser,
      details: { kind: 'keys', secret: key, public: 0 },
    });
    const { findings, chart } = atOnce(exploredCluster(cluster).search(`key:${key}`));
    assert.match(textOf(findings[0]?.content), /by payments_app\. It is on 3 HSMs\.$/);
    assert.deepEqual(
      chart?.lanes.flatMap(({ marks }) => marks.flatMap(({ label }) => label ?? [])),
      ['created'],
    );
  });

  it('marks in a key’s lanes where it came from a backup and where an HSM was deleted', () => {
    const { chart } = atOnce(exploredCluster(clusterStory()).search('key:262145'));
    const laneNotes = chart?.lanes.flatMap(({ before, after }) => before ?? after ?? []);
    assert.deepEqual(laneNotes, ['HSM deleted', 'from a backup']);
  });

  it('links an inferred user name to the login that it was inferred from', () => {
    const cluster = smallCluster();
    const key = cluster.connect(cluster.hsms[0]).logIn('signing_app').makeSessionKey();
    const model = exploredCluster(cluster);
    atOnce(model.search(`key:${key}`));
    const link = model
      .details(1)
      ?.facts.flatMap(({ label, value }) => (label === 'Who' ? value : []))
      .find(({ search }) => search !== undefined);
    atOnce(model.search(link?.search ?? ''));
    const lines = eventLinesOf(model);
    assert.deepEqual(lines.map(sentenceOf), ['signing_app: Logged in']);
    assert.equal(link?.text, `the login at ${lines[0]?.time}`);
  });

  it('titles the raw text “3 of 3” for three logins, without counting their copies on other HSMs', () => {
    const cluster = smallCluster();
    for (let count = 0; count < 3; count++) cluster.connect().logIn('backup_officer');
    const model = exploredCluster(cluster);
    assert.equal(eventLinesOf(model)[0]?.repeated?.times, '3×');
    assert.equal(model.details(1)?.rawTitle, 'Raw text, 3 of 3');
  });

  it('shows a separate lifetime for each key that reused a handle', () => {
    const cluster = smallCluster();
    for (const seconds of [20n, 40n]) {
      for (const opcode of [codes.generateKey, codes.destroyObject]) {
        const details = { kind: 'keys', secret: 7, public: 0 } as const;
        cluster.now += seconds * 1_000_000n;
        cluster.hsms[0]?.write({ usecs: cluster.now, opcode, sessionHandle: 0xc004003, details });
      }
    }
    const rowsText = eventLinesOf(exploredCluster(cluster)).map(sentenceOf).join();
    assert.deepEqual(rowsText.match(/after \d+/g), ['after 40', 'after 20']);
  });

  it('shows a typed time range as the selected item of the time menu', () => {
    const model = exploredCluster(smallCluster());
    const chosenLabel = (search: string) =>
      atOnce(model.search(search)).times.find(({ isChosen }) => isChosen)?.label;
    assert.equal(chosenLabel('since:24h'), 'Last 24 hours');
    assert.equal(chosenLabel('since:2026-03-02T08:05Z'), 'Since 08:05');
    assert.equal(chosenLabel('failed'), undefined);
  });

  it('shows the life of a key, with a lane for each HSM that had it', () => {
    const cluster = smallCluster();
    const client = cluster.connect().logIn('payments_app');
    const wrapping = client.makeTokenKey();
    const key = client.makeTokenKey();
    client.exportKey(key, wrapping);
    client.deleteKey(key);
    client.leave();
    const { findings, chart } = atOnce(exploredCluster(cluster).search(`key:${key}`));
    assert.equal(
      textOf(findings[0]?.content),
      `Key ${key}: created on 2 March by payments_app, exported on 2 March, deleted on 2 March by payments_app.`,
    );
    assert.equal(chart?.lanes.length, 3);
    for (const { isLifetime, spans } of chart.lanes) {
      assert.ok(isLifetime);
      assert.equal(spans.length, 1);
    }
  });

  it('marks the inferred senders in the life of a key and of a user', () => {
    const cluster = smallCluster();
    const [classic, , newer] = cluster.hsms;
    const [inferred, recorded] = [classic, newer].map((hsm) => {
      const client = cluster.connect(hsm).logIn('payments_app');
      const key = client.makeTokenKey();
      client.deleteKey(key);
      client.leave();
      return key;
    });
    const model = exploredCluster(cluster);
    const dottedNames = (search: string) =>
      atOnce(model.search(search))
        .findings[0]?.content.filter(({ look }) => look === 'inferred')
        .map(({ text }) => text);
    assert.deepEqual(dottedNames(`key:${inferred}`), ['payments_app', 'payments_app']);
    assert.deepEqual(dottedNames(`key:${recorded}`), []);
    assert.deepEqual(dottedNames('user:payments_app'), ['admin']);
  });

  it('reports the number of missing events, and marks where the gap starts and ends', () => {
    const cluster = smallCluster();
    const [first, second] = cluster.hsms;
    const from = cluster.now;
    for (const name of ['payments_app', 'signing_app', 'archive_app']) {
      cluster.connect(second).logIn(name).leave();
    }
    const to = cluster.now;
    cluster.connect(second).logIn('admin').leave();
    const isLost = (hsm: string, usecs: bigint): boolean =>
      hsm === first?.name && usecs > from && usecs < to;
    const lost = cluster.events.flat().filter(({ hsm, usecs }) => isLost(hsm, usecs)).length;
    const model = exploredCluster(cluster, ({ hsm, usecs }) => !isLost(hsm, usecs));
    const { coverage, findings, chart } = model.overview;
    const [, missing] = coverage.notes;
    assert.equal(textOf(missing?.content), `${lost} missing`);
    assert.equal(missing?.isWarning, true);
    const gaps = linesOf(model).flatMap((line) =>
      line.kind === 'gap' ? textOf(line.content) : [],
    );
    assert.equal(gaps.length, 2);
    const missingHsms = eventLinesOf(model).map((line) => line.missing?.[0]?.name ?? '-');
    assert.match(missingHsms.join(''), /^-+(aaaa)+-+$/);
    assert.match(gaps[0] ?? '', new RegExp(`^Gap ends: ${lost} events missing from aaaa`));
    assert.match(gaps[1] ?? '', /^Gap starts: events from aaaa are missing after \d\d:\d\d:\d\d$/);
    const bannerText = findings.map(({ content }) => textOf(content)).join('\n');
    assert.match(bannerText, new RegExp(`${lost} events are missing from the log of hsm-aaaa`));
    assert.equal(chart?.lanes.find(({ name }) => name === 'aaaa')?.spans.length, 2);
  });

  it('says when the log ends if the searched range is later', () => {
    const { empty } = atOnce(exploredCluster(clusterStory()).search('since:2026-06-01'));
    assert.match(textOf(empty?.content), /The log ends .*at 08:/);
  });

  it('offers all times if nothing matches in the searched range', () => {
    const model = exploredCluster(clusterStory());
    const { empty } = atOnce(model.search('is:failed since:2026-03-02T08:29:50Z'));
    assert.equal(textOf(empty?.content), 'No event matches in this time range.');
    assert.equal(offeredSearch(empty?.actions[0]), 'is:failed');
  });
});

describe('the sentence of an event', () => {
  it('is complete and in plain words for every known operation', () => {
    const rows = [
      ...opcodes.map(({ name }) => ({ name, isCertificate: false })),
      ...certificateOperations.map(({ name }) => ({ name, isCertificate: true })),
    ];
    for (const { name, isCertificate } of rows) {
      for (const keys of [[], [262152]]) {
        for (const ended of [1, 2]) {
          const facts = { isCertificate, opcode: name, ended, has: 0, bare: 0 };
          const text = textOf(
            describeKind(
              {
                sourceName: '',
                facts,
                command: 'other',
                hsm: '',
                user: 'bob',
                target: undefined,
                who: undefined,
                isInferred: false,
                isTimed: true,
                foldClass: 0,
              },
              keys.map((key) => ({ text: String(key) })),
            ),
          );
          assert.doesNotMatch(text, /\{|undefined|CN_/, name);
          assert.match(text, /^[A-Z].*[^ ]$/s, name);
        }
      }
    }
  });
});
