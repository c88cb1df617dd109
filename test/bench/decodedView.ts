/**
 * Times building, appending to, filtering and merging a decoded view of 155,000 events (50 MB),
 * against a script that prints one line per event.
 */
import { AuditLog } from '../../src/log/table/auditLog';
import { defaultColumns } from '../../src/log/export/decodedColumns';
import { buildDecodedView } from '../../src/answers/decoded/viewBuilder';
import type { DecodedView } from '../../src/answers/decoded/decodedView';
import type { NamedLog } from '../../src/answers/input/namedLog';
import { filterToSearch, type StoredFilter } from '../fixtures/filters';
import { auditLogText } from './fixtures/auditLog';
import { scanLines, scannedText } from './lineScan';
import { amount, mediansInTurn, milliseconds, timerFor } from './measure';
import { countWords, printReport, runBench, sizeWords, timeWords, type Figure } from './report';

const events = amount(155_000, 300);
const seed = 20_210_304;
const rounds = 3;
/** How long one step may block the extension host. */
const maxStepMs = 50;

function steps(logs: readonly NamedLog[], filter: StoredFilter = {}, previous?: DecodedView) {
  return buildDecodedView(
    { logs, search: filterToSearch(filter), columns: defaultColumns, maxCharacters: Infinity },
    previous,
  );
}

function view(logs: readonly NamedLog[], filter: StoredFilter = {}, previous?: DecodedView) {
  const building = steps(logs, filter, previous);
  for (;;) {
    const step = building.next();
    if (step.done === true) return step.value;
  }
}

/** Times one step and reports whether it was the last. */
function timedStep(building: Iterator<unknown>): { readonly ms: number; readonly done: boolean } {
  const result: IteratorResult<unknown>[] = [];
  const ms = milliseconds(() => result.push(building.next()));
  return { ms, done: result[0]?.done === true };
}

/** The longest step in building a view. A hover waits at most this plus one time slice. */
function longestStep(logs: readonly NamedLog[], previous?: DecodedView): number {
  const building = steps(logs, {}, previous);
  let longest = 0;
  for (;;) {
    const { ms, done } = timedStep(building);
    longest = Math.max(longest, ms);
    if (done) return longest;
  }
}

function decodedViewBench(): void {
  const text = auditLogText(events, seed);
  const namedLog = (of: string, name = 'hsm-abcdefghijk'): NamedLog => ({
    log: AuditLog.of(of),
    name,
  });
  const log = namedLog(text);
  const whole = view([log]);
  if (whole.eventCount !== events) throw new Error(`${whole.eventCount} events, not ${events}.`);
  const grown = namedLog(text + auditLogText(1, seed + 1));
  const half = text.indexOf('\nTime', text.length / 2) + 1;
  const halves = [namedLog(text.slice(0, half), 'hsm-a'), namedLog(text.slice(half), 'hsm-b')];
  const failed: StoredFilter = { outcomes: ['failure'] };

  const ms = mediansInTurn(
    {
      whole: timerFor(() => view([log])),
      script: timerFor(() => scannedText(scanLines(text))),
      grown: timerFor(() => view([grown], {}, whole)),
      filtered: timerFor(() => view([log], failed)),
      merged: timerFor(() => view(halves)),
      step: () => longestStep([log]),
      grownStep: () => longestStep([grown], whole),
    },
    rounds,
  );
  const figure = (what: string, of: number, beside: string, reference: number): Figure => ({
    what,
    measured: timeWords(of),
    beside: { what: beside, measured: timeWords(reference), ratio: of / reference },
  });
  const script = 'Script: scan, then a line an event';
  const step = (what: string, of: number): Figure => ({
    what,
    measured: timeWords(of),
    goal: { words: `under ${timeWords(maxStepMs)}`, met: of < maxStepMs },
  });
  printReport(
    'Decoded view',
    [
      `${countWords(events)} events, ${sizeWords(text.length)} of log, ${sizeWords(whole.text.length)} of view, seed ${seed};`,
      `medians of ${rounds} runs in turn. The index is there already.`,
    ],
    [
      figure(`Whole view (${timeWords(ms.whole / events)} an event)`, ms.whole, script, ms.script),
      figure('After the log grew by one event', ms.grown, 'Whole view', ms.whole),
      figure('Only the failures', ms.filtered, 'Whole view', ms.whole),
      figure('Two halves merged by time', ms.merged, 'Whole view', ms.whole),
      step('Longest step of the whole view', ms.step),
      step('Longest step after it grew', ms.grownStep),
    ],
  );
}

runBench(decodedViewBench);
