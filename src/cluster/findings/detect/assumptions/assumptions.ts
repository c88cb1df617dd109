/**
 * What the replay assumes about a log, where AWS does not document it. Each assumption is checked on
 * every log, because a real cluster may differ from the simulated ones.
 */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { joinSentences } from '../../../phrases';
import type { AssumptionTally } from '../../../record/tables/assumptionTally';
import type { AuditContext } from '../../activity/auditContext';
import { keyRules } from '../../activity/actRules';
import type { RuleId } from '../../rules/rule';
import { endUsecsOf } from '../../../series';
import { filterExplanation } from '../events/missingEvents';
import * as explained from './explained';
import * as measures from './measures';

interface Definition {
  /** What is assumed, as a clause. */
  readonly claim: string;
  /** What is counted, as a plural noun: `logins`. */
  readonly unit: string;
  /** If it fails: a headline, and a sentence with the harmless and the harmful explanation. */
  readonly failure: string;
  readonly readings: string;
  /** The rules whose findings its failure would explain. */
  readonly rules: readonly RuleId[];
  /** Selects the findings of those rules that its failure explains; by default all. */
  readonly explains?: explained.FindingTest;
  /** Whether its failure alone leaves the verdict sound. */
  readonly isMild?: boolean;
  readonly measure: (context: AuditContext) => AssumptionTally | Steps<AssumptionTally>;
}

const layout = {
  failure: 'Session handles do not tie commands to logins, so no sender is inferred',
  readings:
    'Either these HSMs lay out their session handles in another way, or the log was edited to hide who sent commands.',
  rules: ['long-login', 'user-without-quorum'],
} as const;
const copyRules = ['masked-copy-out', 'key-not-copied', 'key-inserted'] as const;
const listRules = ['key-not-logged', 'deleted-key-listed', 'key-gone'] as const;

const definitions = {
  'known-opcodes': {
    claim: 'the reference knows every command',
    unit: 'successful events',
    failure: 'Commands that the reference does not know keep occurring',
    readings:
      'Either these HSMs log commands that AWS has not documented, or someone keeps sending one that no rule can judge.',
    rules: ['unknown-command'],
    explains: explained.isWidelySent,
    isMild: true,
    measure: measures.countKnownOpcodes,
  },
  'commands-follow-logins': {
    claim: 'a command has a login on its connection',
    unit: 'commands',
    ...layout,
    measure: ({ facts }) => facts.record.layout.commands,
  },
  'logouts-match-logins': {
    claim: 'a logout names the user of its connection',
    unit: 'logouts',
    ...layout,
    measure: ({ facts }) => facts.record.layout.logouts,
  },
  'one-partition': {
    claim: 'the session handles of an HSM share their first byte',
    unit: 'logins',
    failure: 'The first byte of a session handle does not name its HSM',
    readings:
      'Either these HSMs lay out their session handles in another way, or one log holds the events of several HSMs.',
    rules: [],
    isMild: true,
    measure: measures.countSamePartition,
  },
  'approval-tokens': {
    claim: 'the approval of a quorum is logged before the command',
    unit: 'changes to users since a quorum was set',
    failure: 'No change to a user has a logged approval, although a quorum was set',
    readings:
      'Either these HSMs log no approvals, or the quorum does not protect user management. “quorum token-sign list-quorum-values” in CloudHSM CLI shows which.',
    rules: ['user-without-quorum'],
    measure: measures.countApprovals,
  },
  'readable-key-handles': {
    claim: 'an event names its key by a number',
    unit: 'events on keys',
    failure: 'Key handles cannot be read, so lists and counts of keys are incomplete',
    readings:
      'Either these HSMs print key handles in another form, or the log was edited to hide which keys were used.',
    rules: ['hsms-differ', ...Object.values(keyRules), ...copyRules, ...listRules],
    explains: explained.mayBeOnSessionKeys,
    measure: measures.countReadableHandles,
  },
  'equal-key-handles': {
    claim: 'a key has the same handle on every HSM',
    unit: 'copies',
    failure: 'Copies of a key have other handles, so one key counts as several',
    readings:
      'Either each of these HSMs has its own handles, or other keys are inserted than those that were extracted.',
    rules: ['hsms-differ', 'key-deleted', ...copyRules, ...listRules],
    explains: explained.isOnKeys,
    measure: measures.countEqualHandles,
  },
  'logged-copies': {
    claim: 'the copy of a new key is logged on both HSMs',
    unit: 'extractions and insertions',
    failure: 'Copies of new keys are logged on only one HSM',
    readings:
      'Either these HSMs log only one half of a copy, or the keys go to an HSM whose log was not read.',
    rules: copyRules,
    measure: measures.countLoggedCopies,
  },
  'end-markers': {
    claim: 'the log of a deleted HSM ends with a marker',
    unit: 'HSMs whose logs end',
    failure: 'The logs of several HSMs end without a marker',
    readings:
      'Either these HSMs were deleted and write no marker, or they are cut off or the ends of their logs were removed. CloudTrail shows each DeleteHsm.',
    rules: ['hsm-silent'],
    // A silence with an anchor is that of an HSM that CloudHSM lists, so no deletion explains it.
    explains: ({ rows, anchor }, { facts }) => !anchor && endUsecsOf(rows) >= facts.endUsecs,
    measure: measures.countEndMarkers,
  },
  'rare-gaps': {
    claim: 'every event reaches the log',
    unit: 'days, counted for each HSM',
    failure: 'Single events are often missing',
    readings:
      'Either these HSMs do not deliver every event or the export was filtered, or someone keeps removing events.',
    rules: ['events-missing'],
    explains: explained.isSmallGap,
    measure: measures.countGaplessDays,
  },
} as const satisfies Record<string, Definition>;

