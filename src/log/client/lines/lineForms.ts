/** Takes a line of the client or its tools apart. */
import type { ClientLine } from './clientLine';
import { callOfMethod } from '../reference/pkcs11Advice';
import { codeClues, findClientCodes } from './clientCodes';

/** Identifies a Client SDK 5 header. */
const threadMark = '] ThreadId(';

const time = String.raw`(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{1,9}(?:Z|[+-]\d\d:\d\d)) +`;
const level = '(ERROR|WARN|INFO|DEBUG|TRACE) +';
const process = String.raw`\[(\d{1,10})$`;
/** The header before that mark. */
const headerStart = new RegExp(`^${time}${level}${process}`);
/** A header that follows other text, or whose first fields are cut off. */
const laterStart = new RegExp(`(?:(?:${time})?${level})?${process}`);
const maxStartLength = 64;

/** The rest of the header: thread, module, context. */
const headerEnd = /\] ThreadId\((\d{1,10})\) \[([^\]]*)\]((?:\[[^\]]*\])*) ?/y;

const daemonHeader =
  /(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ) liquidSecurity ([A-Z]{3}): (?:(\w+): ?)?(.*)$/;

/** The month is localised; `-o short-iso` and rsyslog print an ISO time. */
const journalPrefix =
  /^(?:\S{2,6} [ \d]\d \d\d:\d\d:\d\d(?:\.\d+)?|\d{4}-\d\d-\d\dT[\d:.+Z-]+) \S+ [^\s[]+\[(\d{1,10})\]: (.*)$/;

/** @param next the text of the following line, if the daemon may continue on it */
export function parseClientLine(plain: string, next?: string): ClientLine {
  const mark = plain.indexOf(threadMark);
  if (mark >= 0) {
    const record = decodeSdk5Record(plain, mark);
    if (record !== undefined) return record;
  }
  const journal = journalPrefix.exec(plain);
  if (journal === null) return decodeSdk3Line(plain, next);
  const [, process, rest = ''] = journal;
  return { ...decodeSdk3Line(rest, next), process: Number(process) };
}

function decodeSdk5Record(line: string, mark: number): ClientLine | undefined {
  const before = line.slice(Math.max(0, mark - maxStartLength), mark);
  const start = headerStart.exec(before) ?? laterStart.exec(before);
  headerEnd.lastIndex = mark;
  const end = headerEnd.exec(line);
  if (start === null || end === null) return undefined;
  const [, printedTime, level, process] = start;
  const [, thread, module, groups = ''] = end;
  const text = line.slice(headerEnd.lastIndex);
  const code = /^([A-Z]{2}\d{3}): /.exec(text);
  const message = code === null ? text : text.slice(code[0].length);
  return {
    kind: 'record',
    timeMs: parseTime(printedTime),
    printedTime,
    level,
    process: Number(process),
    thread: Number(thread),
    module,
    context: groups === '' ? none : groups.slice(1, -1).split(']['),
    messageCode: code?.[1],
    message,
    function: /^(C_\w+) failed/.exec(message)?.[1],
    hsm: message.includes('HSM') ? findAddress(message) : undefined,
    key: keyHandle.exec(message)?.[1],
    codes: findClientCodes(message),
    lines: 1,
  };
}

const none: readonly string[] = [];

function parseTime(printedTime: string | undefined): number | undefined {
  const time = printedTime === undefined ? NaN : Date.parse(printedTime);
  return Number.isNaN(time) ? undefined : time;
}

/** In CSV or JSON that is read as plain lines, the quotes are escaped. */
const hsmAddress = /\bIP: ["\\]?"([^"\\]+)["\\]?", Port: \d|\bHSM (\S+):\d+ is connecting/g;
/** Other handles may be PKCS #11 sessions or objects, which are not in the audit log. */
const keyHandle = /\bKey(?::? | created on the HSM with handle: )(\d{1,20})\b/;

/** The HSM that a message names; undefined if it names several. */
function findAddress(message: string): string | undefined {
  const [first, ...others] = Array.from(message.matchAll(hsmAddress), ([, ip, hsm]) => ip ?? hsm);
  return others.every((other) => other === first) ? first : undefined;
}

/** Decodes output of the Client SDK 3 daemon, tools and libraries. */
function decodeSdk3Line(line: string, next: string | undefined): ClientLine {
  if (!sdk3Clue.test(line)) return { kind: 'other', message: line, codes: [], lines: 1 };
  const daemon = daemonHeader.exec(line);
  if (daemon === null) return decodeToolLine(line);
  const [, printedTime, level, name, text = ''] = daemon;
  const continued = text === '' ? next : undefined;
  const message = continued ?? text;
  return {
    kind: 'record',
    timeMs: parseTime(printedTime),
    printedTime,
    level,
    function: name,
    message,
    key: keyHandle.exec(message)?.[1],
    codes: findClientCodes(message),
    lines: continued === undefined ? 1 : 2,
  };
}

/** The output formats of tools and libraries, each with its field extractor. */
const toolForms: readonly (readonly [
  RegExp,
  (parts: readonly string[]) => Pick<ClientLine, 'kind'> & Partial<ClientLine>,
])[] = [
  [
    /^\s*(?:Command:\s+|aws-cloudhsm>\s*)(\S.*)$/,
    ([, message = '']) => ({ kind: 'command', message }),
  ],
  [
    /\b(Cfm\w{1,64})(?:\(\))? returned:? *(?:0x[\da-fA-F]+|\d+)[\s:]*(.*)$/,
    ([, name, message = '']) => ({ kind: 'result', function: name, message }),
  ],
  [
    /\bNode id \d+ (?:and err state|status:) *0x[\da-fA-F]+[\s:]*(.*)$/,
    ([, message = '']) => ({ kind: 'node', message }),
  ],
  [
    /^Connect(?:ing|ed) to server '([^']*)': .*\bport \d/,
    ([, hsm]) => ({ kind: 'connection', hsm }),
  ],
  [
    /^(\S.*) on server \d+\(([^()\s]+)\)$/,
    ([, message = '', hsm]) => ({ kind: 'server', message, hsm }),
  ],
  [/^\s*SDK Version: \S/, () => ({ kind: 'version' })],
  [/\b(C_\w+) failed with error CKR_/, ([, name]) => ({ kind: 'pkcs11', function: name })],
];

const sdk3Words = [
  ...['liquidSecurity', 'Command:', 'aws-cloudhsm>', "o server '", 'SDK Version'],
  ...codeClues,
];
/** A fast check for Client SDK 3 output and codes. */
const sdk3Clue = new RegExp(String.raw`${sdk3Words.join('|')}|n server \d`);

/** A record without any of these is decoded as `other`, with nothing but its message. */
export const recordClues = [threadMark, ']: ', 'n server ', ...sdk3Words];

const callName = /\bC_[A-Z][A-Za-z]{1,32}\b/g;

/** The last function before the failing code, else the first after it, else Go's method. */
function findFailedCall(line: string): string | undefined {
  const code = Math.max(0, line.search(/\bCKR_(?!OK\b)/));
  return (
    line.slice(0, code).match(callName)?.at(-1) ??
    line.slice(code).match(callName)?.[0] ??
    callOfMethod(/\b([A-Z]\w{1,32})(?:\(\))?(?: failed)?: pkcs11: 0x/.exec(line)?.[1])
  );
}

function decodeToolLine(line: string): ClientLine {
  const common = { message: line, codes: findClientCodes(line), lines: 1 };
  for (const [form, read] of toolForms) {
    const parts = form.exec(line);
    if (parts !== null) return { ...common, ...read(parts) };
  }
  const isCall = common.codes.some(({ set }) => set === 'pkcs11');
  return { ...common, kind: 'other', function: isCall ? findFailedCall(line) : undefined };
}
