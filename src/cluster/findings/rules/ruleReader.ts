import * as l10n from '@vscode/l10n';
import {
  createScanner,
  parseTree,
  printParseErrorCode,
  type Node,
  type ParseError,
} from 'jsonc-parser';
import { quoted } from '../../../log/text/printable';

/** An error at a position in a rules file. */
export class RulesError extends Error {
  /** Line and column count from 1. */
  constructor(
    sentence: string,
    readonly line: number,
    readonly column: number,
  ) {
    super(sentence);
  }
}

const maxDepth = 32;

/** Reads typed values from JSON and reports the position of any mismatch. */
export class RuleReader {
  private readonly text: string;

  constructor(text: string) {
    this.text = text.replace(/^\ufeff/, '');
  }

  root(): Node {
    this.checkDepth();
    const errors: ParseError[] = [];
    const root = parseTree(this.text, errors, { allowTrailingComma: true });
    const [first] = errors;
    if (first !== undefined || root === undefined) {
      this.checkConflict();
      // `CommaExpected` becomes “comma expected”.
      const code = first === undefined ? 'ValueExpected' : printParseErrorCode(first.error);
      const reason = code.replace(/\B(?=[A-Z])/g, ' ').toLowerCase();
      this.fail(first?.offset ?? 0, l10n.t('invalid JSON: {0}', reason));
    }
    return root;
  }

  /** Git cuts through the entries that two branches have added, so keeping both sides does not work. */
  private checkConflict(): void {
    const marker = this.text.search(/^(?:<{7}|>{7})/m);
    if (marker < 0) return;
    this.fail(
      marker,
      l10n.t(
        'this is an unresolved Git merge conflict. Keeping both sides can break an entry, so take one side, and review the other side’s incidents again.',
      ),
    );
  }

  /** The parser is recursive, so a deep file would overflow the stack. */
  private checkDepth(): void {
    const scanner = createScanner(this.text, true);
    const open: string[] = [];
    while (scanner.getPosition() < this.text.length) {
      scanner.scan();
      const offset = scanner.getTokenOffset();
      const mark = this.text.charAt(offset);
      if (mark === open.at(-1)) open.pop();
      else if ((mark === '[' || mark === '{') && open.push(mark === '[' ? ']' : '}') > maxDepth)
        this.fail(offset, l10n.t('this is nested more than {0} levels deep', maxDepth));
    }
  }

  fail(at: Node | number, sentence: string): never {
    const offset = typeof at === 'number' ? at : at.offset;
    const before = this.text.slice(0, offset);
    const line = before.split('\n').length;
    throw new RulesError(sentence, line, offset - before.lastIndexOf('\n'));
  }

  /**
   * The members of an object by name.
   * @param known the allowed names
   * @param needed the required names
   */
  members(
    node: Node | undefined,
    known: readonly string[],
    needed: readonly string[] = [],
  ): ReadonlyMap<string, Node> {
    if (node === undefined) return new Map();
    if (node.type !== 'object') this.fail(node, l10n.t('expected an object {…}'));
    const members = new Map<string, Node>();
    for (const { children } of node.children ?? []) {
      const [name, value] = children ?? [];
      if (name === undefined || value === undefined) continue;
      const key = String(name.value);
      if (!known.includes(key)) {
        this.fail(
          name,
          l10n.t('{0} is not allowed here; expected one of: {1}', quoted(key), known.join(', ')),
        );
      }
      if (members.has(key)) this.fail(name, l10n.t('{0} appears twice', quoted(key)));
      members.set(key, value);
    }
    const missing = needed.find((name) => !members.has(name));
    if (missing !== undefined) this.fail(node, l10n.t('{0} is missing', quoted(missing)));
    return members;
  }

  items(node: Node | undefined): readonly Node[] {
    if (node === undefined) return [];
    if (node.type !== 'array') this.fail(node, l10n.t('expected an array […]'));
    return node.children ?? [];
  }

  string(node: Node | undefined): string {
    if (node === undefined) return '';
    if (node.type !== 'string') this.fail(node, l10n.t('expected a string "…"'));
    return String(node.value);
  }

  count(node: Node): number {
    const value: unknown = node.value;
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
    return this.fail(node, l10n.t('expected a whole number'));
  }

  strings(node: Node | undefined): readonly string[] {
    return this.items(node).map((item) => this.string(item));
  }

  oneOf<Word extends string>(node: Node, choices: readonly Word[]): Word {
    const text = this.string(node);
    const word = choices.find((one) => one === text);
    if (word === undefined) {
      this.fail(node, l10n.t('{0} must be one of: {1}', quoted(text), choices.join(', ')));
    }
    return word;
  }
}
