import assert from 'node:assert/strict';
import {
  type ExploredLog,
  toExploredLog,
} from '../../../../../src/answers/explorerModel/exploredLog';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { buildFindingsBadge } from '../../../../../src/answers/explorerModel/findings/findingsModel';
import { leavesScope } from '../../../../../src/answers/explorerModel/incidentSearch';
import { InventoryModel } from '../../../../../src/answers/explorerModel/inventory/inventoryModel';
import type { GroupView } from '../../../../../src/answers/explorerModel/inventory/inventoryViewModel';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/collections/slices';
import { searchOfTime } from '../../../../../src/log/search/searchText';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { clusterStory, recordLogs } from '../../../../fixtures/cluster/clusterStory';
import { partialRollout } from '../../../../fixtures/cluster/partialRollout';
import { exploredLogs, textOf } from '../../../../fixtures/exploredCluster';
import { shownFindings } from '../../../../fixtures/shownFindings';
import { knownClusters } from '../../../../fixtures/workloads/knownClusters';
import { offeredSearch } from '../../../../fixtures/pageActions';

function numberIn(text: string, form = /(\d[\d,]*)/): number {
  return Number(form.exec(text)?.[1]?.replaceAll(',', ''));
}

/** Follows the links that a tab shows for one search, and compares each number with what is there. */
class LinkFollower {
  constructor(
    private readonly tab: ExplorerModel,
    private readonly cluster: ExplorerModel,
    private readonly search: string,
    /** The kinds of link that have been followed. */
    private readonly seen: Set<string>,
  ) {}

  private start(): ExplorerModel {
    if (this.tab.overview.search !== this.search) atOnce(this.tab.search(this.search));
    return this.tab;
  }

  private follow(search: string): ExplorerModel {
    const { tab, cluster } = this;
    const target = leavesScope(tab.parse(search), tab.facts) ? cluster : tab;
    atOnce(target.search(search));
    return target;
  }

  private check(kind: string, label: string, promised: number, found: number): void {
    const where = `${this.tab.facts.scope?.term ?? 'cluster'}, “${this.search}”`;
    assert.equal(found, promised, `${kind} “${label}” (${where})`);
    if (promised > 0) this.seen.add(kind);
  }

  private checkEvents(kind: string, label: string, search: string, count = numberIn(label)): void {
    if (Number.isNaN(count)) return;
    this.check(kind, `${label}: ${search}`, count, this.follow(search).overview.coverage.shown);
  }

  followIncidents(): void {
    const { findings: banners } = this.start().overview;
    const cards = shownFindings(this.tab, { lengths: { incidents: Infinity } }).verdict!.incidents;
    const { length } = cards.items;
    const badge = buildFindingsBadge(this.tab.facts, this.tab.selection)!;
    this.check('Findings tab', badge.label, numberIn(badge.count), length);
    for (const { link, search, more, card } of banners) {
      if (more !== undefined) this.check('more', more, numberIn(more), length - 1);
      this.checkEvents('banner', link, search);
      if (card !== undefined)
        assert.equal(`incident:${shownFindings(this.follow(card)).chosen}`, card);
    }
    for (const { label, search } of cards.items.flatMap(({ events }) => events ?? [])) {
      this.checkEvents('card', label, search);
      assert.equal(label.endsWith('in the cluster'), this.tab !== this.cluster, label);
    }
  }

  followDetails(): void {
    const tab = this.start();
    const links = tab.lines(0, Math.min(30, tab.overview.lines)).flatMap((line, at) => {
      const details = line.kind === 'event' && line.incident ? tab.details(at) : undefined;
      const link = details?.facts.find(({ label }) => label === 'Incident')?.value[0];
      return link?.search === undefined ? [] : { text: link.text, search: link.search };
    });
    for (const { text, search } of links.slice(0, 3)) {
      const { events } = this.cluster.facts.incidents.find((one) => one.search === search)!;
      this.checkEvents('details', text, search, events.length);
      assert.equal(text.endsWith('in the cluster'), this.tab !== this.cluster, text);
    }
  }

  followNotes(): void {
    const { coverage, diagnosis = [] } = atOnce(this.start().diagnose());
    const offer = diagnosis.flatMap(({ action }) => offeredSearch(action) ?? [])[0];
    const text = textOf(diagnosis);
    if (offer !== undefined)
      this.checkEvents('offer', text, offer, numberIn(text, /([\d,]+) found/));
    for (const note of coverage.notes.map(({ content }) => textOf(content))) {
      if (!note.includes('matching event')) continue;
      const { shown } = atOnce(this.cluster.search(this.search)).coverage;
      this.check('other streams', note, numberIn(note), shown - coverage.shown);
    }
  }

