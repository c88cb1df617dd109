import * as l10n from '@vscode/l10n';
import { shortHsm, isHsmName } from '../../../log/syntax/hsmId';
import { OutcomeCode } from '../../../log/event/outcome';
import { isSameUser } from '../../../log/table/sender';
import type { ReplayCommand } from '../../../log/reference/opcode';
import { documentedName, readOtherKey, verbOf } from '../../../cluster/record/commands';
import type { ShapeFacts } from '../../../log/scan/shape';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { fillSentence } from '../../../log/text/phrase';
import { printable } from '../../../log/text/printable';
import type { EventKind } from '../columns/eventKinds';
import { findWrappingKey } from '../../../cluster/record/wrappingKeys';
import type { FoldSummary } from './foldSummary';
import type { KeyEntry } from '../../../cluster/record/tables/keys';
import { formatDuration } from '../../../log/time/moments';
import type { RichTextPart, RichText } from '../viewModel';
import { knownResponse, knownOperation } from '../../../log/search/searchableTexts';
import { formatTerm } from '../../../log/search/searchTerms';
import type { ClusterNames } from '../../../cluster/record/names/clusterNames';
import { labelledHandle } from '../../../log/event/keyLabel';
import type { EventColumns } from '../columns/eventColumns';
import type { ExploredLog } from '../exploredLog';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { toEventRef } from '../../../cluster/record/recordLog';
import { type Sharing, readSharing, formatUnnamedUser } from '../../../cluster/record/sharing';
import { isUnreceivedCopy } from '../columns/eventActions';
import type { EventFolds } from './eventFolds';
import { formatHsm } from '../../../cluster/phrases';

/**
 * `Changed the password of payments_app`, `Login failed · wrong password`. The wording comes from
 * `done`, `failed` and `short` in the reference tables.
 */
export function describeKind(
  kind: EventKind,
  keys: RichText,
  keyEntry?: KeyEntry,
  type = kind.facts.userType,
): RichText {
  const { facts, user, target, who } = kind;
  const opcode = facts.opcode ?? '';
  const known = knownOperation(facts);
  const named =
    target ??
    (known !== undefined && 'users' in known && known.users === 'target' ? user : undefined);
  const subject: RichText = named === undefined ? keys : [userPart(named)];
  if (known === undefined) {
    const name = opcode === '' ? l10n.t('Event without an opcode') : printable(opcode, 64);
    const failure = facts.ended === OutcomeCode.failure ? formatReason(facts) : [];
    return [{ text: name, look: 'code' }, ...asDetail(subject), ...failure];
  }
  if (facts.ended === OutcomeCode.failure) {
    return [
      { text: failureMessage(facts), look: 'failed' },
      ...asDetail(subject),
      ...formatReason(facts),
    ];
  }
  if (opcode === 'CN_CHANGE_PSWD') {
    if (type?.startsWith('CN_CRYPTO_PRE_OFFICER') === true)
      return [{ text: l10n.t('Activated the cluster') }];
    if (isSameUser(named, who)) return [{ text: l10n.t('Changed its own password') }];
  }
  const ofSessionKey =
    keyEntry?.kind === 'session' ? doneToSessionKey[documentedName(opcode)] : undefined;
  const parts = fillSubject(l10n.t(ofSessionKey ?? known.done), subject);
  const { created, ended } = keyEntry ?? {};
  if (kind.command !== 'destroy-key' || created === undefined || ended === undefined) return parts;
  const after = kind.isTimed ? formatElapsed(created.timeUsecs, ended.timeUsecs) : [];
  return [
    ...parts,
    ...after.map((length): RichTextPart => ({
      text: ` · ${l10n.t('after {0}', length)}`,
      look: 'quiet',
    })),
  ];
}

/** Formats the time between two events; empty unless both have a time. */
function formatElapsed(from: number, to: number): readonly string[] {
  return Number.isFinite(to - from) ? [formatDuration(BigInt(Math.round(to - from)))] : [];
}

