/** A folder holds other things than logs. This decides which of its files are skipped. */
import * as l10n from '@vscode/l10n';
import { beginsCheckpoint } from '../../cluster/checkpoints/checkpointFile';
import type { Damage } from '../../log/containers/notes/describeDamage';
import { Has } from '../../log/scan/shape';
import { tallyOf } from '../../log/table/pieceTally';
import { ChangedEncoding } from '../../sources/files/textEncoding';
import type { Disk } from './disk';
import type { Batch } from './eventBatch';
import { hasClientText } from './eventlessFiles';
import { classifyContent } from './fileContent';
import {
  DamagedFile,
  SkippedCheckpoint,
  SkippedClientLog,
  SkippedFile,
  type SkippedRecords,
} from './inputErrors';
import { hsmOfFileName } from './expectedLogs';

/** An `unknown` file gives no events, but may hold some. An `other` file holds none. */
export type FileRole = 'audit-log' | 'client-log' | 'listing' | 'unknown' | 'other';

/** How `audit` begins its reports, which quote events, and its SARIF. */
const reportStarts = [
  /^From \d{4}-\d\d-\d\d [\d:]{8} to \d{4}-\d\d-\d\d [\d:]{8} UTC(?: · cluster-\w+)*\r?\n/,
  /^<!doctype html>[^]{0,600}<meta name="generator" content="cloudhsm-logs">/,
  /^# .*\s+- Report: AWS CloudHSM audit/,
  /^<!doctype html>\s*<html[^]{0,600}<title>[^<]*(?:audit report[^<]*CloudHSM|CloudHSM[^<]*audit report)/i,
  /^# .*(?:audit report.*CloudHSM|CloudHSM.*audit report)/i,
  /^\{\s*"v":\s*\d+,\s*"version":\s*"[^"]*",\s*"from":/,
  /^[" ]?table\W+standard\W+requirement\W/i,
  /^\{\s*"\$schema":\s*"[^"]*sarif[^]{0,200}"name":\s*"cloudhsm-logs"/,
];

/** How `life` begins its output, whose rows could be taken for events or for a client's errors. */
const historyStarts = [
  /^\{\s*"v":\s*\d+,\s*"(?:user|key)":\s*".*",\s*"lives":/,
  /^[" ]?table\W+(?:role|kind\W+origin)\W+made\W+madeBy\W/i,
  /^(?:User|Key) .{1,300}: .*(?:this log|(?:created|imported) on \d).*\.\r?\n(?:\r?\n|Key )/,
];

/** @throws SkippedFile if this is the beginning of one of our own reports */
export function skipReport(head: Uint8Array): void {
  const text = new TextDecoder()
    .decode(head.subarray(0, 1 << 14))
    .replace(/^cloudhsm-logs: .*\r?\n/gm, '');
  // A date or the command may stand above it. Lines of events may not, since a user name can say anything.
  const beginnings = [text.slice(0, 2048)];
  const above = text.slice(0, 512).match(/(?!#|.*(?:Time|CN_|User)).*\r?\n/gy) ?? [];
  for (const line of above.slice(0, 3))
    beginnings.push(beginnings.at(-1)?.slice(line.length) ?? '');
  const begins = (start: RegExp): boolean => beginnings.some((one) => start.test(one));
  if (reportStarts.some(begins)) throw new SkippedFile(l10n.t('it is an audit report, not a log.'));
  if (text.startsWith('b0VIM')) throw new SkippedFile(l10n.t('it is a swap file of Vim.'));
  if (historyStarts.some(begins))
    throw new SkippedFile(l10n.t('it is the history of a key or user, not a log.'));
}

/** @throws SkippedFile if this is the beginning of a checkpoint, which a pattern such as `logs/*` names too */
export function skipCheckpoint(head: Uint8Array): void {
  const text = new TextDecoder().decode(head.subarray(0, 1024));
  // A user name in a log could spell the format.
  if (/^\s*\{\s*"(?:format|boots)"/.test(text) && beginsCheckpoint(text))
    throw new SkippedCheckpoint(l10n.t('it is a checkpoint, not a log.'));
}

/** Damage that hides whether a file is a log. */
const hidingDamage: readonly Damage[] = ['gzip', 'checksum', 'bomb', 'packed'];

/** Logs in a form that is not read. Other text can resemble them. */
const otherForms: readonly Damage[] = ['lines', 'python', 'pythonCells'];

/**
 * Passes on the batches of a file that has at least one whole event, or is a client log.
 * @param read reads the file from its start
 * @throws SkippedFile for any other file that can be read
 */
export async function* readUnlessEventless(
  file: string,
  disk: Disk,
  read: () => AsyncIterable<Batch> | Iterable<Batch>,
): AsyncGenerator<Batch, void, undefined> {
  const records = { skipped: 0, ofOtherGroups: 0 };
  let isFirst = true;
  let isLog = false;
  let isClient = false;
  let damage: DamagedFile | ChangedEncoding | undefined;
  try {
    for await (const batch of read()) {
      isLog ||= hasWholeEvent(batch);
      // Keeping the earlier batches instead could keep a huge file in memory.
      if (isLog && !isFirst) break;
      if (isLog) yield batch;
      else if (batch.client === undefined) {
        isFirst = false;
        isClient ||= hasClientText(batch);
        records.skipped += batch.rest.skipped;
        records.ofOtherGroups += batch.rest.ofOtherGroups ?? 0;
      }
    }
  } catch (error) {
    const isOfForm =
      error instanceof ChangedEncoding || (error instanceof DamagedFile && !isHiding(error));
    if (isLog || !isOfForm) throw error;
    damage = error;
  }
  if (isLog && !isFirst) yield* read();
  if (isLog) return;
  if (isClient)
    throw new SkippedClientLog(
      l10n.t('it is a client log. “cloudhsm-logs summary” lists its failures.'),
    );
  await assertIsDamagedLog(file, disk, damage, records);
  // What is plainly a log is read as far as possible, and fails like one.
  yield* read();
}

/** @throws SkippedFile unless a file without a whole event is plainly a log */
async function assertIsDamagedLog(
  file: string,
  disk: Disk,
  damage: Error | undefined,
  records: SkippedRecords,
): Promise<void> {
  const { kinds = [], notes = [] } = damage instanceof DamagedFile ? damage : {};
  const isKnown = kinds.includes('table') || kinds.includes('azure');
  const content = isKnown ? 'other' : await classifyContent(file, disk);
  const isOtherForm =
    damage instanceof ChangedEncoding || kinds.some((one) => otherForms.includes(one));
  const cause = (isKnown || content === 'events') && notes.join(' ');
  const reason = cause || l10n.t('there is no complete audit event in it.');
  if (content !== 'events') throw new SkippedFile(reason, content, records);
  if (!isOtherForm && hsmOfFileName(file) === undefined) throw new SkippedFile(reason, content);
}

function isHiding({ kinds, isCompressed }: DamagedFile): boolean {
  return kinds.some((kind) => hidingDamage.includes(kind) || (kind === 'cut' && isCompressed));
}

/** Whether an event has its time, its command, and its number or result. An empty page counts too. */
function hasWholeEvent(batch: Batch): boolean {
  if (batch.client !== undefined || (batch.length === 0 && batch.rest.pages)) return true;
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
