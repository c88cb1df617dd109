import * as vscode from 'vscode';
import { proposeException } from '../../cluster/findings/wording/proposedExceptions';
import { formatLevel } from '../../cluster/findings/rules/ruleWording';
import { usecsToMs } from '../../log/time/units';
import { plainLabel } from '../ui/plainLabel';
import type { FetchedLookup, FetchedDocument } from '../streams/rawLogLenses';
import type { AuditDocuments } from '../editor/reading/auditDocuments';
import { FindingDiagnostic } from './findingDiagnostic';
import { partlyLoadedCode, problemCode, problemSource, excerptCode } from './problemSource';
import { commandLink, type CommandId } from '../platform/commandIds';

/** Problems that retrying an incomplete fetch may resolve. */
const resolvedByRetry: readonly string[] = [
  partlyLoadedCode,
  'sequence-gap',
  'late-start',
  'filtered-log',
];

/** Problems that loading older events may resolve. A gap between loaded events is not one. */
const resolvedByOlder: readonly string[] = [partlyLoadedCode, 'late-start', 'filtered-log'];

/** Quick fixes: fetch missing events, check an excerpt, add a review or an exception, or hide the problem. */
export class ProblemFixes implements vscode.CodeActionProvider {
  constructor(
    private readonly fetched: FetchedLookup,
    private readonly documents: AuditDocuments,
  ) {}

  provideCodeActions(
    document: vscode.TextDocument,
    _range: vscode.Range,
    { diagnostics }: vscode.CodeActionContext,
  ): vscode.CodeAction[] {
    const { uri } = document;
    const own = diagnostics.filter(
      ({ code, source }) => source === problemSource && code !== undefined,
    );
    const fetched = this.fetched(uri);
    const fetchMore = fetched && fetchCommand(fetched);
    const findingFixes = diagnostics
      .filter((problem) => problem instanceof FindingDiagnostic)
      .flatMap((problem) => [
        ...reviewFix(problem),
        ...exceptionFix(problem),
        hideFix(uri, problem),
      ]);
    const checkFixes = own.flatMap((problem) => {
      const code = problemCode(problem);
      if (code === excerptCode) return [wholeLogFix(uri, problem), hideFix(uri, problem)];
      const fetch =
        fetchMore?.resolves.includes(code) === true
          ? quickFix(problem, commandLink(fetchMore.title, fetchMore.command, uri))
          : undefined;
      const again =
        fetched && code === 'sequence-gap' ? this.refetchFix(document, problem) : undefined;
      const preferred = fetch ?? again;
      if (preferred) preferred.isPreferred = true;
      return [
        ...(fetch ? [fetch] : []),
        ...(again ? [again] : []),
        hideFix(uri, problem),
        quickFix(problem, {
          title: vscode.l10n.t('Change what “{0}” counts as…', code),
          command: 'workbench.action.openSettings',
          arguments: ['cloudhsm.check.rules'],
        }),
      ];
    });
    return [...checkFixes, ...findingFixes];
  }

  /** Refetches the time between the events on either side of a gap. */
  private refetchFix(
    document: vscode.TextDocument,
    problem: vscode.Diagnostic,
  ): vscode.CodeAction | undefined {
    const before = problem.relatedInformation?.[0]?.location.range;
    if (before === undefined) return undefined;
    const log = this.documents.readSync(document);
    const times = [before, problem.range].map(({ start }) => {
      const row = log.rowAt(document.offsetAt(start));
      return row === undefined ? NaN : usecsToMs(log.table.timeUsecs(row));
    });
    const part = { from: Math.floor(Math.min(...times)), to: Math.floor(Math.max(...times)) + 1 };
    if (isNaN(part.from)) return undefined;
    const title = vscode.l10n.t('Fetch the time of this gap again');
    return quickFix(problem, commandLink(title, 'cloudhsm.fetchGap', document.uri, part));
  }
}

function reviewFix(problem: FindingDiagnostic): readonly vscode.CodeAction[] {
  if (problem.ranked === undefined) return [];
  const { incident } = problem.ranked;
  const title = vscode.l10n.t(
    'Mark incident {0} as reviewed ({1}: {2})…',
    incident.id,
    formatLevel(incident.level),
    plainLabel(incident.headline),
  );
  return [quickFix(problem, commandLink(title, 'cloudhsm.addException', [incident]))];
}

function exceptionFix(problem: FindingDiagnostic): readonly vscode.CodeAction[] {
  if (problem.finding.hasHiddenName || proposeException(problem.finding).isSpent === true)
    return [];
  const title = vscode.l10n.t('Add an exception to “{0}”…', problem.finding.rule.id);
  const link = commandLink(title, 'cloudhsm.addException', { finding: problem.finding });
  return [quickFix(problem, link)];
}

/** A command that fetches more events, and the problems it may resolve. */
interface FetchCommand extends vscode.Command {
  readonly command: CommandId;
  readonly resolves: readonly string[];
}

/** Undefined if there is nothing more to fetch. */
function fetchCommand({ hasOlder, isRange, missing }: FetchedDocument): FetchCommand | undefined {
  if (missing !== undefined) {
    return {
      title: isRange
        ? vscode.l10n.t('Fetch what is missing from the range')
        : vscode.l10n.t('Fetch what is missing from the stream'),
      command: 'cloudhsm.openNewerEvents',
      resolves: resolvedByRetry,
    };
  }
  if (isRange || !hasOlder) return undefined;
  return {
    title: vscode.l10n.t('Open older events'),
    command: 'cloudhsm.openOlderEvents',
    resolves: resolvedByOlder,
  };
}

function wholeLogFix(uri: vscode.Uri, problem: vscode.Diagnostic): vscode.CodeAction {
  const title = vscode.l10n.t('Check as a whole log');
  return quickFix(problem, commandLink(title, 'cloudhsm.checkWholeLog', uri));
}

function hideFix(uri: vscode.Uri, problem: vscode.Diagnostic): vscode.CodeAction {
  const code = problemCode(problem);
  const title = vscode.l10n.t('Hide “{0}” in this file', code);
  return quickFix(problem, commandLink(title, 'cloudhsm.hideProblems', uri, code));
}

function quickFix(problem: vscode.Diagnostic, command: vscode.Command): vscode.CodeAction {
  const fix = new vscode.CodeAction(command.title, vscode.CodeActionKind.QuickFix);
  fix.diagnostics = [problem];
  fix.command = command;
  return fix;
}
