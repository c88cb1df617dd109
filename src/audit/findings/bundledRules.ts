import type { GivenRules, Rule } from './rule';
import file from './rules.json';

/** The rules that come with the product. `readRules` takes files of the same form. */
export const bundledRules = file.rules as unknown as readonly Rule[];

/** What is in force without a rules file. */
export const defaultRules: GivenRules = {
  rules: { rules: bundledRules, exceptions: [] },
  rulesFile: undefined,
};
