import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../host/projectPaths';

const dist = path.join(projectRoot, 'dist');

/** The packages in the third-party notices, as `name@version`. */
export function listNoticedPackages(): readonly string[] {
  const notices = readFileSync(path.join(dist, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
  return Array.from(
    notices.matchAll(/^(\S+) (\d+\.\d+\.\d+) \(/gm),
    ([, name, version]) => `${name}@${version}`,
  );
}

/**
 * Finds the packages whose code is inside the bundled files of other packages. Bundlers name its origin in a comment or
 * in a source map. Needs a build with `--maps`.
 * @returns `name@version`, or only the name if the origin has no version
 */
export function findInlinedPackages(): readonly string[] {
  const bundledFiles = readdirSync(dist)
    .filter((name) => name.endsWith('.map'))
    .flatMap((name) => readSources(path.join(dist, name)))
    .flatMap((source) => /node_modules\/[^?]*/.exec(source)?.[0] ?? [])
    .map((file) => path.join(projectRoot, file));
  const origins = bundledFiles.flatMap((file) => [
    ...(readFileSync(file, 'utf8').match(/^\s*\/\/(?:#region)? \S*node_modules\/\S+$/gm) ?? []),
    ...(existsSync(`${file}.map`) ? readSources(`${file}.map`) : []),
  ]);
  return [...new Set(origins.flatMap(parseOrigin))];
}

function readSources(sourceMap: string): readonly string[] {
  return (JSON.parse(readFileSync(sourceMap, 'utf8')) as { sources: readonly string[] }).sources;
}

function parseOrigin(origin: string): string | [] {
  const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(origin)?.[1];
  const version = /\.pnpm\/@?[^@]+@([\d.]+)/.exec(origin)?.[1];
  if (name === undefined) return [];
  return version === undefined ? name : `${name}@${version}`;
}
