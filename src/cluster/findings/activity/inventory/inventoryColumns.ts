/** The columns of users and keys. `state`, the explorer, the report, assistants and rules choose from these. */
import * as l10n from '@vscode/l10n';
import { inferredLabel, formatKeyLabel } from '../../../../log/event/keyLabel';
import { termName } from '../../../../log/reference/terms';
import { capitalised, printable } from '../../../../log/text/printable';
import { formatName, formatNames, formatHsmNames } from '../../../phrases';
import type { InventoryKey, InventoryUser } from './inventory';

/** A cell as people read it. */
export interface InventoryCell {
  /** The value for sorting and for rules; null if there is none. */
  readonly value: string | number | boolean | null;
  /** Printable. Missing for what is unknown, and for a time, which each view writes in its own way. */
  readonly text?: string;
  readonly look?: 'inferred' | 'quiet' | 'warning';
  /** Explains the cell. */
  readonly why?: string;
}

export interface InventoryColumn<Row> {
  readonly title: string;
  readonly form?: 'time' | 'term';
  /** The first `schemas/state-N` that has it. JSON and CSV of `state` lack the others. */
  readonly version?: 1 | 2;
  /** Tables for people leave it out, mostly because another column covers it. */
  readonly isDetail?: boolean;
  /** Infers a cell from the log, if that says more than the row's own value. */
  infer?(row: Row): InventoryCell | undefined;
  /** Formats a value that is not self-explanatory. */
  word?(row: Row): InventoryCell | undefined;
}

/** Each key is a member of the row. Their order is that of JSON and CSV. */
export type InventoryColumns<Row> = { readonly [Key in keyof Row]?: InventoryColumn<Row> };

type InventoryRow = InventoryKey | InventoryUser;

export type UserColumn = keyof ReturnType<typeof userColumns>;
export type KeyColumn = keyof ReturnType<typeof keyColumns>;

export function userColumns() {
  return {
    name: { title: l10n.t('Name'), version: 1, word: ({ name }) => nameCell(name) },
    role: { title: l10n.t('Role'), version: 1, form: 'term', word: ({ role }) => termCell(role) },
    ...creationColumns(),
    approvedBy: { title: l10n.t('Approved by'), version: 1 },
    lastLogin: { title: l10n.t('Last login'), version: 1, form: 'time' },
    on: { title: l10n.t('Exists on'), version: 1, word: presenceCell },
    sure: { title: l10n.t('Confidence'), version: 1 },
    mfa: { title: l10n.t('MFA'), version: 2 },
    locked: { title: l10n.t('Locked'), version: 2, infer: inferLocked },
    lockedOut: { title: l10n.t('Locked out'), form: 'time', isDetail: true },
  } as const satisfies InventoryColumns<InventoryUser>;
}

export function keyColumns() {
  return {
    handle: { title: l10n.t('Handle'), version: 1 },
    kind: { title: l10n.t('Kind'), version: 1, form: 'term' },
    origin: { title: l10n.t('Origin'), version: 1, word: originCell },
    ...creationColumns(),
    on: { title: l10n.t('Stored on'), version: 1, word: presenceCell },
    sure: { title: l10n.t('Confidence'), version: 1 },
    label: { title: l10n.t('Label'), version: 2, word: labelCell },
    owner: {
      title: l10n.t('Owner'),
      version: 2,
      infer: inferOwner,
      word: ({ owner }) => nameCell(owner),
    },
    sharedWith: { title: l10n.t('Shared with'), version: 2, infer: inferSharedWith },
    type: { title: l10n.t('Type'), version: 2 },
    extractable: { title: l10n.t('Extractable'), version: 2, infer: inferExtractable },
    labelInferred: { title: l10n.t('Label inferred'), version: 2, isDetail: true },
    neverExtractable: {
      title: l10n.t('Never extractable'),
      isDetail: true,
      infer: inferNeverExtractable,
    },
    lastExport: { title: l10n.t('Last export'), form: 'time', word: lastExportCell },
    inferredOwner: { title: l10n.t('Inferred owner'), isDetail: true },
  } as const satisfies InventoryColumns<InventoryKey>;
}

function creationColumns() {
  return {
    made: {
      title: l10n.t('Created'),
      version: 1,
      form: 'time',
      word: ({ made, isCreationUnread }: InventoryRow) =>
        made === null ? absentCell(isCreationUnread) : undefined,
    },
    madeBy: {
      title: l10n.t('By'),
      version: 1,
      word: ({ madeBy, sure }: InventoryRow) => nameCell(madeBy, sure === 'inferred'),
    },
  } as const satisfies InventoryColumns<InventoryRow>;
}

/** The cell of a row in one of its columns. */
export function buildInventoryCell<Row>(
  columns: InventoryColumns<Row>,
  key: keyof Row,
  row: Row,
): InventoryCell {
  const column = columns[key];
  const custom = column?.infer?.(row) ?? column?.word?.(row);
  if (custom !== undefined) return custom;
  const value: unknown = row[key];
  if (typeof value === 'string') return plainCell(value);
  if (typeof value === 'number') return { value };
  if (typeof value === 'boolean')
    return value ? { value, text: l10n.t('Yes') } : quietCell(value, l10n.t('No'));
  if (!Array.isArray(value)) return { value: null };
  const names = value as readonly string[];
  return names[0] === undefined
    ? quietCell(null, '–')
    : { value: names[0], text: formatNames(names) };
}

