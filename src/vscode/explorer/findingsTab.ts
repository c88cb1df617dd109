import * as l10n from '@vscode/l10n';
import { renderTicketText } from '../../answers/auditText/ticketText';
import { findLogsEnd } from '../../answers/explorerModel/explorerFacts';
import { rulesFaultNote } from '../../answers/explorerModel/findings/findingNotes';
import {
  FindingsModel,
  buildFindingsBadge,
} from '../../answers/explorerModel/findings/findingsModel';
import type { ListLengths } from '../../answers/explorerModel/findings/findingsViewModel';
import { incidentTerm } from '../../log/search/searchTerms';
import { isSerious } from '../../cluster/findings/rules/rule';
import type { Verdict } from '../../cluster/findings/verdict';
import {
  type ExceptionOffer,
  proposeFamilyException,
  formatEffect,
} from '../../cluster/findings/widerExceptions';
import type { Incident } from '../../cluster/findings/wording/incident';
import {
  listExceptable,
  proposeException,
} from '../../cluster/findings/wording/proposedExceptions';
import { atOnce, type Steps } from '../../log/collections/slices';
import type {
  FindingsState,
  FromFindings,
  ToFindings,
} from '../../webview/explorer/findings/findingsMessages';
import { findingsStrings } from '../../webview/explorer/findings/findingsStrings';
import { listWarnings } from './tableText';
import type { TabView, ViewContext } from './tabView';
import { executeCommand } from '../platform/commandIds';

/** The extension's half of the Findings view. */
export class FindingsTab implements TabView<FromFindings, FindingsState> {
  private findings = new FindingsModel();
  private lengths: ListLengths | undefined;
  /** Whether an update is queued. It will use the latest search and verdict, so one is enough. */
  private isUpdateQueued = false;
  /** The verdict that was last sent, and how many have been. */
  private sent: { readonly verdict: Verdict | undefined; readonly serial: number } = {
    verdict: undefined,
    serial: 0,
  };
  /** The verdict on the page. A review covers this one, so that anything newer reopens it. */
  private shown: Verdict | undefined;

  constructor(private readonly context: ViewContext<ToFindings>) {}

  load(state: FindingsState | undefined): void {
    this.lengths = state?.lengths;
  }

  update(): void {
    const { model, isVisible, setBadge, ask, logError } = this.context;
    setBadge(buildFindingsBadge(model.facts, model.selection));
    if (!isVisible()) this.releaseVerdict();
    // Without a verdict, show the placeholder now: a queued update would wait for the audit to finish.
    else if (model.facts.verdict === undefined) atOnce(this.show());
    else if (!this.isUpdateQueued) {
      this.isUpdateQueued = true;
      ask(() => {
        this.isUpdateQueued = false;
        return this.show();
      }).catch(logError);
    }
  }

  /** A hidden view must not keep an outdated verdict in memory, with its record. */
  private releaseVerdict(): void {
    if (this.sent.verdict === this.context.model.facts.verdict) return;
    this.findings = new FindingsModel();
    this.sent = { ...this.sent, verdict: undefined };
    this.shown = undefined;
  }

  private *show(): Steps<void> {
    const { model, host, post } = this.context;
    const { verdict } = model.facts;
    const findings = yield* this.findings.buildView(model.facts, model.selection, {
      lengths: this.lengths,
      rulesFault: host.rules.fault,
      refusal: verdict === undefined ? model.logSet?.refusal : undefined,
    });
    if (verdict !== this.sent.verdict) this.sent = { verdict, serial: this.sent.serial + 1 };
    post({ strings: findingsStrings(), findings, serial: verdict && this.sent.serial });
  }

  receive(message: FromFindings): void {
    const { showToast, logError } = this.context;
    if (message.type === 'shown') {
      if (message.serial === this.sent.serial) this.shown = this.sent.verdict;
      return;
    }
    if (message.type === 'lengths') {
      this.lengths = message.lengths;
      this.update();
      return;
    }
    if (message.type === 'copyLink') {
      this.context.copyLink(incidentTerm(message.incident));
      return;
    }
    if (message.type === 'copyText') {
      this.context.ask(() => this.copyText(message.incident)).catch(logError);
      return;
    }
    const ids = message.type === 'review' ? message.incidents : [message.incident];
    const { shown: verdict } = this;
    const incidents = verdict?.incidents.filter(({ id }) => ids.includes(id)) ?? [];
    const [first] = incidents;
    if (verdict === undefined || first === undefined || incidents.length < ids.length) {
      showToast(l10n.t('The findings have just changed. Try again.'));
      return;
    }
    const subject =
      message.type === 'review' ? incidents : this.buildExceptionOffer(first, verdict);
    executeCommand('cloudhsm.addException', subject).then(undefined, logError);
  }

  private *copyText(id: string): Steps<void> {
    const { model, document, host, copy, showToast } = this.context;
    const { judgedSet: set, facts } = model;
    const { verdict } = facts;
    const incident = verdict?.incidents.find((one) => one.id === id);
    if (set === undefined || verdict === undefined || incident === undefined) {
      showToast(l10n.t('Nothing was copied, because the findings have changed. Try again.'));
      return;
    }
    const { loading, safety } = document.source;
    const { fault } = host.rules;
    const notes = [...(fault ? [rulesFaultNote(fault)] : []), ...(safety?.notes ?? [])];
    const warnings = listWarnings(notes, loading, model.parse(''));
    const cluster = document.source.identify?.();
    // The rows may have grown old since the check.
    const current = { ...verdict, endsAt: findLogsEnd(facts) };
    copy(yield* renderTicketText(incident, { verdict: current, set, cluster, warnings }));
  }

  private buildExceptionOffer(incident: Incident, verdict: Verdict): ExceptionOffer {
    const { model, ask } = this.context;
    return {
      incident,
      findings: listExceptable(incident).map((finding) => ({
        headline: finding.headline,
        isMinor: !isSerious(finding.level),
        narrow: proposeException(finding),
        wide: proposeFamilyException(finding, verdict),
      })),
      effectsOf: (rules, changed) =>
        ask(function* () {
          const before = yield* model.computeVerdict(rules);
          const effects: string[] = [];
          for (const one of changed) {
            const after = yield* model.computeVerdict(one);
            if (before && after) effects.push(formatEffect(before, after));
          }
          return effects;
        }),
    };
  }
}
