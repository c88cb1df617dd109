import * as path from 'node:path';
import { findClusterId, clusterInPath } from '../../log/syntax/streamNames';
import { hasHsmId, hsmIdIn, isUsualHsmId, isWordLikeHsmId } from '../../log/syntax/hsmId';

/** The subfolder that `--cache` creates, so that removing leftover files never touches the user's own. */
export const cacheFolder = 'cloudhsm-logs-cache';

/** In that subfolder, a log group's calls from CloudTrail are in a folder with this prefix and a hash. */
export const callsFolderPrefix = 'calls-';

/** An object of an export task. The group is what a downloader has added to its name. */
export const exportedObjectName = /(?:^|[\\/])\.?0\d{5}(?:\.gz([^\\/]*))?$/;

export interface PathNames {
  readonly stream: string | undefined;
  readonly cluster: string | undefined;
}

/** The nearest part of a path that names an HSM or a cluster. An HSM id above a cluster's folder is ignored. */
function namingPart(file: string): string {
  if (!/hsm|cluster/i.test(file)) return '';
  const [base = '', ...folders] = path.normalize(file).split(path.sep).reverse();
  const naming = folders.filter((one) => hasHsmId(one) || findClusterId(one) === one);
  // A word such as `hsm-investigation` does not hide the id of a folder around it.
  const outer = naming.find((one) => !isWordLikeHsmId(hsmIdIn(one))) ?? '';
  const isInHsmFolder = isUsualHsmId(hsmIdIn(outer));
  if (hasHsmId(base) && !(isInHsmFolder && isWordLikeHsmId(hsmIdIn(base)))) return base;
  const folder = isInHsmFolder ? outer : (naming[0] ?? '');
  const cluster = findClusterId(base);
  // The certificate stream has exactly its cluster's name. An HSM's files may only mention it.
  const isOfHsm = isInHsmFolder && base.split('.')[0] !== cluster;
  return cluster === undefined || isOfHsm ? folder : base;
}

/** The HSM id in the name of a file, or else of its nearest folder or archive. `HsmGuesses` tests it. */
export function hsmInPath(file: string): string | undefined {
  return hsmIdIn(namingPart(file));
}

/** The stream that a file is named after: by its own name, or by a number in the stream's folder. */
export function streamOfFileName(file: string): string | undefined {
  const [base, part] = [path.basename(file), namingPart(file)];
  const name = hsmIdIn(part) ?? findClusterId(part);
  const isNumbered =
    part === name && (isUsualHsmId(name) || !hasHsmId(name)) && /^\d+(?:\.\w+)*$/.test(base);
  return part === base || isNumbered ? name : undefined;
}

/** The names that need no test, because the file is saved as a log stream is, or by an export task. */
export function namesInPath(file: string): PathNames {
  const name = streamOfFileName(file) ?? '';
  const isSaved = path.basename(file).includes(name) || exportedObjectName.test(file);
  const isKnown = hasHsmId(name) ? isUsualHsmId(name) && isSaved : name !== '';
  return { stream: isKnown ? name : undefined, cluster: clusterInPath(file) };
}
