import * as vscode from 'vscode';
import { FindingsModel, findingsBadge } from '../../answers/explorerModel/findings/findingsModel';
import type {
  ListLengths,
  ShownFindings,
} from '../../answers/explorerModel/findings/shownFindings';
import { incidentTerm } from '../../answers/explorerModel/incidentSearch';
import { atOnce } from '../../log/slices';
import type {
  FindingsState,
  FromFindings,
  ToFindings,
} from '../../webview/explorer/findings/findingsMessages';
import { findingsWords } from '../../webview/explorer/findings/findingsWords';
import type { TabView, ViewContext } from './tabView';

/** The extension's half of the Findings view. */
export class FindingsTab implements TabView<FromFindings, FindingsState> {
  private readonly findings = new FindingsModel();
  private lengths: ListLengths | undefined;
  /** Whether a question is waiting its turn. It will see the latest search and verdict. */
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
    // A question would wait for the very work that this note is about.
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
    const subject = message.type === 'review' ? incidents : { normal: incidents[0] };
    if (incidents.length > 0)
      vscode.commands.executeCommand('cloudhsm.addException', subject).then(undefined, report);
  }
}
