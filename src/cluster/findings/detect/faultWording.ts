import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../../log/syntax/streamNames';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import { printable } from '../../../log/text/printable';
import { formatEventCount, formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import { countMissingEvents } from '../../record/tables/hsms';
import type { Fault, FaultKind } from '../activity/faults';
import type { Wording } from '../activity/wording';
import { formatNames, formatSome, joinSentences } from '../../phrases';
import { distinct } from '../../series';

/** The cause of a fault, as a clause. Faults of single events have no advice, and use that of the rule. */
type FaultText = readonly [cause: string, advice?: string, innocent?: string];

const faultTexts: Readonly<Record<FaultKind, FaultText>> = {
  'no-command': ['the command cannot be read'],
  'no-time': ['the time cannot be read'],
  'no-result': ['the result cannot be read'],
  'no-name': ['the user or key cannot be read'],
  'no-sequence': [
    'events lack their sequence numbers, so missing events cannot be counted',
    'Audit the log group, or an export with the whole text of each event.',
    'The result of a query, or an export of chosen columns.',
  ],
  contradiction: ['the lines contradict each other'],
  'differing-copies': [
    'two copies of an event differ, and only one was audited',
    'Run “cloudhsm-logs check” to see both copies, and compare them with the log group.',
  ],
  'same-log': [
    'the same events were saved under the names of two HSMs',
    'Fetch the log stream of each HSM again. One of them is probably missing.',
  ],
  'unknown-opcodes': [
    'no opcode is known',
    'Read the events yourself. If the HSM wrote them this way, follow “Report a bug without the log” in the manual.',
  ],
  masked: [
    'values are masked with asterisks',
    'Save the log with “aws logs filter-log-events --unmask”, which needs logs:Unmask, and audit that file.',
    'A data protection policy on the log group or the account.',
  ],
  renumbered: [
    'sequence numbers repeat or restart within one boot',
    'Events could have been removed there without leaving a gap. Run “cloudhsm-logs check” to see the place, and compare it with the log group.',
  ],
  'mixed-hsms': [
    'the HSMs cannot be told apart, so missing events cannot be counted',
    'Audit the log group, or the log of each HSM as a separate file.',
  ],
  'stray-text': [
    'some text may be events in an unknown format',
    'Read that text yourself. If it holds events, get them again as the HSM wrote them.',
  ],
  'deleted-stream': [
    'the log stream was deleted',
    'Find out in CloudTrail who deleted it, and keep its folder in the cache as evidence.',
    'A planned clean-up of old log streams.',
  ],
  'unended-stream': [
    'the log stream was deleted, and may have had later events',
    'Find out in CloudTrail who deleted it, and whether its HSM was still running.',
    'A clean-up of the empty stream of an HSM that is gone.',
  ],
  'damaged-cache': [
    'part of the cache is damaged, and cannot be fetched again',
    'Copy a backup of the cache over it. If there is none, keep the damaged files as evidence.',
    'A failing disk, or an incomplete copy of the cache.',
  ],
  'expired-unseen': [
    'events expired before they were cached',
    'Look for those events in another copy of the log, and then mark this as reviewed. Read the log more often than events expire, or keep them for longer.',
    'A pause between two readings that was longer than the retention period.',
  ],
  'copied-group': [
    'the cluster may have been deleted, or the log group may be a copy',
    'If the cluster was deleted, mark this as reviewed. Otherwise use a connection to its own account and region.',
    'A centralised copy of the log group, or a cluster that was deleted long ago.',
  ],
  'damaged-file': ['part of the file cannot be read', 'Fetch or copy the file again.'],
  'unknown-file': [
    'no event can be read, but it may be a log',
    'Unpack, convert or fetch the file again if it is a log. Otherwise move it out of the folder.',
    'A document or archive that is kept with the logs.',
  ],
  'next-page': [
    'the download is incomplete',
    'Download all events again, without --max-items or a limit, or include the missing parts too.',
  ],
  'cut-list': [
    'part of the list cannot be read',
    'Save the list again, in several files if it is large.',
  ],
};

/** The cause of the first fault as a clause, and whether there are other kinds. */
export function formatFaults(faults: readonly Fault[]): string {
  const [first = 'damaged-file', ...others] = distinct(faults.map(({ kind }) => kind));
  const [cause, advice] = faultTexts[first];
  const own = faults.filter(({ kind }) => kind === first);
  const where = advice === undefined ? formatFaultyEvents(own) : formatSources(own);
  const clause = l10n.t('in {0}, {1}', where || l10n.t('the log'), l10n.t(cause));
  return others.length === 0 ? clause : l10n.t('{0}, among other faults', clause);
}

function formatFaultyEvents(faults: readonly Fault[]): string {
  return formatEventCount(faults.reduce((sum, { count = 1 }) => sum + count, 0));
}

function formatSources(faults: readonly Fault[]): string {
  const names = distinct(faults.map(({ file, hsm = file }) => hsm && lastPathPart(hsm)));
  return formatSome(names, (name) => printable(name, 64));
}

/** Says when the lapses were, and how many events they had. Those in one gap count as one. */
function formatLapses(faults: readonly Fault[]): string | false {
  const times = distinct(
    faults.map(
      ({ gap, timeUsecs = NaN, lastUsecs }) =>
        gap ?? (lastUsecs === undefined ? undefined : { from: timeUsecs, to: lastUsecs }),
    ),
  );
  const last = times.at(-1);
  if (last === undefined) return false;
  const [from = '', to = ''] = [last.from, last.to].map((time) => formatUtc(time).slice(0, 16));
  const gaps = distinct(faults.map(({ gap }) => gap));
  const events = formatEventCount(Number(countMissingEvents(gaps)));
  if (times.length === 1)
    return gaps.length === 0
      ? l10n.t('It cannot show what happened from {0} to {1} UTC.', from, to)
      : l10n.t('It lacks {0} from {1} to {2} UTC.', events, from, to);
  const total =
    gaps.length < times.length ? 'It lacks at least {0} in all.' : 'It lacks {0} in all.';
  return joinSentences(
    l10n.t(
      'That happened {0} times, most recently from {1} to {2} UTC.',
      formatInteger(times.length),
      from,
      to,
    ),
    gaps.length > 0 && l10n.t(total, events),
  );
}

/** @param faults of one kind, at least one */
export function describeFaults(faults: readonly Fault[]): Wording {
  const [cause, advice, innocent] = faultTexts[faults[0]?.kind ?? 'damaged-file'];
  const where = formatSources(faults) || l10n.t('The log');
  const log = hsmIdIn(where) === where ? l10n.t('The log of {0}', where) : where;
  const headline =
    advice === undefined
      ? l10n.t(
          '{0} of {1} could not be audited: {2}',
          formatFaultyEvents(faults),
          where,
          l10n.t(cause),
        )
      : l10n.t('{0} could not be fully audited: {1}', log, l10n.t(cause));
  const opcodes = distinct(faults.map(({ opcode }) => opcode)).filter((one) => one !== '');
  const labels = distinct(faults.map(({ label }) => label));
  // Several files may each have a reason of their own, which the notes on the input give.
  const [{ file, sentence: detail } = {}] = faults.length === 1 ? faults : [];
  const sentence = joinSentences(
    detail === undefined ? `${headline}.` : file !== undefined && `${where}:`,
    detail && printable(detail, 1024),
    formatLapses(faults),
    opcodes.length > 0 && l10n.t('Opcode: {0}.', formatNames(opcodes)),
    labels.length > 0 && l10n.t('Affected line: {0}.', labels.join(', ')),
  );
  const guidance = { advice: advice && l10n.t(advice), innocent: innocent && l10n.t(innocent) };
  return { headline, sentence, guidance };
}
