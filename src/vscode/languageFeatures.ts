import * as vscode from 'vscode';
import { ConfigValue } from './platform/configValue';
import { explorerIncludes } from './addresses/explorerAddress';
import { rangeScheme, searchScheme } from './addresses/schemes';
import { AuditHover } from './hovers/auditHover';
import { DecodedColours } from './editor/colours/decodedColours';
import { DecodedHover } from './hovers/decodedHover';
import { DecodedNavigation } from './editor/decoded/decodedNavigation';
import { DecodedOutline } from './editor/decoded/decodedOutline';
import { Definitions } from './editor/references/definitions';
import { withEmbeddedHovers } from './hovers/embeddedHover';
import { RawLogLenses } from './streams/rawLogLenses';
import { StreamStatus } from './streams/streamStatus';
import { markFailures } from './editor/decoded/failureMarks';
import { FailureLens, markRawFailures } from './editor/rawFailures';
import { EventFolding } from './editor/symbols/folding';
import { Highlights } from './editor/references/highlights';
import { InlayHints } from './editor/inlayHints';
import {
  auditLanguage,
  decodedLanguage,
  insightsLanguage,
  resultLanguage,
  trailLanguage,
} from './platform/languageIds';
import { Outline, type OutlineSettings } from './editor/symbols/outline';
import { withFindings } from './problems/findingHover';
import { FindingProblems } from './problems/findingProblems';
import { ProblemFixes } from './problems/problemFixes';
import { CheckProblems, type Excerpts, type ProblemRules } from './problems/problems';
import { References } from './editor/references/references';
import { FailureStatus } from './editor/statusBar/failureStatus';
import { SelectionStatus } from './editor/statusBar/selectionStatus';
import { colourLegend, ViewportColours } from './editor/colours/viewportColours';
import { TrailHover } from './hovers/trailHover';
import { TrailLens, type TrailLookup } from './editor/decoded/trailLens';
import { WorkspaceSymbols } from './editor/symbols/workspaceSymbols';
import { QueryCompletion, QueryLenses } from './queries/queryProviders';
import { ResultColours, ResultDefinitions } from './queries/resultProviders';
import type { Workbench } from './workbench';
import { DocumentLabels } from './listings/documentLabels';
import type { LabelSource } from './listings/labelSource';

/** Registers the language features. Loaded when the first log or query opens. */
export function registerLanguageFeatures(workbench: Workbench): vscode.Disposable {
  const { decoded, locale } = workbench;
  const viewOf = (uri: vscode.Uri) => decoded.get(uri);
  const shownViewOf = (uri: vscode.Uri) => decoded.getShown(uri);
  const navigation = new DecodedNavigation(
    shownViewOf,
    (uri, log) => decoded.logsOf(uri)[log]?.source,
  );
  return vscode.Disposable.from(
    registerRawLogFeatures(workbench),
    registerProblems(workbench),
    registerTrail(workbench),
    registerQueries(workbench),
    vscode.languages.registerHoverProvider(decodedLanguage, new DecodedHover(shownViewOf, locale)),
    vscode.languages.registerDefinitionProvider(decodedLanguage, navigation),
    vscode.languages.registerReferenceProvider(decodedLanguage, navigation),
    vscode.languages.registerDocumentSymbolProvider(decodedLanguage, new DecodedOutline(viewOf)),
    vscode.languages.registerDocumentRangeSemanticTokensProvider(
      decodedLanguage,
      new DecodedColours(viewOf),
      colourLegend,
    ),
    markFailures(viewOf),
    new SelectionStatus(workbench.audit, shownViewOf, workbench.logError),
  );
}

/** Reading and navigation features for audit logs. */
function registerRawLogFeatures(workbench: Workbench): vscode.Disposable {
  const { audit, decoded, locale, logListings, logs, logError, streams } = workbench;
  const labels = new DocumentLabels(logListings, (uri) => logs.nameOf(uri), logError);
  const { languages } = vscode;
  const hintSetting = new ConfigValue<'on' | 'off'>('inlayHints', 'on');
  const hints = new InlayHints(audit, hintSetting, labels);
  const fetched = (uri: vscode.Uri) => streams.get(uri);
  const lenses = new RawLogLenses(fetched, streams.onDidChange);
  const failureLens = new FailureLens(audit, (uri) => fetched(uri) !== undefined);
  const hover = withEmbeddedHovers(new AuditHover(audit, locale, labels), locale);
  const colours = new ViewportColours(audit);
  return vscode.Disposable.from(
    labels,
    languages.registerHoverProvider(auditLanguage, withFindings(hover)),
    registerOutline(audit, labels),
    languages.registerFoldingRangeProvider(auditLanguage, new EventFolding(audit)),
    languages.registerDefinitionProvider(auditLanguage, new Definitions(audit, decoded, fetched)),
    languages.registerReferenceProvider(auditLanguage, new References(audit, decoded, fetched)),
    languages.registerDocumentHighlightProvider(auditLanguage, new Highlights(audit)),
    languages.registerWorkspaceSymbolProvider(new WorkspaceSymbols(audit, decoded)),
    languages.registerInlayHintsProvider(auditLanguage, hints),
    languages.registerCodeLensProvider(auditLanguage, lenses),
    // The last provider's lens stands first.
    languages.registerCodeLensProvider(auditLanguage, failureLens),
    markRawFailures(audit, logError),
    new FailureStatus(audit, logError),
    new StreamStatus(
      fetched,
      (uri) => decoded.logsOf(uri),
      streams.onDidChange,
      streams.owners.onDidClose,
    ),
    languages.registerDocumentRangeSemanticTokensProvider(auditLanguage, colours, colourLegend),
  );
}

