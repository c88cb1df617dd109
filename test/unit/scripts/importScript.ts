import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import { projectRoot } from '../../host/projectPaths';

export interface Part {
  readonly name: string;
  readonly run: readonly string[];
  readonly after?: readonly string[];
  readonly needs?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Loads a module of scripts/, which has no types of its own. */
export async function importScript<Exports>(name: string): Promise<Exports> {
  return (await import(pathToFileURL(path.join(projectRoot, 'scripts', name)).href)) as Exports;
}
