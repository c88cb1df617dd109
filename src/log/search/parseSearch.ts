import * as l10n from '@vscode/l10n';
import { quoted } from '../text/printable';
import { ambiguousTimeMessage } from '../time/ambiguousTimes';
import type { UsecsRange } from '../time/units';
import { formatInteger } from '../text/quantities';
import {
  noSearch,
  termOf,
  type Search,
  type SearchFault,
  type Term,
  type TermCondition,
} from './search';
import { searchFieldOf } from './searchFields';
import {
  formatReading,
  leafNodes,
  parseSyntax,
  searchLimits,
  type GroupNode,
  type SyntaxNode,
  type TermNode,
} from './searchSyntax';
import { allTimes, parseSearchEndUsecs, parseSearchUsecs, type SearchClock } from './searchTimes';
import {
  incidentIn,
  missingValueMessage,
  parsePasted,
  parseValues,
  parseWord,
  parseWords,
} from './termConditions';

/**
 * Parses a search into its tree. Never throws: errors are returned in `faults`, and the other terms
 * still apply. A search beyond `searchLimits` matches nothing.
 */
export function parseSearch(text: string, clock: SearchClock): Search {
  const nodes = parseSyntax(text);
  if (nodes === undefined) {
    const fault = { from: 0, to: text.length, isLeftOut: true, sentence: tooLargeMessage() };
    const nothing = { ...termOf({ kind: 'any', terms: [] }), typed: '-*' };
    return { ...noSearch, text, terms: [nothing], faults: [fault] };
  }
  const builder = new TermBuilder(text, clock);
  const terms = nodes.flatMap((node) => builder.build(node, true));
  const { times, faults } = builder;
  const time = parseTimeTerms(times, clock, faults);
  return { text, terms, time, faults, clock, reading: formatReading(text, nodes) };
}

function allOf(terms: readonly Term[]): Term {
  const typed = `(${terms.map((term) => term.typed).join(' ')})`;
  return { ...termOf({ kind: 'all', terms }), typed };
}

interface TimeTerm {
  readonly field: 'since' | 'until';
  readonly token: TermNode;
}

/** Gives the nodes of the syntax their meaning. */
class TermBuilder {
  readonly faults: SearchFault[] = [];
  readonly times: TimeTerm[] = [];

  constructor(
    private readonly text: string,
    private readonly clock: SearchClock,
  ) {}

  /**
   * @param isRoot whether the node stands outside all groups
   * @returns terms that must all hold; none if the node is left out
   */
  build(node: SyntaxNode, isRoot = false): readonly Term[] {
    return node.kind === 'term' ? this.buildLeaf(node, isRoot) : this.buildGroup(node);
  }

  private toTerm(node: SyntaxNode, wanted: TermCondition): Term {
    const { from, to, isNot } = node;
    const typed =
      node.kind === 'term' && node.isFieldShared === true
        ? `${isNot ? '-' : ''}${node.field ?? ''}:${this.text.slice(node.start, to)}`
        : this.text.slice(from, to);
    return { from, to, isNot, wanted, typed };
  }

  private buildGroup(node: GroupNode): readonly Term[] {
    const parts = node.parts.map((part) => this.build(part)).filter(({ length }) => length > 0);
    if (parts.length === 0) return [];
    const terms = parts.flatMap((part) =>
      node.kind === 'any' && part.length > 1 ? allOf(part) : part,
    );
    // Parentheses that change nothing hide no term from the code that looks for required ones.
    const isPlain =
      !node.isNot && node.kind === 'all' && !leafNodes([node]).some((one) => one.isFieldShared);
    if (isPlain) return terms;
    const [only, other] = terms;
    const group = this.toTerm(node, { kind: node.kind, terms });
    if (only === undefined || other !== undefined) return [group];
    return [{ ...only, typed: group.typed, isNot: only.isNot !== node.isNot }];
  }

  private report({ from, to }: SyntaxNode, sentence: string, isLeftOut = true): readonly Term[] {
    this.faults.push({ from, to, isLeftOut, sentence });
    return [];
  }

  private reportIncident({ from, to }: SyntaxNode, isId: boolean): void {
    const sentence = isId
      ? onlyInExplorer()
      : l10n.t('This is not the whole id of an incident, so it is searched for as a word.');
    this.faults.push({ from, to, isLeftOut: isId, sentence, isIncident: true });
  }

