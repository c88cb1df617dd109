/** Finds commands that no other rule can judge. They need no past to be a finding. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs, hourUsecs, weekUsecs } from '../../../../log/time/units';
import { commandOf } from '../../../record/commands';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { Hsm } from '../../../record/tables/hsms';
import { nameSenders } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import { describeActs } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatKeys } from '../../activity/keyWording';
import type { ActionRow } from '../../activity/tables/actionTable';
import { describeClause, type Wording } from '../../activity/wording';
import type { RuleId } from '../../rules/rule';
import { countDays, once } from '../../../series';
import { readExtractionTimes, isNear } from '../assumptions/measures';
import type { Detection, Detector } from '../detector';

/** A key that is inserted this soon after its handle was deleted may be the same key. */
const repairWindowUsecs = weekUsecs;
/** An HSM that has been quiet for less than this may merely have had nothing to log. */
const idleUsecs = hourUsecs;

/** Whether one of the detectors in this file covers an activity. */
export function isStrange({ verb, detail, isOfUnknownCommand }: Activity): boolean {
  return isOfUnknownCommand || (verb === 'run' && isInsertion(detail));
}

function isInsertion(opcode: string | undefined): boolean {
  return commandOf({ opcode }) === 'insert-key';
}

/** Reports each occasion of an activity, or only the first if it is routine. */
function* reportOccasions(
  rule: RuleId,
  activity: Activity,
  context: AuditContext,
): Generator<Detection<ActionRow>> {
  const isRoutine = context.isRoutine(activity);
  const [first, ...later] = activity.runs(context.thresholds.occasionPause, undefined, dayUsecs);
  if (first === undefined) return;
  const describe = (rows: readonly ActionRow[]): Wording => describeActs(activity, rows);
  const found = {
    rule,
    activity,
    question: 'new',
    alsoExcusedBy: 'unusual-command',
    describe,
  } as const;
  const isOld = isRoutine && context.isEarly(activity.firstUsecs);
  const rest = (): readonly ActionRow[] => activity.rows({ from: first.to, to: activity.count });
  yield {
    ...found,
    rows: activity.rows(first),
    ...(isRoutine && { occasions: () => later.length + 1, laterRows: once(rest) }),
    lowered: [isOld && 'from-the-start'],
  };
  // Each further key from outside matters as much as the first.
  if (!isRoutine)
    for (const range of later)
      yield {
        ...found,
        rows: activity.rows(range),
        lowered: [rule === 'unknown-command' && 'repeat'],
      };
}

/** Finds commands with unknown opcodes. AWS publishes none for changes to mTLS or MFA, for example. */
export const unknownCommands: Detector<ActionRow> = {
  rules: ['unknown-command'],
  needs: [],
  *find(context) {
    for (const activity of context.activities)
      if (activity.isOfUnknownCommand) yield* reportOccasions('unknown-command', activity, context);
  },
};

/** Finds inserted keys that no HSM in the logs had extracted. */
export const insertedKeys: Detector<ActionRow> = {
  rules: ['key-inserted'],
  needs: ['whole log', 'named HSMs'],
  *find(context) {
    const { facts } = context;
    const unseen = context.history.unseenCopiesUsecs;
    // Copies on several days suggest an HSM whose log is absent. On a single day, they may be an attack.
    const explained = new Set(countDays(unseen, 2) > 1 ? unseen : []);
    for (const activity of yield* context.shared(findForeignInsertions)) {
      const foreign = activity.filter((at) => areOtherLogsCurrent(activity.rowAt(at), context));
      for (const found of reportOccasions('key-inserted', foreign, context)) {
        const { rows, lowered = [] } = found;
        const isCopy = rows.every(({ timeUsecs }) => explained.has(timeUsecs));
        // Handles are reused, so a key that another user inserts may be a different key.
        const isRepair = rows.every(
          ({ keyDeletion, timeUsecs, by }) =>
            keyDeletion !== undefined &&
            timeUsecs - facts.record.usecsOf(keyDeletion) < repairWindowUsecs &&
            (by === undefined || by === facts.senders.of(keyDeletion)),
        );
        const causedBy = isRepair ? rows[0]?.keyDeletion : undefined;
        yield {
          ...found,
          causedBy,
          lowered: [...lowered, isCopy && 'unseen-hsm'],
          describe: (own) => describeInsertions(own, isRepair),
        };
      }
    }
  },
  *undecided(context) {
    const open = (yield* context.shared(findForeignInsertions))
      .flatMap((activity) => activity.rows())
      .filter(
        (row) => context.facts.isInPeriod(row.timeUsecs) && !areOtherLogsCurrent(row, context),
      );
    if (open.length === 0) return undefined;
    return l10n.t(
      'It cannot be decided for {0}, because the log of another HSM may lack events from that time.',
      formatKeys(open.flatMap(({ labelledKeys }) => labelledKeys)),
    );
  },
};

/** The insertions that neither an HSM's copy nor a gap in the logs explains. */
function* findForeignInsertions(context: AuditContext): Steps<readonly Activity[]> {
  const extractions = yield* context.shared(readExtractionTimes);
  const isUnexplained = ({ timeUsecs, key, hsm: own }: ActionRow): boolean => {
    // An HSM's first copy of a key that another HSM created is not from outside, whatever the clocks say.
    const received = key?.created && key.marks.find(({ hsm }) => hsm.name === own)?.timeUsecs;
    const isKnown =
      key === undefined
        ? isNear(extractions, timeUsecs)
        : timeUsecs - (received ?? -Infinity) < copyDelayUsecs;
    return !isKnown && !context.facts.lacksEvents(timeUsecs - copyDelayUsecs, timeUsecs);
  };
  return context.activities
    .filter(({ detail }) => isInsertion(detail))
    .map((activity) => activity.filter((at) => isUnexplained(activity.rowAt(at))));
}

/**
 * Whether the other HSMs have logged since a command, or have merely had nothing to log. If one has long been
 * quiet, or lacks a later login, its log may end early.
 */
function areOtherLogsCurrent(
  { timeUsecs, hsm: own }: ActionRow,
  { facts, history }: AuditContext,
): boolean {
  const lastLogin = history.loginTimes.at(-1) ?? -Infinity;
  const isIdle = ({ lastUsecs }: Hsm): boolean =>
    facts.endUsecs - lastUsecs < idleUsecs && lastLogin <= lastUsecs + copyDelayUsecs;
  return facts
    .hsmsAt(timeUsecs)
    .every((hsm) => hsm.name === own || facts.wroteAfter(hsm, timeUsecs) || isIdle(hsm));
}

function describeInsertions(rows: readonly ActionRow[], isRepair: boolean): Wording {
  const keys = rows.flatMap(({ labelledKeys }) => labelledKeys);
  const wording = (isShort: boolean): Wording =>
    describeClause(
      nameSenders(rows),
      isRepair
        ? l10n.t('inserted {0} again, from outside these HSMs', formatKeys(keys, isShort))
        : l10n.t('inserted {0} from outside these HSMs', formatKeys(keys, isShort)),
    );
  return { ...wording(true), sentence: wording(false).sentence };
}
