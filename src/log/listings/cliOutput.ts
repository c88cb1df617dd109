import * as l10n from '@vscode/l10n';
import { hasEvents } from '../client/indexing/clientIndex';
import { looksLikeClientLog } from '../client/lines/looksLikeClientLog';
import { printable, terminalCodes } from '../text/printable';
import { withoutSecrets } from '../text/secrets';
import { parsed, objectsIn } from '../trail/jsonObjects';
import { listedKey, listedUser, type Members, membersOf } from './listedMembers';
import type { KeyPage, KeySource, ListedKey, ListedUser, Listing } from './listing';
import { readUserTables, userTableMark } from './userTables';

/** No string can hold these, because its quotes are escaped. `jq -S` puts `data` first. */
const answerStart = /\{\s*"(?:error_code"\s*:|data"\s*:\s*\{)/g;
const memberStart = /\{\s*"(?:key-reference"\s*:|username"\s*:\s*"[^"\n]{0,256}",\s*"role")/g;

/** Text that only a list of keys or users has. */
export const listingMarks =
  /"(?:matched_keys|key-reference|cluster-coverage)"\s*:|"locked"\s*:\s*"/;

/** With the lines that continue it. */
const commandLine =
  /^.{0,256}?(?:aws-cloudhsm ?>|@cluster-\w+ ?>|cloudhsm-cli\b)(?:.*[\\`] *\r?\n){0,16}.*$/gm;
const pageMembers = new Set([
  'matched_keys',
  'total_key_count',
  'returned_key_count',
  'next_token',
]);

/** A longer listing is not also shown as a client log for an inconsistency: it has a line for each attribute. */
const maxClientLength = 1 << 20;

/** Reads the answers of the CloudHSM CLI, alone or among the prompts of a terminal. */
export function readCliOutput(whole: string): Listing {
  const text = whole.includes('\u001b') ? whole.replace(terminalCodes, '') : whole;
  const output = new CliOutput();
  for (const part of partsOf(text, answerStart)) output.read(part);
  if (userTableMark.test(text)) output.readTables(text);
  return output.end(text);
}

/** Like `readCliOutput`, but without searching the text; undefined unless it is just one answer. */
export function readOnlyAnswer(text: string): Listing | undefined {
  const answer = parsed(text);
  if (membersOf(answer)?.error_code !== 0) return undefined;
  const output = new CliOutput();
  output.readValue(answer);
  return output.end(text);
}

/** Cuts a text before each match. */
function* partsOf(text: string, starts: RegExp): Iterable<string> {
  let from = 0;
  for (const { index } of text.matchAll(starts)) {
    if (index > from) yield text.slice(from, index);
    from = index;
  }
  yield text.slice(from);
}

/** A terminal breaks long lines anywhere, and a web page or an email indents with no-break spaces. */
function mended(json: string): string {
  return json.replace(/[\r\n]+[ \u00a0]*\u00a0|[\r\n]+/g, '').replace(/":\u00a0/g, '":');
}

class CliOutput {
  private readonly keys: ListedKey[] = [];
  private readonly pages: KeyPage[] = [];
  private readonly users: ListedUser[] = [];
  private readonly unknown = new Set<string>();
  private readonly clusters = new Set<string>();
  private failure: string | undefined;
  private damaged = 0;
  private unreadable = 0;
  private isClientLog = false;
  /** The last command line, until it is answered. */
  private command: string | undefined;
  private user: string | undefined;
  private cluster: string | undefined;

  /** @param part at most one answer, and the text up to the next */
  read(part: string): void {
    const end = part.lastIndexOf('}') + 1;
    const value = parsed(part.slice(0, end));
    if (value !== undefined) {
      this.readValue(value);
      this.readText(part.slice(end));
      return;
    }
    const { objects } = objectsIn(part);
    const values = objects.map(({ text, isInside }) =>
      isInside ? undefined : (parsed(text) ?? parsed(mended(text))),
    );
    let from = 0;
    for (const [index, { start, text }] of objects.entries()) {
      if (values[index] === undefined) continue;
      this.readBetween(part.slice(from, start));
      this.readValue(values[index]);
      from = start + text.length;
    }
    this.readBetween(part.slice(from));
  }

  /** Takes the whole keys and users from an answer that is cut or damaged. */
  private readBetween(text: string): void {
    if (!listingMarks.test(text)) {
      this.readText(text);
      return;
    }
    this.damaged++;
    const members = [...partsOf(text, memberStart)].flatMap((part) => {
      const [first] = objectsIn(part).objects;
      const member = first?.start === 0 ? membersOf(parsed(mended(first.text))) : undefined;
      return member === undefined ? [] : [member];
    });
    const keys = members.filter((member) => 'key-reference' in member);
    if (text.includes('"matched_keys"')) this.readPage({ matched_keys: keys });
    else this.readKeys(keys, 'answer');
    this.readUsers(members.filter((member) => 'locked' in member));
    this.readText(text.replace(/"(?:cluster|key)-coverage"/g, ''));
  }

  private readText(text: string): void {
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
    this.isClientLog ||= looksLikeClientLog(rest);
  }

  readValue(value: unknown): void {
    const answer = membersOf(value) ?? {};
    const data = membersOf(answer.data) ?? answer;
    const { command } = this;
    if (typeof answer.error_code === 'number' && answer.error_code !== 0) {
      this.isClientLog = true;
      if (command === undefined || /\b(?:key|user) +list\b/.test(command))
        this.failure ??= typeof answer.data === 'string' ? answer.data : '';
    } else if (Array.isArray(data.matched_keys)) this.readPage(data);
    else if (Array.isArray(data.users)) this.readUsers(data.users);
    else if ('key-reference' in data) this.readKeys([data], 'answer');
    else if ('username' in data && 'locked' in data) this.readUsers([data]);
    else if (typeof data.username === 'string' && /\blogin\b/.test(command ?? ''))
      this.user = data.username;
    else if (data === answer) this.isClientLog ||= looksLikeClientLog(JSON.stringify(value));
    else {
      const keys = Object.values(data).filter((one) => 'key-reference' in (membersOf(one) ?? {}));
      this.readKeys(keys, 'answer');
    }
    this.command = undefined;
  }

  readTables(text: string): void {
    const { users, isCut } = readUserTables(text);
    this.users.push(...users);
    if (isCut) this.damaged++;
  }

  private readPage(page: Members): void {
    const added = Object.keys(page).filter((name) => !pageMembers.has(name));
    for (const name of added) this.unknown.add(name);
    const { matched_keys: keys, total_key_count: total } = page;
    this.pages.push({
      keys: this.readKeys(keys as readonly unknown[], 'list'),
      total: typeof total === 'number' ? total : undefined,
      user: this.user,
      isFiltered: this.command?.includes('--filter') === true,
      isEdited: added.length > 0,
    });
  }

  private readKeys(values: readonly unknown[], source: KeySource): readonly ListedKey[] {
    const from = this.keys.length;
    if (this.cluster !== undefined && (source === 'list' || values.length > 0))
      this.clusters.add(this.cluster);
    for (const value of values) {
      const key = listedKey(membersOf(value) ?? {}, source, this.unknown);
      if (key === undefined) this.unreadable++;
      else this.keys.push(key);
    }
    return this.keys.slice(from);
  }

  private readUsers(values: readonly unknown[]): void {
    if (this.cluster !== undefined && values.length > 0) this.clusters.add(this.cluster);
    for (const value of values) {
      const user = listedUser(membersOf(value) ?? {}, this.unknown);
      if (user === undefined) this.unreadable++;
      else this.users.push(user);
    }
  }

  end(text: string): Listing {
    const { keys, pages, users } = this;
    const hasFault =
      users.some(({ inconsistent }) => inconsistent.length > 0) ||
      keys.some(({ facts }) => (facts.inconsistent?.length ?? 0) > 0);
    const isClientLog = this.isClientLog || (hasFault && text.length <= maxClientLength);
    const isAlike = isClientLog || looksLikeClientLog(text.slice(0, 4096));
    // Read as a log, a label that imitates an event would become one.
    const mayBeLog = isAlike && !hasEvents(text);
    return {
      keys,
      pages,
      users,
      clusters: [...this.clusters],
      isClientLog: isClientLog && mayBeLog,
      looksLikeClientLog: mayBeLog,
      problems: [...this.problems()],
      ...((this.damaged + this.unreadable > 0 || this.failure !== undefined) && { isCut: true }),
    };
  }

  private *problems(): Iterable<string> {
    if (this.failure !== undefined)
      yield l10n.t(
        'a command in it failed, so its answer lists nothing: “{0}”. Correct that, and run the command again.',
        printable(withoutSecrets(this.failure), 200),
      );
    if (this.damaged > 0)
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
