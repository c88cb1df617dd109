import * as l10n from '@vscode/l10n';
import { hasAuditEvents } from '../client/indexing/clientIndex';
import { looksLikeClientLog } from '../client/lines/looksLikeClientLog';
import { type JsonMembers, asJsonMembers } from '../containers/json/parsedJson';
import { unwrapObjects, type ObjectFilter } from '../containers/wrappedObjects';
import { printable } from '../text/printable';
import { maskSecrets } from '../text/secrets';
import { parseListedKey, parseListedUser } from './listedMembers';
import type { KeyPage, KeySource, ListedKey, ListedUser, Listing } from './listing';
import { readUserTables, userTableMark } from './userTables';

/** Text that only a list of keys or users has, however often its quotes were escaped. */
export const listingMarks =
  /"(?:matched_keys|key-reference|cluster-coverage)[\\"]{1,16}\s*:|"locked[\\"]{1,16}\s*:\s*\\{0,16}"/;

/** Whole answers, and what `jq` or damage leaves of them. */
const answers: ObjectFilter = {
  mark: new RegExp(`${listingMarks.source}|MofnPubKey`),
  is: (one) =>
    typeof one.error_code === 'number' ||
    [one.matched_keys, one.users].some(Array.isArray) ||
    'key-reference' in one ||
    ('username' in one && 'locked' in one),
};

