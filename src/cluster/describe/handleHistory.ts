import * as l10n from '@vscode/l10n';
import { OutcomeCode } from '../../log/event/outcome';
import { prose, type HoverDescription } from '../../log/reference/hoverDescription';
import { RowKind } from '../../log/table/eventTable';
import { joinPhrases, type Phrase } from '../../log/text/phrase';
import { printable } from '../../log/text/printable';
import { formatInteger } from '../../log/text/quantities';
import { formatUtcMinute, type Locale } from '../../log/time/moments';
import { readOtherKey } from '../record/commands';
import { toEventRef } from '../record/recordLog';
import { parseShareOperation } from '../record/sharing';
import { requestedActionOf, type HandleAction } from '../subjects/handleActions';
import { findHandleLifetime } from '../subjects/handleLifetimes';
import { listNotableEvents, type NotableEvent } from '../subjects/notableEvents';
import { senderNamePhrase } from './describeSender';
import type { HoverContext } from './hoverContext';

const wording: Readonly<
  Record<HandleAction | 'unshare' | 'shareOrUnshare', { done: string; noun: string }>
> = {
  create: { done: 'Created', noun: 'Creation' },
  import: { done: 'Imported', noun: 'Import' },
  derive: { done: 'Created by derivation', noun: 'Derivation' },
  export: { done: 'Exported', noun: 'Export' },
  delete: { done: 'Deleted', noun: 'Deletion' },
  share: { done: 'Shared', noun: 'Sharing' },
  unshare: { done: 'Unshared', noun: 'Unsharing' },
  shareOrUnshare: { done: 'Shared or unshared', noun: 'Sharing or unsharing' },
  modify: { done: 'Changed', noun: 'Attribute change' },
  receive: { done: 'Received as a copy', noun: 'Receiving a copy' },
  copy: { done: 'Copied for another HSM', noun: 'Copying for another HSM' },
  use: { done: 'Used', noun: 'Use' },
};
const maxEntries = 3;

/**
 * Lists the most notable other events of a key or certificate, and counts the rest.
 * @param role the sentence that comes first
 */
export function describeHandleHistory(
  handle: bigint,
  role: Phrase,
  locale: Locale,
  context: HoverContext | undefined,
): Pick<HoverDescription, 'paragraphs' | 'list'> {
  if (context === undefined) return { paragraphs: [role] };
  const lifetime = findHandleLifetime(handle, context, context.cluster);
  const reuse =
    context.log.table.kind(context.row) === RowKind.certificate
      ? 'The log also has another certificate with this handle.'
      : 'The log also has another key with this handle.';
  const lead = joinPhrases([role, lifetime.isReused ? prose(reuse) : []]);
  const items = listNotableEvents(lifetime)
    .slice(0, maxEntries)
    .sort((one, other) => one.index - other.index)
    .map((event) => describeEntry(event, locale, context));
  if (items.length === 0) return { paragraphs: [lead] };
  const rest = lifetime.otherCount - items.length;
  const more = prose(rest === 1 ? '1 more event' : '{0} more events', formatInteger(rest));
  const whole = lifetime.spansLogs ? 'In the loaded logs:' : 'In this log:';
  const scope = prose(context.unread?.isEmpty === false ? 'In the loaded part of the log:' : whole);
  return {
    paragraphs: [joinPhrases([lead, scope])],
    list: { items, footer: rest > 0 ? more : [] },
  };
}

/** `Created on 2 March 2026, 09:14 UTC, by signing_app (inferred)` */
function describeEntry(event: NotableEvent, locale: Locale, context: HoverContext): Phrase {
  const { log, logNumber, row, facts } = event;
  const link = context.locate(logNumber, row);
  const time = log.table.timeUsecs(row);
  const utc = formatUtcMinute(time, locale);
  const when = utc === undefined ? link?.text : l10n.t('on {0}', context.formatTime?.(time) ?? utc);
  const sender = facts.isCertificate
    ? undefined
    : (context.cluster?.record.senderOf(toEventRef(logNumber, row)) ??
      context.record?.senderAt(logNumber, row));
  const name = sender && senderNamePhrase(sender);
  const happened = joinPhrases([
    [{ ...link, text: describeAction(event) }],
    prose('{0}', when ?? ''),
  ]);
  const by = name && prose(facts.ended === OutcomeCode.success ? 'by {0}' : 'sent by {0}', name);
  return joinPhrases([happened, by, link ? [] : prose('outside this view')], ', ');
}

function describeAction({ log: { table }, row, facts, reason }: NotableEvent): string {
  const requested = requestedActionOf(facts);
  const action =
    requested === 'share'
      ? (parseShareOperation(table.detail(row, 'operation')) ?? 'shareOrUnshare')
      : requested;
  const noun = action
    ? l10n.t(wording[action].noun)
    : printable(facts.opcode ?? l10n.t('A command'), 64);
  if (facts.ended === OutcomeCode.failure) return l10n.t('{0} failed', noun);
  if (facts.ended !== OutcomeCode.success) return l10n.t('{0} requested', noun);
  if (action === undefined) return l10n.t('{0} succeeded', noun);
  const done = l10n.t(wording[action].done);
  // The record takes a copy for the creation if that is lost in a gap.
  if (reason === 'creation' && (action === 'receive' || action === 'copy'))
    return l10n.t('Created (inferred from its copy)');
  if (reason === 'creation' || reason === 'deletion') return done;
  if (action === 'derive') return l10n.t('Used to derive a key');
  if (readOtherKey(table, row) !== undefined) return l10n.t('{0} of this or another key', noun);
  return action === 'delete' ? l10n.t('Deletion logged again') : done;
}