/** Sentences for session keys, by documented opcode name. They replace `done` of the reference tables. */
const doneToSessionKey: Readonly<Record<string, string>> = {
  CN_GENERATE_KEY: 'Created session key {0}',
  CN_UNWRAP_KEY: 'Imported session key {0}',
  CN_WRAP_KEY: 'Exported session key {0}',
  CN_DESTROY_OBJECT: 'Deleted session key {0}',
};

export interface SentenceContext<Folds = EventFolds> {
  readonly logs: readonly ExploredLog[];
  readonly record: ClusterRecord | undefined;
  readonly names: ClusterNames | undefined;
  readonly folds: Folds;
}

/**
 * The sentence for the event at a position, with what the record knows of its key.
 * @param hasDetails false for a line of several actions, whose details may differ
 */
export function describeEventAt(
  { logs, record, names, folds }: SentenceContext<Pick<EventFolds, 'events'>>,
  position: number,
  kind: EventKind,
  hasDetails = true,
): RichText {
  const { columns, keyHandles } = folds.events;
  const keys = columns.keys[position] ?? 0;
  const keyEntry = keyHandles.entryAt(keys, columns.times[position] ?? 0);
  const { log, row } = folds.events.eventAt(position);
  const table = logs[log]?.table;
  const part = (key: ExactNumber): RichTextPart =>
    keyPart(key, names?.label(key, folds.events.usecsAt(position)));
  const first = formatEventKeys(folds.events, names, position);
  const other = table && readOtherKey(table, row) && table.exactHandle(row, 'key');
  const subject = other ? fillSentence(l10n.t('{0} or {1}'), first, part(other)) : first;
  const parts = describeKind(kind, subject, keyEntry, table?.detail(row, 'targetUserType'));
  if (table === undefined || !hasDetails) return parts;
  const isDone = kind.facts.ended === OutcomeCode.success;
  if (isDone && kind.command === 'extract-key')
    return isUnreceivedCopy(folds.events, position)
      ? [...parts, ...asDetail([{ text: l10n.t('not seen to arrive') }])]
      : fillSubject(l10n.t('Synchronised key {0}'), subject);
  const wrapping = findWrappingKey(table, row);
  const ids = table.detail(row, 'userIds');
  const isSharing = isDone && /\w/.test(ids ?? '') && verbOf(kind.facts.opcode ?? '') === 'share';
  if (isSharing && record?.hasEvent(log, row))
    return describeSharing(readSharing(record, toEventRef(log, row)), subject);
  if (ids !== undefined)
    return [...parts, ...asDetail([{ text: l10n.t('user IDs {0}', printable(ids, 64)) }])];
  if (wrapping === undefined) return parts;
  return [...parts, ...asDetail(fillSentence(l10n.t('wrapping key {0}'), part(wrapping)))];
}

function describeSharing({ operation, users }: Sharing, key: RichText): RichText {
  const whom = users.flatMap(({ id, name }) => [
    { text: ', ' },
    name === undefined ? { text: formatUnnamedUser(id) } : userPart(name),
  ]);
  const sentence = {
    share: l10n.t('Shared {0} with {1}'),
    unshare: l10n.t('Stopped sharing {0} with {1}'),
    either: l10n.t('Shared or unshared {0} with {1}'),
  }[operation ?? 'either'];
  const what = key.length > 0 ? fillSentence(l10n.t('key {0}'), key) : l10n.t('a key');
  return fillSentence(sentence, what, whom.slice(1));
}

