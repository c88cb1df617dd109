import type {
  FindingsViewModel,
  IncidentView,
  VerdictView,
} from '../../../answers/explorerModel/findings/findingsViewModel';
import type { PageNote, Overview } from '../../../answers/explorerModel/viewModel';
import { minuteMs } from '../../../log/time/units';
import { takeKeys } from '../../keyboard';
import { button, element, fillPlaceholders } from '../../rendering';
import type { PageView, PageViewModule, ViewHost } from '../pageView';
import { renderNote } from '../richText';
import { renderDisclosure, renderLengthLinks, type RenderContext } from './renderContext';
import { levelIcon, svgIcon } from '../icon';
import style from './findings.css';
import type { FindingsState, FromFindings, ToFindings } from './findingsMessages';
import { hasGrown, shouldHoldUpdate } from './heldUpdate';
import { renderIncidentCard, updateChart, withoutChartValues } from './incidentCard';
import { KeptElements, updateChildren } from './keptElements';
import { renderSections } from './sections';
import sectionsStyle from './sections.css';
import { ReviewCheckboxes } from './reviewCheckboxes';

/** From this width on, all but the changes to confirm are expanded. Must match the style sheets. */
const wideQuery = '(width >= 1400px)';
/** How many expanded or collapsed incidents are remembered. */
const maxToggled = 500;

/** The open incidents in their groups, then the minor changes, the routine and what was not tested. */
class FindingsView implements PageView<ToFindings> {
  readonly root = element('div', { class: 'findingsView', tabindex: '-1' });
  readonly tools: HTMLElement;
  private readonly wide = matchMedia(wideQuery);
  private state: FindingsState;
  private displayed: ToFindings | undefined;
  /** An update that is not drawn yet, because a screen reader may be reading the view. */
  private held: ToFindings | undefined;
  private holdTimer: ReturnType<typeof setTimeout> | undefined;
  private isGrowing = false;
  private readonly urgent = element('div', { class: 'urgent' });
  private readonly kept = new KeptElements();
  private readonly checkboxes = new ReviewCheckboxes(this.urgent);
  private revealed: string | undefined;
  /** The key of the last focused part, to restore the focus on coming back from the Events view. */
  private focusedKey: string | undefined;
  /** Why no events could be read. */
  private failure: PageNote | undefined;

  constructor(private readonly host: ViewHost<FromFindings, FindingsState>) {
    this.state = host.savedState ?? {};
    this.tools = button(host.strings.writeReport, () => host.act({ kind: 'writeReport' }));
    this.wide.addEventListener('change', () => this.draw());
    takeKeys(this.root, (key, event) => this.handleKey(key, event));
    this.root.addEventListener('focusin', ({ target }) => {
      this.focusedKey = (target as HTMLElement).closest<HTMLElement>('[data-key]')?.dataset.key;
    });
    document.addEventListener('focusin', ({ target }) => {
      if (!this.root.contains(target as Node)) this.showHeld();
    });
    this.root.addEventListener('scrollend', () =>
      this.saveState({ scrollTop: this.root.scrollTop }),
    );
  }

  receive(message: ToFindings): void {
    const before = this.displayed?.findings;
    this.report(message);
    const mayWait = this.isGrowing && message.findings.chosen === this.revealed;
    if (mayWait && before && shouldHoldUpdate(this.root, before, message.findings)) {
      if (this.held === undefined) this.holdTimer = setTimeout(() => this.showHeld(), minuteMs);
      this.held = message;
    } else this.show(message);
  }

  private showHeld(): void {
    if (this.held !== undefined) this.show(this.held);
  }

  /** Draws a held update. If it has more of these incidents, none is sent, and the extension asks to try again. */
  private review(ids: readonly string[]): void {
    const isStale = this.held && hasGrown(ids, this.displayed?.findings, this.held.findings);
    this.host.send({ type: 'review', incidents: isStale ? [] : ids });
    this.showHeld();
  }

