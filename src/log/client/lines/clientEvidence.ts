/**
 * Looks for proof that output comes from a CloudHSM client or a user of PKCS #11: a known line format, error code or
 * wording. A name alone proves nothing, because builds, request ids and state machines have `pkcs11` or `HSM` too.
 */
import type { Steps } from '../../collections/slices';
import { sourceCodeLine } from '../../text/writtenLines';
import { hsmFailurePattern, sharedFailurePattern } from '../reference/messages';
import { reportsError } from './clientCodes';
import { isErrorText, isStackFrame, isTypedCommand } from './errorForms';
import { ownFormat, responseFormat } from './looksLikeClientLog';

export interface OutputLine {
  readonly text: string;
  /** Whether a PKCS #11 code in it is only mentioned, as in a list of codes. */
  readonly isMention: boolean;
}

const linesPerStep = 200;

/** Matches a word, but not the same letters inside an identifier, a path or Base64. */
function wholeWord({ source, flags }: RegExp): RegExp {
  return new RegExp(String.raw`(?<![\w+/\\@-]|\w\.)(?:${source})(?![\w+/\\=@-]|\.\w)`, flags);
}

/** Our names, and a token's URI. With one of them anywhere, a known wording needs no name of its own. */
const productName = /cloudhsm|\b(?:lib)?cavium|\bkmsuser|CustomKeyStore|\bpkcs11:[a-z-]+=/i;
const standardName = wholeWord(/pkcs ?#?11|pkcs11-tool|p11tool|cryptoki|crypto11|libp11/i);
/** Other things are called HSM too, so this counts only beside a known wording or code. */
const deviceName = wholeWord(/(?:HSM|[Hh]sm)(?:s|1|(?:[A-Z][a-z]+)*)|(?:Sun)?PKCS11(?:[_-]\w+)?/);

const pkcs11Code = /(?<![A-Za-z\d_+])CKR_(?!OK\b)[A-Z]{3}[A-Z\d_]*\b/;
/** The HSM's codes, calls of PKCS #11, OpenSSL's engine, and commands of the CloudHSM CLI. */
const knownOutput =
  /\bRET_(?:USER|MXN)_[A-Z]|\bC_[A-Z][a-z]\w+(?:\(\))? (?:failed|returned)|\bNode id \d+ (?:and err state|status:) *0x|:(?:pkcs11 engine|libp11):|\bcloudhsm-cli(?:\.exe"?)? (?:cluster|crypto|interactive|key|login|quorum|user)\b/;

/** The client's files, and the packages and exceptions of its libraries, as errors and stack frames name them. */
const libraryName =
  /\/opt\/cloudhsm\/|\\CloudHSM\\|\blibcloudhsm_|\bcom[./](?:amazonaws[./]cloudhsm|cavium)[./]|\bsecurity\.pkcs11\.|(?:CloudH(?:sm|SM)|P(?:kcs|y?KCS)11|Cryptoki)\w{0,64}(?:Exception|Error)\b/;
const libraryFrame = /[ ./\\](?:pkcs11(?:js|interop)?|pykcs11|cryptoki|crypto11)[./\\]/i;
const productWord = wholeWord(/CloudH(?:SM|sm)(?:[A-Z][a-z]+)*/);
/** What fails when PKCS #11 is used, as opposed to built or installed. */
const operation = wholeWord(
  /log ?in|sign(?:ing|ature)?|(?:en|de)crypt\w*|(?:un)?wrap\w*|keys?|keystore|sessions?|tokens?|slots?|pin|provider|initiali[sz]\w+|connect\w*|(?<=11 )(?:error|exception|failure|call|operation|module|library)|load/i,
);

/** A message of a compiler, a linker or `configure`, or the line of source code that it quotes. */
const compilerLine =
  /\w\.[a-z]{1,4}(?::\d+(?::\d+)?: (?:fatal )?(?:error|warning|note)\b|:\d+:\d+: undefined|:\[\d+,\d+\]|\([\d,]+\) ?: (?:error|warning))|^\s*\d* +\| |^error\[E\d+\]|^configure: |undefined reference to /;

/** Whether some line proves that the output is ours. */
export function* findClientEvidence(output: readonly OutputLine[]): Steps<boolean> {
  const text = output.map((line) => line.text).join('\n');
  const isNamed =
    productName.test(text) ||
    output.some((line) => isTypedCommand(line.text) && hasName(line.text));
  // An answer of the CloudHSM CLI spans lines.
  if (responseFormat.test(text) && (isNamed || hasName(text))) return true;
  for (const [index, line] of output.entries()) {
    if (isEvidence(line, isNamed) && !isFromCompiler(line.text)) return true;
    if (index % linesPerStep === 0) yield;
  }
  return false;
}

function hasName(text: string): boolean {
  return standardName.test(text) || deviceName.test(text);
}

/** @param isNamed whether the text names CloudHSM, or has a command that uses an HSM */
function isEvidence({ text, isMention }: OutputLine, isNamed: boolean): boolean {
  if (ownFormat.test(text) || knownOutput.test(text)) return true;
  if (pkcs11Code.test(text)) return !isMention;
  if (isNamed || hasName(text)) {
    if (hsmFailurePattern.test(text) || sharedFailurePattern.test(text)) return true;
    if (hasName(text) && reportsError(text)) return true;
  }
  if (libraryFrame.test(text) && isStackFrame(text)) return true;
  if (libraryName.test(text)) return isStackFrame(text) || isErrorText(text);
  const isAboutUse = productWord.test(text) || (standardName.test(text) && operation.test(text));
  return isAboutUse && isErrorText(text);
}

function isFromCompiler(text: string): boolean {
  return compilerLine.test(text) || (/^\s/.test(text) && sourceCodeLine.test(text));
}
