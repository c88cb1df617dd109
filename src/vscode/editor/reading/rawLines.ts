import type * as vscode from 'vscode';
import { blankHead, isAffixedText } from '../../../answers/input/affixedDocument';
import { getOrAdd } from '../../../log/collections/maps';
import {
  type ChangedForm,
  detectChangedForm,
  detectChangedLog,
} from '../../../log/containers/changedForm';
import { headLength } from '../../../log/containers/containers';
import { findLabelInLine } from '../../../log/containers/lines/repeatedPrefix';
import { escapedEvent } from '../../../log/containers/records/escapedEvents';
import { knownLabel } from '../../../log/syntax/fieldLine';
import type { AuditLog } from '../../../log/table/auditLog';
import { readHead } from './documentText';

const escapedTime = new RegExp(`^${escapedEvent}`);

/** Cached per document version, because detecting a container takes much longer than a hover. */
const detected = new WeakMap<vscode.TextDocument, DocumentForm>();

interface DocumentForm {
  readonly version: number;
  readonly isAffixed: boolean;
  /** What remains changed without the affixes. */
  readonly form: ChangedForm | undefined;
}

/**
 * Whether a line is unmodified audit log text, which the index and the grammar can read. A document in our
 * language may also have lines that a tool has prefixed or escaped.
 */
export function isRawAt(document: vscode.TextDocument, position: vscode.Position): boolean {
  if (hasChangedLines(document)) return false;
  const { text } = document.lineAt(position);
  const at = findLabelInLine(text)?.at;
  if (at === undefined) return true;
  if (escapedTime.test(text.slice(at))) return false;
  if (hasAffixedEvents(document)) return true;
  // An unknown label may end in a known one.
  return knownLabel(text, 0) !== undefined || /^[a-z\s]+$/i.test(text.slice(0, at));
}

const readInPlace = new WeakMap<AuditLog, boolean>();

/** Whether the index has a document's events as the HSM wrote them, so that they can be listed and counted. */
export function isReadInPlace(log: AuditLog): boolean {
  return getOrAdd(readInPlace, log, () => detectChangedLog(log) === undefined);
}

/** Whether even a single event cannot be read in place. The AWS CLI only adds columns before and after it. */
export function hasChangedLines(document: vscode.TextDocument): boolean {
  const { form } = formOf(document);
  return form !== undefined && form !== 'columns';
}

export function hasAffixedEvents(document: vscode.TextDocument): boolean {
  return formOf(document).isAffixed;
}

function formOf(document: vscode.TextDocument): DocumentForm {
  let known = detected.get(document);
  if (known?.version !== document.version) {
    const head = readHead(document, headLength);
    const form = detectChangedForm(blankHead(head));
    known = { version: document.version, isAffixed: isAffixedText(head), form };
    detected.set(document, known);
  }
  return known;
}
