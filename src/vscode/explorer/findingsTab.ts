import { FindingsModel, findingsBadge } from '../../answers/explorerModel/findings/findingsModel';
import type {
  ListLengths,
  ShownFindings,
} from '../../answers/explorerModel/findings/shownFindings';
import { incidentTerm } from '../../log/search/searchTerms';
import type { Verdict } from '../../cluster/findings/verdict';
import {
  type ExceptionOffer,
  familyProposalFor,
  formatEffect,
} from '../../cluster/findings/widerExceptions';
import type { Incident } from '../../cluster/findings/words/incident';
import { exceptableFindings, proposalFor } from '../../cluster/findings/words/proposedExceptions';
import { atOnce } from '../../log/slices';
import type {
  FindingsState,
  FromFindings,
  ToFindings,
} from '../../webview/explorer/findings/findingsMessages';
import { findingsWords } from '../../webview/explorer/findings/findingsWords';
import type { TabView, ViewContext } from './tabView';
import { executeCommand } from '../commandIds';

/** The extension's half of the Findings view. */
export class FindingsTab implements TabView<FromFindings, FindingsState> {
  private readonly findings = new FindingsModel();
  private lengths: ListLengths | undefined;
  /** Whether an update is queued. It will use the latest search and verdict, so one is enough. */
  private isAsked = false;

  constructor(private readonly context: ViewContext<ToFindings>) {}

  load(kept: FindingsState | undefined): void {
    this.lengths = kept?.lengths;
  }

  update(): void {
    const { model, host, isVisible, setBadge, ask, report } = this.context;
    setBadge(findingsBadge(model.facts, model.selection));
    if (!isVisible()) return;
    const show = () =>
      this.findings.show(model.facts, model.selection, {
        lengths: this.lengths,
        rulesFault: host.rules.fault,
        refusal: model.facts.verdict === undefined ? model.logSet?.refusal : undefined,
      });
    // Without a verdict, show the placeholder now: a queued update would wait for the audit to finish.
    if (model.facts.verdict === undefined) this.post(atOnce(show()));
    else if (!this.isAsked) {
      this.isAsked = true;
      ask(() => {
        this.isAsked = false;
        return show();
      }).then((findings) => this.post(findings), report);
    }
  }

  private post(findings: ShownFindings): void {
    this.context.post({ words: findingsWords(), findings });
  }

  receive(message: FromFindings): void {
    const { model, report } = this.context;
    if (message.type === 'lengths') {
      this.lengths = message.lengths;
      this.update();
      return;
    }
    if (message.type === 'copyLink') {
      this.context.copyLink(incidentTerm(message.incident));
      return;
    }
    const ids = message.type === 'review' ? message.incidents : [message.incident];
    const incidents = model.facts.verdict?.incidents.filter(({ id }) => ids.includes(id)) ?? [];
    const { verdict } = model.facts;
    const [first] = incidents;
    if (verdict === undefined || first === undefined) return;
    const subject = message.type === 'review' ? incidents : this.offer(first, verdict);
    executeCommand('cloudhsm.addException', subject).then(undefined, report);
  }

  /** Reads the findings at once, because a live tab's next replay consumes their record. */
  private offer(incident: Incident, verdict: Verdict): ExceptionOffer {
    const { model, ask } = this.context;
    return {
      findings: exceptableFindings(incident).map((finding) => ({
        headline: finding.headline,
        narrow: proposalFor(finding),
        wide: familyProposalFor(finding, verdict),
      })),
      effectsOf: (rules, changed) =>
        ask(function* () {
          const before = yield* model.verdictUnder(rules);
          const effects: string[] = [];
          for (const one of changed) {
            const after = yield* model.verdictUnder(one);
            if (before && after) effects.push(formatEffect(before, after));
          }
          return effects;
        }),
    };
  }
}
