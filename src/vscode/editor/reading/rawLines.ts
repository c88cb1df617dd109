import type * as vscode from 'vscode';
import { headLength, detectWrappingContainer } from '../../../log/containers/containers';
import { findLabelInLine } from '../../../log/containers/lines/repeatedPrefix';
import { escapedEvent } from '../../../log/containers/records/escapedEvents';
import { knownLabel } from '../../../log/syntax/fieldLine';
import { rangeBetween } from '../../platform/openTexts';

const escapedTime = new RegExp(`^${escapedEvent}`);

/** Cached per document version, because detecting a container takes much longer than a hover. */
const detected = new WeakMap<vscode.TextDocument, { version: number; isWrapped: boolean }>();

/**
 * Whether a line is unmodified audit log text, which the index and the grammar can read. A document in our
 * language may also have lines that a tool has prefixed or escaped.
 */
export function isRawAt(document: vscode.TextDocument, position: vscode.Position): boolean {
  if (isWrapped(document)) return false;
  const { text } = document.lineAt(position);
  const at = findLabelInLine(text)?.at;
  if (at === undefined) return true;
  if (escapedTime.test(text.slice(at))) return false;
  // An unknown label may end in a known one.
  return knownLabel(text, 0) !== undefined || /^[a-z\s]+$/i.test(text.slice(0, at));
}

/** Whether a document holds its events in a table or in JSON, which the index does not read. */
export function isWrapped(document: vscode.TextDocument): boolean {
  let known = detected.get(document);
  if (known?.version !== document.version) {
    const container = detectWrappingContainer(
      document.getText(rangeBetween(document, 0, headLength)),
    );
    // The AWS CLI only adds columns before and after an event.
    const changesLines = container !== undefined && container.name !== 'aws-cli-text';
    known = { version: document.version, isWrapped: changesLines };
    detected.set(document, known);
  }
  return known.isWrapped;
}
