import * as l10n from '@vscode/l10n';
import { describeResponse } from '../../../cluster/describe/describeResponse';
import { findDestroyedKind, opcodeOfEvent } from '../../../cluster/describe/eventOpcode';
import type { KeyEntry } from '../../../cluster/record/tables/keys';
import { advicePhrases, prose } from '../../../log/reference/hoverDescription';
import { opcodeByStem } from '../../../log/reference/opcodes';
import { fillSentence } from '../../../log/text/phrase';
import {
  fieldOf,
  type LogEvent,
  type AuditField,
  type CertificateField,
} from '../../../log/syntax/auditEvent';
import { decodeEvent, maskEventSecrets } from '../../../log/event/decodeEvent';
import { colourInEvent } from '../../../log/embedded/fieldColour';
import { isSameUser } from '../../../log/table/sender';
import { outcomeOf } from '../../../log/event/outcome';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import type { Verdict } from '../../../cluster/findings/verdict';
import { wrongPasswordCode } from '../../../cluster/record/lockouts';
import { roleOfUserType } from '../../../cluster/record/clusterState';
import { logOf, rowOf, toEventRef } from '../../../cluster/record/recordLog';
import {
  certificateOperationByName,
  certificateResponseByName,
} from '../../../log/reference/certificateEvents';
import { termName } from '../../../log/reference/terms';
import { timeTerms } from '../../../log/search/searchText';
import { printable, printableLines } from '../../../log/text/printable';
import type { TimeFormatter } from '../timeFormatter';
import type { ExplorerFacts, LoadProgress } from '../explorerFacts';
import { explainUnreadLogin } from '../unreadLogins';
import type { EventFolds } from './eventFolds';
import { eventIdAt } from '../columns/eventIds';
import type { EventKind } from '../columns/eventKinds';
import type { LocatedIncident } from '../overview/locatedIncidents';
import { summariseFold } from './foldSummary';
import { formatSenderCell, type TableContext } from './eventLines';
import { formatTerm } from '../../../log/search/searchTerms';
import { describeEventAt } from './sentences';
import {
  type EventDetails,
  type RichText,
  type RawStyle,
  type RawPart,
  toPlainText,
} from '../viewModel';
import { formatHex } from '../../../log/text/exactNumber';

/** The details of the selected event: what it means, what to do, and how its sender is known. */
export function buildEventDetails(
  context: TableContext,
  { record: replayed, verdict, state }: Pick<ExplorerFacts, 'record' | 'verdict' | 'state'>,
  index: number,
): EventDetails | undefined {
  const { logs, folds, format, locked, incidentMarks } = context;
  const position = folds.positions[index] ?? 0;
  const kind = folds.events.kindAt(position);
  const { log: logIndex, row } = folds.events.eventAt(position);
  const log = logs[logIndex]?.log;
  if (kind === undefined || log === undefined) return undefined;
  const record = replayed?.hasEvent(logIndex, row) ? replayed : undefined;
  const event = log.eventAlone(row);
  const time = folds.events.usecsAt(position);
  const cause = verdict === undefined ? [] : explainOldPassword(kind, time, verdict);
  const explanation =
    outcomeOf(event) === 'failure'
      ? adviceOf(event)
      : meaningOf(event, findDestroyedKind(record, logIndex, row));
  const paragraphs: RichText[] = [
    ...(locked.has(position) ? [[{ text: lockedSentence() }]] : []),
    ...cause,
    // If the log shows the cause, drop the usual cause and keep only the advice.
    ...(cause.length > 0 ? explanation.slice(-1) : explanation),
  ];
  const sender = record && explainSender(record, kind, logIndex, row, format, state);
  const printed = log.eventText(row);
  const redacted = maskEventSecrets(printed);
  const title = rawTitle(folds, index, format);
  return {
    id: eventIdAt(logs, folds.events, position),
    title: toPlainText(describeEventAt(context, position, kind)),
    paragraphs,
    facts: [
      ...incidentFacts(incidentMarks.at(position), logIndex, row),
      ...listFacts(kind, format.full(time), sender),
    ],
    rawTitle: redacted === printed ? title : l10n.t('{0}, passwords hidden', title),
    raw: highlightRawText(event.kind, redacted),
  };
}

