import { type Dirent, existsSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import * as path from 'node:path';
import { parseTree, type ParseError } from 'jsonc-parser';
import { cacheFolder } from '../spool/spoolFiles';

/** Files that every evidence export has besides the logs. Reading them would duplicate events. */
const alwaysBeside = ['events.ndjson', 'manifest.json', 'README.txt', 'SHA256SUMS'];
/** Includes the optional files. */
const besidesEvidence = [...alwaysBeside, 'events.csv', 'report.html', 'checkpoint.json'];

/** The entries that show a folder to be Git's repository, or a stream in our cache. */
const stores = [
  ['HEAD', 'objects', 'refs'],
  ['stream.json', 'used'],
];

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

/**
 * Expands a path to its files, recursively and sorted by name. From an evidence export, only the
 * logs are taken. Rules files, Git's folder and our cache are left out. An empty or unreadable folder is yielded
 * itself, so that reading it reports the error.
 * @param beside all paths given, since a shell expands `FOLDER/*` to every file of an evidence
 * export
 */
export async function* logFiles(
  given: string,
  beside: readonly string[] = [],
): AsyncGenerator<string, void, undefined> {
  if (await isBesideEvidence(given, beside)) return;
  let isEmpty = true;
  for await (const file of filesOf(given, new Set())) {
    isEmpty = false;
    yield file;
  }
  if (isEmpty) yield given;
}

/** @param seen the real paths of the folders so far, since links can form a cycle */
async function* filesOf(given: string, seen: Set<string>): AsyncGenerator<string, void, undefined> {
  const entries = given === '-' ? undefined : await entriesOf(given);
  if (entries === undefined) {
    if (seen.size === 0 || !(await isRulesFile(given))) yield given;
    return;
  }
  const real = await realpath(given).catch(() => given);
  const names = entries.map(({ name }) => name);
  if (seen.has(real) || stores.some((store) => store.every((name) => names.includes(name)))) return;
  if (path.basename(given) === cacheFolder) return;
  seen.add(real);
  entries.sort((one, other) => (one.name < other.name ? -1 : 1));
  const besides = (await isEvidence(given, entries)) ? besidesEvidence : [];
  for (const entry of entries) {
    if (besides.includes(entry.name)) continue;
    const file = path.join(given, entry.name);
    // Emacs marks a file that is being edited with a link that leads nowhere.
    if (entry.name.startsWith('.#') && !existsSync(file)) continue;
    if (entry.isDirectory() || entry.isSymbolicLink()) yield* filesOf(file, seen);
    else if (entry.isFile() && !(await isRulesFile(file))) yield file;
  }
}

/** Whether a file holds audit rules and nothing else. */
async function isRulesFile(file: string): Promise<boolean> {
  if (!/\.jsonc?$/i.test(file)) return false;
  try {
    const stats = await stat(file);
    if (!stats.isFile() || stats.size > maxRulesBytes) return false;
    const text = await readFile(file, 'utf8');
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
async function isBesideEvidence(given: string, others: readonly string[]): Promise<boolean> {
  if (!besidesEvidence.includes(path.basename(given))) return false;
  const folder = path.dirname(given);
  const hasLogs = others.some(
    (one) => path.dirname(one) === folder && !besidesEvidence.includes(path.basename(one)),
  );
  return hasLogs && (await isEvidence(folder, (await entriesOf(folder)) ?? []));
}

async function isEvidence(folder: string, entries: readonly Dirent[]): Promise<boolean> {
  const names = new Set(entries.map(({ name }) => name));
  if (!alwaysBeside.every((name) => names.has(name))) return false;
  const manifest = await readFile(path.join(folder, 'manifest.json'), 'utf8').catch(() => '');
  return manifest.includes('"cloudhsm-evidence/');
}

/** Undefined if the path is not a readable folder. */
function entriesOf(folder: string): Promise<Dirent[] | undefined> {
  return readdir(folder, { withFileTypes: true }).catch(() => undefined);
}
