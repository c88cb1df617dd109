import * as vscode from 'vscode';
import { getOrAdd } from '../../../log/collections/maps';
import { OutcomeCode } from '../../../log/event/outcome';
import type { AuditLog } from '../../../log/table/auditLog';
import type { ShapeFacts } from '../../../log/scan/shape';
import type { OpcodeCategory } from '../../../log/reference/opcode';
import { classifyUnknownOpcode, opcodeByName } from '../../../log/reference/opcodes';
import { dayUsecs } from '../../../log/time/units';
import { plainLabel } from '../../ui/plainLabel';
import { readPrintedKeys } from '../../../cluster/record/commands';
import { type LabelAt, labelledHandle } from '../../../log/event/keyLabel';

/** Names a log's events by time, opcode and outcome, caching the shared parts. */
export class EventNames {
  private readonly users = new Map<string, string>();
  private readonly kinds = new Map<ShapeFacts | undefined, NamedKind>();

  constructor(
    private readonly log: AuditLog,
    private readonly labelAt?: LabelAt,
  ) {}

  /** The UTC day since 1970; undefined if the event has no time. */
  day(row: number): number | undefined {
    const usecs = this.log.table.timeUsecs(row);
    return isNaN(usecs) ? undefined : Math.floor(usecs / dayUsecs);
  }

  /** `03:12:07.140 CN_LOGIN failed` */
  name(row: number): string {
    return formatSymbolTime(this.log.table.timeUsecs(row)) + this.named(row).name;
  }

  /** The user named in an event, safe for a label. */
  user(row: number): string {
    const { table } = this.log;
    const user = table.user(row) ?? table.targetUser(row);
    return user === undefined ? '' : this.printed(user);
  }

  /** An event's keys if one has a label, and otherwise its users. Safe for a label. */
  subject(row: number): string {
    const {
      labelAt,
      log: { table },
    } = this;
    if (labelAt === undefined) return this.involvedUsers(row);
    const keys = readPrintedKeys(table, row).map(
      (key) => [key, labelAt(key, table.timeUsecs(row))] as const,
    );
    if (keys.every(([, label]) => label === undefined)) return this.involvedUsers(row);
    // Each label is short already. A second cut could lose a handle.
    return plainLabel(keys.map((key) => labelledHandle(...key)).join(', '), Infinity);
  }

  /** The icon for the opcode's category. */
  kind(row: number): vscode.SymbolKind {
    return this.named(row).kind;
  }

  /** Marks a target as such, because `User Name` is the target in older logs, and the sender in newer ones. */
  private involvedUsers(row: number): string {
    const { table } = this.log;
    const [user, target] = [this.user(row), table.targetUser(row)];
    if (user === '') return '';
    if (target !== undefined && table.user(row) !== undefined)
      return vscode.l10n.t('{0} (target), by {1}', this.printed(target), user);
    const isTarget =
      target !== undefined || opcodeByName(table.opcode(row) ?? '')?.users === 'target';
    return isTarget ? vscode.l10n.t('{0} (target)', user) : user;
  }

  /** Cached per `ShapeFacts`. */
  private named(row: number): NamedKind {
    const facts = this.log.table.facts(row);
    return getOrAdd(this.kinds, facts, () => namedKind(facts));
  }

  private printed(text: string): string {
    return getOrAdd(this.users, text, () => plainLabel(text));
  }
}

/** Opcode and outcome of an event as text, and an icon. */
interface NamedKind {
  readonly name: string;
  readonly kind: vscode.SymbolKind;
}

function namedKind(facts: ShapeFacts | undefined): NamedKind {
  const opcode = facts?.opcode;
  const name = opcode === undefined ? vscode.l10n.t('event without an opcode') : plainLabel(opcode);
  const failed = facts?.ended === OutcomeCode.failure ? ` ${vscode.l10n.t('failed')}` : '';
  return {
    name: name + failed,
    kind: opcode === undefined ? vscode.SymbolKind.Event : kindOf(opcode),
  };
}

/** Formats Unix µs as `03:12:07.140 `, with the trailing space; '' for NaN. */
export function formatSymbolTime(usecs: number): string {
  if (isNaN(usecs)) return '';
  const ms = Math.floor((usecs - Math.floor(usecs / dayUsecs) * dayUsecs) / 1000);
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  return (
    (minuteTexts[minutes] ??=
      `${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}:`) +
    twoDigits(seconds % 60) +
    (msTexts[ms % 1000] ??= `.${String(ms % 1000).padStart(3, '0')} `)
  );
}

/** Cached fragments, since an outline formats up to 100,000 times. */
const minuteTexts: string[] = [];
const msTexts: string[] = [];
const digits = Array.from({ length: 60 }, (_, number) => String(number).padStart(2, '0'));

function twoDigits(number: number): string {
  return digits[number] ?? '';
}

const icons: Readonly<Record<OpcodeCategory, vscode.SymbolKind>> = {
  login: vscode.SymbolKind.Event,
  session: vscode.SymbolKind.Interface,
  user: vscode.SymbolKind.Class,
  quorum: vscode.SymbolKind.Enum,
  key: vscode.SymbolKind.Field, // VS Code draws SymbolKind.Key as letters
  'key deletion': vscode.SymbolKind.Null,
  'key export': vscode.SymbolKind.Method,
  'key import': vscode.SymbolKind.Constructor,
  'key sync': vscode.SymbolKind.Operator,
  clone: vscode.SymbolKind.Module,
  backup: vscode.SymbolKind.Package,
  restore: vscode.SymbolKind.Namespace,
  certificate: vscode.SymbolKind.File,
  initialisation: vscode.SymbolKind.Struct,
  hsm: vscode.SymbolKind.Object,
  crypto: vscode.SymbolKind.Function,
  marker: vscode.SymbolKind.Constant,
  read: vscode.SymbolKind.Variable,
};

function kindOf(opcode: string): vscode.SymbolKind {
  const category = opcodeByName(opcode)?.category ?? classifyUnknownOpcode(opcode)?.category;
  return category === undefined ? vscode.SymbolKind.Event : icons[category];
}
