/** Opens what logs are compared with: a checkpoint, or the manifest of an evidence folder. */
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import type { Checkpoint } from '../../cluster/checkpoints/checkpoint';
import {
  beginsCheckpoint,
  InvalidCheckpoint,
  parseCheckpoint,
} from '../../cluster/checkpoints/checkpointFile';
import { printable } from '../../log/text/printable';
import { readErrorMessage } from '../../sources/files/readErrors';
import { decodeFileText } from '../../sources/files/textEncoding';
import { HumanError } from '../../sources/humanError';
import { decodeSavedBytes } from '../../sources/files/listingFile';
import type { Disk } from '../input/disk';
import { DamagedFile } from '../input/inputErrors';
import type { InputNotes } from '../input/inputNotes';
import type { LogFile } from '../input/logFile';
import { headBytes, readWhole } from '../input/wholeFile';
import { noteText } from '../input/note';
import { newHash } from './groupedLogs';

const manifestName = 'manifest.json';
/** The largest checkpoint after decompression, in bytes: nearly a million blocks. */
const maxUnpackedBytes = 1 << 28;

interface Reference {
  /** The file or folder with the reference's own logs, if it has any. */
  readonly logsPath?: string | undefined;
}

export interface SavedCheckpoint extends Reference {
  readonly checkpoint: Checkpoint;
  /** The checksum of the checkpoint's file. */
  readonly sha256: string;
}

/** Another copy of the logs. It has notes of its own, since it may name the same files. */
export interface ReferenceCopy extends Reference {
  readonly files: readonly LogFile[];
  readonly notes: InputNotes;
  /** When it was exported, if it is evidence. Unix ms. */
  readonly madeAtMs?: number | undefined;
}

/**
 * Opens a checkpoint, or else a copy of the logs.
 * @param notes receives the problems in reading a copy
 * @param copies resolves the name to logs
 */
export async function openReference(
  name: string,
  disk: Pick<Disk, 'read' | 'identify'>,
  notes: InputNotes,
  copies: () => Promise<readonly LogFile[]>,
): Promise<SavedCheckpoint | ReferenceCopy> {
  if (await isCheckpoint(name, disk)) return readCheckpoint(name, disk);
  const files = await copies();
  const madeAtMs = await checkEvidence(name, disk, notes);
  return { files, notes, logsPath: name, madeAtMs };
}

/**
 * @param operands the names that were resolved to `logs`
 * @throws HumanError if `logs` include the reference's own files, which would hide a loss of events
 */
export function assertReferenceOutside(
  { logsPath }: Reference,
  operands: readonly string[],
  logs: readonly LogFile[],
): void {
  if (logsPath === undefined) return;
  const isWithin = (name: string): boolean => {
    // On Windows this ignores case, and is absolute for another drive.
    const relative = path.relative(logsPath, name);
    return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
  };
  if (!logs.some(({ name }) => isWithin(name)) || operands.every(isWithin)) return;
  throw new HumanError(
    l10n.t(
      'The reference is inside the folder to verify, so its events would count as part of the log. Move {0} out of that folder.',
      printable(logsPath),
    ),
  );
}

/** @throws HumanError if a log is on both sides, under whatever name */
export function assertNotItself(
  reference: SavedCheckpoint | ReferenceCopy,
  logs: readonly LogFile[],
  disk: Pick<Disk, 'identify'>,
): void {
  const idOf = ({ name, id }: LogFile): string =>
    id ?? disk.identify?.(name)?.id ?? name.replace(/^\/aws\/cloudhsm\//, '');
  const copies = new Set('files' in reference ? reference.files.map(idOf) : []);
  const own = logs.find((log) => copies.has(idOf(log)));
  if (own === undefined) return;
  const sentence = l10n.t(
    'it would be compared with itself, which proves nothing. Use a checkpoint or a separate copy as the reference.',
  );
  throw new HumanError(noteText({ file: own.name, sentence }));
}

/** Whether a reference is to be read as a checkpoint. A pipe is, since it cannot be read twice. */
async function isCheckpoint(file: string, disk: Pick<Disk, 'read' | 'identify'>): Promise<boolean> {
  if (file === '-' || disk.identify?.(file)?.isPipe === true) return true;
  return readWhole(file, disk, () => false)
    .then((head) =>
      beginsCheckpoint(decodeSavedBytes(head.subarray(0, headBytes)).text.slice(0, headBytes)),
    )
    .catch(() => false); // reading it as a log reports the error
}

/** @throws HumanError if the file cannot be read or is not a valid checkpoint */
export async function readCheckpoint(
  file: string,
  disk: Pick<Disk, 'read'>,
): Promise<SavedCheckpoint> {
  try {
    const bytes = await readWhole(
      file,
      disk,
      (head) => head.startsWith('\x1f') || beginsCheckpoint(head),
    );
    const hash = newHash();
    hash.update(bytes);
    const folder = path.dirname(file);
    const logsPath = (await readManifest(folder, disk)) === undefined ? undefined : folder;
    const checkpoint = parseCheckpoint(decodeSavedBytes(bytes, maxUnpackedBytes).text);
    return { checkpoint, sha256: hash.digest('hex'), logsPath };
  } catch (cause) {
    const sentence =
      cause instanceof InvalidCheckpoint ? cause.message : readErrorMessage(cause, file);
    throw new HumanError(noteText({ file, sentence }), undefined, { cause });
  }
}

/**
 * If a folder is an evidence export, notes each of its logs that is gone or no longer as exported.
 * Logs that have lost the same events would otherwise pass.
 * @returns when it was exported, Unix ms
 */
async function checkEvidence(
  folder: string,
  disk: Pick<Disk, 'read'>,
  notes: InputNotes,
): Promise<number | undefined> {
  const text = await readManifest(folder, disk);
  if (text === undefined) return undefined;
  const { sources, madeAtMs } = parseManifest(text) ?? {};
  const damaged = (file: string, sentence: string): void =>
    notes.failed(file, new DamagedFile([sentence]));
  if (sources === undefined)
    damaged(
      path.join(folder, manifestName),
      l10n.t('it is damaged. Use an intact copy of the evidence.'),
    );
  for (const { file, sha256 } of sources ?? []) {
    const source = path.join(folder, path.basename(file));
    const hash = newHash();
    try {
      for await (const chunk of disk.read(source)) hash.update(chunk);
    } catch (error) {
      notes.failed(source, error);
      continue;
    }
    if (hash.digest('hex') === sha256) continue;
    damaged(
      source,
      l10n.t(
        'it has changed since it was exported: its checksum is not the one in manifest.json. Use an intact copy of the evidence.',
      ),
    );
  }
  return madeAtMs;
}

/** Undefined if the folder is not an evidence export. */
async function readManifest(folder: string, disk: Pick<Disk, 'read'>): Promise<string | undefined> {
  const isManifest = (head: string): boolean => head.includes('"cloudhsm-evidence/');
  const text = await readWhole(path.join(folder, manifestName), disk, isManifest).then(
    decodeFileText,
    () => '',
  );
  return isManifest(text) ? text : undefined;
}

/** Undefined if it is damaged. */
function parseManifest(manifest: string) {
  try {
    const { made, sources } = JSON.parse(manifest) as {
      made: unknown;
      sources: { file: unknown; sha256: unknown }[];
    };
    return {
      madeAtMs: Date.parse(String(made)),
      sources: sources.map(({ file, sha256 }) => ({ file: String(file), sha256 })),
    };
  } catch {
    return undefined;
  }
}
