import * as l10n from '@vscode/l10n';
import { tallyOf } from '../../log/table/pieceTally';
import { OutcomeCode } from '../../log/event/outcome';
import type { ClusterRecord } from '../record/clusterRecord';
import type { KeyEntry } from '../record/tables/keys';
import { findHoldingHsms, type Change } from '../record/tables/presence';
import { logOf, toEventRef, rowOf, type EventRef } from '../record/recordLog';
import { hsmOfRow } from '../record/replay/bootEvents';
import type { EventTable } from '../../log/table/eventTable';
import { formatDuration } from '../../log/time/moments';
import type { ClientMentions, Mention } from '../../log/client/links/clientMentions';
import {
  estimateClockOffset,
  loginToleranceMs,
  findNearestTime,
  type ClockOffset,
} from './clockOffset';
import { findHsmByAddress, type ListedHsm } from '../../log/client/links/hsmAddress';
import { msToSeconds, msToUsecs, secondsToBigUsecs, usecsToMs } from '../../log/time/units';
import { formatHsmNames } from '../phrases';

/** What the cluster knows about something in a client log. Its texts come from logs: escape them. */
export interface AuditLink {
  readonly kind: 'clock' | 'hsm' | 'key' | 'login';
  /** The id of the HSM, the key handle or the user name, if it is known. */
  readonly subject: string | undefined;
  readonly sentence: string;
  /** In the client log. */
  readonly line: number;
}

/** Links client logs to the audit log of their cluster. */
export class AuditLinks {
  private readonly refused: readonly { readonly time: number; readonly event: EventRef }[];
  private readonly refusedTimes: readonly number[];
  private readonly offsets = new WeakMap<ClientMentions, ClockOffset | undefined>();

  /** @param hsms from `DescribeClusters`; without them addresses are not linked */
  constructor(
    private readonly record: ClusterRecord,
    private readonly hsms?: readonly ListedHsm[],
  ) {
    this.refused = record.logs
      .flatMap(({ table }, log) =>
        findRefusedLoginRows(table).map((row) => ({
          time: usecsToMs(table.timeUsecs(row)),
          event: toEventRef(log, row),
        })),
      )
      .sort((one, other) => one.time - other.time);
    this.refusedTimes = this.refused.map(({ time }) => time);
  }

  /** The links of one client log. Its times are corrected if its clock is off. */
  findLinks(mentions: ClientMentions): readonly AuditLink[] {
    const offset = this.offsetOf(mentions);
    const links = this.findLinksAtOffset(mentions, offset?.ms ?? 0);
    if (offset === undefined) return links;
    const line = mentions.failedLogins[0]?.line ?? 1;
    return [
      { kind: 'clock', subject: undefined, sentence: describeClockOffset(offset), line },
      ...links,
    ];
  }

  /** The client's clock offset, if its failed logins reveal one. */
  offsetOf(mentions: ClientMentions): ClockOffset | undefined {
    if (!this.offsets.has(mentions)) {
      const failed = mentions.failedLogins.map(({ timeMs }) => timeMs);
      this.offsets.set(mentions, estimateClockOffset(failed, this.refusedTimes));
    }
    return this.offsets.get(mentions);
  }

  /** @param aheadMs how far the client's clock is ahead, in ms */
  findLinksAtOffset(
    { addresses, keys, failedLogins }: ClientMentions,
    aheadMs: number,
  ): readonly AuditLink[] {
    const entries =
      keys.size === 0 ? [] : this.record.keys.filter(({ handle }) => keys.has(String(handle)));
    return [
      ...[...addresses].flatMap(([address, { line }]) => this.hsmLink(address, line) ?? []),
      ...[...keys].map(([subject, { line, timeMs = Infinity }]): AuditLink => {
        const sentence = this.keySentence(subject, entries, msToUsecs(timeMs - aheadMs));
        return { kind: 'key', subject, sentence, line };
      }),
      ...this.loginLinks(failedLogins, aheadMs),
    ];
  }

  private hsmLink(address: string, line: number): AuditLink | undefined {
    if (this.hsms === undefined) return undefined;
    const subject = findHsmByAddress(address, this.hsms)?.id;
    const sentence =
      subject === undefined
        ? l10n.t(
            'No HSM of the cluster has the address {0} now. It may have been deleted or replaced.',
            address,
          )
        : l10n.t('{0} is now the address of {1}.', address, subject);
    return { kind: 'hsm', subject, sentence, line };
  }

