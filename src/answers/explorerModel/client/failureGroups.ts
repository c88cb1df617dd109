import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/collections/maps';
import { hashOf } from '../../../cluster/series';
import type { ClientFailure } from '../../../log/client/clientFailures';
import type { ClientLog } from '../../../log/client/clientLog';
import { clientOutcome, errorKey, failureKey, isBareAnswer } from '../../../log/client/lineRoles';
import type { ClientLine } from '../../../log/client/lines/clientLine';
import { explanationOf, isConnecting } from '../../../log/client/lines/describeClientLine';
import { printable } from '../../../log/text/printable';
import { msToUsecs, type UsecsRange, usecsToMs } from '../../../log/time/units';

/** The failures of all client logs that have one title. */
export interface FailureGroup extends UsecsRange {
  /** For `incident:`. Stays the same as the logs grow. */
  readonly id: string;
  readonly title: string;
  readonly line: ClientLine;
  readonly failures: readonly ClientFailure[];
  /** Its rows have one of these kinds and lie in its range. */
  readonly kinds: readonly number[];
  /** When it last occurred, Unix µs, if it was still repeating at the end of a log. */
  readonly repeatedUntilUsecs: number | undefined;
}

/** A failure has ended once it has been missing for a minute, and for three of its usual pauses. */
const minPauseMs = 60_000;
const pausesMissed = 3;

/** @param samples a line of each kind, through all logs */
export function groupClientFailures(
  logs: readonly ClientLog[],
  samples: readonly ClientLine[],
): readonly FailureGroup[] {
  // `failures` omits a return code whose cause is in the line above, and a single attempt to connect.
  const groups = new Map<
    string,
    { line: ClientLine; failures: ClientFailure[]; kinds: number[]; repeatedUntil?: number }
  >();
  /** By error key, the titles of errors that are recognised as failures only from the lines around them. */
  const titles = new Map<string | undefined, string>();
  for (const log of logs) {
    const end = usecsToMs(log.times.findLast(Number.isFinite) ?? NaN);
    for (const failure of log.failures) {
      const { line } = failure.first;
      const title = titleOf(line);
      if (title === undefined) continue;
      if (line.isAboutHsm === true) titles.set(failureKey(line), title);
      const group = getOrAdd(groups, title, () => ({ line, failures: [], kinds: [] }));
      group.failures.push(failure);
      if (isStillRepeating(end, failure))
        group.repeatedUntil = Math.max(
          group.repeatedUntil ?? 0,
          msToUsecs(failure.last.timeMs ?? 0),
        );
    }
  }
  if (groups.size === 0) return [];
  for (const [kind, line] of samples.entries())
    groups.get(titles.get(errorKey(line)) ?? titleOf(line) ?? '')?.kinds.push(kind);
  return Array.from(groups, ([title, { line, failures, kinds, repeatedUntil }]) => {
    // Limit the group to the time of the retries: other attempts to connect are normal start-ups.
    const retries = isConnecting(line) ? failures : [];
    const firsts = retries.map(({ earliest }) => earliest.timeMs ?? -Infinity);
    const lasts = retries.map(({ last }) => last.timeMs ?? Infinity);
    return {
      ...{
        id: `client-${hashOf(title)}`,
        title,
        line,
        failures,
        kinds,
        repeatedUntilUsecs: repeatedUntil,
      },
      from: retries.length === 0 ? -Infinity : msToUsecs(Math.min(...firsts)),
      to: retries.length === 0 ? Infinity : msToUsecs(Math.max(...lasts) + 1),
    };
  });
}

/** @param end the time of its log's last line, Unix ms */
function isStillRepeating(
  end: number,
  { earliest, last, count, connected }: ClientFailure,
): boolean {
  const [from = NaN, to = NaN] = [earliest.timeMs, last.timeMs];
  const allowed = Math.max(minPauseMs, (pausesMissed * (to - from)) / (count - 1));
  return connected === undefined && count > 1 && end - to <= allowed;
}

function titleOf(line: ClientLine): string | undefined {
  if (isBareAnswer(line)) return l10n.t('Error of the CloudHSM CLI');
  const unknown = clientOutcome(line) === 'failure' ? l10n.t('Unknown failure') : undefined;
  const name = explanationOf(line)?.fact.name ?? unknown;
  if (name === undefined || line.hsm === undefined) return name;
  const hsm = `HSM ${printable(line.hsm, 64)}`;
  return name.includes('HSM …') ? name.replace('HSM …', () => hsm) : `${name} (${hsm})`;
}
