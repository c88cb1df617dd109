import * as vscode from 'vscode';
import { formatDayNumber } from '../../../cluster/checkpoints/checkpoint';
import { OutcomeCode } from '../../../log/event/outcome';
import { backgroundSlicing, inSlices, type Steps } from '../../../log/collections/slices';
import type { AuditLog } from '../../../log/table/auditLog';
import type { AuditDocuments } from '../reading/auditDocuments';
import { isReadInPlace } from '../reading/rawLines';
import { EventNames } from './eventName';
import { eventRange, eventStart } from '../eventRange';
import {
  countGroupFailures,
  groupRowsByDay,
  groupRowsBySession,
  mergeOutlineGroups,
  outlineRowsPerStep,
  splitRowRuns,
  type OutlineGroup,
} from './outlineGroups';
import type { LabelSource } from '../../listings/labelSource';

/** More events than this are grouped. */
const maxUngrouped = 2000;

/**
 * Larger logs list only failures. VS Code sends every symbol to the renderer as JSON: 100,000 block
 * both processes for a second, on every edit.
 */
const maxListed = 10_000;

/** Above this, sessions without a failure are combined into one branch. */
const maxSessions = 1000;

/** The outline settings for grouped logs. */
export interface OutlineSettings {
  readonly groups: 'day' | 'session';
  readonly events: 'auto' | 'all';
}

/**
 * Symbols for the outline, breadcrumbs and sticky scroll. Built from columns without decoding
 * events, at background priority so that the checks come first.
 */
export class Outline implements vscode.DocumentSymbolProvider {
  constructor(
    private readonly documents: AuditDocuments,
    private readonly choice: () => OutlineSettings,
    private readonly labels?: LabelSource,
  ) {}

  async provideDocumentSymbols(document: vscode.TextDocument): Promise<vscode.DocumentSymbol[]> {
    const log = await this.documents.read(document);
    if (log === undefined || !isReadInPlace(log)) return [];
    const names = new EventNames(log, this.labels?.namesOf(document.uri, log)?.labelAt);
    return inSlices(this.symbolSteps(log, names), backgroundSlicing);
  }

  private *symbolSteps(log: AuditLog, names: EventNames): Steps<vscode.DocumentSymbol[]> {
    if (log.length <= maxUngrouped) return yield* allEvents(log, names);
    const { events, groups } = this.choice();
    const branches = groups === 'session' ? groupRowsBySession : groupRowsByDay;
    const failedOnly = log.length > maxListed && events === 'auto';
    const budget: SymbolBudget = { failedOnly, left: failedOnly ? maxListed : Infinity };
    const found = yield* branches(log, names);
    const isCut = failedOnly && groups === 'session' && found.length > maxSessions;
    const symbols: vscode.DocumentSymbol[] = [];
    for (const group of isCut ? failedSessions(log, found, budget) : found) {
      symbols.push(yield* buildBranch(log, names, group, budget));
    }
    return symbols;
  }
}

interface SymbolBudget {
  readonly failedOnly: boolean;
  /** The remaining symbol budget. */
  left: number;
}

/** Lists sessions with a failure up to the limit, and combines the rest into one or two branches. */
function failedSessions(
  log: AuditLog,
  sessions: readonly OutlineGroup[],
  budget: SymbolBudget,
): readonly OutlineGroup[] {
  const failed = sessions.filter((session) => countGroupFailures(log, session) > 0);
  const listed = failed.slice(0, maxListed / 2);
  budget.left -= listed.length;
  const more = failed.slice(listed.length);
  const others = sessions.filter((session) => countGroupFailures(log, session) === 0);
  return [
    ...listed,
    ...(more.length === 0
      ? []
      : [mergeOutlineGroups(vscode.l10n.t('{0} more sessions with a failure', more.length), more)]),
    ...(others.length === 0
      ? []
      : [
          mergeOutlineGroups(
            vscode.l10n.t('{0} sessions without a failure', others.length),
            others,
          ),
        ]),
  ];
}

/** A flat list. Names include the day if the log spans several. */
function* allEvents(log: AuditLog, names: EventNames): Steps<vscode.DocumentSymbol[]> {
  const days = yield* splitRowRuns(0, log.length, (row) => names.day(row));
  return days.flatMap(({ from, to, value }) => {
    const day = days.length > 1 && value !== undefined ? formatDayNumber(value) : '';
    return Array.from({ length: to - from }, (_, index) =>
      toDocumentSymbol(new EventSymbol(log, names, from + index, day)),
    );
  });
}

