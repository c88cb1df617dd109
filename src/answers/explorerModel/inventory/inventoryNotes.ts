/** What the Users and Keys views say above their tables. */
import { basename, isAbsolute } from 'node:path';
import * as l10n from '@vscode/l10n';
import { offerRest } from '../findings/findingNotes';
import { oneHsmReason } from '../../../cluster/findings/detect/needs';
import { formatLostUsers } from '../../../cluster/phrases';
import type { ComparedListing } from '../../../cluster/record/names/comparedListings';
import { keyListCommand } from '../../../cluster/record/names/listingNotes';
import { userKey } from '../../../log/table/sender';
import type { NamedListing } from '../../../log/listings/listing';
import { printable } from '../../../log/text/printable';
import type { ExplorerFacts } from '../explorerFacts';
import { plainNote, warningNote } from '../pageNotes';
import type { PageAction, PageNote, RichTextPart } from '../viewModel';
import type { InventoryFacts } from './inventory';
import type { InventoryKind, InventoryViewModel } from './inventoryViewModel';

export type ListingNotes = Pick<InventoryViewModel, 'listings' | 'command'>;

/**
 * Names the listings of a view and says how well they match the log, or asks for one.
 * @param added those that the user has added, including any that could not be read
 */
export function describeInventoryListings(
  kind: InventoryKind,
  known: InventoryFacts,
  added: readonly NamedListing[],
): ListingNotes {
  const { listings: all, notes } = known.facts.record.names;
  const own = all.filter(({ users, keys, pages }) =>
    kind === 'users' ? users.length > 0 : keys.length + pages.length > 0,
  );
  const others = added
    .filter(({ calls, keyStoreCalls }) => calls === undefined || keyStoreCalls !== undefined)
    .filter(
      ({ file, keyStoreCalls }) => !(keyStoreCalls ? own : all).some((one) => one.file === file),
    )
    .flatMap(({ file, keyStoreCalls }) => {
      if (keyStoreCalls === undefined)
        return { content: fillFileName(l10n.t('{0} is not used.'), file), isWarning: true };
      // Files from CloudTrail are compared together, as one listing.
      const content = fillFileName(l10n.t('Calls of AWS KMS from {0}.'), file);
      return kind === 'keys' ? { content, isWarning: false } : [];
    });
  const named = own.flatMap((listing) => {
    const about = notes.filter(({ file }) => kind === 'keys' && file === listing.file);
    const sentenceOf = (wanted: string): readonly string[] =>
      about.flatMap((note) => (note.kind === wanted ? note.sentence : []));
    const [unmatched] = sentenceOf('unmatched');
    const fit = unmatched ?? sentenceOf('matched')[0] ?? describeUserMatch(listing, known);
    return [
      sourceNote(listing, fit, unmatched !== undefined, kind, known),
      ...[...sentenceOf('contradicted'), ...sentenceOf('partial')].map((sentence) =>
        warningNote(`${nameOf(listing.file)}: ${sentence}`),
      ),
    ];
  });
  const command = kind === 'keys' ? keyListCommand() : 'cloudhsm-cli user list';
  if (own.length > 0) {
    const isPartial = kind === 'keys' && notes.some((note) => note.kind === 'partial');
    return { listings: [...others, ...named], command: isPartial ? command : undefined };
  }
  const invitation =
    kind === 'keys'
      ? l10n.t(
          'The log has no labels or key types. Save the output of this command as each crypto user:',
        )
      : l10n.t('The log does not show MFA, locks or older users. Save the output of this command:');
  return { listings: [...others, plainNote(invitation)], command };
}

function nameOf(file: string): string {
  return printable(basename(file).replace(/\.gz$/, ''), 64);
}

/** Replaces `{0}` with a file's name, which is a link unless the file is the sample's. */
function fillFileName(sentence: string, file: string): readonly RichTextPart[] {
  const at = sentence.indexOf('{0}');
  const action = isAbsolute(file) && { action: { kind: 'showListingMenu', file } as const };
  return [
    { text: sentence.slice(0, at) },
    { text: nameOf(file), ...action },
    { text: sentence.slice(at + '{0}'.length) },
  ];
}

function sourceNote(
  { file, time }: ComparedListing,
  fit: string,
  isWarning: boolean,
  kind: InventoryKind,
  { format }: InventoryFacts,
): PageNote {
  const source = kind === 'users' ? l10n.t('MFA and locks from {0}') : l10n.t('Labels from {0}');
  const isAssumed = time.source === 'assumed';
  // The middle of a UTC day is on the same date in nearly every time zone.
  const when =
    time.from === time.at ? format.dayAndTime(time.at) : format.date((time.from + time.at) / 2);
  const rest = isAssumed
    ? l10n.t(': {0} Its time is assumed to be the end of the log.', fit)
    : l10n.t(' of {0}: {1}', when, fit);
  const action: PageAction = { kind: 'setListingTime', file, label: l10n.t('Set its time…') };
  return {
    content: [...fillFileName(isWarning ? '{0}' : source, file), { text: rest }],
    isWarning,
    ...(isAssumed && isAbsolute(file) && { action }),
  };
}

function describeUserMatch({ users }: ComparedListing, { state, format }: InventoryFacts): string {
  const listed = new Set(users.map(({ name }) => userKey(name)));
  const { length } = state.users.filter(({ name }) => listed.has(userKey(name)));
  return l10n.t(
    'it has {0} of these {1} users.',
    format.count(length),
    format.count(state.users.length),
  );
}

/** @param endUsecs the last moment of the tab's HSMs, Unix µs */
export function scopeEndNote(endUsecs: number, { format }: ExplorerFacts): PageNote {
  return plainNote(l10n.t('As of the last event in this tab, {0}.', format.moment(endUsecs)));
}

/** What the table may lack, and how to get the rest. */
export function inventoryLimitNotes(
  kind: InventoryKind,
  { facts, state: { at, lostUsers }, format }: InventoryFacts,
  { state }: ExplorerFacts,
  hasListing: boolean,
): readonly PageNote[] {
  if (facts.isPart || !facts.blind.unloaded.isEmpty) {
    const text =
      kind === 'keys'
        ? l10n.t(
            'Only part of the log is loaded. Keys that were created or deleted in the rest may be missing or out of date.',
          )
        : l10n.t(
            'Only part of the log is loaded. Users who were created or deleted in the rest may be missing or out of date.',
          );
    return [warningNote(text, offerRest(state))];
  }
  if (facts.record.isMixed)
    return [
      warningNote(
        l10n.t(
          'A log mixes HSMs without naming them, so creators and HSMs are mostly unknown. Explore the log of each HSM as a separate file.',
        ),
      ),
    ];
  const notes: PageNote[] = [];
  if (kind === 'users' && lostUsers.length > 0) notes.push(warningNote(formatLostUsers(lostUsers)));
  if (facts.lacksOtherHsms(at)) {
    const text = oneHsmReason();
    notes.push(
      warningNote(
        text,
        state.canFetch ? undefined : { kind: 'addLogs', label: l10n.t('Add logs…') },
      ),
    );
  }
  if (!facts.record.isFromStart && !hasListing) {
    const first = format.date(facts.firstUsecs);
    const older =
      kind === 'keys'
        ? l10n.t('Older keys are here only if an event names them.')
        : l10n.t('Older users are here only if an event names them.');
    notes.push(plainNote(l10n.t('The log begins on {0}. {1}', first, older)));
  }
  return notes;
}
