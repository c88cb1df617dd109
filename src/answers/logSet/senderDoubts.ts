/** What `SenderFetch` could not read or settle, and the sentences that say so. */
import * as l10n from '@vscode/l10n';
import { type Search, usesField } from '../../log/search/search';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import type { UnreadRange } from '../../sources/fetch/rangeFetch';
import type { HumanError } from '../../sources/humanError';
import { UnknownSenders } from './unknownSenders';

/** What the reading of a range leaves open about the senders that are needed. */
export class RangeDoubts {
  /** The missing parts of the range. */
  unread: readonly UnreadRange[] = [];
  /** What could not be searched or read before the range. */
  unreadHistory: readonly UnreadRange[] = [];
  /** Whether the search for a login has reached a limit. */
  hasGivenUp = false;
  /** See `EarlierLogins.hasSkipped`. */
  hasSkipped = false;
  hasUnnamed = false;
  /** Whether events after the period could name a sender that is unknown. */
  mayBeNamedLater = false;
  /** The time of the oldest login after which the events were not checked for a gap. Unix ms. */
  oldLoginMs = Infinity;
  /** Whether the user of such a login is searched for, or shown as a sender. */
  namesOldLogin = false;
  /** Whether another HSM may have vouched for a gap since an earlier login. Older events can show that it must not. */
  hasVouchedGap = false;
  /** Whether any other event could change a sender, by vouching for a gap or by naming a user id. */
  dependsOnAll = false;
}

export class SenderDoubts {
  readonly ranges = new Set<RangeDoubts>();
  readonly unknown: UnknownSenders;
  /** Whether the events were found by other means, and the log is read only for their senders. */
  hasEvents = false;
  /** Whether those events themselves show every sender that is needed. */
  showAllSenders = true;
  /** Why no range could be read for their senders, as when the streams cannot be listed. */
  listFailure: HumanError | undefined;

  constructor(
    private readonly search: Search,
    private readonly showsNames: boolean,
  ) {
    this.unknown = new UnknownSenders(search);
  }

  /** Whether the search has a user, or a word that is part of a name that was read. */
  get asksForUser(): boolean {
    return this.unknown.names.hasMatch || usesField(this.search, 'user', 'by');
  }

  /** Whether a name can change the output. A word counts once a name is known to contain it. */
  get isNameAtStake(): boolean {
    return this.showsNames || this.asksForUser;
  }

  private has(test: (doubts: RangeDoubts) => boolean): boolean {
    return this.ranges.values().some(test);
  }

  /** The missing parts of the period. */
  get unread(): readonly UnreadRange[] {
    return [...this.ranges].flatMap(({ unread }) => unread);
  }

  /** What could not be read, and would only have named senders. */
  private get unreadLogins(): readonly UnreadRange[] {
    const history = [...this.ranges].flatMap(({ unreadHistory }) => unreadHistory);
    return this.hasEvents ? [...history, ...this.unread] : history;
  }

  /** The missing permission that has left senders unknown. */
  get denial(): HumanError | undefined {
    if (this.hasEvents && this.showAllSenders) return undefined;
    return [this.listFailure, ...this.unreadLogins.map(({ reason }) => reason)].find(isDenial);
  }

  /** Why the answer is incomplete. A missing permission to find senders counts only if the search asks for a user. */
  get failures(): readonly string[] {
    const { listFailure, denial } = this;
    const countsDenial = denial !== undefined && this.asksForUser;
    const counts = (reason: HumanError | undefined): boolean => countsDenial || !isDenial(reason);
    const logins = this.unreadLogins.filter(({ reason }) => counts(reason));
    return [
      ...(listFailure !== undefined && counts(listFailure) ? [describeUnread(listFailure)] : []),
      ...unreadMessages([...logins, ...(this.hasEvents ? [] : this.unread)]),
    ];
  }

  /** Whether some logins were not found for want of a permission or because of a limit. */
  get isCutShort(): boolean {
    return this.has(({ hasGivenUp }) => hasGivenUp) || this.denial !== undefined;
  }

  /** See `EarlierLogins.hasSkipped`. */
  get hasSkipped(): boolean {
    return this.has(({ hasSkipped }) => hasSkipped);
  }

  /** What is doubtful about the senders of the events so far. */
  get notes(): readonly string[] {
    const { denial } = this;
    const hasFailed = this.failures.length > 0;
    return [
      ...this.unknown.notes,
      denial !== undefined && !hasFailed && describeUnread(denial),
      hasFailed &&
        this.listFailure === undefined &&
        l10n.t('Some senders may be unknown, because part of the log could not be read.'),
      this.has(({ mayBeNamedLater }) => mayBeNamedLater) &&
        l10n.t(
          'Some senders are unknown. Events after the time range, such as a logout, could name them. “cloudhsm-logs decode” reads the whole log.',
        ),
      this.has(({ hasGivenUp }) => hasGivenUp) &&
        l10n.t(
          'Some senders are unknown, because the search for a connection’s login reached its limit. “cloudhsm-logs decode” reads the whole log.',
        ),
      this.has(({ namesOldLogin }) => namesOldLogin) &&
        l10n.t(
          'A user’s login is much older than the events that were read. The events in between were not checked for a gap, which could hide another login. “cloudhsm-logs decode” checks that.',
        ),
      this.isNameAtStake &&
        this.has(({ hasVouchedGap }) => hasVouchedGap) &&
        l10n.t(
          'Events are missing. Whether that hides a login can depend on older events, so “cloudhsm-logs decode” may name fewer or more senders.',
        ),
    ].filter((note) => note !== false);
  }
}

export function isDenial(error: HumanError | undefined): boolean {
  return (error?.summary?.missingAction ?? error?.summary?.refusingPolicy) !== undefined;
}

function describeUnread({ message }: HumanError): string {
  return l10n.t('Some senders are unknown, because their logins cannot be read. {0}', message);
}
