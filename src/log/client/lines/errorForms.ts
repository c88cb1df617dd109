/** Recognises an error by its form, whatever its wording, and whether it is about the HSM. Tables only explain it. */
import { memoizeByLine, type ClientLine } from './clientLine';
import { stripHeaderTime, hasOwnTime } from './headerTime';

/**
 * An error is `logged` with a level, begins an `exception`, or is `printed` without a level, as tools do. A `frame` or
 * another `indented` line may continue the error above it. A heading announces a `traceback` or a `caution`.
 */
export type ErrorForm =
  | 'logged'
  | 'exception'
  | 'printed'
  | 'frame'
  | 'indented'
  | 'traceback'
  | 'caution';

/** The shape of an ordinary line, which decides whether it continues the error above it. */
export type LineShape = 'frame' | 'indented' | 'command' | 'logged' | 'text';

const errorWords = [
  ...['error', 'fatal', 'panic', 'fail', 'exception', 'unable', 'cannot', "can't", 'could not'],
  ...["couldn't", 'invalid', 'corrupt', 'denied', 'refused', 'no such', 'not found'],
  ...['segfault', 'segmentation fault', 'unrecognized'],
];
const hsmWords = ['cryptoki', 'cryptotoken', 'crypto11', 'libp11', 'cavium', '_mgmt_util'];

/** A line without any of these, in any case, has no form. */
export const formClues = [
  ...['erro', 'err]', 'ftl]', 'severe', 'crit', 'emerg', 'kcs', 'p11', 'hsm'],
  ...['traceback ', 'warning:', 'caution'],
  ...errorWords,
  ...hsmWords,
];
const clue = new RegExp(formClues.join('|').replaceAll(']', '\\]'), 'i');

/** PKCS #11, the provider, the SDK or an HSM; not another PKCS, a log stream or group, or “healthsmith”. */
const hsmName = new RegExp(
  String.raw`kcs[ _#-]{0,2}11|(?<![a-z\d])p11(?!\d)|${hsmWords.join('|')}|(?<!\/aws\/cloud)hsm(?!ith|-[a-z\d]{11}\b)`,
  'gi',
);
/** A desktop has PKCS #11 for its keyring, its trusted certificates and smart cards. */
const desktopName =
  /gnome(?:-|\\x2d)keyring|(?:keyring[\w-]{0,16}|p11-kit)\/pkcs11|p11-kit-(?:trust|server|client)|gsd-smartcard|p11_child|[+-]P11KIT/;
/** These count only in an error of a client log. */
const weakName = /\b(?:C_[A-Z][a-z]|CK[AKMO]_[A-Z]|(?:[Tt]oken|SDK)\b)|security\.ProviderException/;
/** A line without any of these, in any case, has neither kind of name. */
export const nameClues = [
  ...['kcs', 'p11', 'hsm', ...hsmWords, 'token', 'sdk', 'cka_', 'ckk_', 'ckm_', 'cko_'],
  ...Array.from('abcdefghijklmnopqrstuvwxyz', (letter) => `c_${letter}`),
];
/** Web applications have tokens and SDKs of their own. */
const webWords =
  /jwt|[cx]srf|oauth|oidc|bearer|(?:api|auth|access|refresh|security|unexpected).token|expired|aws.?sdk/i;

