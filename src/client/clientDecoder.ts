import type { ClientLine } from './clientLine';
import { decodeClientLines } from './decodeClientLine';

/** The part of a Client SDK 5 line that changes when a message repeats. */
const header =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:[0-5]\d\.\d{3}(Z|[+-]\d\d:\d\d)) (ERROR|WARN|INFO|DEBUG|TRACE) {1,2}\[(\d{1,10})\] ThreadId\((\d{1,10})\) /;

const mostRemembered = 2000;
const longestRemembered = 1000;

/** `decodeClientLines` for a whole log. A log repeats few messages, and each is decoded once. */
export class ClientDecoder {
  private readonly known = new Map<string, ClientLine>();
  private minute = { printed: '', zone: '', time: NaN };

  /** @param next the following line, on which the daemon may continue */
  decode(text: string, next: string): readonly ClientLine[] {
    const parts = text.length > longestRemembered ? null : header.exec(text);
    if (parts === null) return decodeClientLines(text, next);
    const first = this.known.get(text.slice(parts[0].length));
    if (first === undefined) return this.remember(text, next, parts[0].length);
    const printedTime = parts[1] ?? '';
    return [
      {
        ...first,
        time: this.timeOf(printedTime, parts[2] ?? ''),
        printedTime,
        level: parts[3],
        process: Number(parts[4]),
        thread: Number(parts[5]),
        repeats: first,
      },
    ];
  }

  private remember(text: string, next: string, headerLength: number): readonly ClientLine[] {
    // A slice of the file would keep the text around it in memory.
    const copy = ` ${text}`.slice(1);
    const lines = decodeClientLines(copy, next);
    const [line] = lines;
    if (lines.length === 1 && line?.thread !== undefined) {
      if (this.known.size === mostRemembered) this.known.clear();
      this.known.set(copy.slice(headerLength), line);
    }
    return lines;
  }

  private timeOf(printedTime: string, zone: string): number | undefined {
    const printed = printedTime.slice(0, 16);
    if (printed !== this.minute.printed || zone !== this.minute.zone) {
      // The last second, as 24:00 is valid only on the dot.
      this.minute = { printed, zone, time: Date.parse(`${printed}:59${zone}`) - 59_000 };
    }
    const digit = (at: number): number => printedTime.charCodeAt(at) - 0x30;
    const ms = digit(17) * 10_000 + digit(18) * 1000 + digit(20) * 100 + digit(21) * 10 + digit(22);
    return Number.isNaN(this.minute.time) ? undefined : this.minute.time + ms;
  }
}

/** Caches a function for lines that repeat a message. Its result must not depend on the time, level, process or thread. */
export function perMessage<Value>(
  compute: (line: ClientLine) => Value,
): (line: ClientLine) => Value {
  const cache = new WeakMap<ClientLine, { readonly value: Value }>();
  return (line) => {
    if (line.repeats === undefined) return compute(line);
    let known = cache.get(line.repeats);
    if (known === undefined) cache.set(line.repeats, (known = { value: compute(line) }));
    return known.value;
  };
}
