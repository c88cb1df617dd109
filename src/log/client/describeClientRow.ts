import * as l10n from '@vscode/l10n';
import {
  advicePhrases,
  citeFact,
  hoverTitle,
  inCode,
  labelledPhrase,
  prose,
  type HoverDescription,
} from '../reference/hoverDescription';
import { responseByText } from '../reference/responses';
import { formatHex } from '../text/exactNumber';
import type { Phrase } from '../text/phrase';
import type { ClientLog } from './clientLog';
import { extractFailureText } from './describeClientFailure';
import { explainRow, maxErrorRows } from './errorRows';
import type { ClientCode, ClientLine } from './lines/clientLine';
import {
  chooseExplanation,
  codeMeaning,
  describePrinter,
  messageCodeFacts,
} from './lines/describeClientLine';

/** A longer cause follows the remedy, which it would push out of sight. */
const maxLeadingCause = 140;

/**
 * The hover and the details of a row in a client log: the error that it belongs to, or else its own message and
 * codes. The row's text is not quoted, because it is in sight beside them.
 * @param lineOf the zero-based line of a row in the document, for a link to the cause
 * @param isCrowded whether other text precedes the paragraphs, so that the remedy must come first
 */
export function describeClientRow(
  log: ClientLog,
  row: number,
  lineOf?: (row: number) => number,
  isCrowded = false,
): HoverDescription | undefined {
  const lead = row + (log.toLead[row] ?? 0);
  const { description, line, cause } = explainRow(log, lead);
  if (description === undefined) return undefined;
  const { explained, explanation } = chooseExplanation(line, cause);
  const mainCode = explanation?.kind === 'code' ? explanation.code : undefined;
  const causeRow = findMessage(log, lead, (cause ?? line).message);
  const causeLine = causeRow === undefined ? undefined : lineOf?.(causeRow);
  // The rows of a stack trace in JSON share one line of the document.
  const isHere = causeRow === row || (causeLine !== undefined && causeLine === lineOf?.(row));
  const origin =
    isHere || (lead === row && cause === undefined) ? [] : causePhrase(cause ?? line, causeLine);
  const codes = [...new Set([...explained.codes, ...line.codes])]
    .filter((code) => code !== mainCode)
    .map((code) =>
      // On another row, the meaning of the return code would only repeat the title.
      explanation === undefined || log.line(row).codes.some((own) => own.code === code.code)
        ? prose('{0}: {1}', codeName(code), prose(codeMeaning(code)))
        : prose('The call returned {0}.', codeName(code)),
    );
  const marks = messageCodeFacts(explained).map(([mark, meaning]) =>
    prose('{0}: {1}.', inCode(mark), meaning),
  );
  if (explanation === undefined) {
    const advice = description.facts.filter(([label]) => label === l10n.t('What to do'));
    return {
      title: hoverTitle(l10n.t('Unknown message')),
      paragraphs: [
        origin,
        prose(explained.codes.length > 0 ? description.sentences[0] : describePrinter(explained)),
        ...advice.map(([label, text]) => labelledPhrase(label, prose(text))),
      ],
      reference: [...codes, ...marks],
    };
  }
  const { fact } = explanation;
  const meaning = l10n.t(responseByText(fact.name)?.short ?? fact.meaning).replace(/\.$/, '');
  const advice = advicePhrases(fact);
  const isRemedyFirst = isCrowded || (fact.usualCause ?? '').length > maxLeadingCause;
  return {
    title: hoverTitle(meaning, mainCode && fact.name, mainCode && formatCode(mainCode)),
    paragraphs: [origin, ...(isRemedyFirst ? advice.toReversed() : advice)],
    ...citeFact(fact, [prose(fact.note), ...codes, ...marks]),
  };
}

/** Links to the line that gives the cause, and quotes its beginning. */
function causePhrase(cause: ClientLine, line: number | undefined): Phrase {
  const where =
    line === undefined ? l10n.t('another line') : [{ text: l10n.t('line {0}', line + 1), line }];
  return prose('The cause is on {0}: {1}', where, inCode(extractFailureText(cause)));
}

/** The nearest row with a message, from a row upwards. */
function findMessage(log: ClientLog, from: number, message: string): number | undefined {
  for (let row = from; row >= Math.max(0, from - maxErrorRows); row--)
    if (log.line(row).message === message) return row;
  return undefined;
}

/** Audit logs print the code of an HSM in decimal, and tools in hexadecimal. */
function formatCode({ set, code }: ClientCode): string | undefined {
  return set === 'hsm' && code ? `${code}, ${formatHex(code)}` : formatHex(code);
}

function codeName(code: ClientCode): Phrase {
  return inCode(code.name ?? formatCode(code) ?? '');
}