/** `Raw text, 79 of 79`. Counts the fold's actions, or the events if it has only one action. */
function rawTitle(folds: EventFolds, index: number, format: TimeFormatter): string {
  const [from, to] = folds.rangeOf(folds.foldOf(index));
  const actionsUpTo = (end: number): number => summariseFold(folds, from, end, 'first').actions;
  const { actions } = folds.summarise(folds.foldOf(index));
  const [number, all] =
    actions > 1 ? [actionsUpTo(index + 1), actions] : [index - from + 1, to - from];
  return all < 2
    ? l10n.t('Raw text')
    : l10n.t('Raw text, {0} of {1}', format.count(number), format.count(all));
}

function lockedSentence(): string {
  return l10n.t('This fifth wrong password in a row probably locked the user on this HSM.');
}

/** What the operation does. Its notes and its source are in the hover of the raw text. */
function meaningOf(event: LogEvent, keyKind: KeyEntry['kind']): readonly RichText[] {
  const name = (event.kind === 'audit' ? fieldOf(event, 'opcode')?.name : event.opCode) ?? '';
  const opcode = event.kind === 'audit' ? opcodeOfEvent(event, keyKind) : undefined;
  const fact = opcode ?? opcodeByStem(name) ?? certificateOperationByName(name);
  return [prose(fact?.meaning ?? 'The meaning of this event is not known.')];
}

/** The usual cause of a failure, and what to do. */
function adviceOf(event: LogEvent): readonly RichText[] {
  if (event.kind === 'certificate')
    return advicePhrases(certificateResponseByName(event.response ?? '') ?? {});
  const response = fieldOf(event, 'response');
  return response === undefined ? [] : describeResponse(response).paragraphs;
}

/** Explains a wrong password that the verdict puts down to a change of password. */
function explainOldPassword(
  { user, command, facts }: EventKind,
  time: number,
  { findings }: Verdict,
): readonly RichText[] {
  if (command !== 'login' || facts.responseCode !== wrongPasswordCode) return [];
  const finding = findings.find(
    (one) =>
      one.rule.id === 'old-password' &&
      one.timeUsecs <= time &&
      time <= one.lastUsecs &&
      one.users.some((name) => isSameUser(name, user)),
  );
  if (finding === undefined) return [];
  return [
    [{ text: l10n.t('The client most likely still has the old password. {0}', finding.why) }],
  ];
}

/** Explains how the sender was inferred, or why it is unknown. */
function explainSender(
  record: ClusterRecord,
  kind: EventKind,
  logIndex: number,
  row: number,
  format: TimeFormatter,
  progress: LoadProgress,
): RichText | undefined {
  if (kind.facts.isCertificate || kind.command === 'login') return undefined;
  const sender = record.senderAt(logIndex, row);
  if (sender.name === undefined) {
    const unread = explainUnreadLogin(record, toEventRef(logIndex, row), progress);
    if (unread !== undefined) return unread;
    const why = {
      service: undefined,
      'no-login': undefined, // usually the HSM's own command
      gap: l10n.t('The user is unknown: a login may be among the missing events.'),
      layout: l10n.t(
        'The user is unknown: in this log, session handles do not tie commands to logins.',
      ),
      'several-hsms': l10n.t(
        'The user is unknown: the log mixes events from several HSMs without naming them.',
      ),
    }[sender.why];
    return why === undefined ? undefined : [{ text: why }];
  }
  if (sender.sure !== 'inferred') return undefined;
  const who = formatSenderCell({ ...kind, who: sender.name, isInferred: true });
  const sentence = l10n.t('{0}, inferred from {1} on the same connection');
  if (sender.login === undefined) return fillSentence(sentence, who, l10n.t('other events'));
  const [table, login] = [record.tableOf(sender.login), rowOf(sender.login)];
  const time = table.timeUsecs(login);
  const sequence = formatTerm('seq', formatHex(table.exactSequence(login) ?? 0));
  const when = format.seenFrom(time, record.logs[logIndex]?.table.timeUsecs(row) ?? NaN);
  const link = {
    text: Number.isNaN(time) ? l10n.t('the login') : l10n.t('the login {0}', when),
    search: [formatTerm('user', sender.name), sequence, ...timeTerms(time, time)].join(' '),
  };
  return fillSentence(sentence, who, link);
}

