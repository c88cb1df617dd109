import * as vscode from 'vscode';
import { clusterInPath } from '../../log/syntax/streamNames';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import type { Verdict } from '../../cluster/findings/verdict';
import type { NamedListing } from '../../log/listings/listing';
import { backgroundSlicing, inSlices } from '../../log/collections/slices';
import type { ViewedLogs, ViewedLog } from '../editor/decoded/decodedViews';
import { buildLimitsRemark, buildVerdictProblems } from './findingDiagnostic';
import type { CheckProblems, Excerpts } from './problems';
import { allTabs } from '../platform/openTexts';
import { LogSet } from '../../answers/logSet/logSet';

interface FindingSources {
  readonly checks: Pick<CheckProblems, 'onDidCheck' | 'isOff' | 'applySeverity'>;
  readonly views: Pick<ViewedLogs, 'sourcesOf'>;
  /** Whether an explorer includes a document's events. */
  readonly explores: (explorer: vscode.Uri, log: vscode.Uri) => boolean;
  readonly listings: {
    of(...logs: readonly vscode.Uri[]): readonly NamedListing[];
    readonly onDidChange: vscode.Event<void>;
  };
  readonly excerpts: Pick<Excerpts, 'of' | 'isOneStream'>;
  readonly rules: { current(): Promise<RuleSet>; readonly onDidChange: vscode.Event<void> };
  /** A log's HSM, if its URI names one. */
  readonly nameOf: (uri: vscode.Uri) => string | undefined;
  readonly logError: (error: unknown) => void;
}

/**
 * Reports audit findings in open logs as Problems. A log is audited after its checks, together with
 * any logs it is merged or explored with. A stream is not audited: alone, its newest events can
 * suggest an attack that the rest of its cluster explains.
 */
export class FindingProblems implements vscode.Disposable {
  private readonly collection = vscode.languages.createDiagnosticCollection('cloudhsm-audit');
  /** By URI. */
  private readonly logs = new Map<string, ViewedLog>();
  /** By the URIs of the audited logs. */
  private readonly runs = new Map<string, AbortController>();
  private readonly subscription: vscode.Disposable;

  constructor(private readonly sources: FindingSources) {
    this.subscription = vscode.Disposable.from(
      sources.checks.onDidCheck(({ uri, log }) => {
        if (sources.excerpts.isOneStream(uri)) return;
        if (log === undefined || sources.excerpts.of(uri) === 'search') {
          this.runs.get(uri.toString())?.abort();
          this.logs.delete(uri.toString());
          this.collection.delete(uri);
        } else {
          this.logs.set(uri.toString(), { uri, log });
          void this.audit(this.groupOf(uri));
        }
      }),
      vscode.window.tabGroups.onDidChangeTabs(({ opened, closed }) => {
        for (const uri of this.mergesIn([...opened, ...closed]).flat())
          void this.audit(this.groupOf(uri));
      }),
      sources.rules.onDidChange(() => this.auditAll()),
      sources.listings.onDidChange(() => this.auditAll()),
    );
  }

  private auditAll(): void {
    for (const { uri } of this.logs.values()) void this.audit(this.groupOf(uri));
  }

  dispose(): void {
    for (const run of this.runs.values()) run.abort();
    vscode.Disposable.from(this.subscription, this.collection).dispose();
  }

  /** The logs of each tab that merges several. */
  private mergesIn(tabs: readonly vscode.Tab[]): readonly (readonly vscode.Uri[])[] {
    return tabs
      .map(({ input }) => {
        if (input instanceof vscode.TabInputText) return this.sources.views.sourcesOf(input.uri);
        if (!(input instanceof vscode.TabInputCustom)) return [];
        return Array.from(this.logs.values(), ({ uri }) => uri).filter((uri) =>
          this.sources.explores(input.uri, uri),
        );
      })
      .filter(({ length }) => length > 1);
  }

  /** The largest single-cluster merge that includes a log, or else the log alone. */
  private groupOf(uri: vscode.Uri): readonly ViewedLog[] {
    const own = this.logs.get(uri.toString());
    if (own === undefined) return [];
    let largest = [own];
    for (const merged of this.mergesIn(allTabs())) {
      const group = merged.flatMap((source) => this.logs.get(source.toString()) ?? []);
      const clusters = new Set(merged.flatMap(({ path }) => clusterInPath(path) ?? []));
      const isUsable = group.length === merged.length && clusters.size <= 1;
      if (isUsable && group.includes(own) && group.length > largest.length) largest = group;
    }
    return largest;
  }

  private async audit(group: readonly ViewedLog[]): Promise<void> {
    const key = keyOf(group);
    this.runs.get(key)?.abort();
    const run = new AbortController();
    this.runs.set(key, run);
    try {
      const verdict = await this.computeVerdict(group, run.signal);
      for (const one of group) {
        const problems = await inSlices(
          buildVerdictProblems(verdict, one, group, (rule) =>
            this.sources.checks.isOff(one.uri, rule),
          ),
          backgroundSlicing,
          run.signal,
        );
        for (const problem of problems) this.sources.checks.applySeverity(one.uri, problem);
        problems.unshift(...buildLimitsRemark(verdict, problems));
        if (keyOf(this.groupOf(one.uri)) === key) this.collection.set(one.uri, problems);
      }
    } catch (error) {
      if (!run.signal.aborted) this.sources.logError(error);
    } finally {
      if (this.runs.get(key) === run) this.runs.delete(key);
    }
  }

  private async computeVerdict(group: readonly ViewedLog[], signal: AbortSignal): Promise<Verdict> {
    const { excerpts, nameOf } = this.sources;
    const listings = this.sources.listings.of(...group.map(({ uri }) => uri));
    const logs = group.map(({ uri, log }) => ({
      log,
      listings,
      cluster: clusterInPath(uri.path),
      name: nameOf(uri),
      fileName: vscode.workspace.asRelativePath(uri),
      isPart: excerpts.of(uri) !== undefined,
    }));
    const rules = await this.sources.rules.current();
    const { auditLogs } = await import(
      /* webpackMode: "eager" */ '../../answers/questions/audit.js'
    );
    return inSlices(auditLogs(new LogSet(logs), rules), backgroundSlicing, signal);
  }
}

function keyOf(group: readonly ViewedLog[]): string {
  return group.map(({ uri }) => uri.toString()).join(' ');
}
