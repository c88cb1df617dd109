import * as l10n from '@vscode/l10n';
import { isRebuilt } from '../../cluster/checkpoints/canonicalForm';
import {
  type BootDays,
  EventsByBoot,
  type StoredText,
} from '../../cluster/checkpoints/eventsByBoot';
import { findClusterId } from '../../log/syntax/streamNames';
import { TextBytes } from '../../log/scan/logBytes';
import type { AuditLog } from '../../log/table/auditLog';
import { RowKind } from '../../log/table/eventTable';
import { formatInteger } from '../../log/text/quantities';
import { FileText } from '../../sources/files/fileText';
import { HumanError } from '../../sources/humanError';
import type { Batch, EventBatch } from '../input/eventBatch';
import { isLogGroup } from '../input/groupLog';
import { DamagedFile } from '../input/inputErrors';
import { isUnread } from '../input/note';
import type { InputNotes } from '../input/inputNotes';
import type { LogFile } from '../input/logFile';
import type { NamedLog } from '../input/namedLog';

/** Logs whose events are grouped by boot and day: one side of a comparison. */
export interface GroupedLogs {
  readonly boots: readonly BootDays[];
  /** The boots of the log group alone, if files were read with it. */
  readonly groupBoots?: readonly BootDays[] | undefined;
  /** The cached events that CloudWatch has lost. They are in none of the other boots. */
  readonly lostBoots?: readonly BootDays[];
  readonly cluster: string | undefined;
  /** The number of events that belong to no day. */
  readonly untimed: number;
  readonly hasUnread: boolean;
  /** Whether the only unread inputs are damaged archives in a folder of logs. */
  readonly lacksOnlyArchives: boolean;
}

/** Groups events by boot and day as their logs are read. */
export class LogGrouper {
  private readonly grouped = new EventsByBoot();
  private readonly lost = new EventsByBoot();
  private readonly clusters = new Set<string>();
  private readonly originals = new Set<LogFile>();
  private readonly untimed = new Map<LogFile, number>();
  private readonly ofGroup: LogGrouper | undefined;

  /** @param files all that will be added, if they may be a log group and files */
  constructor(files: readonly LogFile[] = []) {
    if (files.some(isLogGroup) && !files.every(isLogGroup)) this.ofGroup = new LogGrouper();
  }

  /** @throws DamagedFile if the file has lost the text that the HSM wrote */
  add(file: LogFile, batch: Batch): void {
    if (batch.client !== undefined) return;
    const { isLost, stream } = batch.context;
    if (isLost === undefined) {
      this.addKept(file, batch);
      return;
    }
    const rows = Uint32Array.from({ length: batch.length }, (_, row) => row);
    groupLogEvents(this.lost, batch.select(rows.filter(isLost)).part, stream);
    this.addKept(file, batch.select(rows.filter((row) => !isLost(row))));
  }

  private addKept(file: LogFile, batch: EventBatch): void {
    if (batch.length === 0) return;
    if (isLogGroup(file)) this.ofGroup?.addKept(file, batch);
    if (!this.originals.has(file) && hasOriginalText(batch)) this.originals.add(file);
    for (const cluster of clustersOf(batch)) this.clusters.add(cluster);
    const untimed = groupLogEvents(this.grouped, batch.part, batch.context.stream);
    if (untimed > 0) this.untimed.set(file, (this.untimed.get(file) ?? 0) + untimed);
  }

  /** @throws HumanError if the logs are of several clusters */
  result(notes: InputNotes): GroupedLogs {
    let untimed = 0;
    for (const [{ name }, count] of this.untimed) {
      untimed += count;
      notes.add(
        'irregular',
        name,
        l10n.t(
          'events without a time belong to no day, and are left out: {0}.',
          formatInteger(count),
        ),
      );
    }
    const [cluster, other] = this.clusters;
    if (cluster !== undefined && other !== undefined) {
      throw new HumanError(
        l10n.t(
          'These logs come from several clusters, {0} and {1} among them. Use the logs of one cluster.',
          cluster,
          other,
        ),
      );
    }
    // Entries of an unknown form cannot be removed from a log group, so they do not count as unread.
    const unread = notes.all.filter((note) => isUnread(note) && note.code !== 'other-form');
    const lacksOnlyArchives = unread.every(
      ({ code, file }) => code === 'damaged' && notes.findDamagedArchive(file) !== undefined,
    );
    return {
      boots: this.grouped.boots,
      groupBoots: this.ofGroup?.grouped.boots,
      lostBoots: this.lost.boots,
      cluster,
      untimed,
      hasUnread: unread.length > 0,
      lacksOnlyArchives,
    };
  }
}

/** @returns the number of events without a time */
export function groupLogEvents(
  grouped: EventsByBoot,
  source: Pick<NamedLog, 'log' | 'locationOf'>,
  stream: string | undefined,
): number {
  const { content, table } = source.log;
  const bytes = content instanceof FileText ? content : new TextBytes(content);
  return grouped.add(table, { content, bytes, formers: listFormerReadings(source) }, stream);
}

/** Affixes show on the first or the last event, so other logs are not searched. */
function listFormerReadings({
  log,
  locationOf,
}: Pick<NamedLog, 'log' | 'locationOf'>): StoredText['formers'] {
  const { length, table } = log;
  if (length === 0 || ![0, length - 1].some((row) => locationOf?.(row).former)) return undefined;
  return new Map(Array.from({ length }, (_, row) => [table.start(row), locationOf?.(row).former]));
}

/** The text of the first audit event, which shows whether a tool has rewritten the log. */
export function firstAuditText(log: AuditLog): string | undefined {
  for (let row = 0; row < log.length; row++)
    if (log.table.kind(row) !== RowKind.certificate) return log.eventText(row);
  return undefined;
}

/**
 * Checks that the first audit event of a batch is as the HSM wrote it.
 * @returns false if the batch has none
 * @throws DamagedFile if the file has lost the text that the HSM wrote
 */
function hasOriginalText(batch: EventBatch): boolean {
  if (batch.context.file === undefined) return true;
  const text = firstAuditText(batch.log);
  if (text === undefined || !isRebuilt(text)) return text !== undefined;
  throw new DamagedFile([
    l10n.t(
      'its events are split into fields or have lost their line breaks, so they cannot be verified. Use the log group, or a copy with the original text.',
    ),
  ]);
}

/** The length of `cluster-` and 11 characters. A shorter name in a path is a word, not an id. */
export const minClusterIdLength = 19;

function clustersOf({ part, context }: EventBatch): readonly string[] {
  const named = part.clusters?.flatMap((name) => findClusterId(name) ?? []) ?? [];
  const { cluster = '' } = context;
  return named.length === 0 && cluster.length >= minClusterIdLength ? [cluster] : named;
}
