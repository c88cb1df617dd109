import { applyEdits, modify } from 'jsonc-parser';
import { readRules } from './readRules';
import type { Exception } from './rule';

/** An exception as written in a rules file, with dates such as `2026-03-12`. */
interface WrittenException extends Pick<Exception, 'rule' | 'where' | 'reason'> {
  readonly since: string;
  readonly until: string;
}

/**
 * Appends an exception to a rules file, preserving comments and indentation.
 * @throws RulesError if the file or the result is invalid
 */
export function withException(text: string, exception: WrittenException): string {
  const before = text.trim() === '' ? '{}\n' : text;
  readRules(before);
  const indent = /^[ \t]+(?=")/m.exec(before)?.[0] ?? '  ';
  const formattingOptions = { insertSpaces: !indent.includes('\t'), tabSize: indent.length };
  const after = applyEdits(
    before,
    modify(before, ['exceptions', -1], exception, { formattingOptions }),
  );
  readRules(after);
  return after;
}
