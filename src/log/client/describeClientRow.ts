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
import { chooseExplanation, codeMeaning, messageCodeFacts } from './lines/describeClientLine';

/**
 * The hover of a row in a client log: the error that it belongs to, or else its own message and codes.
 * @param lineOf the zero-based line of a row in the document, for a link to the cause
 */
export function describeClientRow(
  log: ClientLog,
  row: number,
  lineOf?: (row: number) => number,
): HoverDescription | undefined {
  const lead = row + (log.toLead[row] ?? 0);
  const { description, line, cause } = explainRow(log, lead);
  if (description === undefined) return undefined;
  const { explained, explanation } = chooseExplanation(line, cause);
  const mainCode = explanation?.kind === 'code' ? explanation.code : undefined;
  const value = mainCode && explanation ? explanation.fact.name : extractFailureText(explained);
  const causeRow = findMessage(log, lead, (cause ?? line).message);
  const origin =
    causeRow === row || (lead === row && cause === undefined)
      ? []
      : causePhrase(cause ?? line, value, causeRow === undefined ? undefined : lineOf?.(causeRow));
  const codes = [...new Set([...explained.codes, ...line.codes])]
    .filter((code) => code !== mainCode)
    .map(codePhrase);
  const marks = messageCodeFacts(explained).map(([mark, meaning]) =>
    prose('{0}: {1}.', inCode(mark), meaning),
  );
  if (explanation === undefined) {
    const advice = description.facts.filter(([label]) => label === l10n.t('What to do'));
    return {
      title: hoverTitle(l10n.t('Unknown message'), value),
      paragraphs: [
        origin,
        prose(description.sentences.join(' ')),
        ...advice.map(([label, text]) => labelledPhrase(label, prose(text))),
      ],
      reference: [...codes, ...marks],
    };
  }
  const { fact } = explanation;
  const meaning = l10n.t(responseByText(fact.name)?.short ?? fact.meaning).replace(/\.$/, '');
  return {
    title: hoverTitle(meaning, value, mainCode && formatCode(mainCode)),
    paragraphs: [origin, ...advicePhrases(fact)],
    ...citeFact(fact, [prose(fact.note), ...codes, ...marks]),
  };
}

/** Links to the line that gives the cause, and quotes it unless the title does. */
function causePhrase(cause: ClientLine, titleValue: string, line: number | undefined): Phrase {
  const text = extractFailureText(cause);
  const where =
    line === undefined ? l10n.t('another line') : [{ text: l10n.t('line {0}', line + 1), line }];
  return text.endsWith(titleValue)
    ? prose('The cause is on {0}.', where)
    : prose('The cause is on {0}: {1}', where, inCode(text, 256));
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

function codePhrase(code: ClientCode): Phrase {
  return prose('{0}: {1}', inCode(code.name ?? formatCode(code) ?? ''), prose(codeMeaning(code)));
}
