import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import { verbOf } from '../actionWords';
import type { Baseline } from '../baseline';
import { ruleText, type Match, type Matches, type Telling } from '../match';
import { formatLength, formatTimes } from '../names';
import { atMost, type Rule } from '../rule';
import { addTo, byTime, lengthOf } from '../series';
import { ActionRow } from '../tables/actionTable';
import type { FactRow } from '../tables/factTable';
import { factTables } from '../tables/factTables';
import { rowTest } from '../values';
import { tellActions } from './activityJudge';
import { withHabitFolded } from './habits';

const rowsPerStep = 256;

/** The rules whose matches are unavoidable while a cluster is being set up. */
const partOfSetUp: ReadonlySet<string> = new Set(['shared-account', 'key-store-reset']);

/** Finds the rows of a rule's table that meet its conditions. */
export function* conditionMatches(rule: Rule, baseline: Baseline): Matches {
  const rows = yield* matchingRows(rule, baseline);
  const tell = (own: readonly FactRow[]): Telling => tellRows(rule, own);
  if (rule.method === undefined) {
    const { raise, level } = rule;
    const isRaised = rowTest(raise?.where ?? {});
    for (const row of rows)
      yield { rule, level: raise && isRaised(row) ? raise.level : level, rows: [row], tell };
    return;
  }
  const subjects = new Map<string, FactRow[]>();
  for (const row of rows) {
    addTo(subjects, subjectOf(row), row);
    yield;
  }
  const why =
    rule.method === 'both' ? l10n.t('The rules file asks for every such finding.') : undefined;
  for (const own of subjects.values()) {
    const matches = baseline.occasionsOf(own.sort(byTime)).map((occasion): Match => {
      const isSetUp = partOfSetUp.has(rule.id) && baseline.isSetUp(occasion);
      return {
        rule,
        level: isSetUp ? atMost(rule.level, 'low') : rule.level,
        rows: occasion,
        began: occasion[0]?.since,
        why,
        tell,
      };
    });
    yield* matches.filter(({ level }) => level !== rule.level);
    yield* withHabitFolded(
      matches.filter(({ level }) => level === rule.level),
      baseline,
    );
  }
}

function* matchingRows({ table, where }: Rule, { facts }: Baseline): Steps<readonly FactRow[]> {
  const isFound = rowTest(where);
  const rows: FactRow[] = [];
  let tested = 0;
  for (const row of factTables[table]?.rows(facts, where) ?? []) {
    if (row === undefined || ++tested % rowsPerStep === 0) yield;
    if (row !== undefined && isFound(row)) rows.push(row.shownFor?.(where) ?? row);
  }
  return rows;
}

/** Rows with the same subject can be one occasion. */
function subjectOf(row: FactRow): string {
  if (!(row instanceof ActionRow)) return row.involved.users?.[0] ?? '';
  const { by, opcode } = row;
  const verb = verbOf(opcode);
  return JSON.stringify([by, verb ?? `${opcode} ${row.hsm}`, row.keyKind === 'session']);
}

function tellRows(rule: Rule, rows: readonly FactRow[]): Telling {
  const [first] = rows;
  const title = ruleText(rule.title);
  if (rule.method === undefined) return { headline: title, sentence: first?.sentence ?? '' };
  if (first instanceof ActionRow) {
    const told = tellActions(rows.filter((row) => row instanceof ActionRow));
    if (rule.id !== 'user-without-quorum') return told;
    return { ...told, headline: l10n.t('{0} without quorum approval', told.headline) };
  }
  const sentence = first?.sentence ?? '';
  const headline = rule.table === 'users' ? sentence.replace(/\.$/, '') : title;
  if (rows.length === 1) return { headline, sentence };
  const repeats = l10n.t(
    'This happened {0} in {1}.',
    formatTimes(rows.length),
    formatLength(lengthOf(rows)),
  );
  return { headline, sentence: `${sentence} ${repeats}` };
}