/** The frames that begin at the start of a word. */
const frameAtWord = [
  // Java, .NET and Node.js: `at com.example.Signer.sign(`, `at /app/sign.js:9:5`
  String.raw`at (?:new |async )?[^\s(]{1,256}(?:\.[^\s(]{1,128} ?\(|:\d+:\d+$)`,
  // Python, whose quotes CSV doubles: `File "app.py", line 9`
  String.raw`File ""?[^"]{1,256}""?, line \d`,
  // Ruby: `from app.rb:9:in `
  String.raw`from \S{1,256}:\d+:in `,
  // A library in a crashed JVM: `[libcloudhsm_jce.so+0x`
  String.raw`\[\S{1,256}\.(?:so|dll)\+0x`,
].join('|');
/** A line of a stack trace. */
const frame = new RegExp(
  [
    String.raw`(?<!\S)(?:${frameAtWord})`,
    // Go: `main.go:9 +0x`
    String.raw`\S\.go:\d+ \+0x`,
    // The source line that a trace quotes
    String.raw`^\s+(?:raise|throw) `,
    '--- End of inner exc',
    String.raw`\.\.\. \d+ (?:more|common frames omitted)$`,
  ].join('|'),
);
const exception =
  /(?:Exception|\wError)(?:: (?!(?:0x)?0+\s*$)|'?\s*$)|\.(?:exceptions|errors)\.\w+(?::|\s*$)|\w\.error: |`Err` value: /;
/** An exception with its package name counts at any level, because servers log standard output as INFO. */
const javaException = /[a-z]\.[A-Z]\w{0,128}(?:Exception|Error)(?::|\s*$)/;
/** A level in lower case counts only after `[`, `[ssl:`, `level=` or a tab, or as .NET's `crit: `. */
const beforeLowerCaseLevel = String.raw`(?:\[(?:\w+:)?|\b(?:level|severity)"?[=:] ?"?|\t|^(?=crit: ))`;
/** A level in a line of text. Each alternative captures it in a group. */
const level = new RegExp(
  [
    String.raw`\b(TRACE|DEBUG?|INFO|NOTICE|WARN(?:ING)?|ERROR?|FATAL|SEVERE|CRIT(?:ICAL)?|PANIC)\b`,
    `${beforeLowerCaseLevel}(trace|debug|info|notice|warn|error|fatal|crit|emerg|panic)`,
    // Serilog: `[12:00:00 ERR]`
    String.raw`[ [](VRB|DBG|INF|WRN|ERR|FTL)\]`,
    // klog and glog: `E0302 `
    String.raw`^([IWEF])\d{4} `,
    // pino and Bunyan: `"level":50`
    String.raw`"level": ?([1-6]0)\b`,
  ].join('|'),
);
/** The levels that mean an error, including the numeric ones of pino and Bunyan. */
const errorLevel = /^(?:E|F(?!INE)|SEV|CRI|D?PAN|ALERT|[56]0$)/i;
/** Suffixes that make an error word harmless: a heading such as “error count”, or a value such as `=0`. */
const counter = String.raw`(?: (?:status|state|codes?|counts?|counter|attempts|logins))`;
const nothing = String.raw`"?\s*[=:] *(?:0(?![.:]\d)|0x0+|null|nil|none|false|"")\b`;
const errorWord = String.raw`(?:${errorWords.join('|')})(?:k?ed|s|ure|ion)?(?![\w/-]|\.\w|${counter}?${nothing}|(?<!invalid)${counter}:?\s*$)`;
const anyWord = new RegExp(String.raw`(?<![\w./-]|\b(?:no|0|without) )${errorWord}`, 'i');
/** An error word as tools print it: at the start, next to a colon, or in a chain of reasons. Prose has it anywhere. */
const toolWord = new RegExp(
  String.raw`(?:^\s*|: |"(?:msg|error)": ?")${errorWord}|\b${errorWord}(?::|(?: [a-z]+){1,4}: \S+: )`,
  'i',
);
const lastError = new RegExp(String.raw`\n(?:[a-z][\w.-]{0,32}: )?${errorWord}(?:[: ].*)?$`, 'i');
/** These words are so common that they mean an error only in a line that names the HSM. */
const weakTrouble =
  /\bnot (?:supported|available|present)|\bun(?:supported|available)|\btimed out|\bErr\b|^warning:/i;

/** What a Unix shell prints before its $ or #. */
const promptText = [
  // `[ec2-user@host ~]`
  String.raw`\[[^\]\s]{1,64}@[^\]]{1,128}\]`,
  // `ubuntu@host:~/app`
  String.raw`[\w.-]{1,64}@[\w.-]{1,64}:\S{0,128}`,
  // `bash-5.2`
  String.raw`(?:ba)?sh-[\d.]{1,8}`,
].join('|');
const unixPrompt = String.raw`^(?:\$|(?:${promptText}) ?[$#]) `;
const windowsPrompt = String.raw`^(?:PS )?[A-Z]:\\[^>]{0,200}>`;
const toolPrompt = String.raw`^\s*(?:aws-cloudhsm ?>|Command: )`;
/** A line that is typed at the prompt of a shell or of one of AWS's tools. */
const command = new RegExp([unixPrompt, windowsPrompt, toolPrompt].join('|'));
const question = /[([]y(?:es)?\/no?[)\]]/i;
/** Text in which error words mean nothing: a chosen name, an option in a tool's help, the answer of `Error2String`. */
const freeText =
  /^\s+(?:"?(?:label|username|subject)"?: |(?:-\w, )?--[a-z][\w-]*(?: <\S+>)? {2})|\bCode \w+ maps to /i;
const caution = /^[\s*=#-]*(?:caution|warning)[\s*=#:!-]*$/i;

export function isTypedCommand(text: string): boolean {
  return command.test(stripHeaderTime(text));
}

/** Whether Lambda's runtime has printed an error of Python, whose traceback then follows it. */
export function isLambdaError(text: string): boolean {
  return /\[ERROR\] [\w.]{1,128}: /.test(text);
}

export function isStackFrame(text: string): boolean {
  return frame.test(text);
}

function classifyText(text: string, recordLevel?: string): ErrorForm | undefined {
  if (isTypedCommand(text) || question.test(text)) return undefined;
  if (freeText.test(text)) return 'indented';
  if (caution.test(text)) return 'caution';
  if (text.endsWith('Traceback (most recent call last):')) return 'traceback';
  if (frame.test(text)) return 'frame';
  if (javaException.test(text)) return 'exception';
  const printed = recordLevel ?? level.exec(text)?.slice(1).find(Boolean);
  if (printed !== undefined && !isErrorLevel(printed))
    return mayReportError(printed) && hasTrouble(text) ? 'logged' : undefined;
  if (printed !== undefined) return 'logged';
  if (exception.test(text)) return 'exception';
  if (hasTrouble(text)) return 'printed';
  return /^\s/.test(text) ? 'indented' : undefined;
}

export function isErrorLevel(printed: string): boolean {
  return errorLevel.test(printed);
}

/** Whether a line with this level can be an error: it has none, or that of an error or a warning. */
export function mayReportError(printed: string | undefined): boolean {
  return printed === undefined || isErrorLevel(printed) || /^(?:W|40$)/i.test(printed);
}

/** The HSM as a word of a sentence, and not in a path or a host's name. */
export const hsmInSentence =
  /^(?=.* )(?:.* )?(?:(?:cloud)?hsms?|pkcs ?#?11|C_\w+ failed)[.,:]?(?: |$)/i;

export function hasHsmName(text: string): boolean {
  return text.search(hsmName) >= 0;
}

function hasTrouble(text: string): boolean {
  return anyWord.test(text) || (weakTrouble.test(text) && hasHsmName(text));
}

/** The message without a leading container or log stream name, which says nothing about the line. */
export const textWithoutSource = memoizeByLine(({ message }) =>
  message.replace(
    /^[\w.-]{1,128} +\| |^\[pod\/\S{1,256}\] |^\S{26}\+00:00 \S{0,128}\/\S{1,256} /,
    '',
  ),
);

/** The form of an application's or a tool's line, if it is part of an error. */
export const errorFormOf = memoizeByLine((line) =>
  line.kind === 'other' && (clue.test(line.message) || isErrorLevel(line.recordLevel ?? ''))
    ? classifyText(textWithoutSource(line), line.recordLevel)
    : undefined,
);

/** Whether a line has no header of a logger. A tool may begin with `ERROR: `. */
export function isToolOutput(line: ClientLine): boolean {
  if (line.kind === 'record' || line.kind === 'answer' || line.recordLevel !== undefined)
    return false;
  const text = textWithoutSource(line);
  const rest = stripHeaderTime(text).replace(/^(?:\S+: )?(?:ERROR|FATAL|WARNING): /, '');
  return !hasOwnTime(text) && !level.test(rest) && !/^\s*[{"]/.test(rest);
}

export const lineShape = memoizeByLine((line): LineShape => {
  const text = textWithoutSource(line);
  const rest = stripHeaderTime(text);
  if (line.kind === 'command' || command.test(rest) || question.test(rest)) return 'command';
  if (frame.test(text)) return 'frame';
  if (line.kind !== 'other') return 'text';
  if (!isToolOutput(line) && !/^\s/.test(text)) return 'logged';
  return /^\s/.test(text) || /^\s/.test(rest) ? 'indented' : 'text';
});

/** Whether a line begins an error, instead of continuing one. */
export function beginsError(line: ClientLine): boolean {
  return isErrorStart(errorFormOf(line));
}

/** Like `beginsError`, for a line that is not decoded. */
export function isErrorText(text: string): boolean {
  return isErrorStart(classifyText(text));
}

function isErrorStart(form: ErrorForm | undefined): boolean {
  return form === 'logged' || form === 'exception' || form === 'printed';
}

/** Whether a line names PKCS #11, the provider, the SDK, a token or an HSM. */
export function namesHsm(line: ClientLine): boolean {
  const text = textWithoutSource(line);
  return hasHsmName(text) || (beginsError(line) && weakName.test(text) && !webWords.test(text));
}

/**
 * Whether a text names PKCS #11, the provider, the SDK or an HSM in an error, in a frame, or above a tool's last error.
 */
export function hasHsmError(text: string): boolean {
  let end = -1;
  for (const { index } of text.matchAll(hsmName)) {
    if (index < end) continue;
    const before = text.slice(Math.max(0, index - 300), index);
    const [after = ''] = text.slice(index, index + 300).split(/[\r\n]/, 1);
    const line = before.slice(before.lastIndexOf('\n') + 1) + after;
    if (desktopName.test(line) && !/hsm/i.test(line)) continue;
    const form = classifyText(line) ?? 'indented';
    if (form === 'printed' ? toolWord.test(line) : form !== 'indented') return true;
    end = index + after.length;
  }
  return end >= 0 && lastError.test(text.slice(-1024).trimEnd());
}
