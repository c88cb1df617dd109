import { applyEdits, modify } from 'jsonc-parser';
import { readRules } from './readRules';
import type { Exception } from './rule';

/** An exception as a rules file has it, with days such as `2026-03-12`. */
interface WrittenException extends Pick<Exception, 'rule' | 'where' | 'reason'> {
  readonly since: string;
  readonly until: string;
}

/**
 * The text of a rules file with one more exception. Comments and indentation stay.
 *
 * @throws RulesFault where the file is wrong, or would be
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
