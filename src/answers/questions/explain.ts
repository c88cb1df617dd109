import * as l10n from '@vscode/l10n';
import { describeCheck } from '../../cluster/check/checks';
import { describeEditorRemark } from '../../cluster/check/editorRemarks';
import {
  describeAuditName,
  explainOpcode,
  explainUnknownOpcode,
} from '../../cluster/describe/describeAuditName';
import { describeRule } from '../../cluster/findings/rules/ruleWording';
import { ClientFailures } from '../../log/client/clientFailures';
import { clientOutcome } from '../../log/client/lineRoles';
import {
  describeClientFailure,
  failureFact,
  failureHeadline,
  otherErrorsSentence,
  type IsoFormatter,
} from '../../log/client/describeClientFailure';
import type { ClientPiece } from '../../log/client/indexing/clientPiece';
import { ClientReader } from '../../log/client/indexing/clientReader';
import { LogOrder, type OrderDoubt } from '../../log/client/indexing/logOrder';
import { atOnce } from '../../log/collections/slices';
import type { ClientCode, ClientLine } from '../../log/client/lines/clientLine';
import {
  describeClientLine,
  describeClientMessage,
  describeCodeAlone,
  describeMessageCode,
  explanationOf,
} from '../../log/client/lines/describeClientLine';
import { findMessageByName } from '../../log/client/reference/messages';
import { pkcs11ByCode, pkcs11ByName } from '../../log/client/reference/pkcs11Codes';
import { normaliseOpcode } from '../../log/search/opcodeInput';
import type { Description } from '../../log/reference/description';
import { opcodeByName, opcodeByStem } from '../../log/reference/opcodes';
import { responseByCode, responses } from '../../log/reference/responses';

/** What codes or a text mean. All text is plain, untrusted and without passwords. */
export interface Explanations {
  /** Includes failures that no source explains; their description says so. */
  readonly descriptions: readonly Description[];
  /** For the first descriptions, which are of failures: the sentence that says what each means, if that is known. */
  readonly headlines?: readonly (string | undefined)[];
  /** Whether at least one description explains something. */
  readonly isExplained: boolean;
  /** The words that look like a code but are not a known one. */
  readonly unknownCodes: readonly string[];
  /** How to tell the meanings of a number apart, if it has several, or what was only counted. */
  readonly note?: string | undefined;
  readonly orderDoubt?: OrderDoubt | undefined;
}

/**
 * Explains codes or the ids of rules and checks, or else the words as one text of one or more lines.
 * @param iso chooses the time zone; by default, times are as printed
 */
export async function explainArguments(
  words: readonly string[],
  iso?: IsoFormatter,
): Promise<Explanations> {
  if (words.length > 0 && words.every(isCode)) return explainCodes(words);
  const rules = words.flatMap(
    (word) => describeRule(word) ?? describeCheck(word) ?? describeEditorRemark(word) ?? [],
  );
  if (rules.length > 0 && rules.length === words.length)
    return { descriptions: rules, isExplained: true, unknownCodes: [] };
  const text = words.join(' ');
  const reader = new ClientReader(text);
  return explainLog([reader.read(new TextEncoder().encode(text)), reader.end()], iso);
}

/**
 * Explains each failure in a log once or, if there are none, everything that it recognises.
 * @throws what reading the pieces throws
 */
export async function explainLog(
  pieces: AsyncIterable<ClientPiece> | Iterable<ClientPiece>,
  iso?: IsoFormatter,
): Promise<Explanations> {
  const text = new ExplainedText();
  const order = new LogOrder((piece) => text.add(piece));
  for await (const piece of pieces) order.add(piece, undefined);
  atOnce(order.end());
  return { ...text.explanations(iso), orderDoubt: order.findDoubt(text.failures.all) };
}

/** The maximum number of descriptions kept for lines that are not failures. */
const maxOthers = 1000;
const maxPhraseLength = 256;

class ExplainedText {
  readonly failures = new ClientFailures();
  /** All errors. They are shown if none names the HSM, since the user asked about this text. */
  private readonly errors = new ClientFailures(true);
  /** By title: the opcodes and responses of audit events, and what other harmless lines mean. */
  private readonly audit = new Map<string, Description>();
  private readonly others = new Map<string, Description>();
  private readonly unknownOpcodes = new Map<string, Description>();
  private isOtherExplained = false;
  /** The sample lines already described. One stands for all lines of its pattern. */
  private readonly seen = new WeakSet<ClientLine>();
  /** The beginning of the text, which may be all of it: a code with a few words around it. */
  private phrase = '';

  add(piece: ClientPiece): void {
    this.failures.addPiece(piece);
    if (this.failures.isEmpty) this.errors.addPiece(piece);
    for (let row = 0; row < piece.length && this.phrase.length < maxPhraseLength; row++)
      this.phrase += `${piece.text(row).slice(0, maxPhraseLength)}\n`;
    for (const line of piece.samples) {
      if (this.seen.has(line)) continue;
      if (line.isSample === true) this.seen.add(line);
      this.addLine(line);
    }
  }