  private show({ serial, ...message }: ToFindings): void {
    this.held = undefined;
    clearTimeout(this.holdTimer);
    if (JSON.stringify(message) !== JSON.stringify(this.displayed)) {
      const isFirst = this.displayed?.findings.verdict === undefined;
      this.displayed = message;
      this.draw();
      if (isFirst) this.root.scrollTop = this.state.scrollTop ?? 0;
    }
    this.reveal(message.findings);
    if (serial !== undefined) this.host.send({ type: 'shown', serial });
  }

  expectLink(): void {
    this.revealed = undefined;
  }

  /** Expands and scrolls to the searched incident, once. This is how a link to an incident opens it. */
  private reveal({ chosen, verdict }: FindingsViewModel): void {
    if (chosen === this.revealed) return;
    const expand = (key: string | undefined): void =>
      this.partOf(key)?.querySelector<HTMLElement>(':scope > * > [aria-expanded="false"]')?.click();
    if (verdict?.reviewed.items.some(({ id }) => id === chosen) === true) expand('reviewed');
    expand(chosen);
    const card = this.partOf(chosen);
    card?.scrollIntoView({ block: 'nearest' });
    this.revealed = card?.dataset.key;
    if (card === undefined || !this.root.contains(document.activeElement)) return;
    card.querySelector<HTMLElement>('.disclosure')?.focus({ preventScroll: true });
  }

  showOverview({ empty, isGrowing = false }: Overview): void {
    this.isGrowing = isGrowing;
    if (!isGrowing) this.showHeld();
    const action = empty?.actions.find(({ kind }) => kind === 'remedy');
    const failure = empty && action && { content: empty.content, isWarning: true, action };
    if (JSON.stringify(failure) === JSON.stringify(this.failure)) return;
    this.failure = failure;
    this.draw();
  }

  focus(): void {
    const left = this.partOf(this.focusedKey)?.querySelector<HTMLElement>('.disclosure');
    const toggles = this.toggles();
    (toggles.find((one) => one === left) ?? toggles[0] ?? this.root).focus({ preventScroll: true });
  }

  private partOf(key: string | undefined): HTMLElement | undefined {
    const parts = [...this.root.querySelectorAll<HTMLElement>('[data-key]')];
    return parts.find(({ dataset }) => dataset.key === key);
  }

  private draw(): void {
    if (this.displayed === undefined) return;
    const { verdict } = this.displayed.findings;
    const notes = this.failure === undefined ? this.displayed.findings.notes : [this.failure];
    const context = this.createContext(this.displayed);
    const refocus = this.rememberFocus();
    this.kept.begin();
    updateChildren(this.urgent, [
      element('div', { class: 'notices' }, ...notes.map((note) => this.renderNotice(note))),
      ...this.renderSmallPrint(context, this.displayed.findings),
      ...this.renderOpen(context, this.displayed.findings),
      ...(verdict === undefined ? [] : this.renderClosed(context, verdict)),
    ]);
    updateChildren(this.root, [
      this.urgent,
      element('div', { class: 'rest' }, ...(verdict ? renderSections(context, verdict) : [])),
    ]);
    for (const { id, chart } of verdict
      ? [...verdict.incidents.items, ...verdict.reviewed.items]
      : [])
      if (chart !== undefined) updateChart(this.partOf(id), chart);
    refocus();
  }

  private createContext({ strings }: ToFindings): RenderContext {
    const { host, displayed } = this;
    return {
      strings,
      inferredMark: host.strings.inferredMark,
      links: host,
      isExpanded: (key, byDefault) =>
        this.state.toggled?.find(([one]) => one === key)?.[1] ?? byDefault,
      setExpanded: (key, isExpanded) => {
        const others = (this.state.toggled ?? []).filter(([one]) => one !== key);
        this.saveState({ toggled: [...others.slice(1 - maxToggled), [key, isExpanded]] });
        if (this.displayed === displayed) return;
        // A slow click may have toggled a heading that was replaced between press and release.
        const heading = this.partOf(key)?.querySelector('.disclosure');
        if (heading?.ariaExpanded !== String(isExpanded)) this.kept.clear();
        this.draw();
      },
      isLengthened: (list) => this.state.lengths?.[list] !== undefined,
      setLength: (list, length) => {
        const { [list]: _before, ...others } = this.state.lengths ?? {};
        const lengths = length === undefined ? others : { ...others, [list]: length };
        this.saveState({ lengths });
        host.send({ type: 'lengths', lengths });
        this.draw();
      },
      send: (message) =>
        message.type === 'review' ? this.review(message.incidents) : host.send(message),
    };
  }