/** A command at a prompt, with its continuation lines. */
const commandLine =
  /^.{0,256}?(?:aws-cloudhsm ?>|@cluster-\w+ ?>|cloudhsm-cli\b)(?:.*[\\`] *\r?\n){0,16}.*$/gm;
const pageMembers = new Set([
  'matched_keys',
  'total_key_count',
  'returned_key_count',
  'next_token',
]);

/** Up to this length, a listing with an inconsistency is also a client log, with a line per attribute. */
const maxClientLength = 1 << 20;

/**
 * Reads the answers of the CloudHSM CLI, alone or among the prompts of a terminal.
 * @returns undefined if there are audit events beside them. A label may imitate one.
 */
export function readCliOutput(text: string, isCut: boolean): Listing | undefined {
  const { parts, rest, damage } = unwrapObjects(text, answers);
  if (hasAuditEvents(rest)) return undefined;
  const output = new CliOutput();
  for (const part of parts)
    if (typeof part === 'string') output.readText(part);
    else output.readAnswer(part);
  output.isDamaged = isCut || damage !== undefined || listingMarks.test(rest);
  if (userTableMark.test(rest)) output.readTables(rest);
  return output.end(text);
}

class CliOutput {
  isDamaged = false;
  private readonly keys: ListedKey[] = [];
  private readonly pages: KeyPage[] = [];
  private readonly users: ListedUser[] = [];
  private readonly unknown = new Set<string>();
  private readonly clusters = new Set<string>();
  private failure: string | undefined;
  private unreadable = 0;
  private isClientLog = false;
  /** The last command line, until it is answered. */
  private command: string | undefined;
  /** The keys of a page that is cut or damaged, which follow one by one. */
  private cutPage: ListedKey[] | undefined;
  private user: string | undefined;
  private cluster: string | undefined;

  readText(text: string): void {
    if (text.trim() === '') return;
    const rest = text.replace(commandLine, (line) => {
      this.command = line;
      this.user = /([^\s@]{1,64})@cluster-\w+ ?>/.exec(line)?.[1] ?? this.user;
      this.cluster = (
        /--cluster-id[= ]+["']?(cluster-[a-z\d]{11,16})/.exec(line) ??
        /@(cluster-[a-z\d]{11,16}) ?>/.exec(line)
      )?.[1];
      return '';
    });
    this.isClientLog ||= looksLikeClientLog(rest.replace(/"(?:cluster|key)-coverage\\?"/g, ''));
    if (text.includes('"matched_keys"')) this.cutPage = this.readPage({ matched_keys: [] });
  }

  readAnswer(answer: JsonMembers): void {
    if (!('key-reference' in answer)) this.cutPage = undefined;
    const data = asJsonMembers(answer.data) ?? answer;
    const { command } = this;
    if (typeof answer.error_code === 'number' && answer.error_code !== 0) {
      this.isClientLog = true;
      if (command === undefined || /\b(?:key|user) +list\b/.test(command))
        this.failure ??= typeof answer.data === 'string' ? answer.data : '';
    } else if (Array.isArray(data.matched_keys)) this.readPage(data);
    else if (Array.isArray(data.users)) this.readUsers(data.users);
    else if (this.cutPage !== undefined) this.cutPage.push(...this.readKeys([data], 'list'));
    else if ('key-reference' in data) this.readKeys([data], 'answer');
    else if ('username' in data && 'locked' in data) this.readUsers([data]);
    else if (typeof data.username === 'string' && /\blogin\b/.test(command ?? ''))
      this.user = data.username;
    else {
      const keys = Object.values(data).filter(
        (one) => 'key-reference' in (asJsonMembers(one) ?? {}),
      );
      this.readKeys(keys, 'answer');
    }
    this.command = undefined;
  }

  readTables(text: string): void {
    const { users, isCut } = readUserTables(text);
    this.users.push(...users);
    this.isDamaged ||= isCut;
  }

  private readPage(page: JsonMembers): ListedKey[] {
    const added = Object.keys(page).filter((name) => !pageMembers.has(name));
    for (const name of added) this.unknown.add(name);
    const { matched_keys: values, total_key_count: total } = page;
    const keys = this.readKeys(values as readonly unknown[], 'list');
    this.pages.push({
      keys,
      total: typeof total === 'number' ? total : undefined,
      user: this.user,
      isFiltered: this.command?.includes('--filter') === true,
      isEdited: added.length > 0,
    });
    return keys;
  }

  private readKeys(values: readonly unknown[], source: KeySource): ListedKey[] {
    const from = this.keys.length;
    if (this.cluster !== undefined && (source === 'list' || values.length > 0))
      this.clusters.add(this.cluster);
    for (const value of values) {
      const key = parseListedKey(asJsonMembers(value) ?? {}, source, this.unknown);
      if (key === undefined) this.unreadable++;
      else this.keys.push(key);
    }
    return this.keys.slice(from);
  }

  private readUsers(values: readonly unknown[]): void {
    if (this.cluster !== undefined && values.length > 0) this.clusters.add(this.cluster);
    for (const value of values) {
      const user = parseListedUser(asJsonMembers(value) ?? {}, this.unknown);
      if (user === undefined) this.unreadable++;
      else this.users.push(user);
    }
  }

  end(text: string): Listing {
    const { keys, pages, users, isDamaged } = this;
    const hasFault =
      users.some(({ inconsistent }) => inconsistent.length > 0) ||
      keys.some(({ facts }) => (facts.inconsistent?.length ?? 0) > 0);
    const isClientLog = this.isClientLog || (hasFault && text.length <= maxClientLength);
    const isAlike = isClientLog || looksLikeClientLog(text.slice(0, 4096));
    // Read as a log, a label that imitates an event would become one.
    const mayBeLog = isAlike && !hasAuditEvents(text);
    return {
      keys,
      pages,
      users,
      clusters: [...this.clusters],
      isClientLog: isClientLog && mayBeLog,
      looksLikeClientLog: mayBeLog,
      problems: [...this.problems()],
      ...((isDamaged || this.unreadable > 0 || this.failure !== undefined) && { isCut: true }),
    };
  }

  private *problems(): Iterable<string> {
    if (this.failure !== undefined)
      yield l10n.t(
        'a command in it failed, so its answer lists nothing: “{0}”. Correct that, and run the command again.',
        printable(maskSecrets(this.failure), 200),
      );
    if (this.isDamaged)
      yield l10n.t(
        'an answer in it is cut off or damaged, so only its complete keys and users are read. Save the output of the command again.',
      );
    if (this.unreadable > 0)
      yield l10n.t(
        'entries without a valid key-reference or username are left out: {0}. Save the output of the command unchanged.',
        this.unreadable,
      );
    if (this.unknown.size > 0)
      yield l10n.t(
        'unknown members are ignored: {0}. The rest is read.',
        printable([...this.unknown].join(', '), 200),
      );
  }
}
