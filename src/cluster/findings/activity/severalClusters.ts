/** Warns of logs from two clusters. Clients log in to every HSM of a cluster, so its HSMs share their logins. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { partitionPoint } from '../../../log/collections/binarySearch';
import { streamsOf } from '../../../log/table/pieceTally';
import { hourUsecs } from '../../../log/time/units';
import { logOf, noEvent, type EventRef } from '../../record/recordLog';
import { formatName } from '../../phrases';
import type { RecordFacts } from './recordFacts';

/** How many logins of an HSM are compared, at least and at most. */
const [minLogins, maxLogins] = [10, 200];

export function warnOfSeveralClusters(facts: RecordFacts): readonly string[] {
  const { record, events } = facts;
  if (record.isMixed || record.hsms.length < 2 || record.logs.every(({ cluster }) => cluster))
    return [];
  // Most logs have one HSM, which saves looking up that of each login.
  const only = record.logs.map(({ table, name, streamOf }) => {
    const [stream = name, ...others] = streamsOf(table);
    return streamOf === undefined && others.length === 0 ? stream : undefined;
  });
  const hsmOf = (event: EventRef): string => only[logOf(event)] ?? facts.hsmOf(event);
  const logins = groupBy(events.ofCommand('login'), hsmOf);
  const between = (hsm: string, from: number, to: number): readonly EventRef[] => {
    const own = logins.get(hsm) ?? [];
    const indexAt = (time: number): number =>
      partitionPoint(own.length, (at) => record.usecsOf(own[at] ?? noEvent) < time);
    return own.slice(indexAt(from), indexAt(to));
  };
  for (const one of record.hsms)
    for (const other of record.hsms) {
      // Running clients log in to an HSM that has just joined, and to no other.
      const [from, to] = [
        Math.max(one.firstUsecs, other.firstUsecs) + hourUsecs,
        Math.min(one.lastUsecs, other.lastUsecs),
      ];
      if (one === other || !(from < to)) continue;
      const own = between(one.name, from, to).slice(0, maxLogins);
      const last = own.at(-1);
      if (last === undefined) continue;
      const others = between(other.name, from, record.usecsOf(last) + 1);
      const least = Math.min(own.length, others.length);
      const originals = new Set(own.map((event) => facts.originalOf(event)));
      // Users of the same name may log in to both clusters at the same moment by chance.
      const shared = others.filter((event) => originals.has(facts.originalOf(event))).length;
      if (least < minLogins || 10 * shared >= least) continue;
      return [
        l10n.t(
          'These logs may be of two clusters: {0} and {1} were in use at the same time, but not with the same logins. Audit each cluster on its own, or their users and keys are mixed up.',
          formatName(one.name),
          formatName(other.name),
        ),
      ];
    }
  return [];
}
