import type { AuditLinks } from '../../../cluster/clientLinks/auditLinks';
import type { ListedHsm } from '../../../log/client/links/hsmAddress';
import type { NamedClientLog, ClientTimeline } from './clientTimeline';

export interface ClientInput {
  readonly clients?: readonly NamedClientLog[] | undefined;
  /** The HSMs of the cluster with their addresses, if AWS was asked. */
  readonly hsms?: readonly ListedHsm[] | undefined;
}

/** The client logs of an explorer, and what links them to the cluster. */
export interface ExploredClients {
  readonly rows: ClientTimeline;
  readonly hsms: ClientInput['hsms'];
  /** Undefined without audit events, and until they are replayed. */
  readonly links: AuditLinks | undefined;
}