  private renderNotice(note: PageNote): HTMLElement {
    const look = note.isWarning ? 'notice isWarning' : 'notice';
    const attributes = { class: look, 'data-key': note.action?.kind ?? '' };
    const notice = element('p', attributes, ...renderNote(note, this.host));
    notice.classList.toggle('isTransient', note.isTransient === true);
    return notice;
  }

  private renderSmallPrint(
    context: RenderContext,
    { smallPrint }: FindingsViewModel,
  ): readonly HTMLElement[] {
    if (smallPrint === undefined) return [];
    const { line, notes } = smallPrint;
    const attributes = { class: 'smallPrint', 'data-key': 'notes' };
    if (notes.length === 0) return [element('p', attributes, line)];
    const summary = element('summary', {}, svgIcon('right'), line);
    const paragraphs = notes.map((note) => element('p', {}, note));
    const details = element('details', attributes, summary, ...paragraphs);
    details.open = context.isExpanded('notes', false);
    summary.addEventListener('click', () => context.setExpanded('notes', !details.open));
    return [details];
  }

  private renderOpen(context: RenderContext, findings: FindingsViewModel): readonly HTMLElement[] {
    const { verdict, failures, groups, chosen } = findings;
    const all = [...(verdict?.incidents.items ?? []), ...failures.items];
    const tickable = (group: string): readonly IncidentView[] =>
      all.filter((one) => one.group === group && one.isOfVerdict);
    const idsOf = (group: string): readonly string[] => tickable(group).map(({ id }) => id);
    const listed = groups.flatMap(({ group }) => tickable(group));
    this.checkboxes.reset(context, listed, verdict !== undefined);
    const sections = groups.map(({ group, title, note }, at) => {
      const header = element('header', { 'data-key': group }, element('h2', {}, title));
      if (idsOf(group).length > 0)
        header.prepend(
          this.checkboxes.createBox(fillPlaceholders(context.strings.tickAll, title), idsOf(group)),
        );
      if (group === 'confirm') header.append(context.strings.confirmHelp);
      if (at === 0)
        header.append(element('span', { class: 'inferred' }, context.strings.inferredHelp));
      const own = all.filter((one) => one.group === group);
      const cards = own.map((one, rank) => {
        const isExpanded = group !== 'confirm' && (rank === 0 || this.wide.matches);
        const render = () => this.renderOpenCard(context, one, isExpanded);
        const card = this.kept.keep(
          `card ${one.id}`,
          [withoutChartValues(one), isExpanded],
          render,
        );
        card.classList.toggle('isChosen', one.id === chosen);
        return card;
      });
      const list = this.kept.keep(`cards ${group}`, '', () => element('div', { class: 'cards' }));
      const section = this.kept.keep(`section ${group}`, '', () =>
        element('section', { class: group }),
      );
      section.ariaLabel = title;
      updateChildren(list, cards);
      updateChildren(section, [header, new Text(note ?? ''), ...(cards.length > 0 ? [list] : [])]);
      return section;
    });
    return [
      ...sections,
      ...(verdict === undefined ? [] : renderLengthLinks(context, 'incidents', verdict.incidents)),
      ...renderLengthLinks(context, 'failures', failures),
      this.checkboxes.bar,
    ];
  }