/** A group's symbol. Its range covers all its events if they are contiguous, otherwise the first. */
function* buildBranch(
  log: AuditLog,
  names: EventNames,
  group: OutlineGroup,
  budget: SymbolBudget,
): Steps<vscode.DocumentSymbol> {
  yield; // there may be many short branches
  const { rows, groups } = group;
  const [first = 0] = rows;
  const last = rows.at(-1) ?? first;
  // With overlapping ranges, VS Code would show the wrong group for the cursor.
  const isContiguous = last - first === rows.length - 1;
  const start = eventStart(log, first);
  const { end } = eventRange(log, isContiguous ? last : first);
  const symbol = new vscode.DocumentSymbol(
    group.name,
    '',
    vscode.SymbolKind.Namespace,
    new vscode.Range(start, end),
    new vscode.Range(start, start),
  );
  if (groups === undefined) {
    symbol.children = yield* eventSymbols(log, names, rows, budget);
    symbol.detail = formatDetail(log, group, budget, symbol.children.length);
    return symbol;
  }
  symbol.children = [];
  for (const inner of groups) symbol.children.push(yield* buildBranch(log, names, inner, budget));
  symbol.detail = formatDetail(log, group, budget);
  return symbol;
}

/** @param listed the number of events listed directly under the branch */
function formatDetail(
  log: AuditLog,
  group: OutlineGroup,
  { failedOnly }: SymbolBudget,
  listed = Infinity,
): string {
  const { about, rows } = group;
  const failures = failedOnly ? countGroupFailures(log, group) : 0;
  const events =
    rows.length === 1 ? vscode.l10n.t('1 event') : vscode.l10n.t('{0} events', rows.length);
  const parts = [
    ...(about === undefined ? [] : [about]),
    events,
    ...(failedOnly ? [vscode.l10n.t('{0} failed', failures)] : []),
    ...(listed < failures ? [vscode.l10n.t('{0} of them listed', listed)] : []),
  ];
  return parts.join(', ');
}

function* eventSymbols(
  log: AuditLog,
  names: EventNames,
  rows: readonly number[],
  budget: SymbolBudget,
): Steps<vscode.DocumentSymbol[]> {
  const symbols: EventSymbol[] = [];
  let untilStep = outlineRowsPerStep;
  for (const row of rows) {
    if (--untilStep === 0) {
      yield;
      untilStep = outlineRowsPerStep;
    }
    if (budget.failedOnly && log.table.outcome(row) !== OutcomeCode.failure) continue;
    if (budget.left-- <= 0) break;
    symbols.push(new EventSymbol(log, names, row, ''));
  }
  // Below the top level, VS Code reads a symbol's properties and ignores its class.
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- see above
  return symbols;
}

/** VS Code identifies a symbol list by the class of its first element. */
function toDocumentSymbol(symbol: EventSymbol): vscode.DocumentSymbol {
  return new vscode.DocumentSymbol(
    symbol.name,
    symbol.detail,
    symbol.kind,
    symbol.range,
    symbol.selectionRange,
  );
}

const noChildren: vscode.DocumentSymbol[] = [];

/**
 * A symbol with lazy properties. VS Code reads each once and copies it, so storing them would waste
 * memory.
 */
class EventSymbol implements vscode.DocumentSymbol {
  constructor(
    private readonly log: AuditLog,
    private readonly names: EventNames,
    private readonly row: number,
    private readonly day: string,
  ) {}

  get name(): string {
    const name = this.names.name(this.row);
    return this.day === '' ? name : `${this.day} ${name}`;
  }

  get detail(): string {
    return this.names.subject(this.row);
  }

  get kind(): vscode.SymbolKind {
    return this.names.kind(this.row);
  }

  get range(): vscode.Range {
    return eventRange(this.log, this.row);
  }

  get selectionRange(): vscode.Range {
    const start = eventStart(this.log, this.row);
    return new vscode.Range(start, start);
  }

  get children(): vscode.DocumentSymbol[] {
    return noChildren;
  }
}
