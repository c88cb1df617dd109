import * as vscode from 'vscode';
import { formatLevel } from '../../cluster/findings/rules/ruleWording';
import type { Phrase } from '../../log/text/phrase';
import { renderHover } from '../hovers/hoverMarkdown';
import { FindingDiagnostic } from './findingDiagnostic';
import { formatOngoing } from '../../cluster/findings/incidentGroups';

/** Adds to the hover at a finding what its message in Problems leaves out: the incident, its level and its id. */
export function withFindings(fields: vscode.HoverProvider): vscode.HoverProvider {
  return {
    async provideHover(document, position, token) {
      const hover = await fields.provideHover(document, position, token);
      const problems = vscode.languages
        .getDiagnostics(document.uri)
        .filter((problem) => problem instanceof FindingDiagnostic)
        .filter(({ range }) => range.contains(position));
      if (problems.length === 0) return hover;
      const distinct = new Map(problems.map((one) => [one.ranked?.rank ?? one.finding.rule, one]));
      const paragraphs = Array.from(distinct.values(), describeProblem);
      const incidents = renderHover({ title: [], paragraphs, reference: [] });
      return new vscode.Hover([incidents, ...(hover?.contents ?? [])], hover?.range);
    },
  };
}

function describeProblem({ finding, ranked }: FindingDiagnostic): Phrase {
  if (ranked === undefined)
    return [
      { text: finding.rule.title, look: 'strong' },
      { text: ` (${formatLevel(finding.level)})` },
    ];
  const { id, headline, level, isOngoing } = ranked.incident;
  const marks = [formatLevel(level), ...(isOngoing ? [formatOngoing('log')] : [])].join(', ');
  return [
    { text: vscode.l10n.t('Incident {0}', ranked.rank), look: 'strong' },
    { text: ` (${marks}): ${headline} · ${vscode.l10n.t('ID')} ` },
    { text: id, look: 'code' },
  ];
}