  private renderOpenCard(
    context: RenderContext,
    incident: IncidentView,
    isExpanded: boolean,
  ): HTMLElement {
    const card = renderIncidentCard(context, incident, isExpanded);
    if (incident.isOfVerdict)
      card.prepend(this.checkboxes.createBox(incident.headline, [incident.id]));
    return card;
  }

  /** Renders the all-clear message, if any, and the reviewed incidents. */
  private renderClosed(
    context: RenderContext,
    { allClear, reviewed }: VerdictView,
  ): readonly HTMLElement[] {
    const { strings } = context;
    const none = [allClear ?? []]
      .flat()
      .map(({ title, text }) =>
        element('section', { class: 'allClear' }, element('h2', {}, title), element('p', {}, text)),
      );
    if (reviewed.items.length === 0) return none;
    const title = [
      element('span', { class: 'level' }, levelIcon('tick'), strings.reviewed),
      element('span', {}, reviewed.total),
    ];
    const list = () => [
      element(
        'div',
        { class: 'cards' },
        ...reviewed.items.map((one) => renderIncidentCard(context, one, false)),
      ),
      ...renderLengthLinks(context, 'reviewed', reviewed),
    ];
    const options = { class: 'reviewed', isExpanded: false, heading: 'h2' } as const;
    const render = () => renderDisclosure(context, 'reviewed', options, title, list);
    const items = reviewed.items.map(withoutChartValues);
    const content = [{ ...reviewed, items }, context.isLengthened('reviewed')];
    return [...none, this.kept.keep('reviewed', content, render)];
  }

  /** Returns a function that focuses the same button after a redraw, or else the nearest heading. */
  private rememberFocus(): () => void {
    const { root } = this;
    const { activeElement: focused } = document;
    const controls = 'button, input, summary';
    if (focused?.matches(controls) !== true || !root.contains(focused)) return () => undefined;
    const part = focused.closest<HTMLElement>('[data-key]');
    const at = [...(part?.querySelectorAll(controls) ?? [])].indexOf(focused);
    const heading = this.toggles().findLastIndex(
      (toggle) => !(toggle.compareDocumentPosition(focused) & Node.DOCUMENT_POSITION_PRECEDING),
    );
    return () => {
      const same = this.partOf(part?.dataset.key);
      const buttons = same?.querySelectorAll<HTMLElement>(controls);
      const toggles = this.toggles();
      const next = buttons?.[at] ?? buttons?.[0] ?? toggles[heading] ?? toggles[0] ?? root;
      next.focus({ preventScroll: true });
    };
  }

  private toggles(): readonly HTMLElement[] {
    const all = this.root.querySelectorAll<HTMLElement>('.disclosure');
    return [...all].filter((toggle) => toggle.closest('.disclosed[hidden]') === null);
  }

  /** The arrow keys move among the headings, and expand and collapse them, as in a tree. */
  private handleKey(key: string, { target }: KeyboardEvent): boolean {
    const toggles = this.toggles();
    const at = toggles.findIndex((toggle) => toggle === target);
    const toggle = toggles[at];
    if (toggle === undefined) return false;
    const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: toggles.length - 1 }[key];
    const expanded = { ArrowRight: 'true', ArrowLeft: 'false' }[key];
    const next = toggles[to ?? -1];
    if (next !== undefined) next.focus();
    else if (expanded === undefined) return false;
    else if (toggle.getAttribute('aria-expanded') !== expanded) toggle.click();
    return true;
  }

  private report({ strings, findings: { notes, verdict, failures } }: ToFindings): void {
    const count =
      verdict && (verdict.allClear?.title ?? `${strings.incidents}: ${verdict.incidents.total}`);
    const answers = [count ?? '', failures.items.length === 0 ? '' : failures.total];
    this.host.report({ answers, notes });
  }

  private saveState(change: FindingsState): void {
    this.state = { ...this.state, ...change };
    this.host.saveState(this.state);
  }
}

export const findingsView: PageViewModule = {
  style: `${style}\n${sectionsStyle}`,
  create: (host) => new FindingsView(host as ViewHost<FromFindings, FindingsState>),
};
