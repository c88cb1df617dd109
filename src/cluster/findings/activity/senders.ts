import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/collections/maps';
import type { ClusterRecord } from '../../record/clusterRecord';
import { logOf, rowOf, type EventRef } from '../../record/recordLog';
import { formatName } from '../../phrases';

/**
 * A user's name. Without one, a symbol that is described by a user id or a connection, and so
 * cannot be mistaken for a name. Undefined for the service, and where the log shows neither.
 */
export type Sender = string | symbol | undefined;

/**
 * Says who sent a command. A sender without a name always gets the same symbol. A name that only a copy shows is not
 * used, because one connection's deletions would then be counted apart wherever the other HSM's log ends or has a gap.
 */
export class SenderIds {
  /** Keyed by the boot of an HSM, because connection numbers restart at each. User ids use the key `undefined`. */
  private readonly unnamed = new Map<object | undefined, Map<string, symbol>>();

  constructor(private readonly record: ClusterRecord) {}

  of(event: EventRef): Sender {
    const { name } = this.record.senderAt(logOf(event), rowOf(event), false);
    const trace = name === undefined ? this.record.senderTraceOf(event) : undefined;
    if (trace === undefined) return name;
    const isId = typeof trace === 'string';
    const known = getOrAdd(this.unnamed, isId ? undefined : trace.boot, () => new Map());
    return getOrAdd(known, isId ? trace : `${trace.connection} ${trace.number}`, () =>
      Symbol(
        isId
          ? l10n.t('user id {0}', formatName(trace))
          : l10n.t('someone on connection 0x{0}', trace.connection.toString(16)),
      ),
    );
  }
}
