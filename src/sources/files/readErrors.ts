import { lstatSync } from 'node:fs';
import { basename, extname } from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { MissingWebAssembly } from '../../log/wasm';
import { parseLogGroupArn } from '../model/arn';
import { HumanError } from '../humanError';
import { findEnclosingArchive } from './archives/archives';
import { isFilePattern } from './filePatterns';

/** For a view that has kept the events of a file which no longer exists. */
export function deletedFileSentence(file: string): string {
  return l10n.t(
    '{0} was deleted or moved. Its events are shown as last read. Put it back to update them.',
    printable(basename(file), 128),
  );
}

/** Explains a read error and its remedy in plain words. */
export function readErrorMessage(
  error: unknown,
  file: string,
  platform = process.platform,
): string {
  if (error instanceof HumanError) return error.message;
  const limit = limitMessage(error);
  if (limit !== undefined) return limit;
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  switch (code) {
    case 'ENOENT':
    case 'ENOTDIR':
      return missingFileMessage(file, platform);
    case 'ELOOP':
      return l10n.t('this link leads back to itself. Specify the target file instead.');
    case 'EISDIR':
      return l10n.t('this folder contains no supported files. Specify another folder or a file.');
    case 'EACCES':
    case 'EPERM':
      return l10n.t('permission denied. Grant read access, or use a readable copy.');
    case 'ERR_FS_FILE_TOO_LARGE':
    case 'ERR_STRING_TOO_LONG':
    case 'ERR_ENCODING_INVALID_ENCODED_DATA': // TextDecoder's code for an overlong string
      return l10n.t('this file is too large to be read at once. Split it and read the pieces.');
    case undefined:
      // Only the system's errors have a code, so the disk is not to blame.
      return l10n.t(
        'it could not be read because of an unexpected error: {0}. Please report it.',
        printable(error instanceof Error ? error.message : String(error), 200),
      );
    default:
      return l10n.t(
        'it could not be read ({0}). Copy it to a local disk and decode the copy.',
        code,
      );
  }
}

/** Names the limit of the system or of Node.js behind an error; undefined for any other error. */
export function limitMessage(error: unknown): string | undefined {
  if (error instanceof MissingWebAssembly) return error.message;
  const { code, message = '' } = Object(error) as Partial<NodeJS.ErrnoException>;
  if (code === 'EMFILE' || code === 'ENFILE') {
    return l10n.t('too many files are open. Read fewer at a time, or raise “ulimit -n”.');
  }
  if (code === 'ENOMEM' || /^WebAssembly.*memory|^Array buffer allocation failed/i.test(message)) {
    return l10n.t(
      'the system does not grant enough memory. Read fewer logs at a time, or raise “ulimit -v” or “ulimit -d” if one is set.',
    );
  }
  if (message === 'Invalid string length') {
    return l10n.t(
      'the result is longer than the 512 MB that Node.js allows for one text. Narrow it with a search or a shorter period.',
    );
  }
  return undefined;
}

const address = /^[a-z][a-z0-9+.-]*:\/\//i;
const cluster = /^(?:\/aws\/cloudhsm\/)?cluster-[a-z0-9]+$/;

/** A missing file may really be a URL, a cluster, a pattern or a broken link. */
function missingFileMessage(file: string, platform: NodeJS.Platform): string {
  if (address.test(file)) {
    return l10n.t('this is a URL, not a file. Download it and use the local copy.');
  }
  if (cluster.test(file) || parseLogGroupArn(file) !== undefined) {
    return l10n.t(
      'there is no such file. To get a cluster’s logs from CloudWatch, run “cloudhsm-logs fetch {0}”.',
      file,
    );
  }
  if (platform === 'win32' && isFilePattern(file)) {
    return l10n.t('no file matches this pattern. Check its folder and its spelling.');
  }
  if (findEnclosingArchive(file) !== undefined)
    return l10n.t('there is no such file. Check its path.');
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true) {
    return l10n.t('this link leads to a file that is not there. Specify the target file instead.');
  }
  // A centralised copy of a log group can have any name.
  if (/^\/[\w/-]+$/.test(file))
    return l10n.t(
      'there is no such file or folder. Check its path. If it is a log group, use its ARN.',
    );
  if (extname(file) === '') return l10n.t('there is no such file or folder. Check its path.');
  return l10n.t('there is no such file. Check its path.');
}
