import * as vscode from 'vscode';
import { callRules } from '../../cluster/findings/detect/calls/callRules';
import { isRule } from '../../cluster/findings/rules/rule';
import { openIncidents, type Verdict } from '../../cluster/findings/verdict';
import type { DescribedFinding } from '../../cluster/findings/wording/describedFinding';
import type { Incident } from '../../cluster/findings/wording/incident';
import { logOf, toEventRef, rowOf } from '../../cluster/record/recordLog';
import { firstLineSpan } from '../../cluster/subjects/subjectSpans';
import type { ViewedLog } from '../editor/decoded/decodedViews';
import { rangeOfSpan } from '../editor/eventRange';
import { EventNames } from '../editor/symbols/eventName';
import { findingSource } from './problemSource';

/** The limit per log. The highest-ranked findings win. */
const maxFindings = 200;

/** An open incident and its position in the verdict, from 1. */
export interface RankedIncident {
  readonly incident: Incident;
  readonly rank: number;
}

/** A finding in Problems. No error by default, because a finding only calls for review. */
export class FindingDiagnostic extends vscode.Diagnostic {
  readonly finding: DescribedFinding;
  /** Undefined for a change that belongs to no incident. */
  readonly ranked: RankedIncident | undefined;

  constructor(range: vscode.Range, finding: DescribedFinding, ranked: RankedIncident | undefined) {
    const { Warning, Information } = vscode.DiagnosticSeverity;
    const { rule, gaps, sentence, sure } = finding;
    const { level } = ranked?.incident ?? finding;
    const stated =
      sure === 'inferred'
        ? vscode.l10n.t('{0} (inferred).', sentence.replace(/\.$/, ''))
        : sentence;
    super(
      range,
      gaps.length === 0
        ? stated
        : `${stated} ${vscode.l10n.t('Missing events could change this.')}`,
      level === 'high' || level === 'critical' ? Warning : Information,
    );
    this.source = findingSource;
    const page = rule.references.find((reference) => reference.startsWith('https://'));
    this.code = page === undefined ? rule.id : { value: rule.id, target: vscode.Uri.parse(page) };
    this.finding = finding;
    this.ranked = ranked;
  }
}

/**
 * What Problems shows of a verdict in one log: the findings of each open incident, then the changes.
 * @param group the logs that were audited together, in the order of the record
 * @param isOff whether the user has turned off a rule for this log
 */
export function* buildVerdictProblems(
  { findings, incidents, changes }: Verdict,
  { uri, log }: ViewedLog,
  group: readonly ViewedLog[],
  isOff: (rule: string) => boolean,
): Generator<undefined, vscode.Diagnostic[], undefined> {
  const ids = [...new Set(findings.map(({ rule }) => rule.id))];
  const off = new Set(ids.filter((id) => isOff(id)));
  const groups = [
    ...openIncidents({ incidents }).map(
      (incident, index) => [incident.findings, { incident, rank: index + 1 }] as const,
    ),
    // The checks already say that the log mixes HSMs, or may be an excerpt.
    [changes.filter(({ plain }) => !plain.lowered.includes('excerpt')), undefined] as const,
  ];
  const listed: (readonly [DescribedFinding, number, RankedIncident | undefined])[] = [];
  for (const [own, ranked] of groups) {
    for (const finding of own) {
      // An incident in CloudTrail has no event here, so it goes at the top of the first log.
      const isCall = ranked !== undefined && isRule(finding.rule, ...callRules);
      const event = isCall ? toEventRef(0, 0) : finding.event;
      const isHere = event !== undefined && group[logOf(event)]?.uri === uri;
      if (isHere && !off.has(finding.rule.id)) listed.push([finding, rowOf(event), ranked]);
      yield;
    }
  }
  const problems = listed.length > maxFindings ? [moreRemark(listed.length - maxFindings)] : [];
  for (const [finding, row, ranked] of listed.slice(0, maxFindings)) {
    const range = rangeOfSpan(firstLineSpan(log, row));
    const problem = new FindingDiagnostic(range, finding, ranked);
    problem.relatedInformation = evidenceOf(finding, group);
    problems.push(problem);
    yield;
  }
  return problems;
}

/** Only the first and last supporting events, since each takes a row in Problems. */
function evidenceOf(
  { events, event }: DescribedFinding,
  group: readonly ViewedLog[],
): vscode.DiagnosticRelatedInformation[] {
  const others = events.filter((ref) => ref !== event);
  return others.toSpliced(1, others.length - 2).flatMap((ref) => {
    const source = group[logOf(ref)];
    if (source === undefined) return [];
    const location = new vscode.Location(
      source.uri,
      rangeOfSpan(firstLineSpan(source.log, rowOf(ref))),
    );
    return new vscode.DiagnosticRelatedInformation(
      location,
      new EventNames(source.log).name(rowOf(ref)),
    );
  });
}

/** One row with what the audit lacked, if Problems lists any of these findings. It lists no hints. */
export function buildLimitsRemark(
  { notes }: Verdict,
  findings: readonly vscode.Diagnostic[],
): readonly vscode.Diagnostic[] {
  const isListed = findings.some(({ severity }) => severity !== vscode.DiagnosticSeverity.Hint);
  return isListed && notes.length > 0 ? [remarkAtTop(notes.join('\n'))] : [];
}

function moreRemark(count: number): vscode.Diagnostic {
  return remarkAtTop(
    vscode.l10n.t(
      'Findings that are not listed here: {0}. Run cloudhsm-logs audit to see all.',
      count.toLocaleString(vscode.env.language),
    ),
  );
}

/** It has no code, so that it cannot be hidden apart from the findings. */
function remarkAtTop(message: string): vscode.Diagnostic {
  const remark = new vscode.Diagnostic(
    new vscode.Range(0, 0, 0, 0),
    message,
    vscode.DiagnosticSeverity.Information,
  );
  remark.source = findingSource;
  return remark;
}
