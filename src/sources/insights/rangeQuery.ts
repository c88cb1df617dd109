import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';
import type { MsRange } from '../../log/time/units';
import { QuerySyntaxError } from '../model/insightsSource';
import { type QueryCommand, splitQuery } from './queryCommands';

/** Commands that read only the requested range and log groups. */
const plainCommands: ReadonlySet<string> = new Set([
  ...['fields', 'display', 'parse', 'filter'],
  ...['stats', 'sort', 'limit', 'dedup'],
]);

/** Restricts a query to an exact time range. */
export class RangeQuery {
  private readonly commands: readonly QueryCommand[];

  /** @throws HumanError if the query has no command */
  constructor(private readonly text: string) {
    this.commands = splitQuery(text);
    if (this.commands.length === 0) {
      throw new HumanError(
        l10n.t('The query is empty. Enter a command, such as: fields @timestamp, @message'),
      );
    }
  }

  get hasLimit(): boolean {
    return this.commands.some(({ word }) => word === 'limit');
  }

  /**
   * Adds a millisecond filter, because the service's range is in whole seconds and inclusive at
   * both ends.
   */
  textFor({ from, to }: MsRange): string {
    const at = this.filterOffset;
    if (at === undefined) return this.text;
    return `${this.text.slice(0, at)}${rangeFilter(from, to)}${this.text.slice(at)}`;
  }

  /** Maps an error position from `textFor` back to the original query. */
  mapErrorToOriginal(mistake: QuerySyntaxError, { from, to }: MsRange): QuerySyntaxError {
    const at = this.filterOffset;
    if (at === undefined || mistake.span === undefined) return mistake;
    const { length } = rangeFilter(from, to);
    const moved = (index: number): number => (index < at ? index : Math.max(at, index - length));
    const span = { from: moved(mistake.span.from), to: moved(mistake.span.to) };
    return new QuerySyntaxError(mistake.message, span, { cause: mistake.cause });
  }

  /** Undefined for a query with commands that look beyond its range or choose its log groups. */
  private get filterOffset(): number | undefined {
    const isPlain = this.commands.every(({ word }) => plainCommands.has(word));
    return isPlain ? this.commands[0]?.at : undefined;
  }
}

function rangeFilter(from: number, to: number): string {
  return `filter toMillis(@timestamp) >= ${from} and toMillis(@timestamp) < ${to} | `;
}
