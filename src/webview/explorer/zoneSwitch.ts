import { button, element } from '../rendering';
import type { ExplorerStrings } from './messages';

/** Switches between UTC and the time zone of the page. */
export class ZoneSwitch {
  readonly root: HTMLElement;
  private readonly utc: HTMLButtonElement;
  private readonly local: HTMLButtonElement;
  private readonly ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

  /** @param choose receives an IANA time zone, or undefined for UTC */
  constructor(
    strings: Pick<ExplorerStrings, 'utc' | 'local' | 'timeZone'>,
    choose: (zone: string | undefined) => void,
  ) {
    this.utc = button(strings.utc, () => choose(undefined));
    this.local = button(strings.local, () => choose(this.ownZone));
    const attributes = { class: 'zones', role: 'group', 'aria-label': strings.timeZone };
    this.root = element('span', attributes, this.utc, this.local);
  }

  show(zone: string | undefined): void {
    this.utc.setAttribute('aria-pressed', String(zone === undefined));
    this.local.setAttribute('aria-pressed', String(zone !== undefined));
    this.local.title = zone ?? this.ownZone;
  }
}