  private buildLeaf(node: TermNode, isRoot: boolean): readonly Term[] {
    const { text, clock } = this;
    if (node.isOpen === true) this.report(node, l10n.t('The closing quote is missing.'), false);
    if (node.pasted !== undefined) {
      const meant = parsePasted(node.pasted, clock);
      const words = parseWords(text.slice(node.start, node.to));
      const terms = [...(meant === undefined ? [] : [termOf(meant)]), termOf(words)];
      return [this.toTerm(node, { kind: 'any', terms })];
    }
    const id = incidentIn(node);
    const isIncident = node.field?.toLowerCase() === 'incident';
    if (isIncident) this.reportIncident(node, id !== undefined);
    if (id !== undefined) return [this.toTerm(node, { kind: 'incident', id })];
    const field = searchFieldOf(node.field ?? '');
    if (field === 'since' || field === 'until') return this.addTime({ field, token: node }, isRoot);
    if (node.field !== undefined && field === undefined && !isIncident)
      this.report(node, unknownFieldMessage(node.field), false);
    const wanted = field === undefined ? parseWord(node) : parseValues(field, node);
    if (wanted === undefined) return [];
    if (typeof wanted === 'string')
      return node.isSpaced === true ? this.buildWords(node) : this.report(node, wanted);
    const term = this.toTerm(node, wanted);
    if (node.isSpaced !== true) return [term];
    return [{ ...term, clientWords: termOf(parseWords(text.slice(node.start, node.to))) }];
  }

  /** `session: ReadOnly` and `could not start: timeout` only look like fields. */
  private buildWords(node: TermNode): readonly Term[] {
    const isProse = this.text.startsWith('not', node.from);
    const words = parseWords(this.text.slice(isProse ? node.from : node.start, node.to));
    return [this.toTerm({ ...node, isNot: node.isNot && !isProse }, words)];
  }

  private addTime(time: TimeTerm, isRoot: boolean): readonly Term[] {
    const { field, token } = time;
    const typed = token.values.map(({ text }) => text).join(',');
    if (token.isSpaced === true && parseSearchEndUsecs(typed, '', 0, this.clock) === undefined)
      return this.buildWords(token);
    if (token.isNot) return this.report(token, negatedTimeMessage(field));
    if (!isRoot) return this.report(token, nestedTimeMessage(field));
    this.times.push(time);
    return [];
  }
}

function parseTimeTerms(
  times: readonly TimeTerm[],
  clock: SearchClock,
  faults: SearchFault[],
): UsecsRange {
  let { from, to } = allTimes;
  let start: { readonly typed: string; readonly usecs: number } | undefined;
  for (const { field, token } of [...times].sort((one, other) =>
    one.field === other.field ? 0 : one.field === 'since' ? -1 : 1,
  )) {
    const typed = token.values.map(({ text }) => text).join(',');
    const usecs =
      field === 'until' && start !== undefined
        ? parseSearchEndUsecs(typed, start.typed, start.usecs, clock)
        : parseSearchUsecs(typed, clock, field === 'until' ? clock.startUsecs : undefined);
    const offsets = { from: token.from, to: token.to, isLeftOut: true };
    if (usecs === undefined) {
      faults.push({
        ...offsets,
        sentence: ambiguousTimeMessage(typed) ?? invalidTimeMessage(field, typed),
      });
    } else if (field === 'since') {
      from = Math.max(from, usecs);
      start ??= { typed, usecs };
    } else if (usecs <= from) {
      faults.push({
        ...offsets,
        isReversed: true,
        sentence: l10n.t('until: must be later than since:. The end time is not included.'),
      });
    } else {
      to = Math.min(to, usecs);
    }
  }
  return { from, to };
}

function invalidTimeMessage(field: string, typed: string): string {
  return typed === ''
    ? missingValueMessage(field)
    : l10n.t(
        '{0} is not a time. Use 2h, 03:05, 2026-03-12 or 2026-03-12T03:12:07Z, and quote a time that contains spaces.',
        quoted(typed, 32),
      );
}

function negatedTimeMessage(field: 'since' | 'until'): string {
  return l10n.t(
    'There is no -{0}:. Use {1}: instead.',
    field,
    field === 'since' ? 'until' : 'since',
  );
}

function nestedTimeMessage(field: 'since' | 'until'): string {
  return l10n.t(
    '{0}: applies to the whole search, so it cannot stand in an OR or in parentheses. Put it at the end, after a blank.',
    field,
  );
}

function tooLargeMessage(): string {
  return l10n.t(
    'This search is too large. It may have {0} characters, {1} terms and {2} levels of parentheses.',
    formatInteger(searchLimits.characters),
    formatInteger(searchLimits.terms),
    formatInteger(searchLimits.depth),
  );
}

function onlyInExplorer(): string {
  return l10n.t(
    'incident: works only while these logs are open in the explorer. Here, search by user and time.',
  );
}

function unknownFieldMessage(name: string): string {
  return l10n.t('There is no field {0}:, so this is searched for as a word.', name);
}
