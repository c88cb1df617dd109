import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import * as path from 'node:path';
import { projectRoot } from './projectPaths';

/**
 * The start of a frame, then its file, line and column. A path can hold parentheses too, so one
 * opens the place only if the line ends with another.
 */
const frame = /^(\s*at (?:.*? \((?=.*\)$)|async )?)(.+\.js):(\d+):(\d+)/gm;
/** webpack names sources from the project's root; the compiler, from the compiled file. */
const webpackPrefix = /^webpack:\/\/[^/]*\//;

/**
 * Points the frames of a stack trace at the TypeScript sources, wherever a file has a map beside it.
 * Node's `--enable-source-maps` would read every map at the start, and has no effect in VS Code.
 */
export function sourceStack(stack: string): string {
  return stack.replace(
    frame,
    (whole, start: string, file: string, line: string, column: string) => {
      if (!existsSync(`${file}.map`)) return whole;
      const map = new SourceMap(
        JSON.parse(readFileSync(`${file}.map`, 'utf8')) as SourceMapPayload,
      );
      const entry = map.findEntry(Number(line) - 1, Number(column) - 1);
      if (!('originalSource' in entry)) return whole;
      const source = webpackPrefix.test(entry.originalSource)
        ? path.join(projectRoot, entry.originalSource.replace(webpackPrefix, ''))
        : path.resolve(path.dirname(file), entry.originalSource);
      return `${start}${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
    },
  );
}
