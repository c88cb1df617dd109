import * as l10n from '@vscode/l10n';
import { freezeRows } from '../../log/reference/table';

/** The parts of a report that answer a requirement. JSON and CSV print these names. */
export type ReportTopic =
  | 'completeness'
  | 'users'
  | 'keys'
  | 'changes'
  | 'findings'
  | 'limits'
  | 'evidence';

export interface Control {
  readonly standard: string;
  readonly requirement: string;
  /** Our paraphrase of the requirement. */
  readonly asks: string;
  /** How much of that an audit log can show. */
  readonly shows: string;
  readonly sections: readonly ReportTopic[];
}

const pci = 'PCI DSS 4.0.1';

/** Both sentences are displayed through `l10n.t`. */
const rows: readonly Control[] = freezeRows<Control>([
  {
    standard: pci,
    requirement: '3.7.1 – 3.7.5',
    asks: 'Keys are generated, distributed, stored, changed and retired as planned',
    shows: 'When and by whom, but not a key’s strength or the plan',
    sections: ['keys', 'changes'],
  },
  {
    standard: pci,
    requirement: '3.7.6',
    asks: 'Manual operations on cleartext keys use split knowledge and dual control',
    shows: 'Imports and exports, but not whether a key was in cleartext or who was present',
    sections: ['changes', 'limits'],
  },
  {
    standard: pci,
    requirement: '8.2.1, 8.2.2',
    asks: 'Each person has an account; shared ones are exceptions',
    shows: 'The accounts and their logins, but not who knows a password',
    sections: ['users', 'findings'],
  },
  {
    standard: pci,
    requirement: '8.2.4 – 8.2.6',
    asks: 'Accounts are approved, and removed when nobody needs them',
    shows: 'Each change and each idle account, but not who approved',
    sections: ['users', 'changes', 'findings'],
  },
  {
    standard: pci,
    requirement: '10.2.1',
    asks: 'Logins, refused logins and all that administrators do are recorded',
    shows: 'Logins and management commands, but not the use of a key',
    sections: ['users', 'changes', 'evidence'],
  },
  {
    standard: pci,
    requirement: '10.2.2',
    asks: 'Each event has its user, type, time, outcome, origin and affected resource',
    shows: 'No origin. The user is often inferred, and some events name no key',
    sections: ['evidence', 'limits'],
  },
  {
    standard: pci,
    requirement: '10.3.2, 10.3.4',
    asks: 'The log is protected from changes, and a change is detected',
    shows: 'Gaps, and changes since a checkpoint that somebody else keeps',
    sections: ['completeness'],
  },
  {
    standard: pci,
    requirement: '10.4.1',
    asks: 'Security events are reviewed daily',
    shows: 'The review of this period, once the first page is signed',
    sections: ['findings'],
  },
  {
    standard: 'SOC 2',
    requirement: 'CC6.1',
    asks: 'Access to what is protected is restricted',
    shows: 'Who has access to the HSMs, but not to the network',
    sections: ['users', 'keys'],
  },
  {
    standard: 'SOC 2',
    requirement: 'CC6.2, CC6.3',
    asks: 'Access is granted and removed by decision',
    shows: 'Each change, but not the decision',
    sections: ['users', 'changes'],
  },
  {
    standard: 'CA/Browser Forum Baseline Requirements',
    requirement: '5.4.1',
    asks: 'The life of each key of the authority is recorded, including backup and recovery',
    shows: 'Creation, backup, restore, export, changes and deletion, but not signing',
    sections: ['keys', 'changes', 'evidence'],
  },
]);

/** Compliance requirements that the log fully or partly answers. */
export function listControls(): readonly Control[] {
  return rows.map((row) => ({ ...row, asks: l10n.t(row.asks), shows: l10n.t(row.shows) }));
}
