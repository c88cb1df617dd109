import { levelIcon } from '../explorer/icon';
import { Tabs } from '../explorer/tabs';
import { TimeMenu } from '../explorer/timeMenu';
import { ZoneSwitch } from '../explorer/zoneSwitch';
import { button, element } from '../rendering';
import type {
  HealthLayout,
  HealthPage,
  HealthSummary,
  HealthSpan,
  HealthStrings,
} from './messages';

export type HealthViewId = NonNullable<HealthLayout['view']>;

export interface ToolbarHost {
  /** Loads a span ending now, or reloads the current one. */
  read(span: HealthSpan): void;
  setZone(zone: string | undefined): void;
  showView(view: HealthViewId): void;
  /** @returns whether the charts are now in one column */
  toggleColumn(): boolean;
  savePicture(): void;
  savePoints(): void;
}

/** The title, controls and summary above the charts. It is never rebuilt, so it keeps focus. */
export class Toolbar {
  readonly roots: readonly HTMLElement[];
  readonly zones: ZoneSwitch;
  readonly tabs: Tabs<HealthViewId>;
  private readonly times: TimeMenu;
  private readonly title = element('h1');
  private readonly status = element('span', { class: 'status', role: 'status' });
  private readonly banner = element('div', { class: 'banners', role: 'status' });
  /** The links that need a loaded page. */
  private readonly links: readonly HTMLElement[];
  private span: HealthSpan = 'day';

  constructor(
    private readonly strings: HealthStrings,
    views: ReadonlyMap<HealthViewId, { readonly root: HTMLElement }>,
    private readonly host: ToolbarHost,
    { view: firstView = 'charts', isSideBySide = false }: HealthLayout,
  ) {
    this.zones = new ZoneSwitch(strings, (zone) => host.setZone(zone));
    this.tabs = new Tabs(strings, views, (view) => host.showView(view));
    this.times = new TimeMenu(strings.time);
    const link = { class: 'link' };
    const toggleColumn = (): void => {
      layout.textContent = host.toggleColumn() ? strings.sideBySide : strings.column;
    };
    const layout = button(isSideBySide ? strings.column : strings.sideBySide, toggleColumn, link);
    this.links = [
      layout,
      button(strings.png, () => host.savePicture(), link),
      button(strings.csv, () => host.savePoints(), link),
    ].map((one) => element('span', { hidden: '' }, one));
    const refresh = button(strings.refresh, () => host.read(this.span));
    const summary = element('div', { class: 'summary' }, this.status, ...this.links);
    const coverage = element('div', { class: 'coverage' }, summary);
    this.roots = [
      element('div', { class: 'ask' }, this.title, this.zones.root, this.times.root, refresh),
      element('div', { class: 'tabBar' }, this.tabs.root, coverage),
      this.banner,
    ];
    this.status.title = strings.trailDelay;
    this.tabs.show(firstView);
  }

  /** Called when the metrics have arrived, while the events are still loading. */
  show({ title, span, summary }: HealthPage): void {
    this.title.textContent = title;
    for (const link of this.links) link.hidden = false;
    this.showSummary(summary);
    this.showStatus(this.strings.loadingEvents, span);
  }

  showSummary(summary: HealthSummary | undefined): void {
    this.banner.replaceChildren();
    if (summary === undefined) return;
    const { level, sentence, caveat } = summary;
    const text = element(
      'span',
      { class: 'sentence' },
      element('strong', {}, sentence),
      ` ${caveat}`,
    );
    this.banner.append(element('p', { class: level }, levelIcon(level), text));
  }

  hideSummary(isHidden: boolean): void {
    this.banner.hidden = isHidden;
  }

  showStatus(text: string, chosen = this.span): void {
    this.status.textContent = text;
    this.span = chosen;
    this.times.show(
      this.strings.spans.map(({ label, span }) => ({
        label,
        isChosen: span === chosen,
        choose: () => this.host.read(span),
      })),
    );
  }
}
