import * as l10n from '@vscode/l10n';
import { freezeRows } from '../../log/reference/table';

export interface LogLimitation {
  /** What an audit log cannot show. Both members are displayed through `l10n.t`. */
  readonly unknown: string;
  readonly ask: string;
}

const rows: readonly LogLimitation[] = freezeRows<LogLimitation>([
  {
    unknown: 'Whether a key signed, encrypted or decrypted anything',
    ask: 'The logs of the applications that use the key',
  },
  {
    unknown: 'From which computer or address a client came',
    ask: 'The logs of the client, and the flow logs of the network',
  },
  {
    unknown: 'Which person used an account that several know',
    ask: 'The logins of the computer on which the client ran, and the tickets of that day',
  },
  {
    unknown: 'Names, types and attributes of keys',
    ask: '“key list --verbose” in CloudHSM CLI',
  },
  {
    unknown: 'On older firmware, which key was shared and with whom',
    ask: '“key list --verbose” in CloudHSM CLI',
  },
  {
    unknown: 'How many admins have to approve, for what, and who did',
    ask: '“quorum token-sign list-quorum-values” in CloudHSM CLI',
  },
  {
    unknown: 'Users and keys that are older than the log and did nothing since',
    ask: '“user list” and “key list” in CloudHSM CLI',
  },
  {
    unknown: 'Who added an HSM to the cluster, deleted one or restored a backup',
    ask: 'AWS CloudTrail',
  },
  {
    unknown: 'Keys that the AWS service copied from one HSM to another',
    ask: '“key list --verbose”, which says how many HSMs have a key',
  },
  {
    unknown:
      'Events that were not delivered when the log was read, such as the last ones of an HSM',
    ask: 'The same report again, later',
  },
]);

export function listLimitations(): readonly LogLimitation[] {
  return rows.map(({ unknown, ask }) => ({ unknown: l10n.t(unknown), ask: l10n.t(ask) }));
}
