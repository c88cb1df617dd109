import { maxLabelLength } from '../../syntax/labels';

export type LabelledValue = readonly [label: string, value: string];

/** Renders an event, one line per field. Escapes anything that would break a line or a label. */
export function renderEventLines(lines: readonly LabelledValue[]): string {
  const seen = new Set<string>();
  return lines
    .map(([label, value]) => {
      const own = labelText(label);
      // A repeated label would start a new event.
      const line = `${seen.has(own) ? `Other ${own}` : own} : ${escapeLineBreaks(value)}`;
      seen.add(own);
      // A time at the end of a line reads as a new event after a lost newline. A trailing space
      // prevents that.
      return endsInTime.test(line) ? `${line} ` : line;
    })
    .join('\n');
}

const endsInTime = /(?!^)Time[ \t]*:.*usecs:\d{1,19}$/;

/** Escapes CR and LF, and replaces other line breaks with a space. */
export function escapeLineBreaks(text: string): string {
  return text.replace(/[\r\n\u0085\u2028\u2029]/g, (end) => lineEnds.get(end) ?? ' ');
}

const lineEnds: ReadonlyMap<string, string> = new Map([
  ['\r', '\\r'],
  ['\n', '\\n'],
]);

function labelText(label: string): string {
  return (
    escapeLineBreaks(label)
      .replaceAll(':', '.')
      .trim()
      .slice(0, maxLabelLength - 1) || '-'
  );
}

/**
 * Formats Unix µs for a `Time` line: `03/12/26 03:12:07.140812, usecs:1773285127140812`. Undefined
 * after 2099, as the year has two digits.
 * @param digits number of known fractional digits
 */
export function formatHsmTime(usecs: bigint, digits = 6): string | undefined {
  const ms = Number(usecs / 1000n);
  if (!(ms >= 0 && ms < 4_102_444_800_000)) return undefined;
  const iso = new Date(ms).toISOString();
  const fraction = `.${String(usecs % 1_000_000n).padStart(6, '0')}`.slice(0, digits + 1);
  const date = `${iso.slice(5, 7)}/${iso.slice(8, 10)}/${iso.slice(2, 4)}`;
  return `${date} ${iso.slice(11, 19)}${digits === 0 ? '' : fraction}, usecs:${usecs}`;
}
