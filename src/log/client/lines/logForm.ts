/**
 * Tells a log from a document or source code that mentions or quotes one. Only the editor asks,
 * because it sees every file. The command line reads whatever it is given.
 */
import { hostSlicing, inSlices, type Steps } from '../../collections/slices';
import { lineFormLength, markedLine, proseWord, sourceCodeLine } from '../../text/writtenLines';
import { hsmFailurePattern } from '../reference/messages';
import { findClientEvidence } from './clientEvidence';
import { isTypedCommand, isStackFrame } from './errorForms';
import { matchHeaderTime } from './headerTime';
import { looksLikeClientLog, withoutDecoration } from './looksLikeClientLog';

/** Whether a logger or runtime has `logged` a line, a tool has `printed` it, or a person has `written` it. */
type Origin = 'logged' | 'printed' | 'written' | 'unknown';

/** A pasted error may come with a greeting and a question. */
const maxWrittenPerPrinted = 2;

const linesPerStep = 200;

/** The heading of an entry in a changelog, which may have a time as a log's line does. */
const changelogHeading = /^(?:Version|Release) v?\d|\d{4} {2}\S[^<]* <[^\s@]+@[^\s>]+>$/;

/** A leading log level. No source code begins like this, so the line is output even if it ends like a statement. */
const leadingLevel =
  /^(?:\[[^\]]*\] +)*\[?(?:DEBUG|INFO|WARN|ERROR|FATAL)\]? +[\w[]|^(?:debug|dbug|info|warn|fail|crit): /;

/** A string that follows a word, as a command's argument does, or a comment at the end of a line. */
const quotation = /(?<=\w )(["']).*?\1| # .*/g;

/** How loggers and runtimes begin a line, whatever follows. */
const loggedForms = [
  /\] ThreadId\(\d+\) \[|^\[cloudhsm_\w+::|^(?!Date: ).{0,100}\d:\d\d:\d\d/,
  /^(?:\S+ +){0,3}[[<]?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE|CRITICAL)\b|\blevel=\w/,
  /^\[?1\d{9}(?:\d{3}|\.\d+)?\b|^thread '.*' (?:\(\d+\) )?panicked at |^called `Result::/,
  /^\s*(?:\[?\{ ?"|"(?:error_code|data|@?message|\w+-coverage)" ?:)/,
  /^\s*(?:Exception in thread |Caused by: |Traceback \(|[\w.$]+(?:Exception|Error|\.exceptions\.\w+)(?::|$))/,
];

/** How tools report a result or an error. */
const toolForms = [
  /^\s*(?:Cfm[23]\w+(?:\(\))? returned|Node id \d|C_\w+ (?:failed|returned)|LIQUIDSECURITY: )| on server \d+\(/,
  /^\W*(?:(?:fatal|panic|warning):|failed |unable to |cannot |could not |an error occurred)|^\w+ (?:cannot|could not) /i,
  /(?:error|exception|failed|failure)(?: [^\s:]+){0,4} ?: ?\S|: (?:(?:CKR|RET)_\w+ ?(?:$|[(:])|pkcs11: |error|failed|cannot|unable|invalid)/i,
  /\b(?:returned|failed with(?: error)?) (?:CKR|RET)_\w+ ?(?:$|[(:])/,
];

/**
 * Whether a text is a client's log, an application's log or a tool's output about an HSM.
 * @param isLogFile whether its name says that it is a log. Its sentences are then taken for output.
 */
export function hasClientLogForm(text: string, isLogFile = false): Promise<boolean> {
  return inSlices(logFormSteps(text, isLogFile), hostSlicing);
}

function* logFormSteps(text: string, isLogFile: boolean): Steps<boolean> {
  if (!looksLikeClientLog(text)) return false;
  const lines = withoutDecoration(text).trim().split(/\r?\n/);
  const origins = yield* classifyLines(lines);
  const count = (origin: Origin): number => origins.filter((one) => one === origin).length;
  const [printed, written] = [count('logged') + count('printed'), count('written')];
  const isSession = isTypedCommand(lines[0] ?? '');
  // Commands between sentences are instructions.
  const hasOutput = printed > 0 || isSession || (written === 0 && lines.some(isTypedCommand));
  const isAllOutput = isLogFile || isSession || printed === 0;
  if (!hasOutput || (!isAllOutput && written > maxWrittenPerPrinted * printed)) return false;
  const hasRecords = origins.includes('logged');
  const output = lines.flatMap((line, index) => {
    if (!isAllOutput && origins[index] === 'written') return [];
    // A line without a form only mentions its code, unless it may continue a record.
    return { text: line, isMention: !isAllOutput && origins[index] === 'unknown' && !hasRecords };
  });
  return yield* findClientEvidence(output);
}

function* classifyLines(lines: readonly string[]): Steps<readonly Origin[]> {
  const origins: Origin[] = [];
  let isInItem = false;
  for (const whole of lines) {
    const line = whole.slice(0, lineFormLength);
    // An indented line continues an item of a list.
    isInItem = markedLine.test(line) || (isInItem && /^\s+\S/.test(line) && !isStackFrame(line));
    origins.push(isInItem ? 'written' : classifyLine(line));
    if (origins.length % linesPerStep === 0) yield;
  }
  return origins;
}

function classifyLine(line: string): Origin {
  if (changelogHeading.test(line)) return 'written';
  if (matchHeaderTime(line) !== undefined || leadingLevel.test(line)) return 'logged';
  // Node.js prints an error's properties after its last frame.
  if (/^\s+at .*:\d+\)? \{$/.test(line)) return 'logged';
  if (sourceCodeLine.test(line)) return 'written';
  if (isStackFrame(line)) return 'logged';
  const proseAt = line.search(proseWord);
  const unquoted = line.replace(quotation, (quoted) => '"'.repeat(quoted.length));
  const starts = [
    ...loggedForms.map((form) => line.search(form)),
    ...[...toolForms, hsmFailurePattern].map((form) => unquoted.search(form)),
  ];
  // The form must precede any prose: an error may continue as a sentence, but a sentence before it is quoting it.
  if (starts.some((at) => at >= 0 && (proseAt < 0 || at <= proseAt))) return 'printed';
  return proseAt < 0 ? 'unknown' : 'written';
}
