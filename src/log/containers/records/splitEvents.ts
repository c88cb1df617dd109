import { lineEnd, newFieldLine, readFieldLine } from '../../syntax/fieldLine';
import type { SourceLocation } from '../sourceLocation';
import type { RecordOrigin } from '../fields/recordOrigin';
import type { RecordOutput } from './recordOutput';

/** An event still waiting for more lines. */
interface OpenEvent {
  readonly lines: string[];
  readonly labels: Set<string>;
  readonly location: SourceLocation | undefined;
  readonly origin: RecordOrigin;
  end: number;
}

/** Limit on open events, and so on sources interleaved in one file. */
const maxOpen = 64;

/** Allows one trailing newline. */
export function isOneLine(text: string): boolean {
  const end = text.search(/[\r\n]/);
  return end < 0 || /^(?:\r?\n|\r)$/.test(text.slice(end));
}

/**
 * Reassembles events that container runtimes and collectors split into one record per line. Other
 * messages pass through.
 */
export class SplitEvents {
  /** Keyed by origin, as sources can interleave. */
  private readonly open = new Map<string, OpenEvent>();

  constructor(private readonly output: RecordOutput) {}

  /** True if no event is waiting for more lines. */
  get isIdle(): boolean {
    return this.open.size === 0;
  }

  message(text: string, location: SourceLocation | undefined, origin: RecordOrigin): void {
    const isFirst = isTimeAlone(text);
    if (this.open.size === 0 && !isFirst) {
      this.pass(text, location, origin);
      return;
    }
    const source = [origin.stream, origin.cluster, origin.places].join('\n');
    const event = this.open.get(source);
    if (event !== undefined) {
      if (text.trim() !== '' && isNext(text, event)) {
        event.lines.push(text.trimEnd());
        event.end = location === undefined ? 0 : location.offset + location.length;
        return;
      }
      this.close(source, event);
    }
    if (!isFirst) this.pass(text, location, origin);
    else {
      if (this.open.size === maxOpen) this.end();
      const lines = [text.trimEnd()];
      this.open.set(source, { lines, labels: new Set(), location, origin, end: 0 });
    }
  }

  private pass(text: string, location: SourceLocation | undefined, origin: RecordOrigin): void {
    // A field without a preceding time is not an event.
    if (isFieldAlone(text)) this.output.foreign(text.trim(), undefined, location);
    else this.output.message(text, location, origin);
  }

  /** Flushes all open events. */
  end(): void {
    for (const [source, event] of this.open) this.close(source, event);
  }

  private close(source: string, { lines, location, origin, end }: OpenEvent): void {
    this.open.delete(source);
    const whole = location && {
      ...location,
      length: Math.max(location.length, end - location.offset),
    };
    this.output.message(lines.join('\n'), whole, origin);
  }
}

const line = newFieldLine();

/**
 * Whether a line continues an event. The sequence or version number must follow the time; otherwise
 * the lines are in another order, such as newest first, and this one belongs to a different event.
 */
function isNext(text: string, { labels }: OpenEvent): boolean {
  if (!isOneLine(text) || !readFieldLine(text, 0, lineEnd(text, 0), line)) return false;
  const label = text.slice(line.labelStart, line.labelEnd);
  const isSecond = line.label?.id === 'sequence' || line.label?.id === 'versionNo';
  if (labels.has(label) || line.label?.id === 'time' || (labels.size === 0 && !isSecond))
    return false;
  labels.add(label);
  return true;
}

const timeAlone = /^\d\d\/\d\d\/\d\d [\d:.]{8,15}(?:,[ \t]*usecs:\d{1,19})?$/;

/** Upper bound for an event line, including its prefix. */
const maxLineLength = 512;

/** Whether a text is one line of an event, but not its first. */
export function isFieldAlone(text: string): boolean {
  if (text.length > maxLineLength || !isOneLine(text)) return false;
  return (
    readFieldLine(text, 0, lineEnd(text, 0), line) && ![undefined, 'time'].includes(line.label?.id)
  );
}

function isTimeAlone(text: string): boolean {
  if (
    text.length > maxLineLength ||
    !isOneLine(text) ||
    !readFieldLine(text, 0, lineEnd(text, 0), line)
  )
    return false;
  return line.label?.id === 'time' && timeAlone.test(text.slice(line.valueStart, line.valueEnd));
}
