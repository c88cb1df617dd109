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
import { pkcs11ByName } from '../reference/pkcs11Codes';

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

/** Anything that looks like a code of PKCS #11. Random tokens have such names too. */
const codeName = /(?<![A-Za-z\d_+])CKR_[A-Z][A-Z\d_]*\b/g;
/** A vendor's own code, unless it is part of a token. */
const vendorCode = /(?<![\w+-])CKR_(?!OK\b)[A-Z]{3}[A-Z\d_]*(?![\w-])/;
const functionName = [
  'Initialize',
  'Finalize',
  String.raw`(?:Get|Set|Init|Generate)[A-Z]\w+`,
  '(?:Open|Close|CloseAll)Sessions?',
  'Log(?:in|out)',
  String.raw`(?:Create|Copy|Destroy|Find)Object\w*`,
  '(?:Encrypt|Decrypt|Digest|Sign|Verify)(?:Init|Update|Final)?',
  '(?:Wrap|Unwrap|Derive)Key',
].join('|');
const pkcs11Function = new RegExp(`C_(?:${functionName})`);
/** A call of PKCS #11 that has failed. Programs print this even after a file name and a line, as compilers do. */
const failedCall = new RegExp(
  String.raw`\b${pkcs11Function.source}(?:\(\))? (?:failed|returned)|\bpkcs11: 0x[\dA-F]+: CKR_`,
);
const hsmCode = String.raw`\bRET_(?:USER|MXN)_[A-Z]`;
const sdk3Result = String.raw`\bNode id \d+ (?:and err state|status:) *0x`;
const opensslEngine = ':(?:pkcs11 engine|libp11):';
const cliCommand = String.raw`\bcloudhsm-cli(?:\.exe"?)? (?:cluster|crypto|interactive|key|login|quorum|user)\b`;
const knownOutput = new RegExp([hsmCode, sdk3Result, opensslEngine, cliCommand].join('|'));

const clientFolder = String.raw`\/opt\/cloudhsm\/|\\CloudHSM\\`;
const clientLibrary = String.raw`\blibcloudhsm_|\bcloudhsm_(?:jce|pkcs11)\b`;
const javaPackage = String.raw`\bcom[./](?:amazonaws[./]cloudhsm|cavium)[./]|\bsecurity\.pkcs11\.`;
/** `CloudHsmLoginException`, `PyKCS11Error` */
const exceptionName = String.raw`(?:CloudH(?:sm|SM)|P(?:kcs|y?KCS)11|Cryptoki)\w{0,64}(?:Exception|Error)\b`;
/** How errors and stack frames name the client and its libraries. */
const libraryName = new RegExp([clientFolder, clientLibrary, javaPackage, exceptionName].join('|'));
const libraryFrame = /[ ./\\](?:pkcs11(?:js|interop)?|pykcs11|cryptoki|crypto11)[./\\]/i;
const productWord = wholeWord(/CloudH(?:SM|sm)(?:[A-Z][a-z]+)*|cloudhsm/);
const keyUse = String.raw`log ?in|sign(?:ing|ature)?|(?:en|de)crypt\w*|(?:un)?wrap\w*`;
const usedThing = 'keys?|keystore|sessions?|tokens?|slots?|pin|provider';
const startUp = String.raw`initiali[sz]\w+|connect\w*`;
/** These words count only right after the standard's name: `PKCS #11 error`. */
const afterStandardName = '(?<=11 )(?:error|exception|failure|call|operation|module|library)';
/** What fails when PKCS #11 is used, as opposed to built or installed. */
const operation = wholeWord(
  new RegExp([keyUse, usedThing, startUp, afterStandardName, 'load'].join('|'), 'i'),
);

/** A line of source code as a compiler quotes it. */
const quotedSource = /^\s*\d+ +\| /;
/** What a compiler prints after the name of a source file. */
const sourcePosition = [
  // GCC and Clang: `:12:5: error`
  String.raw`:\d+(?::\d+)?: (?:fatal )?(?:error|warning|note)\b`,
  // Go: `:12:5: undefined`
  String.raw`:\d+:\d+: undefined`,
  // Maven: `:[12,5]`
  String.raw`:\[\d+,\d+\]`,
  // Microsoft's compilers: `(12,5): error`
  String.raw`\([\d,]+\) ?: (?:error|warning)`,
].join('|');
const sourceMessage = String.raw`\w\.[a-z]{1,4}(?:${sourcePosition})`;
const rustError = String.raw`^error\[E\d+\]`;
const linkerError = 'undefined reference to ';
/** A message of a compiler, a linker or `configure`. */
const compilerLine = new RegExp([sourceMessage, rustError, '^configure: ', linkerError].join('|'));

/** The output of a build tool. Its errors name libraries and their files without having run them. */
const buildOutput =
  /gyp ERR!|\bsetup\.py\b|^CMake Error|\bmeson\.build\b|^make(?:\[\d+\])?: |could not compile|\bbuild fail|Could not resolve dependencies|\bRUN go build/im;

/** Whether some line proves that the output is ours. */
export function* findClientEvidence(output: readonly OutputLine[]): Steps<boolean> {
  const text = output.map((line) => line.text).join('\n');
  const isNamed =
    productName.test(text) ||
    output.some((line) => isTypedCommand(line.text) && hasName(line.text));
  // An answer of the CloudHSM CLI spans lines.
  if (responseFormat.test(text) && (isNamed || hasName(text))) return true;
  const isBuild = buildOutput.test(text);
  for (const [index, line] of output.entries()) {
    if (ownFormat.test(line.text)) return true;
    if (failedCall.test(line.text) && !quotedSource.test(line.text)) return true;
    const isOurs = isEvidence(line, isNamed) || (!isBuild && isErrorOfLibrary(line.text));
    if (isOurs && !isFromCompiler(line.text)) return true;
    if (index % linesPerStep === 0) yield;
  }
  return false;
}

function hasName(text: string): boolean {
  return standardName.test(text) || deviceName.test(text);
}

/** @param isNamed whether the text names CloudHSM, or has a command that uses an HSM */
function isEvidence({ text, isMention }: OutputLine, isNamed: boolean): boolean {
  if (knownOutput.test(text)) return true;
  const codes = text.match(codeName) ?? [];
  if (vendorCode.test(text) || codes.some((name) => name !== 'CKR_OK' && pkcs11ByName(name)))
    return !isMention;
  if (!isNamed && !hasName(text)) return false;
  if (hsmFailurePattern.test(text) || sharedFailurePattern.test(text)) return true;
  return hasName(text) && reportsError(text);
}

/** Whether a line is an error or a stack frame that names the client, or a library for PKCS #11. */
function isErrorOfLibrary(text: string): boolean {
  if (libraryFrame.test(text) && isStackFrame(text)) return true;
  if (libraryName.test(text)) return isStackFrame(text) || isErrorText(text);
  const isAboutUse = productWord.test(text) || (standardName.test(text) && operation.test(text));
  return isAboutUse && isErrorText(text);
}

function isFromCompiler(text: string): boolean {
  return (
    compilerLine.test(text) ||
    quotedSource.test(text) ||
    (/^\s/.test(text) && sourceCodeLine.test(text))
  );
}
