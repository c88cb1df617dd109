import { uncompilableQuery } from './malformedQuery';
import { regularExpression } from './regularExpression';
import type { Scanner } from './scanner';
import { textOf, type Value } from './value';

/** A `parse` pattern: its field names and how to extract their values. */
export interface ParsePattern {
  readonly names: readonly string[];
  find(value: Value): readonly (string | undefined)[];
}

/** Parses what follows the field: `"a=*, b=*" as a, b`, `/(?<a>…)/` or `/(…)/ as a`. */
export function readParsePattern(scanner: Scanner): ParsePattern {
  const { at } = scanner;
  const source = scanner.expression();
  const expression = source === undefined ? readGlob(scanner) : regularExpression(source);
  if (expression === undefined) {
    throw uncompilableQuery(`Invalid regular expression ${source}`, at, scanner.lastEnd);
  }
  const groupNames = [...expression.source.matchAll(/\(\?<(\w+)>/g)].map(([, name = '']) => name);
  const aliases: string[] = [];
  if (scanner.keyword('as')) {
    do aliases.push(scanner.fieldName());
    while (scanner.mark(','));
  }
  const names = groupNames.length > 0 ? groupNames : aliases;
  const groups = new RegExp(`${expression.source}|`).exec('')?.length ?? 1;
  if (names.length === 0 || names.length !== groups - 1) {
    throw uncompilableQuery('The number of names differs from what is parsed', at, scanner.lastEnd);
  }
  return {
    names,
    find: (value) => {
      const found = expression.exec(textOf(value) ?? '');
      return names.map((_, index) => found?.[index + 1]);
    },
  };
}

/** `*` is lazy, except that a trailing one matches the rest of the text. */
function readGlob(scanner: Scanner): RegExp {
  const token = scanner.next();
  if (token.kind !== 'text') throw scanner.unexpected(token);
  const parts = token.value.split('*').map((part) => part.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&'));
  const source = parts.join('([^]*?)');
  return new RegExp(token.value.endsWith('*') ? `${source}$` : source);
}