/** The sentence for a whole fold. */
export function describeFold(context: SentenceContext, line: FoldSummary): RichText {
  const { kind, commands, mixed } = line;
  if (mixed !== undefined) return [{ text: describeRoutine(mixed) }];
  const isSynchronised =
    commands.has('extract-key') &&
    !line.counted.some((position) => isUnreceivedCopy(context.folds.events, position));
  const isAlike = line.actions === 1 || (isSynchronised && kind.command === 'extract-key');
  const parts = describeEventAt(context, line.representative, kind, isAlike);
  const quiet = (text: string): RichText => [{ text: ` · ${text}`, look: 'quiet' }];
  const took = line.actions > 1 ? [] : formatElapsed(line.from, line.to).flatMap(quiet);
  if (commands.has('backup-begin') && commands.has('backup-end')) {
    return [{ text: l10n.t('Backup') }, ...took];
  }
  if (commands.has('restore-begin') && commands.has('restore-end')) {
    return [{ text: l10n.t('Restored from a backup') }, ...took];
  }
  if (line.actions > 1 || !commands.has('extract-key')) return parts;
  if (!isSynchronised)
    return kind.command === 'extract-key'
      ? parts
      : [...parts, ...quiet(l10n.t('copied for another HSM, not seen to arrive'))];
  // A search may hide the HSMs that received it.
  const others = line.hsms
    .filter((name) => name !== kind.hsm)
    .map((name) => (isHsmName(name) ? shortHsm(name) : formatHsm(name)));
  if (others.length === 0) return parts;
  return [...parts, ...quiet(l10n.t('copied to {0}', others.join(', ')))];
}

/** Describes mixed routine work, beginning with the command that `FoldSummary.rounds` counts. */
function describeRoutine(commands: ReadonlySet<ReplayCommand>): string {
  const creates = commands.has('generate-key');
  const imports = commands.has('import-key');
  const deletes = commands.has('destroy-key');
  if (commands.has('login')) {
    const ends =
      commands.has('logout') || commands.has('finalize') || commands.has('close-session');
    const logins = ends ? l10n.t('Logged in and out') : l10n.t('Logged in');
    return creates || imports || deletes ? l10n.t('{0}, used session keys', logins) : logins;
  }
  if (creates && imports)
    return deletes
      ? l10n.t('Created, imported and deleted session keys')
      : l10n.t('Created and imported session keys');
  if (imports)
    return deletes ? l10n.t('Imported and deleted session keys') : l10n.t('Imported session keys');
  if (creates)
    return deletes ? l10n.t('Created and deleted session keys') : l10n.t('Created session keys');
  if (deletes) return l10n.t('Deleted session keys');
  return commands.has('logout') ? l10n.t('Logged out') : l10n.t('Disconnected');
}

/** `Login failed` */
function failureMessage(facts: ShapeFacts): string {
  const known = knownOperation(facts);
  if (known === undefined) return l10n.t('{0} failed', printable(facts.opcode ?? '', 64));
  const failed = 'failed' in known ? known.failed : undefined;
  return failed === undefined ? l10n.t('{0} failed', l10n.t(known.short)) : l10n.t(failed);
}

function asDetail(subject: RichText): RichText {
  return subject.length === 0 ? [] : [{ text: ' · ', look: 'quiet' }, ...subject];
}

function formatReason(facts: ShapeFacts): RichText {
  return [{ text: ` · ${failureReason(facts)}`, look: 'failed', isReason: true }];
}

/** A short reason, or the printed text for an unknown response. */
function failureReason(facts: ShapeFacts): string {
  const { responseCode, responseText = '' } = facts;
  const known = knownResponse(facts);
  const printed = printable(responseText, 64) || l10n.t('response {0}', responseCode ?? '?');
  return known?.short === undefined ? printed : l10n.t(known.short);
}

/** Fills in `{0}`, or drops it if `parts` is empty. */
function fillSubject(sentence: string, parts: RichText): RichText {
  return parts.length === 0
    ? [{ text: sentence.replace(/ ?\{0\}/, '') }]
    : fillSentence(sentence, parts);
}

export function userPart(name: string): RichTextPart {
  return { text: printable(name, 64), term: formatTerm('user', name) };
}

/** The keys that the event at a position names, with their labels. */
export function formatEventKeys(
  events: EventColumns,
  names: ClusterNames | undefined,
  position: number,
): RichText {
  return events.keyHandles
    .handles(events.columns.keys[position] ?? 0)
    .flatMap((key, index) => [
      ...(index > 0 ? [{ text: ', ' }] : []),
      keyPart(key, names?.label(key, events.usecsAt(position))),
    ]);
}

function keyPart(handle: ExactNumber, label: string | undefined): RichTextPart {
  return { text: labelledHandle(handle, label), term: formatTerm('key', handle) };
}