  private addLine(line: ClientLine): void {
    const { audit, others } = this;
    const isFailed = clientOutcome(line) === 'failure';
    const opcodes = isFailed ? [] : (line.message.match(/\bCN_\w+\b(?<!_CMD)/g) ?? []);
    const target = line.kind === 'other' ? audit : others;
    for (const one of opcodes.flatMap((word) => describeCode(word))) target.set(one.title, one);
    const unknown = explainUnknownOpcode(line.message);
    if (unknown !== undefined && this.unknownOpcodes.size < maxOthers)
      this.unknownOpcodes.set(unknown.title, unknown);
    const description = isFailed || others.size >= maxOthers ? undefined : describeClientLine(line);
    if (description !== undefined) {
      const isResponse = /^\s*Response\s*:/.test(line.message) && audit.size < maxOthers;
      (isResponse ? audit : others).set(description.title, description);
    }
    this.isOtherExplained ||= !isFailed && explanationOf(line) !== undefined;
  }

  explanations(iso: IsoFormatter | undefined): Explanations {
    const { all, otherErrors } = this.failures;
    const failures = all.length > 0 || this.audit.size > 0 ? all : this.errors.all;
    const isExplained = failures.some((failure) => failureFact(failure) !== undefined);
    const code = extractCode(this.phrase);
    // “HSM Error: 0xb3” reads as a failure, but asks for a code.
    if (isCode(code)) return explainCodes([code], codeSetNamedBy(this.phrase));
    const failed = failures.map((failure) => describeClientFailure(failure, iso));
    const reported = new Set(failed.flatMap(({ sentences }) => sentences));
    const audit = [...this.audit.values()].filter(({ title }) => !reported.has(title));
    const rest = [...audit, ...(failed.length > 0 ? [] : this.others.values())];
    const hasOpcode = /\bCN_\w+/;
    return {
      descriptions: [...failed, ...this.unknownOpcodes.values(), ...rest],
      headlines: failures.map(failureHeadline),
      isExplained:
        failed.length > 0
          ? isExplained
          : this.isOtherExplained || rest.some(({ title }) => hasOpcode.test(title)),
      unknownCodes: [],
      note: all.length > 0 && otherErrors > 0 ? otherErrorsSentence(otherErrors) : undefined,
    };
  }
}

function explainCodes(words: readonly string[], set?: ClientCode['set']): Explanations {
  const known = words.map((word) => describeCode(word, set));
  const note = l10n.t(
    'The meaning depends on where the number appears. A PKCS #11 code follows “returning” or a CKR_ name; an HSM code follows “Response”, “Internal error code” or “Cfm… returned”; an opcode follows its name.',
  );
  const unknownCodes = words.filter((_, index) => known[index]?.length === 0);
  return {
    descriptions: [
      ...known.flat(),
      ...unknownCodes.flatMap((word) => explainUnknownOpcode(word) ?? []),
    ],
    isExplained: known.some(({ length }) => length > 0),
    unknownCodes,
    note: known.some(({ length }) => length > 1) ? note : undefined,
  };
}

const printedNumber = /^(?:0x[\da-f]{1,16}|\d{1,20})$/i;
const printedName = /^(?:CKR|RET|ERR|CN)_\w+$/i;

const introduction =
  /^(?:(?:the|HSM|CLUSTER|PKCS ?#?11|error|return(?:ed)?|response|status|code)[\s:=]+)+/i;

/** A phrase without the words and punctuation around its code: `error 0xb3`, `BP000:`. */
function extractCode(phrase: string): string {
  return phrase.trim().replace(introduction, '').replace(/[.:]$/, '');
}

/** The set of codes that a phrase names, as in `PKCS #11 error 5`. */
function codeSetNamedBy(phrase: string): ClientCode['set'] | undefined {
  if (/^\s*PKCS/i.test(phrase)) return 'pkcs11';
  return /^\s*(?:HSM|response)/i.test(phrase) ? 'hsm' : undefined;
}

/** Whether a word looks like a code or is a known one. */
function isCode(word: string): boolean {
  if (word.length > maxPhraseLength) return false;
  return printedNumber.test(word) || printedName.test(word) || describeCode(word).length > 0;
}

/**
 * Every meaning of a code: as a PKCS #11 return value, an HSM response, an opcode, a message code
 * and a connection error of KMS.
 * @param set if this list has the code, the other meanings are left out
 */
function describeCode(word: string, set?: ClientCode['set']): readonly Description[] {
  const number = printedNumber.test(word) ? BigInt(word) : undefined;
  const name = word.toUpperCase();
  const facts = {
    pkcs11: number === undefined ? pkcs11ByName(name) : pkcs11ByCode(number),
    hsm:
      number === undefined
        ? responses.find((one) => one.name.toUpperCase() === name)
        : responseByCode(number),
  };
  const describeIn = (set: ClientCode['set']): Description | undefined => {
    const fact = facts[set];
    const code = fact?.code === undefined ? undefined : Number(fact.code);
    return fact && describeCodeAlone({ set, name: fact.name, code });
  };
  const named = set && describeIn(set);
  if (named !== undefined) return [named];
  const opcode = opcodeByName(normaliseOpcode(word));
  const relative = /^\w+…?$/.test(name) ? opcodeByStem(name) : undefined;
  const message = findMessageByName(name);
  const meanings = [
    describeIn('pkcs11'),
    describeIn('hsm'),
    opcode ? explainOpcode(opcode) : relative && explainOpcode(relative, name),
    describeMessageCode(name),
    message && describeClientMessage(message),
  ].filter((one) => one !== undefined);
  return meanings.length > 0 ? meanings : [describeAuditName(word) ?? []].flat();
}
