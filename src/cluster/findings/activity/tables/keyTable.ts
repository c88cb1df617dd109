import * as l10n from '@vscode/l10n';
import type { EventRef } from '../../../record/recordLog';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { Hsm } from '../../../record/tables/hsms';
import type { KeyEntry } from '../../../record/tables/keys';
import type { Change } from '../../../record/tables/presence';
import { formatNames, formatSender } from '../../../phrases';
import type { ColumnOf } from '../../rules/tableSchemas';
import { compileCondition, type FactValue, type Where } from '../../rules/values';
import { eachInSteps } from '../../../series';
import { formatKeys } from '../keyWording';
import { reconnectUsecs, type RecordFacts } from '../recordFacts';
import type { FactRow, Involved, TableRows } from './factRow';

type Columns = ColumnOf<'keys'>;

export function* readKeyRows(facts: RecordFacts, where: Where): TableRows {
  const wantsSessionKeys = compileCondition(where.kind ?? '*')('session');
  const keys = wantsSessionKeys ? facts.record.keys : facts.nonSessionKeys;
  const rows: KeyRow[] = [];
  // Newer clients copy a key to one other HSM, and the service does the rest without an event.
  const copying = { everywhere: 0, all: 0 };
  yield* eachInSteps(keys.length, (index) => {
    const key = keys.at(index);
    const { kind, created } = key;
    if (created === undefined || created.timeUsecs >= facts.toUsecs) return;
    rows.push(new KeyRow(facts, key, created, copying));
    const missing = kind === 'token' ? findHsmsWithoutKey(facts, key, created) : undefined;
    if (missing !== undefined) copying.all++;
    if (missing?.length === 0) copying.everywhere++;
  });
  yield* rows;
}

/** How many token keys reached every HSM. A missing copy means something only if most did. */
interface CopyCounts {
  readonly everywhere: number;
  readonly all: number;
}

/** The HSMs on which a new key was never seen; undefined if their logs are inconclusive. */
function findHsmsWithoutKey(
  facts: RecordFacts,
  key: KeyEntry,
  created: Change,
): readonly Hsm[] | undefined {
  const copyDeadline = created.timeUsecs + copyDelayUsecs;
  const members = facts.hsmsAt(created.timeUsecs);
  const canDecide =
    facts.canCompareHsms &&
    members.length > 1 &&
    !(key.ended !== undefined && key.ended.timeUsecs < copyDeadline);
  if (!canDecide) return undefined;
  // If only a key list says that the key is persistent, trust that list's cluster coverage too.
  const listed = key.kind === 'token' ? undefined : facts.record.names.keyOf(key);
  if (listed?.isToken === true && listed.inconsistent?.includes('cluster-coverage') !== true)
    return [];
  const { marks } = key;
  const isJoining = ({ firstUsecs, firstLoginUsecs }: Hsm): boolean => {
    if (created.timeUsecs - firstUsecs >= reconnectUsecs) return false;
    const login = facts.record.hsmLoginOf(created.event)?.login.knownUsecs ?? Infinity;
    return (
      firstUsecs > facts.firstUsecs + copyDelayUsecs && login + copyDelayUsecs < firstLoginUsecs
    );
  };
  const unseen = members.filter(
    (hsm) =>
      !marks.some((mark) => mark.hsm === hsm) &&
      !hsm.restores.some(({ atUsecs }) => atUsecs > created.timeUsecs) &&
      !isJoining(hsm),
  );
  const missing = unseen.filter(
    (hsm) =>
      facts.wroteAfter(hsm, created.timeUsecs) &&
      facts.isUnbroken(created.timeUsecs, copyDeadline, hsm),
  );
  return missing.length === 0 && unseen.length > 0 ? undefined : missing;
}

class KeyRow implements FactRow<Columns> {
  readonly sure = 'inferred';
  readonly timeUsecs: number;

  constructor(
    private readonly facts: RecordFacts,
    private readonly key: KeyEntry,
    private readonly created: Change,
    private readonly copying: CopyCounts,
  ) {
    this.timeUsecs = created.timeUsecs;
  }

  get event(): EventRef {
    return this.created.event;
  }

  get involved(): Involved {
    const { facts, key, created } = this;
    const hsms = [facts.hsmOf(created.event), ...(this.missingOn ?? [])];
    return { users: [this.by], keys: [String(key.handle)], hsms };
  }

  private get missingOn(): readonly string[] | undefined {
    return findHsmsWithoutKey(this.facts, this.key, this.created)?.map(({ name }) => name);
  }

  private get by(): string | undefined {
    return this.facts.record.senderOf(this.created.event).name;
  }

  value(column: Columns): FactValue {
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

  get events(): readonly EventRef[] {
    return this.facts.evidenceOf(this.created.event);
  }

  get sentence(): string {
    const { by, key, facts, created, missingOn: missing = [] } = this;
    const summary = l10n.t(
      '{0} created {1}.',
      formatSender(by),
      formatKeys([facts.mentionKey(key.handle, created.timeUsecs)]),
    );
    if (missing.length === 0) return summary;
    const where = facts.unread.limit(formatNames(missing), created.timeUsecs);
    return `${summary} ${l10n.t('It was not seen on {0}.', where)}`;
  }
}
