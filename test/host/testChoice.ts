// Which tests a run takes, as the environment says.
import * as path from 'node:path';
import { testEnvironment } from './testEnvironment';

type Environment = Readonly<Record<string, string | undefined>>;

/** Matches the full names of the chosen tests. */
export function chosenNames(environment: Environment): RegExp {
  const lookahead = (sign: '=' | '!', variable: string): string => {
    const text = environment[variable];
    return text ? `(?${sign}[^]*${text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})` : '';
  };
  const { grep, marked, unmarked } = testEnvironment;
  return new RegExp(`^${lookahead('=', grep)}${lookahead('=', marked)}${lookahead('!', unmarked)}`);
}

/** @param file relative to the folder of its kind of test */
export function isChosenFile(file: string, environment: Environment): boolean {
  const isListed = (variable: string): boolean | undefined =>
    environment[variable]?.split(',').some((name) => name && file.startsWith(path.normalize(name)));
  return (isListed(testEnvironment.only) ?? true) && !isListed(testEnvironment.without);
}