  /** Handles are reused, so this describes the last key that had the handle by that time. */
  private keySentence(handle: string, entries: readonly KeyEntry[], usecs: number): string {
    const key = entries.findLast(
      (one) => String(one.handle) === handle && (one.created?.timeUsecs ?? -Infinity) <= usecs,
    );
    if (key === undefined)
      return l10n.t('The audit log shows no key {0} up to this failure.', handle);
    const { created, ended, endedUnlogged } = key;
    const start =
      created === undefined
        ? l10n.t('The audit log does not show the creation of key {0}.', handle)
        : l10n.t('Key {0} was created {1}.', handle, this.formatChange(created));
    const hsms = findHoldingHsms(key, this.record.hsms, usecs)?.map(({ name }) => name) ?? [];
    if (hsms.length > 0)
      return `${start} ${l10n.t('Before this failure it was last seen on {0}.', formatHsmNames(hsms))}`;
    if (ended === undefined || ended.timeUsecs > usecs) return start;
    return endedUnlogged
      ? `${start} ${l10n.t('It seems to be a session key, whose session ended at {0}.', formatUtcSeconds(usecsToMs(ended.timeUsecs)))}`
      : `${start} ${l10n.t('It was deleted {0}.', this.formatChange(ended))}`;
  }

  private formatChange({ timeUsecs, event }: Change): string {
    const { name, sure } = this.record.senderOf(event);
    if (name === undefined) return l10n.t('at {0}', formatUtcSeconds(usecsToMs(timeUsecs)));
    return sure === 'recorded'
      ? l10n.t('at {0} by {1}', formatUtcSeconds(usecsToMs(timeUsecs)), name)
      : l10n.t('at {0} by {1} (inferred)', formatUtcSeconds(usecsToMs(timeUsecs)), name);
  }

  /** One link for each user that was refused, and one for the logins without an event. */
  private loginLinks(logins: readonly Mention[], aheadMs: number): readonly AuditLink[] {
    const byUser = new Map<
      string | undefined,
      { count: number; line: number; event: EventRef | undefined }
    >();
    for (const { timeMs = NaN, line } of logins) {
      const event =
        this.refused[findNearestTime(this.refusedTimes, timeMs - aheadMs, loginToleranceMs) ?? -1]
          ?.event;
      const user = event === undefined ? undefined : (this.showUser(event) ?? '');
      const known = byUser.get(user);
      if (known === undefined) byUser.set(user, { count: 1, line, event });
      else known.count++;
    }
    return Array.from(byUser, ([subject, { count, line, event }]) => ({
      kind: 'login',
      subject,
      sentence: this.loginSentence(count, event),
      line,
    }));
  }

  private showUser(event: EventRef): string | undefined {
    const name = this.record.tableOf(event).user(rowOf(event));
    return name && this.record.hiddenNames.show(name);
  }

  private loginSentence(count: number, event: EventRef | undefined): string {
    const log = event === undefined ? undefined : this.record.logs[logOf(event)];
    if (event === undefined || log === undefined) {
      return l10n.t(
        'Failed logins without a refused login in the audit log at that time: {0}. Check that it covers all HSMs and that time, and check the client’s clock.',
        count,
      );
    }
    const row = rowOf(event);
    const facts = [
      this.showUser(event) ?? '?',
      formatUtcSeconds(usecsToMs(log.table.timeUsecs(row))),
      hsmOfRow(log, row),
      log.table.facts(row)?.responseText ?? '?',
    ];
    return count === 1
      ? l10n.t('A refused login of {0} matches by time, at {1} on {2}: {3}.', ...facts)
      : l10n.t(
          'Failed logins that match refused logins of {0} by time: {4}. The first is at {1} on {2}: {3}.',
          ...facts,
          count,
        );
  }
}

/** The logins that an HSM refused. */
export function findRefusedLoginRows(table: EventTable): readonly number[] {
  const rows: number[] = [];
  for (const { piece, rows: count, first } of table.parts()) {
    const shapes = piece.shapes.subarray(0, count);
    for (const { shape, at: from } of tallyOf(piece, count).kinds) {
      if (shape.facts.ended !== OutcomeCode.failure || shape.facts.opcode !== 'CN_LOGIN') continue;
      for (let at = from; at >= 0; at = shapes.indexOf(shapes[from] ?? 0, at + 1)) {
        if (!Number.isNaN(piece.times[at])) rows.push(first + at);
      }
    }
  }
  return rows.sort((one, other) => one - other);
}

export function describeClockOffset({ ms, logins }: ClockOffset): string {
  const amount = formatDuration(secondsToBigUsecs(Math.round(msToSeconds(Math.abs(ms)))));
  return l10n.t(
    ms > 0
      ? 'The client’s clock seems to be {0} ahead of the HSMs, judging by {1} failed logins in both logs.'
      : 'The client’s clock seems to be {0} behind the HSMs, judging by {1} failed logins in both logs.',
    amount,
    logins,
  );
}

function formatUtcSeconds(ms: number): string {
  // A damaged log may have a time that is out of range.
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? '?' : date.toISOString().replace(/\.\d+/, '');
}
