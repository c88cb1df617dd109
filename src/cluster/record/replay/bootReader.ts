import { BootAnchors } from './bootAnchors';
import { EventReader } from './eventReader';
import { Has } from '../../../log/scan/shape';
import type { RecordLog } from '../recordLog';

/** A boot whose sequence numbers restart at `sinceUsecs`. Its later events count as a separate boot. */
interface Renumbered<Boot> {
  readonly renumbered: { readonly sinceUsecs: number; readonly boot: Boot } | undefined;
}

/** Reads events together with their HSM boot, caching the lookup of each boot. */
export class BootReader<Boot extends Renumbered<Boot> | undefined> {
  /** By the container's stream, then by `bootKey`. */
  private readonly known = new Map<string | undefined, Map<string, Boot>>();
  private last: Boot | undefined;
  private lastKey: string | undefined;
  private lastStream: string | undefined;
  private anchors: BootAnchors | undefined;

  /** @param find called once per boot, with the first row requested */
  constructor(
    private readonly log: RecordLog,
    private readonly find: (row: number) => Boot,
    readonly fields = new EventReader(),
  ) {}

  moveTo(row: number): this {
    this.fields.moveTo(this.log.table, row);
    return this;
  }

  get boot(): Boot | undefined {
    let { bootKey, row } = this.fields;
    if ((this.fields.facts.has & Has.sequence) === 0) {
      row = (this.anchors ??= new BootAnchors(this.log)).anchorOf(row);
      bootKey = this.log.table.bootKey(row);
    }
    const stream = this.log.streamOf?.(row);
    if (bootKey !== this.lastKey || stream !== this.lastStream) {
      this.last = this.lookUp(stream, bootKey, row);
    }
    // Assigned even if equal: identical string objects compare faster.
    this.lastKey = bootKey;
    this.lastStream = stream;
    let boot = this.last;
    while (boot?.renumbered && this.fields.timeUsecs >= boot.renumbered.sinceUsecs)
      ({ boot } = boot.renumbered);
    return boot;
  }

  private lookUp(stream: string | undefined, key: string, row: number): Boot | undefined {
    let boots = this.known.get(stream);
    if (boots === undefined) this.known.set(stream, (boots = new Map<string, Boot>()));
    if (boots.has(key)) return boots.get(key);
    const boot = this.find(row);
    boots.set(key, boot);
    return boot;
  }
}
