import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { toExactNumber, type ExactNumber } from '../../../../log/text/exactNumber';
import { capitalised } from '../../../../log/text/printable';
import type { NamedKey } from '../../../record/names/clusterNames';
import { inventoryAtEnd, mayBePersistent, type InventoryKey } from '../inventory/inventory';
import { keyColumns, buildInventoryCell } from '../inventory/inventoryColumns';
import { endsBeforeListing, firstSeenUsecs } from '../../../record/names/listedKeys';
import type { EventRef } from '../../../record/recordLog';
import { formatLength } from '../../../phrases';
import type { ColumnOf } from '../../rules/tableSchemas';
import type { DurationBounds, FactValue, Where } from '../../rules/values';
import { distinct } from '../../../series';
import { findGaplessSince } from '../completeness';
import { formatKeys, type MentionedKey } from '../keyWording';
import type { RecordFacts } from '../recordFacts';
import type { FactRow, Involved, TableRows } from './factRow';

export type CurrentKeyColumn = ColumnOf<'currentKeys'>;

export function* readCurrentKeyRows(facts: RecordFacts): TableRows {
  yield* yield* listCurrentKeys(facts);
}

export function* listCurrentKeys(facts: RecordFacts): Steps<readonly CurrentKeyRow[]> {
  const { keys, at } = yield* inventoryAtEnd(facts);
  const table = { facts, gaplessSinceUsecs: findGaplessSince(facts, at), columns: keyColumns() };
  return keys.filter(mayBePersistent).map((key) => new CurrentKeyRow(table, key));
}

/** What all rows share. */
interface Table {
  readonly facts: RecordFacts;
  readonly gaplessSinceUsecs: number;
  readonly columns: ReturnType<typeof keyColumns>;
}

export class CurrentKeyRow implements FactRow<CurrentKeyColumn> {
  readonly sure = 'inferred';

  /** @param mentioned the columns that its sentence mentions */
  constructor(
    private readonly table: Table,
    private readonly key: InventoryKey,
    private readonly mentioned: readonly string[] = [],
  ) {}

  get timeUsecs(): number {
    return this.table.facts.endUsecs;
  }

  get involved(): Involved {
    return { keys: [this.key.handle] };
  }

  /** Handles are reused, so the id includes the time of the key's creation. */
  get subject(): { readonly id: string; readonly name: string } {
    return { id: `${this.key.handle} ${this.key.made}`, name: formatKeys([this.mention]) };
  }

  get mention(): MentionedKey {
    return this.table.facts.mentionKey(this.handle, this.timeUsecs);
  }

  private get handle(): ExactNumber {
    return toExactNumber(BigInt(this.key.handle));
  }

  private get listed(): NamedKey | undefined {
    return this.table.facts.record.names.key(this.handle, this.timeUsecs);
  }

  adaptTo(where: Where): CurrentKeyRow {
    return new CurrentKeyRow(this.table, this.key, Object.keys(where));
  }

  value(column: CurrentKeyColumn): FactValue {
    const { key, table } = this;
    switch (column) {
      case 'key':
        return key.handle;
      case 'age':
        return this.age;
      case 'lastExport':
        return this.sinceExport;
      case 'label':
        return key.label ?? (this.hasEmptyLabel ? '' : undefined);
      default:
        return buildInventoryCell(table.columns, column, key).value ?? undefined;
    }
  }

  private get hasEmptyLabel(): boolean {
    const { source, inconsistent = [] } = this.listed ?? {};
    return source === 'list' && !inconsistent.includes('label');
  }

  private get age(): DurationBounds {
    const { key, timeUsecs } = this;
    if (key.made !== null) return { least: timeUsecs - key.made, most: timeUsecs - key.made };
    return { least: Math.max(0, timeUsecs - this.knownSince), most: Infinity };
  }

  /**
   * For a key whose creation is not logged, the latest time at which it can have been created: the start
   * of the gap-free log before its first event.
   */
  private get knownSince(): number {
    const { facts } = this.table;
    const { record } = facts;
    const { listed } = this;
    const isOnlyListed = listed?.inLog === 'unseen' && this.key.event === undefined;
    // It may have been created after the log was saved.
    if (isOnlyListed && endsBeforeListing(record, listed.listing.time)) return Infinity;
    const entry = isOnlyListed ? undefined : record.keys.withHandleAt(this.handle, this.timeUsecs);
    const seen =
      entry === undefined ? (listed?.listing.time.at ?? Infinity) : firstSeenUsecs(entry);
    if (record.isFromStart || entry?.appeared !== undefined || facts.lacksOtherHsms(seen))
      return seen;
    // An earlier key may have had its handle.
    const entries = record.keys.withHandle(this.handle);
    if (entries.length > 0 && firstSeenUsecs(entries.at(0)) < seen) return seen;
    const gapEnd = facts.gapsBetween(-Infinity, seen).at(-1)?.to ?? facts.firstUsecs;
    return Math.min(seen, Math.max(gapEnd, facts.unread.readSinceUsecs(seen)));
  }

  /** The time since the last export. It is a range, because missing events may hide a later export. */
  private get sinceExport(): DurationBounds {
    const { key, timeUsecs, table } = this;
    const most = key.lastExport === null ? Infinity : timeUsecs - key.lastExport;
    const least = Math.min(most, Math.max(0, timeUsecs - table.gaplessSinceUsecs));
    const isGapless = key.made !== null && key.made >= table.gaplessSinceUsecs;
    return { least: isGapless ? most : least, most };
  }

  get events(): readonly EventRef[] {
    const { event, exportEvent } = this.key;
    const cited = distinct([
      event,
      this.mentioned.includes('lastExport') ? exportEvent : undefined,
    ]);
    return distinct(cited.flatMap((one) => this.table.facts.evidenceOf(one)));
  }

  get sentence(): string {
    const { key, mentioned, age } = this;
    const { columns } = this.table;
    const name = capitalised(this.subject.name);
    const least = formatLength(age.least, 'down');
    const facts = (['type', 'owner', 'extractable', 'neverExtractable'] as const)
      .filter((column) => mentioned.includes(column))
      .map((column) =>
        l10n.t(
          '{0}: {1}.',
          columns[column].title,
          buildInventoryCell(columns, column, key).text ?? '',
        ),
      );
    return [
      age.least === age.most
        ? l10n.t('{0} is {1} old.', name, least)
        : age.least > 0
          ? l10n.t('{0} is at least {1} old.', name, least)
          : l10n.t('{0} is of unknown age.', name),
      ...facts,
      ...(mentioned.includes('lastExport') ? [this.exportSentence] : []),
      ...(key.kind === null ? [l10n.t('It may be a session key.')] : []),
    ].join(' ');
  }

  private get exportSentence(): string {
    const { most } = this.sinceExport;
    const log = capitalised(this.table.facts.unread.logName);
    if (most < Infinity)
      return l10n.t('{0} shows its last export {1} ago.', log, formatLength(most, 'down'));
    return this.key.isNeverExported
      ? l10n.t('It was never exported.')
      : l10n.t('{0} shows no export of it.', log);
  }
}
