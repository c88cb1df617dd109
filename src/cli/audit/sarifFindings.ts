import * as l10n from '@vscode/l10n';
import type { Finding } from '../../cluster/findings/finding';
import { ruleText } from '../../cluster/findings/match';
import type { Level } from '../../cluster/findings/rule';
import type { Verdict } from '../../cluster/findings/verdict';
import type { Place } from '../../cluster/record/recordLog';
import type { SarifLevel, SarifResult, SarifRule } from '../sarif';

/** A SARIF result whose events are not yet located in their files. */
export interface SarifFinding extends Omit<SarifResult, 'origin' | 'sequence' | 'related'> {
  readonly event: Place | undefined;
  readonly related: readonly Place[];
}

export interface SarifFindings {
  readonly rules: readonly SarifRule[];
  readonly results: readonly SarifFinding[];
  /** About the run as a whole: what was not tested, and the routine. */
  readonly notices: readonly string[];
}

const sarifLevels: Readonly<Record<Level, SarifLevel>> = {
  informational: 'note',
  low: 'note',
  medium: 'warning',
  high: 'error',
  critical: 'error',
};

const maxRoutine = 50;

/** What SARIF says of a verdict. Results are in rank order, and each names its incident. */
export function sarifFindings({
  findings,
  rules,
  notTested,
  notes,
  incidents,
  routine,
}: Verdict): SarifFindings {
  const headlines = new Map(incidents.map(({ id, headline }) => [id, headline]));
  const messageOf = ({ sentence, why, incident }: Finding): string => {
    const headline = headlines.get(incident ?? '');
    const part =
      headline === undefined ? '' : l10n.t('Incident {0}: {1}.', incident ?? '', headline);
    return [sentence, why, part].filter((text) => text !== '').join(' ');
  };
  const usual = routine
    .slice(0, maxRoutine)
    .map(({ who, what, howOften }) => `${who} ${what}, ${howOften}`);
  if (routine.length > maxRoutine) usual.push(l10n.t('and {0} more', routine.length - maxRoutine));
  return {
    rules: rules.rules.map(({ id, title, references, level }) => ({
      id,
      title: ruleText(title),
      link: references.find((one) => one.startsWith('https://')),
      level: sarifLevels[level],
    })),
    results: findings.map((finding) => {
      const { rule, level, event, events, exception, review } = finding;
      return {
        rule: rule.id,
        level: sarifLevels[level],
        sentence: messageOf(finding),
        event,
        related: events.filter((one) => one !== event),
        accepted: (exception ?? review)?.reason,
      };
    }),
    notices: [
      ...notTested.map(({ rule, reason }) => l10n.t('Not tested: {0}. {1}', rule.id, reason)),
      ...notes,
      ...(usual.length === 0
        ? []
        : [l10n.t('Routine, which is not counted as a finding: {0}.', usual.join('; '))]),
    ],
  };
}
