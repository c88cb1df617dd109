import * as l10n from '@vscode/l10n';
import type { Clock } from './clock';
import type { EventColumns } from './eventColumns';
import { filledWords } from './filledWords';
import { shortHsm } from './lineWords';
import type { MissingEvents } from './missingEvents';
import type { Finding } from './shown';
import { timeTerms } from './timeTerms';

/** Commands that every HSM in a cluster logs. */
const everywhere: ReadonlySet<string> = new Set([
  'login',
  'create-user',
  'delete-user',
  'change-password',
  'set-quorum',
  'approve-token',
  'tombstone-key',
]);
/** Limits the scan for copies on other HSMs. */
const mostEvents = 100_000;

/** Describes a gap, and how many of its events other HSMs may have logged. */
export function gapFinding(missing: MissingEvents, events: EventColumns, clock: Clock): Finding {
  const { hsm, count, from, to } = missing;
  const { columns, kinds } = events;
  const { behind, kinds: kindOf } = columns;
  /** By action: whether this HSM logged it too. */
  const actions = new Map<number, boolean>();
  const first = events.placeAt(from + 1);
  const end = Math.min(events.placeAt(to + 1), first + mostEvents);
  for (let index = first; index < end; index++) {
    const kind = kinds.all[kindOf[index] ?? 0];
    if (kind === undefined || !everywhere.has(kind.command) || kind.facts.ended !== 1) continue;
    const action = index - (behind[index] ?? 0);
    actions.set(action, actions.get(action) === true || kind.hsm === hsm);
  }
  const elsewhere = Math.min(count, [...actions.values()].filter((isHere) => !isHere).length);
  const subject = {
    text:
      count === 1
        ? l10n.t('1 event of {0} is missing', shortHsm(hsm))
        : l10n.t('{0} events of {1} are missing', clock.count(count), shortHsm(hsm)),
    look: 'strong',
  } as const;
  const others =
    elsewhere === 0
      ? l10n.t('These logs have no copies of them.')
      : l10n.t('Other HSMs may have copies of {0}.', clock.count(elsewhere));
  return {
    words: [
      ...filledWords(
        l10n.t('{0} between {1} and {2}.'),
        subject,
        clock.moment(from),
        clock.moment(to),
      ),
      { text: ` ${others}` },
    ],
    level: 'medium',
    search: timeTerms(from, to).join(' '),
    link: l10n.t('Show this time'),
  };
}