  followCompletions(): void {
    const { search, tab } = this;
    // Each is completed at the bar.
    for (const typed of [`${search} user:|`, `-by:| ${search}`, `${search} key:1,|`]) {
      const caret = typed.indexOf('|');
      const text = typed.replace('|', '');
      const { from, items } = tab.suggest(text, caret);
      for (const { insert, detail } of items.slice(0, 2)) {
        const whole = text.slice(0, from) + insert + text.slice(caret);
        const { shown } = atOnce(tab.search(whole)).coverage;
        this.check('completion', whole, numberIn(detail, /([\d,]+) events?$/), shown);
      }
    }
  }

  followInventory(view: InventoryModel): void {
    this.start();
    atOnce(view.build());
    const { groups, lines } = view.buildView(undefined);
    const rows = view.lines(0, lines).filter(({ kind }) => kind === 'row');
    const [count] = atOnce(view.count())!;
    this.check('Users or Keys tab', String(count), count, rows.length);
    for (const group of groups) {
      if (group.id === 'unknown') this.followUnknownNames(group);
      else if (group.id === 'sessionKeys') this.followSessionKeys(group);
      else assert.equal(group.search, undefined, `${group.title} needs a test`);
    }
  }

  private findEvents(search: string) {
    const { facts, selection } = this.follow(search);
    const { events } = facts;
    return Array.from(atOnce(selection.found.positions()), (position) => {
      const { log, row } = events.eventAt(position);
      return { kind: events.kindAt(position)!, event: toEventRef(log, row) };
    });
  }

  private followUnknownNames({ title, search, items }: GroupView): void {
    const names = this.findEvents(search!).map(({ kind }) => kind.user?.toLowerCase());
    this.check('unknown names', title, numberIn(title), new Set(names).size);
    for (const [name, count] of items.slice(0, 3))
      this.checkEvents('unknown name', name!.text, name!.search!, numberIn(count!.text) || 1);
  }

  private followSessionKeys({ title, search }: GroupView): void {
    const { keys: all } = this.cluster.facts.record!;
    const creations = new Set(
      all.flatMap(({ kind, created }) => (kind === 'session' && created ? [created.event] : [])),
    );
    const created = this.findEvents(search!).filter(({ event }) => creations.has(event));
    this.check('session keys', title, numberIn(title), created.length);
    assert.deepEqual(this.tab.selection.search.time, this.tab.parse(this.search).time);
  }
}

/** Without and with each of a search and a period. */
function listSearches({ facts: { record } }: ExplorerModel): readonly string[] {
  const { firstUsecs, lastUsecs } = record!;
  const at = (share: number): number => firstUsecs + share * (lastUsecs - firstUsecs);
  const periods = ['', searchOfTime({ from: at(0.3), to: at(0.8) })];
  return ['', 'failed'].flatMap((terms) => periods.map((one) => `${terms} ${one}`.trim()));
}

/** One workload has a new HSM every day. */
const maxStreams = 4;

function followAllLinks(
  logs: readonly ExploredLog[],
  more: readonly string[] = [],
): ReadonlySet<string> {
  const seen = new Set<string>();
  const cluster = exploredLogs(logs);
  for (const tab of [
    cluster,
    ...logs.slice(-maxStreams).map(({ name }) => exploredLogs(logs, name)),
  ]) {
    const views = [new InventoryModel('users', tab), new InventoryModel('keys', tab)];
    for (const search of [...listSearches(cluster), ...more]) {
      const follower = new LinkFollower(tab, cluster, search, seen);
      follower.followIncidents();
      follower.followDetails();
      follower.followNotes();
      follower.followCompletions();
      for (const view of views) follower.followInventory(view);
    }
  }
  return seen;
}

describe('a number on a link, in the tab of a cluster and of each stream, @slow', () => {
  it('is what the link finds after a password that only some clients got', () => {
    const withNotes = ['logni', 'opcode:CN_CREATE_USER'];
    const seen = followAllLinks(recordLogs(partialRollout().events), withNotes);
    assert.deepEqual([...seen].sort(), [
      'Findings tab',
      'Users or Keys tab',
      'banner',
      'card',
      'completion',
      'details',
      'more',
      'offer',
      'other streams',
      'session keys',
      'unknown name',
      'unknown names',
    ]);
  });

  it('is what the link finds after an attack and a restore', () => {
    assert.ok(followAllLinks(recordLogs(clusterStory().events)).has('card'));
  });

  for (const recipe of knownClusters) {
    it(`is what the link finds in the workload ${recipe.name}`, () => {
      const logs = recipe
        .generate({ scale: 0.02 })
        .logs.map(({ hsm, text }, at) => toExploredLog({ name: hsm, log: AuditLog.of(text) }, at));
      assert.ok(followAllLinks(logs).has('card'));
    });
  }
});
