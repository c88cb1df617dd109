/** `get-log-events` does not page by itself, and always has tokens. Only its size shows that more may follow. */
import { fitOneHsm, sampleEvents } from '../../cluster/record/replay/hsmSamples';
import { utf8Length } from '../../log/syntax/byteText';
import { exportedObjectName } from '../../sources/files/pathNames';
import type { Page } from '../../log/table/logPart';
import type { NamedLog } from './namedLog';

/** Source: CloudWatch Logs API reference, GetLogEvents; PutLogEvents for how bytes are counted. */
const pageLimits = { events: 10_000, bytes: 1 << 20 };
const overheadBytes = 26;
/** An event's text lacks the line ends that its message had before and after it. */
const trimmedBytes = [0, 1, 2];

/** The pages of a log, of which the full ones have `stop` set. A file without pages is one page. */
export function markFullPages(named: NamedLog): readonly Page[] {
  const { log, pages } = named;
  return (pages ?? [{ from: 0, to: log.length, tokens: [] }]).map((page) => {
    const hasTokens = (page.tokens?.length ?? 0) > 0;
    if (page.stop || page.tokens === undefined) return page;
    const isFull = hasTokens
      ? page.rows === pageLimits.events || fillsPage(named, page)
      : mayHaveLostTokens(named) &&
        fillsPage(named, page) &&
        fitOneHsm([...sampleEvents(log.table)]);
    return isFull ? { ...page, stop: 'full' } : page;
  });
}

/** `--query` and jq remove the tokens. A page names neither its stream nor its cluster. */
function mayHaveLostTokens(named: NamedLog): boolean {
  const { log, name, fileName = '', arn, readAtMs, cluster, clusters = [] } = named;
  if ((arn ?? readAtMs) !== undefined || exportedObjectName.test(fileName)) return false;
  return (log.table.stream(0) ?? name) === name && [...clusters].every((one) => one === cluster);
}

/** Whether the events fit into a page, and one more would not. */
function fillsPage({ log }: NamedLog, { from, to }: Page): boolean {
  if (to === from || to > log.length) return false;
  // The index rules out most logs without reading their text.
  const estimate = log.table.end(to - 1) - log.table.start(from) + (to - from) * overheadBytes;
  if (Math.abs(estimate / pageLimits.bytes - 1) > 0.1) return false;
  let [total, largest] = [0, 0];
  for (let row = from; row < to; row++) {
    // On Windows, text output has carriage returns added.
    const bytes = utf8Length(log.eventText(row).replaceAll('\r', '')) + overheadBytes;
    total += bytes;
    largest = Math.max(largest, bytes);
  }
  return trimmedBytes.some((trimmed) => {
    const room = pageLimits.bytes - total - trimmed * (to - from);
    return room >= 0 && room < largest + trimmed;
  });
}
