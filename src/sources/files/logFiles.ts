import { existsSync, statSync } from 'node:fs';
import { lstat, readdir, realpath } from 'node:fs/promises';
import * as path from 'node:path';
import { parseTree, type ParseError } from 'jsonc-parser';
import { Archives } from './archives/archives';
import { besidesEvidence, isEvidence } from './evidenceFolder';
import { cacheFolder, callsFolderPrefix } from './pathNames';
import { readShortText } from './shortText';

const gitEntries = ['HEAD', 'objects', 'refs'];
/** A file that a stream in our cache has beside its label. */
const cachedFileName = /^used$|^\d[\d_]+_[\w-]+\.index/;
/** Shows a cached stream even if its label is lost. */
const tallyFileName = /^held-\d+-before-\d/;

/** The top-level members of schemas/rules-1.schema.json. */
const rulesMembers: ReadonlySet<unknown> = new Set([
  '$schema',
  'rules',
  'levels',
  'exceptions',
  'thresholds',
  'reviews',
]);
/** Larger files are assumed to be logs, so that they are not read twice. */
const maxRulesBytes = 1 << 18;

/** Receives a folder whose files are not listed: a stream in a cache, or a volume's `lost+found`. */
export type LeftOutListener = (folder: string, kind: 'cachedStream' | 'lostAndFound') => void;

/**
 * Expands a path to its files, recursively and sorted by name. From an evidence export, only the
 * logs are taken. Rules files, Git's folder and our cache are left out. An empty or unreadable folder is yielded
 * itself, so that reading it reports the error. An archive is a folder, and is yielded too if it has a fault.
 * @param beside all paths given, since a shell expands `FOLDER/*` to every file of an evidence
 * export
 * @param isKnownLog spares a file in a folder the tests for archives and rules
 */
export async function* listLogFiles(
  given: string,
  beside: readonly string[] = [],
  archives = new Archives(),
  isKnownLog: (file: string) => boolean = () => false,
  onLeftOut?: LeftOutListener,
): AsyncGenerator<string, void, undefined> {
  if (await isBesideEvidence(given, beside, archives)) return;
  let isEmpty = true;
  for await (const file of walkPath(given, new Set(), archives, isKnownLog, onLeftOut)) {
    isEmpty = false;
    yield file;
  }
  if (isEmpty) yield given;
}

/** @param seen the real paths of the folders so far, since links can form a cycle */
async function* walkPath(
  given: string,
  seen: Set<string>,
  archives: Archives,
  isKnownLog: (file: string) => boolean,
  onLeftOut: LeftOutListener | undefined,
): AsyncGenerator<string, void, undefined> {
  const names = given === '-' ? undefined : await listEntries(given, archives);
  if (names === undefined) {
    if (seen.size === 0) yield given;
    else if (await isLostAndFound(given)) onLeftOut?.(given, 'lostAndFound');
    else if (!(await isRulesFile(given, archives))) yield given;
    return;
  }
  if ((archives.at(given)?.faults.length ?? 0) > 0) yield given;
  const real = await realpath(given).catch(() => given);
  if (seen.has(real) || gitEntries.every((name) => names.includes(name))) return;
  seen.add(real);
  const streams = await findCachedStreams(given, names, archives);
  if (streams !== undefined) {
    for (const folder of streams) onLeftOut?.(folder, 'cachedStream');
    return;
  }
  const besides = (await isEvidence(given, names, archives)) ? besidesEvidence : [];
  for (const name of names.sort()) {
    if (besides.includes(name)) continue;
    const file = path.join(given, name);
    if (isKnownLog(file)) yield file;
    else yield* walkPath(file, seen, archives, isKnownLog, onLeftOut);
  }
}

const callsFolderName = new RegExp(String.raw`^${callsFolderPrefix}[\da-f]{32}$`);

/** Lists the streams of a folder that is our cache, or one stream of it; undefined for any other folder. */
async function findCachedStreams(
  folder: string,
  names: readonly string[],
  archives: Archives,
): Promise<readonly string[] | undefined> {
  const isStream = (entries: readonly string[]): boolean =>
    entries.some((name) => tallyFileName.test(name)) ||
    (entries.includes('stream.json') && entries.some((name) => cachedFileName.test(name)));
  if (isStream(names)) return [folder];
  const own = path.basename(path.resolve(folder));
  // A copy of the cache may have another name. Its calls are read with its streams.
  if (callsFolderName.test(own)) return [];
  if (own !== cacheFolder) return undefined;
  const streams: string[] = [];
  for (const name of names.toSorted()) {
    const inner = path.join(folder, name);
    // The oldest caches have no labels.
    if (/^[\da-f]{32}$/.test(name) || isStream((await listEntries(inner, archives)) ?? []))
      streams.push(inner);
  }
  return streams;
}

/** A file system such as ext4 keeps this folder at its root, and only root may list it. A link could lead anywhere. */
async function isLostAndFound(entry: string): Promise<boolean> {
  if (path.basename(entry) !== 'lost+found') return false;
  return (await lstat(entry).catch(() => undefined))?.isDirectory() === true;
}

/** Whether a file holds audit rules and nothing else. */
async function isRulesFile(file: string, archives: Archives): Promise<boolean> {
  if (!/\.jsonc?$/i.test(file)) return false;
  try {
    const text = await readShortText(file, maxRulesBytes, archives);
    if (!/"(?:rules|levels|exceptions|thresholds|reviews)"/.test(text)) return false;
    const errors: ParseError[] = [];
    const root = parseTree(text.trimStart(), errors, { allowTrailingComma: true });
    if (errors.length > 0 || root?.type !== 'object') return false;
    return (root.children ?? []).every(({ children }) => rulesMembers.has(children?.[0]?.value));
  } catch {
    return false; // reading it as a log reports the error
  }
}

/** Whether a file accompanies exported logs that were also given. */
async function isBesideEvidence(
  given: string,
  others: readonly string[],
  archives: Archives,
): Promise<boolean> {
  if (!besidesEvidence.includes(path.basename(given))) return false;
  const folder = path.dirname(given);
  const hasLogs = others.some(
    (one) => path.dirname(one) === folder && !besidesEvidence.includes(path.basename(one)),
  );
  return (
    hasLogs && (await isEvidence(folder, (await listEntries(folder, archives)) ?? [], archives))
  );
}

/** Lists a readable folder or an archive; undefined for any other path. */
async function listEntries(folder: string, archives: Archives): Promise<string[] | undefined> {
  await archives.open(folder);
  const archived = archives.at(folder);
  if (archived !== undefined) return archived.names && [...archived.names];
  try {
    if (!statSync(folder).isDirectory()) return undefined;
    const entries = await readdir(folder, { withFileTypes: true });
    // Emacs marks a file that is being edited with a link that leads nowhere.
    return entries
      .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
      .map(({ name }) => name)
      .filter((name) => !name.startsWith('.#') || existsSync(path.join(folder, name)));
  } catch {
    return undefined;
  }
}
