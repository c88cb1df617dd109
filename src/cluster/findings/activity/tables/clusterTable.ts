import * as l10n from '@vscode/l10n';
import type { EventRef } from '../../../record/recordLog';
import type { HsmGap } from '../../../record/tables/hsms';
import type { ColumnOf } from '../../rules/tableSchemas';
import type { FactValue, Where } from '../../rules/values';
import { byTime } from '../../../series';
import type { RecordFacts } from '../recordFacts';
import type { FactRow, TableRows } from './factRow';

type Columns = ColumnOf<'cluster'>;

export function* readClusterRows(facts: RecordFacts): TableRows {
  if (facts.record.firstUsecs <= facts.endUsecs) yield new ClusterRow(facts);
}

class ClusterRow implements FactRow<Columns> {
  readonly sure = 'inferred';
  readonly timeUsecs: number;
  readonly involved = {};

  constructor(
    private readonly facts: RecordFacts,
    private readonly isAboutHsms = false,
  ) {
    this.timeUsecs = facts.endUsecs;
  }

  adaptTo(where: Where): ClusterRow {
    return new ClusterRow(this.facts, where.officers === undefined && where.hsms !== undefined);
  }

  value(column: Columns): FactValue {
    const { facts, timeUsecs } = this;
    if (column === 'hsms') return facts.isPart ? undefined : facts.hsmsAt(timeUsecs).length;
    return facts.showsAllUsers ? facts.countOfficers(timeUsecs) : undefined;
  }

  /** The latest changes to the number of officers. */
  get events(): readonly EventRef[] {
    const { record } = this.facts;
    const changes = record.users
      .filter(({ type }) => type === 'CN_CRYPTO_OFFICER')
      .flatMap(({ created, activated, ended }) => {
        // The last event gives the incident its id, and released versions missed an activation without `User Name`.
        const isCited = activated && record.fieldsOf(activated.event).user !== undefined;
        return [created, isCited ? activated : undefined, ended];
      })
      .filter((one) => one !== undefined)
      .filter(({ timeUsecs }) => timeUsecs <= this.timeUsecs);
    changes.sort(byTime);
    return changes.slice(-5).map(({ event }) => event);
  }

  get gaps(): readonly HsmGap[] {
    return this.facts.gapsBetween(-Infinity, this.timeUsecs);
  }

  get sentence(): string {
    if (this.isAboutHsms) {
      const { length } = this.facts.hsmsAt(this.timeUsecs);
      return length === 1
        ? l10n.t('The cluster has 1 HSM.')
        : l10n.t('The cluster has {0} HSMs.', length);
    }
    const count = this.facts.countOfficers(this.timeUsecs);
    return count === 1
      ? l10n.t('The cluster has 1 admin.')
      : l10n.t('The cluster has {0} admins.', count);
  }
}
