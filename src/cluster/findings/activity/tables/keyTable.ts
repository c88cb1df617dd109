import * as l10n from '@vscode/l10n';
import type { Place } from '../../../record/recordLog';
import { copyDelay } from '../../../record/tables/copies';
import type { Hsm } from '../../../record/tables/hsms';
import type { KeyLife } from '../../../record/tables/keys';
import type { Change } from '../../../record/tables/presence';
import { formatNames, formatSender } from '../../phrases';
import type { ColumnOf } from '../../rules/tableSchemas';
import { testOf, type Value, type Where } from '../../rules/values';
import { eachInSteps } from '../../series';
import { formatKeys } from '../keyWords';
import { reconnectTime, type RecordFacts } from '../recordFacts';
import type { FactRow, Involved, TableRows } from './factRow';

type Columns = ColumnOf<'keys'>;

export function* keyRows(facts: RecordFacts, where: Where): TableRows {
  const wantsSessionKeys = testOf(where.kind ?? '*')('session');
  const keys = wantsSessionKeys ? facts.record.keys : facts.lastingKeys;
  const rows: KeyRow[] = [];
  // Newer clients copy a key to one other HSM, and the service does the rest without an event.
  const copying = { everywhere: 0, all: 0 };
  yield* eachInSteps(keys.length, (index) => {
    const key = keys.at(index);
    const { kind, made } = key;
    if (made === undefined || made.time >= facts.to) return;
    rows.push(new KeyRow(facts, key, made, copying));
    const missing = kind === 'token' ? missingOn(facts, key, made) : undefined;
    if (missing !== undefined) copying.all++;
    if (missing?.length === 0) copying.everywhere++;
  });
  yield* rows;
}

/** How many token keys reached every HSM. A missing copy means something only if most did. */
interface Copying {
  readonly everywhere: number;
  readonly all: number;
}

/** The HSMs on which a new key was never seen; undefined if their logs are inconclusive. */
function missingOn(facts: RecordFacts, key: KeyLife, made: Change): readonly Hsm[] | undefined {
  const done = made.time + copyDelay;
  const members = facts.membersAt(made.time);
  const canTell =
    facts.canCompareHsms &&
    members.length > 1 &&
    !(key.ended !== undefined && key.ended.time < done);
  if (!canTell) return undefined;
  // Only a listing shows that this key is persistent, and it also shows whether every HSM has it.
  const listed = key.kind === 'token' ? undefined : facts.record.names.keyOf(key);
  if (listed?.isToken === true && listed.inconsistent?.includes('cluster-coverage') !== true)
    return [];
  const { marks } = key;
  const isJoining = ({ first, firstLogin }: Hsm): boolean => {
    if (made.time - first >= reconnectTime) return false;
    const login = facts.record.hsmLoginOf(made.event)?.login.known ?? Infinity;
    return first > facts.first + copyDelay && login + copyDelay < firstLogin;
  };
  const unseen = members.filter(
    (hsm) =>
      !marks.some((mark) => mark.hsm === hsm) &&
      !hsm.restores.some(({ at }) => at > made.time) &&
      !isJoining(hsm),
  );
  const missing = unseen.filter(
    (hsm) =>
      facts.wroteAfter(hsm, made.time) && facts.gapsBetween(made.time, done, hsm.name).length === 0,
  );
  return missing.length === 0 && unseen.length > 0 ? undefined : missing;
}

class KeyRow implements FactRow<Columns> {
  readonly sure = 'inferred';
  readonly time: number;

  constructor(
    private readonly facts: RecordFacts,
    private readonly key: KeyLife,
    private readonly made: Change,
    private readonly copying: Copying,
  ) {
    this.time = made.time;
  }

  get event(): Place {
    return this.made.event;
  }

  get involved(): Involved {
    const { facts, key, made } = this;
    const hsms = [facts.hsmOf(made.event), ...(this.missingOn ?? [])];
    return { users: [this.by], keys: [String(key.handle)], hsms };
  }

  private get missingOn(): readonly string[] | undefined {
    return missingOn(this.facts, this.key, this.made)?.map(({ name }) => name);
  }

  private get by(): string | undefined {
    return this.facts.record.actor(this.made.event).name;
  }

  value(column: Columns): Value {
    const { key, facts } = this;
    switch (column) {
      case 'key':
        return String(key.handle);
      case 'kind':
        return facts.record.names.kindOf(key);
      case 'origin':
        return key.origin;
      case 'by':
        return this.by;
      case 'missingOn':
        return this.copying.everywhere * 2 > this.copying.all ? this.missingOn?.length : undefined;
    }
  }

  get events(): readonly Place[] {
    return this.facts.evidenceOf(this.made.event);
  }

  get sentence(): string {
    const { by, key, facts, made, missingOn: missing = [] } = this;
    const summary = l10n.t(
      '{0} created {1}.',
      formatSender(by),
      formatKeys([facts.labelled(key.handle, made.time)]),
    );
    if (missing.length === 0) return summary;
    return `${summary} ${l10n.t('It was not seen on {0}.', formatNames(missing))}`;
  }
}