export type AssumptionId = keyof typeof definitions;

/** An assumption, with how well it holds in one log. */
export interface Assumption extends Required<Omit<Definition, 'measure'>> {
  readonly id: AssumptionId;
  /** The rule whose advice applies if the cause of its failure is known. */
  readonly adviceFrom?: RuleId | undefined;
  /** On how many occasions it could have held, on how many it did, and on how many days it did not. */
  readonly occasions: number;
  readonly held: number;
  readonly missedDays: number;
  readonly result: AssumptionTally['result'];
}

export function* checkAssumptions(context: AuditContext): Steps<readonly Assumption[]> {
  const all: Assumption[] = [];
  for (const id of Object.keys(definitions) as AssumptionId[]) {
    const { measure, ...definition }: Definition = definitions[id];
    const measured = measure(context);
    const { count, held, missedDays, result } = 'result' in measured ? measured : yield* measured;
    const counts = { occasions: count, held, missedDays, result };
    const isFiltered = id === 'rare-gaps' && context.facts.looksFiltered();
    const texts = {
      claim: l10n.t(definition.claim),
      unit: l10n.t(definition.unit),
      failure: l10n.t(isFiltered ? 'The log looks filtered' : definition.failure),
      readings: l10n.t(isFiltered ? filterExplanation : definition.readings),
      adviceFrom: isFiltered ? definition.rules[0] : undefined,
    };
    all.push({ id, explains: () => true, isMild: false, ...definition, ...texts, ...counts });
  }
  return all;
}

/** The number of further assumptions, which docs/assumptions.md lists under “What no log can test”. */
const untestable = 13;

/** `that every event reaches the log`, for each assumption that the log contradicts. */
export function listFailedClaims(all: readonly Assumption[]): readonly string[] {
  return all.flatMap(({ result, claim }) => (result === 'fails' ? l10n.t('that {0}', claim) : []));
}

/** Summarises how many assumptions the log confirms, contradicts and cannot test. */
export function formatAssumptions(all: readonly Assumption[]): string {
  const withResult = (result: Assumption['result']) => all.filter((one) => one.result === result);
  const holding = withResult('holds');
  const failing = listFailedClaims(all);
  const unseen = withResult('not-seen');
  return joinSentences(
    l10n.t(
      'This log confirms {0} of the {1} assumptions about how HSMs log.',
      holding.length || l10n.t('none'),
      all.length + untestable,
    ),
    failing.length > 0 && l10n.t('It contradicts {0} ({1}).', failing.length, failing.join(', ')),
    unseen.length > 0 && l10n.t('It has too little evidence for {0}.', unseen.length),
    l10n.t('No log can test the other {0}.', untestable),
  );
}

/** `3 of 26 HSMs whose logs end` */
export function formatHeldCount({ held, occasions, unit }: Assumption): string {
  return l10n.t('{0} of {1} {2}', formatInteger(held), formatInteger(occasions), unit);
}