/** @param sender the explanation to show instead of the user's name, if that is inferred or unknown */
function listFacts(
  kind: EventKind,
  time: string,
  sender: RichText | undefined,
): EventDetails['facts'] {
  const who = sender ?? formatSenderCell(kind);
  const role =
    sender === undefined && isSameUser(kind.who, kind.user)
      ? roleOfUserType(kind.facts.userType)
      : null;
  const asRole = role === null ? [] : [{ text: ` (${termName(role)})` }];
  return [
    { label: l10n.t('When'), value: [{ text: time }] },
    who.length > 0 && { label: l10n.t('Who'), value: [...who, ...asRole] },
    { label: l10n.t('Where'), value: [{ text: printable(kind.hsm) }] },
  ].filter((fact) => fact !== false);
}

/** Links to the incident that an event is part of, and says which step it is. */
function incidentFacts(
  located: LocatedIncident | undefined,
  log: number,
  row: number,
): EventDetails['facts'] {
  if (located === undefined) return [];
  const { steps, headline } = located.incident;
  const step = steps.findIndex(({ event, events }) =>
    [event ?? [], events].flat().some((one) => logOf(one) === log && rowOf(one) === row),
  );
  const text =
    step < 0 || steps.length < 2
      ? l10n.t('Show its events')
      : l10n.t('Step {0} of {1}', step + 1, steps.length);
  const label = located.leavesScope ? l10n.t('{0} in the cluster', text) : text;
  const value = [{ text: label, search: located.search }, { text: ` · ${headline}` }];
  return [{ label: l10n.t('Incident'), value, isWide: true }];
}

/** An event's text as lines, highlighted like the grammar does. */
function highlightRawText(kind: LogEvent['kind'], text: string): EventDetails['raw'] {
  const event = decodeEvent(text, { kind, start: 0, end: text.length });
  const lines: RawPart[][] = [[]];
  let at = 0;
  const add = (end: number, look: RawStyle, field?: number): void => {
    if (end <= at) return;
    for (const [index, piece] of printableLines(text.slice(at, end)).split('\n').entries()) {
      if (index > 0) lines.push([]);
      if (piece !== '') lines.at(-1)?.push({ text: piece, look, field });
    }
    at = end;
  };
  for (const [number, field] of event.fields.entries()) {
    const { labelSpan, valueSpan } = field;
    add(labelSpan.offset, 'plain');
    const labelEnd = labelSpan.offset + labelSpan.length;
    const tabs = text.slice(labelEnd, valueSpan.offset).search(/[^\t]|$/);
    add(labelEnd + tabs, 'label', number);
    add(valueSpan.offset, 'plain', number);
    add(valueSpan.offset + valueSpan.length, styleOf(field, event), number);
  }
  add(text.length, 'plain');
  return lines;
}

function styleOf(field: AuditField | CertificateField, event: LogEvent): RawStyle {
  const colour = colourInEvent(field, event);
  if (colour !== undefined) return colour === 'failure' ? 'failed' : colour;
  if (!('form' in field)) return /^[\d-]/.test(field.value) ? 'number' : 'string';
  if (field.form === 'time' || field.form === 'number') return 'number';
  return field.form === 'named' ? 'constant' : 'string';
}
