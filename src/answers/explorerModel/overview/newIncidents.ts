import * as l10n from '@vscode/l10n';
import { formatLevel } from '../../../cluster/findings/rules/ruleWording';
import type { Incident } from '../../../cluster/findings/wording/incident';
import { hourUsecs } from '../../../log/time/units';
import type { ExplorerFacts } from '../explorerFacts';

/** Not the incident itself, which would keep an outdated record in memory. */
type KnownIncident = Pick<Incident, 'id' | 'level' | 'users' | 'timeUsecs' | 'lastUsecs'>;

/** Further incidents of one check are only counted. */
const maxNamed = 3;
/** Beyond this, another user is no news: someone may be trying many names. */
const maxUsers = 3;

/** Finds the incidents that Live brings, so that a screen reader can announce each once. */
export class NewIncidents {
  /** The open incidents of the last verdict, by id. */
  private known: ReadonlyMap<string, KnownIncident> | undefined;
  private readonly verdicts = new WeakSet();

  /** A sentence for each incident that is new since the last call; none while Live is off. */
  take({ verdict, incidents, state: { live, arrivals } }: ExplorerFacts): readonly string[] {
    if (verdict === undefined || live === 'unavailable' || this.verdicts.has(verdict)) return [];
    this.verdicts.add(verdict);
    const before = this.known;
    const open = incidents.map(({ incident }) => incident);
    const known = new Map(open.map((incident) => [incident.id, toKnownIncident(incident)]));
    this.known = known;
    if (arrivals === undefined || live === 'off') return [];
    const vanished = [...(before?.values() ?? [])].filter(({ id }) => !known.has(id));
    const sentences = open.flatMap((incident) => {
      // Live can begin before the first check of the rules.
      if (before === undefined && incident.timeUsecs < arrivals.sinceUsecs) return [];
      // A search may have read older events. Live's own can be up to an hour late.
      if (!incident.isOngoing && incident.lastUsecs < arrivals.sinceUsecs - hourUsecs) return [];
      // The id changes when a slower HSM delivers an earlier event.
      const same = before?.get(incident.id) ?? vanished.find((one) => overlaps(one, incident));
      if (same !== undefined && !hasNews(same, incident)) return [];
      const sentence =
        same === undefined ? 'New incident, {0}: {1}.' : 'Changed incident, {0}: {1}.';
      return l10n.t(sentence, formatLevel(incident.level), incident.headline);
    });
    const left = sentences.splice(maxNamed).length;
    return left === 0 ? sentences : [...sentences, l10n.t('Findings has {0} more.', left)];
  }
}

function toKnownIncident({ id, level, users, timeUsecs, lastUsecs }: Incident): KnownIncident {
  return { id, level, users, timeUsecs, lastUsecs };
}

function overlaps(one: KnownIncident, other: KnownIncident): boolean {
  return one.timeUsecs <= other.lastUsecs && other.timeUsecs <= one.lastUsecs;
}

/** Whether more than its counts has changed: it is now critical, involves another user, or returns after a pause. */
function hasNews(before: KnownIncident, now: KnownIncident): boolean {
  return (
    (now.level === 'critical' && before.level !== 'critical') ||
    (before.users.length < maxUsers && now.users.length > before.users.length) ||
    now.lastUsecs - before.lastUsecs > hourUsecs
  );
}
