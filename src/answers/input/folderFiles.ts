/** A folder holds other things than logs. This decides which of its files are skipped. */
import * as l10n from '@vscode/l10n';
import { beginsCheckpoint } from '../../cluster/checkpoints/checkpointFile';
import type { Damage } from '../../log/containers/notes/describeDamage';
import { Has } from '../../log/scan/shape';
import { tallyOf } from '../../log/table/pieceTally';
import type { LogText } from '../../log/text/logText';
import { ChangedEncoding } from '../../sources/files/textEncoding';
import type { Batch } from './eventBatch';
import { hasClientText } from './eventlessFiles';
import { mayBeLog } from './eventTraces';
import { DamagedFile, SkippedFile } from './inputErrors';

/** How `audit` begins its reports, which quote events, and its SARIF. */
const reportStarts = [
  /^<!doctype html>[^]{0,600}<meta name="generator" content="cloudhsm-logs">/,
  /^# .*\s+- Report: AWS CloudHSM audit/,
  /^<!doctype html>\s*<html[^]{0,600}<title>[^<]*(?:audit report[^<]*CloudHSM|CloudHSM[^<]*audit report)/i,
  /^# .*(?:audit report.*CloudHSM|CloudHSM.*audit report)/i,
  /^\{\s*"v":\s*\d+,\s*"version":\s*"[^"]*",\s*"from":/,
  /^table,standard,requirement,/,
  /^\{\s*"\$schema":\s*"[^"]*sarif[^]{0,200}"name":\s*"cloudhsm-logs"/,
];

/** How `life` begins its output, whose rows could be taken for events or for a client's errors. */
const historyStarts = [
  /^\{\s*"v":\s*\d+,\s*"(?:user|key)":\s*".*",\s*"lives":/,
  /^table,(?:role|kind,origin),made,madeBy,/,
  /^(?:User|Key) .{1,300}: .*(?:this log|(?:created|imported) on \d).*\.\r?\n(?:\r?\n|Key )/,
];

/** How our other output begins. It may quote parts of events, but has no whole one. */
const outputStarts = [
  /^(?:cloudhsm-logs \d|From \d{4}-|(?:Already r|R)eviewed [\w-]+-[\da-f]{4,8}: |At \d{4}-|(?:User|Key)s? \(\d| *events +bytes +Files)/,
  /^.{1,500}(?:Events +Commands|: (?:error|warning|note): .* \[[\w-]+\])\r?\n/,
  /^\{\s*"v":\s*\d/,
  /^Events(?: {4}| \()\d/,
];

/** @throws SkippedFile if this is the beginning of one of our own reports */
export function skipReport(head: Uint8Array): void {
  const text = new TextDecoder().decode(head.subarray(0, 1024));
  if (reportStarts.some((start) => start.test(text)))
    throw new SkippedFile(l10n.t('it is an audit report, not a log.'));
  if (text.startsWith('b0VIM')) throw new SkippedFile(l10n.t('it is a swap file of Vim.'));
  if (text.startsWith('PK') && new TextDecoder().decode(head).includes('word/document.xml'))
    throw new SkippedFile(l10n.t('it is a Word document.'));
  if (historyStarts.some((start) => start.test(text)))
    throw new SkippedFile(l10n.t('it is the history of a key or user, not a log.'));
}

/** @throws SkippedFile if this is the beginning of a checkpoint, which a pattern such as `logs/*` names too */
export function skipCheckpoint(head: Uint8Array): void {
  const text = new TextDecoder().decode(head.subarray(0, 1024));
  // A user name in a log could spell the format.
  if (/^\s*\{\s*"(?:format|boots)"/.test(text) && beginsCheckpoint(text))
    throw new SkippedFile(l10n.t('it is a checkpoint, not a log.'));
}

/** Damage that shows a file to be a log, or that hides whether it is one. */
const damageOfLogs: readonly Damage[] = [
  'gzip',
  'checksum',
  'bomb',
  'packed',
  'lines',
  'output',
  'python',
];

/** Formats that cannot be looked into. */
const closedFormats: readonly Damage[] = ['archive', 'tar', 'parquet', 'workbook'];

/**
 * Passes on the batches of a file that has at least one whole event, or is a client log.
 * @param read reads the file from its start
 * @param isHarmless takes a second look at a file that is suspect as text
 * @throws SkippedFile for any other file that can be read
 */
export async function* unlessEventless(
  read: () => AsyncIterable<Batch> | Iterable<Batch>,
  isHarmless: () => Promise<boolean>,
): AsyncGenerator<Batch, void, undefined> {
  const records = { skipped: 0, ofOtherGroups: 0 };
  const noEvent = l10n.t('there is no complete audit event in it.');
  let isFirst = true;
  let isLog = false;
  let isClient = false;
  let isOwn = false;
  let isSuspect = false;
  try {
    for await (const batch of read()) {
      isLog ||= hasWholeEvent(batch);
      // Keeping the earlier batches instead could keep a huge file in memory.
      if (isLog && !isFirst) break;
      if (isLog) yield batch;
      else if (batch.client === undefined) {
        isOwn ||= isFirst && isOwnOutput(batch.log.content);
        isFirst = false;
        isClient ||= hasClientText(batch);
        isSuspect ||= !isClient && !isOwn && mayBeLog(batch);
        records.skipped += batch.rest.skipped;
        records.ofOtherGroups += batch.rest.ofOtherGroups ?? 0;
      }
    }
  } catch (error) {
    if (!isLog && error instanceof ChangedEncoding && (await isHarmless()))
      throw new SkippedFile(noEvent);
    if (isLog || !(error instanceof DamagedFile) || isOfLog(error)) throw error;
    isSuspect ||= error.kinds.some((kind) => closedFormats.includes(kind));
    throw new SkippedFile(error.notes.join(' '), isSuspect && !error.kinds.includes('table'));
  }
  if (isLog && !isFirst) yield* read();
  if (isLog) return;
  const reason = isClient
    ? l10n.t('it is a client log. “cloudhsm-logs summary” lists its failures.')
    : noEvent;
  throw new SkippedFile(reason, isSuspect && !isClient && !(await isHarmless()), records);
}

function isOwnOutput(text: LogText): boolean {
  return outputStarts.some((start) => start.test(text.slice(0, Math.min(text.length, 1024))));
}

function isOfLog({ kinds, isCompressed }: DamagedFile): boolean {
  return kinds.some((kind) => damageOfLogs.includes(kind) || (kind === 'cut' && isCompressed));
}

/** Whether an event has its time, its command, and its number or result. */
function hasWholeEvent(batch: Batch): boolean {
  if (batch.client !== undefined) return true;
  return [...batch.table.parts()].some(({ piece, rows }) => {
    const { kinds, times } = tallyOf(piece, rows);
    if (times.withoutTime === rows) return false;
    return kinds.some(
      ({ shape: { facts } }) =>
        facts.opcode !== undefined &&
        (facts.isCertificate ||
          facts.responseCode !== undefined ||
          (facts.has & Has.sequence) !== 0),
    );
  });
}
