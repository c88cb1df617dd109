/** An event's lines, split at the first colon into label and value. */
export type ScannedEvent = Record<string, string>;

const fieldLine = /^\s*([A-Za-z][\w ()/-]*?)\s*:\s*(.*?)\s*$/;

/**
 * The naive baseline: one regular expression per line, one object per event. It handles one format,
 * parses no values and keeps no offsets.
 */
export function scanLines(text: string): ScannedEvent[] {
  const events: ScannedEvent[] = [];
  let event: ScannedEvent = {};
  for (const line of text.split('\n')) {
    const [, label, value] = fieldLine.exec(line) ?? [];
    if (label === undefined || value === undefined) continue;
    if (label === 'Time') events.push((event = {}));
    event[label] = value;
  }
  return events;
}

/** Formats one tab-separated line per event. */
export function scannedText(events: readonly ScannedEvent[]): string {
  return events
    .map((event) =>
      ['Time', 'Sequence No', 'Opcode', 'User Name', 'Priv/Secret Key Handle', 'Response']
        .map((label) => event[label] ?? '-')
        .join('\t'),
    )
    .join('\n');
}
