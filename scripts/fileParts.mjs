// The parts of `npm test -- FILE`: the usual ones, narrowed to some test files.
import { mochaPart, parts, withPrerequisites } from './parts.mjs';

/** The part that runs each folder of test/ whose tests need VS Code. */
const partsInVSCode = {
  extension: 'extension',
  window: 'window-journeys',
  install: 'release-install',
};

/** Takes the place of `types`, since checking them takes longer than most test files do. */
const compile = {
  name: 'compile',
  what: 'the code compiles, without a check of types (tsc)',
  run: ['scripts/compile.mjs', '--noCheck'],
  needs: ['assembly'],
};

const compiled = (test) => test.replace(/\.ts$/, '.js');
const folderOf = (test) => test.split('/')[1];

/**
 * @param {readonly string[]} tests relative to the project's root, with forward slashes
 * @returns {import('./parts.mjs').Part[]}
 */
export function fileParts(tests) {
  const inNode = tests.filter((test) => !(folderOf(test) in partsInVSCode));
  const running = Object.entries(partsInVSCode).flatMap(([folder, name]) => {
    const own = tests.filter((test) => folderOf(test) === folder);
    if (own.length === 0) return [];
    const only = own.map((test) => compiled(test).replace(`test/${folder}/`, '')).join();
    const part = parts.find((one) => one.name === name);
    return { ...part, name: folder, what: described(own), env: { CLOUDHSM_TEST_ONLY: only } };
  });
  if (inNode.length > 0) {
    const files = inNode.map((test) => `out/${compiled(test)}`);
    running.push(mochaPart('files', described(inNode), files));
  }
  return withPrerequisites(running).map(withoutTypes).map(withCachedBuild);
}

/** The launch entries of .vscode/launch.json attach to it. */
export const debugPort = 9339;

/**
 * Makes the tests wait for a debugger.
 * @param {readonly import('./parts.mjs').Part[]} chosen
 * @throws Error unless one part runs them all
 */
export function withDebugger(chosen) {
  const [tests, ...others] = chosen.filter((part) => part.counts);
  if (others.length > 0) {
    throw new Error('These tests run in several processes. With --debug, name one test file.');
  }
  return chosen.map((part) => {
    if (part === tests)
      return { ...part, env: { ...part.env, CLOUDHSM_TEST_DEBUG_PORT: String(debugPort) } };
    // No breakpoint binds in the usual bundles. Only extension tests share a process with them.
    if (part.name === 'build' && tests.name === 'extension')
      return { ...part, run: ['scripts/build.mjs', '--development', '--cached'] };
    return part;
  });
}

function described(tests) {
  return tests.length === 1 ? tests[0] : `${tests.length} test files`;
}

function withoutTypes(part) {
  if (part.name === 'types') return compile;
  if (!part.after?.includes('types')) return part;
  const after = part.after.filter((name) => name !== 'types');
  return { ...part, after, needs: ['compile', ...(part.needs ?? [])] };
}

function withCachedBuild(part) {
  return part.name === 'build' ? { ...part, run: [...part.run, '--cached'] } : part;
}
