import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../collections/maps';
import { visitLines } from '../syntax/fieldLine';
import { isMasked } from '../text/masking';
import { looksLikePassword } from '../text/passwordShape';
import { userKey } from './sender';

const standIn = /<hidden name \d+>/i;

/** Whether a text has what is shown in place of a hidden name. */
export function hasStandIn(text: string): boolean {
  return standIn.test(text);
}

/** Says why names are hidden, and what to do. */
export function explainHiddenNames(): string {
  return l10n.t(
    'A user name is hidden if it looks like a password and the log shows no such user. Someone may have typed a password as the name, which is then in the log itself. Change that password.',
  );
}

/**
 * Hides the passwords that were typed as user names, in answers that are passed on. Each gets a number and not a hash,
 * against which guesses could be tested. Rules, exceptions and searches use the names as they were typed.
 */
export class HiddenNames {
  private known: Map<string, number> | undefined;

  /**
   * @param listNames lists the names in the log, in the order in which they are numbered
   * @param isUser tells whether an account of that name has existed
   */
  constructor(
    private readonly listNames: () => Iterable<string>,
    private readonly isUser: (name: string) => boolean,
  ) {}

  /** By `userKey`. */
  private get numbers(): Map<string, number> {
    if (this.known === undefined) {
      this.known = new Map();
      for (const name of this.listNames()) this.show(name);
    }
    return this.known;
  }

  get isEmpty(): boolean {
    return this.numbers.size === 0;
  }

  /** The name, or what stands in for it. A name that imitates a stand-in gets its own, so that it stays apart. */
  show(name: string): string {
    const { numbers } = this;
    const key = userKey(name);
    const isSuspect = numbers.has(key) || hasStandIn(name) || looksLikePassword(name);
    if (!isSuspect || isMasked(name) || this.isUser(name)) return name;
    return `<hidden name ${getOrAdd(numbers, key, () => numbers.size + 1)}>`;
  }

  hides(name: string): boolean {
    return this.show(name) !== name;
  }

  /** The text of an audit event, with `show` applied to its user names. */
  showInEvent(text: string): string {
    let shown = '';
    let at = 0;
    visitLines(text, 0, text.length, (field) => {
      if (field?.label?.id !== 'userName' && field?.label?.id !== 'targetUserName') return;
      const { valueStart, valueEnd } = field;
      shown += text.slice(at, valueStart) + this.show(text.slice(valueStart, valueEnd));
      at = valueEnd;
    });
    return shown + text.slice(at);
  }
}