function termCell(value: string | null): InventoryCell | undefined {
  return value === null ? undefined : plainCell(capitalised(termName(value)));
}

function plainCell(value: string): InventoryCell {
  return { value, text: printable(value, 64) };
}

function quietCell(value: InventoryCell['value'], text: string, why?: string): InventoryCell {
  return { value, text, look: 'quiet', ...(why !== undefined && { why }) };
}

/** More reading can mend “Not read”, but not “Not in log”. */
function absentCell(isUnread: boolean): InventoryCell {
  return isUnread
    ? quietCell(null, l10n.t('Not read'), l10n.t('It may be in the time that was not read.'))
    : quietCell(null, l10n.t('Not in log'));
}

function nameCell(name: string | null, isInferred = false): InventoryCell | undefined {
  if (name === null) return undefined;
  return { value: name, text: formatName(name), ...(isInferred && { look: 'inferred' }) };
}

function labelCell({ label: value, labelInferred }: InventoryKey): InventoryCell | undefined {
  if (value === null) return undefined;
  return { value, text: formatKeyLabel(labelInferred ? inferredLabel(value) : value) };
}

function originCell({ origin: value }: InventoryKey): InventoryCell | undefined {
  if (value === null) return undefined;
  if (value === 'generated') return quietCell(value, l10n.t('Generated'));
  return quietCell(value, value === 'imported' ? l10n.t('Imported') : l10n.t('Derived'));
}

function inferOwner({ inferredOwner }: InventoryKey): InventoryCell | undefined {
  const owner = nameCell(inferredOwner, true);
  return owner && { ...owner, why: l10n.t('The user who creates a key owns it.') };
}

function inferSharedWith(key: InventoryKey): InventoryCell | undefined {
  if (key.inferredSharedWith === null) return undefined;
  const value = key.inferredSharedWith.join(', ') || l10n.t('nobody known');
  const why = l10n.t('According to the shares in the log, which give user ids.');
  return { value, text: printable(value), look: 'inferred', why };
}

function inferExtractable(key: InventoryKey): InventoryCell | undefined {
  if (key.extractable !== null || key.lastExport === null || key.isExportUnsure) return undefined;
  return { value: true, text: l10n.t('Yes'), look: 'inferred', why: l10n.t('It was exported.') };
}

function inferNeverExtractable(key: InventoryKey): InventoryCell | undefined {
  const wasExported = key.lastExport !== null && !key.isExportUnsure;
  if (key.neverExtractable !== null || (key.extractable !== true && !wasExported)) return undefined;
  return { value: false, text: l10n.t('No'), look: 'inferred' };
}

function lastExportCell(key: InventoryKey): InventoryCell | undefined {
  const { lastExport, isExportUnsure, isNeverExported } = key;
  const why = l10n.t('An export names this key and another, and only one of them left.');
  if (isExportUnsure) return { value: lastExport, text: l10n.t('Possibly'), look: 'warning', why };
  if (lastExport !== null) return undefined;
  return isNeverExported ? quietCell(null, l10n.t('Never')) : absentCell(key.isExportUnread);
}

function inferLocked({ locked, lockedOut }: InventoryUser): InventoryCell | undefined {
  if (locked === true || lockedOut === null) return undefined;
  const why = l10n.t(
    'Five wrong passwords in a row on one HSM are assumed to lock a user. It may take six.',
  );
  return { value: true, text: l10n.t('Yes'), look: 'inferred', why };
}

/** How many HSMs hold a user or key. The log can show an absence only if it has the creation. */
function presenceCell(row: InventoryRow): InventoryCell | undefined {
  const { on, notOn, isMissing, isFullyLogged, coverage } = row;
  const total = on.length + (notOn?.length ?? 0);
  const exact = total === 1 ? l10n.t('1 HSM') : l10n.t('{0} of {1} HSMs', on.length, total);
  const least = on.length === 0 ? l10n.t('Not in log') : l10n.t('At least {0}', on.length);
  const text = isFullyLogged ? exact : least;
  if (isMissing && notOn !== null) {
    const sentences = [
      l10n.t('The log does not show it on {0}.', formatHsmNames(notOn)),
      coverage === 'full' ? l10n.t('The list has it on all HSMs.') : [],
    ];
    return { value: -1, text, look: 'warning', why: sentences.flat().join(' ') };
  }
  if (coverage === 'partial') {
    const why = l10n.t('The list gives its cluster coverage as inconsistent.');
    return { value: -1, text: l10n.t('Not on all'), look: 'warning', why };
  }
  if (on.length > 0 && isFullyLogged) return quietCell(on.length, text, formatNames(on));
  if (coverage === 'full')
    return quietCell(on.length, l10n.t('All HSMs'), l10n.t('According to the list.'));
  if (notOn !== null && total === 0) return quietCell(null, l10n.t('No HSM left'));
  if (notOn === null || on.length === 0) return { value: null };
  const seen = l10n.t('Seen on {0}. It may be on others too.', formatHsmNames(on));
  return quietCell(on.length, text, seen);
}
