/** The explorer's table as CSV, with a row for each event or client line. */
import type { ClientRows } from '../../log/client/clientRows';
import { clientOutcome } from '../../log/client/lineRoles';
import { timeCell } from '../../log/client/lines/clientCsv';
import { findHsmByAddress, type ListedHsm } from '../../log/client/links/hsmAddress';
import { inBatches } from '../../log/collections/batches';
import type { Steps } from '../../log/collections/slices';
import { OutcomeCode } from '../../log/event/outcome';
import { csvCell } from '../../log/export/csv';
import { isoMicroseconds } from '../../log/time/moments';
import type { LogRow } from '../input/namedLog';
import type { LogSet } from '../logSet/logSet';
import { describeClientMessage } from './client/clientLines';
import { buildEventFacts, type EventFacts } from './eventHistory';
import { describeEventAt } from './table/sentences';
import { toPlainText } from './viewModel';

const outcomeNames = new Map<number, string>(
  Object.entries(OutcomeCode).map(([name, code]) => [code, name]),
);

export class SpreadsheetTable {
  /** @param positions by log and row; -1 for a duplicate */
  private constructor(
    private readonly facts: EventFacts,
    private readonly positions: readonly Int32Array[],
  ) {}

  static *build(set: LogSet): Steps<SpreadsheetTable> {
    const facts = yield* buildEventFacts(set, yield* set.replay());
    const positions = set.logs.map(({ log }) => new Int32Array(log.length).fill(-1));
    yield* inBatches(0, facts.events.length, (from, to) => {
      for (let position = from; position < to; position++) {
        const { log, row } = facts.events.eventAt(position);
        const ofLog = positions[log];
        if (ofLog !== undefined) ofLog[row] = position;
      }
    });
    return new SpreadsheetTable(facts, positions);
  }

  formatEvent(event: LogRow): string {
    const { logs, record, names, events } = this.facts;
    const own = this.positions[event.log]?.[event.row] ?? -1;
    const position = own < 0 ? this.findOriginal(event) : own;
    const kind = events.kindAt(position);
    if (kind === undefined) throw new RangeError(`no event ${event.row} in log ${event.log}`);
    const inferred = kind.isInferred ? 'yes' : 'no';
    return formatCells(
      isoMicroseconds(events.usecsAt(position)),
      kind.hsm,
      kind.who,
      kind.who === undefined ? undefined : inferred,
      toPlainText(describeEventAt({ logs, record, names, folds: { events } }, position, kind)),
      outcomeNames.get(kind.facts.ended),
      kind.facts.opcode,
    );
  }

  /** The position of the event that a duplicate repeats, or -1. A selection or a search can hold only the duplicate. */
  private findOriginal(duplicate: LogRow): number {
    const { logs, events } = this.facts;
    const identify = ({ log, row }: LogRow): string => {
      const table = logs[log]?.table;
      return [
        table?.sequence(row) ?? logs[log]?.log.eventText(row).trim(),
        table?.opcode(row),
      ].join();
    };
    const wanted = identify(duplicate);
    const timeUsecs = logs[duplicate.log]?.table.timeUsecs(duplicate.row) ?? NaN;
    for (let at = events.positionAt(timeUsecs); events.columns.times[at] === timeUsecs; at++)
      if (identify(events.eventAt(at)) === wanted) return at;
    return -1;
  }
}

/** @param name of the client's log, which stands for who acted, as in the explorer */
export function formatSpreadsheetClient(
  log: ClientRows,
  row: number,
  name: string,
  hsms: readonly ListedHsm[] = [],
): string {
  const line = log.line(row);
  return formatCells(
    timeCell(line),
    line.hsm && (findHsmByAddress(line.hsm, hsms)?.id ?? line.hsm),
    name,
    undefined,
    toPlainText(describeClientMessage(line, log.text(row), Infinity)),
    clientOutcome(line),
    undefined,
  );
}

/** Where the list separator is a semicolon, Excel begins a cell after one, even between our quotes. */
const formulaAfterSemicolon = /;(?=[ "]*[=+\-@])/g;

/** @param time in ISO 8601, which spreadsheets keep as text. They take it for a date without its `T`, fraction and zone. */
function formatCells(time: string | undefined, ...others: readonly (string | undefined)[]): string {
  const cells = [time?.replace(/T(.{8}).*/, ' $1'), ...others, time];
  const safe = cells.map((cell = '') => csvCell(cell.replace(formulaAfterSemicolon, ";'")));
  return `${safe.join(',')}\r\n`;
}