/** Re-registers when a setting or a label changes: only that or an edit makes VS Code refresh an outline. */
function registerOutline(audit: Workbench['audit'], labels: LabelSource): vscode.Disposable {
  const groups = new ConfigValue<OutlineSettings['groups']>('outline.groups', 'day');
  const events = new ConfigValue<OutlineSettings['events']>('outline.events', 'auto');
  const outline = new Outline(
    audit,
    () => ({ groups: groups.value, events: events.value }),
    labels,
  );
  const register = (): vscode.Disposable =>
    vscode.languages.registerDocumentSymbolProvider(auditLanguage, outline, { label: 'CloudHSM' });
  let registered = register();
  const reregister = (): void => {
    registered.dispose();
    registered = register();
  };
  return vscode.Disposable.from(
    groups.onDidChange(reregister),
    events.onDidChange(reregister),
    labels.onDidChange(reregister),
    new vscode.Disposable(() => {
      registered.dispose();
    }),
  );
}

function registerTrail({ trail }: Workbench): vscode.Disposable {
  const lookup: TrailLookup = (uri) => trail.get(uri);
  return vscode.Disposable.from(
    vscode.languages.registerHoverProvider(trailLanguage, new TrailHover(lookup)),
    vscode.languages.registerCodeLensProvider(trailLanguage, new TrailLens(lookup)),
  );
}

function registerQueries(workbench: Workbench): vscode.Disposable {
  const { queries, results, connections } = workbench;
  return vscode.Disposable.from(
    vscode.languages.registerCompletionItemProvider(
      insightsLanguage,
      new QueryCompletion(() => connections.all().map(({ name }) => name)),
      ...QueryCompletion.triggers,
    ),
    vscode.languages.registerCodeLensProvider(insightsLanguage, new QueryLenses(queries)),
    vscode.languages.registerDefinitionProvider(
      resultLanguage,
      new ResultDefinitions(results, workbench),
    ),
    vscode.languages.registerDocumentRangeSemanticTokensProvider(
      resultLanguage,
      new ResultColours(),
      colourLegend,
    ),
  );
}

/** Diagnostics from checks and audit rules, and their quick fixes. */
function registerProblems({
  audit,
  decoded,
  hiddenProblems,
  logListings,
  logs,
  logError,
  streams,
  teamRules,
}: Workbench): vscode.Disposable {
  const ruleSetting = new ConfigValue<unknown>('check.rules', {});
  const fetched = (uri: vscode.Uri) => streams.get(uri);
  const rules: ProblemRules = {
    levels: (uri) => ruleSetting.valueFor(uri),
    isHidden: (uri, code) => hiddenProblems.isHidden(uri, code),
    isCheckedAsWhole: (uri) => hiddenProblems.isCheckedAsWhole(uri),
    onDidChange: (listener) =>
      vscode.Disposable.from(
        ruleSetting.onDidChange(listener),
        hiddenProblems.onDidChange(listener),
      ),
  };
  const excerpts = excerptsIn(streams);
  const checks = new CheckProblems(audit, decoded, rules, excerpts, logError);
  const nameOf = (uri: vscode.Uri) => logs.nameOf(uri);
  return vscode.Disposable.from(
    checks,
    new FindingProblems({
      checks,
      views: decoded,
      explores: explorerIncludes,
      excerpts,
      rules: teamRules,
      listings: logListings,
      nameOf,
      logError,
    }),
    vscode.languages.registerCodeActionsProvider(auditLanguage, new ProblemFixes(fetched, audit), {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
  );
}

function excerptsIn(streams: Workbench['streams']): Excerpts {
  const of: Excerpts['of'] = (uri) => {
    if (uri.scheme === rangeScheme) return 'range';
    if (uri.scheme === searchScheme) return 'search';
    const fetched = streams.get(uri);
    if (fetched?.missing !== undefined) return 'incomplete';
    if (fetched?.hasOlder !== true) return undefined;
    return fetched.isRange ? 'range' : 'newest';
  };
  const isOneStream: Excerpts['isOneStream'] = (uri) => streams.get(uri) !== undefined;
  return { of, isOneStream, onDidChange: streams.onDidChange };
}
