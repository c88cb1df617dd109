import type { GivenRules, Rule } from './rule';
import file from './rules.json';

/** The built-in rules, in the format that `readRules` accepts. */
export const bundledRules = file.rules as unknown as readonly Rule[];

/** Used when there is no rules file. */
export const defaultRules: GivenRules = {
  rules: { rules: bundledRules, exceptions: [] },
  rulesFile: undefined,
};
