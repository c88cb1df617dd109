import * as path from 'node:path';
import type { AsyncFunc, Context, Test } from 'mocha';
import { vscodeTestRoot } from '../host/projectPaths';
import { SharedWindow, type WindowNeeds } from './sharedWindow';
import type { VSCodeWindow } from './vscodeWindow';

/** Holds the window on mocha's root context, which all suites and hooks inherit. */
interface WindowContext extends Context {
  sharedWindow: SharedWindow;
}

/** Root hooks for window tests. */
export const windowHooks = {
  beforeAll(this: Context): void {
    (this as WindowContext).sharedWindow = new SharedWindow();
  },
  async afterAll(this: Context): Promise<void> {
    await (this as WindowContext).sharedWindow.close();
  },
};

/**
 * Gives each test of a suite a window with everything closed, and with the files, settings and size
 * that it needs. If a test fails, a screenshot goes to .vscode-test/failures/, and the retry or the
 * next test gets a new window. A journey also fails if the extension logs an unexpected error.
 * @param needs evaluated before each test, so an earlier hook can prepare them
 * @param isAlone keeps other suites out of the window. VS Code reads some settings only when it opens
 *   a folder.
 * @returns a getter for use in tests
 */
export function useWindow(
  needs: () => WindowNeeds | Promise<WindowNeeds> = () => ({}),
  { isAlone = false } = {},
): () => VSCodeWindow {
  let window: VSCodeWindow | undefined;
  function getWindow(): VSCodeWindow {
    if (!window) throw new Error('The window is not open: use it inside a test.');
    return window;
  }
  function close(this: Context): Promise<void> {
    return (this as WindowContext).sharedWindow.close();
  }
  if (isAlone) {
    before('close the window of other suites', close);
    after('close the window', close);
  }
  before('check the log after each journey', function () {
    this.test?.parent?.eachTest((test) => {
      if (test.fullTitle().includes('@journey'))
        endWith(test, () => getWindow().log.assertNoErrors());
    });
  });
  beforeEach('make a window ready', async function () {
    const { sharedWindow } = this as WindowContext;
    const wanted = await needs();
    // Mocha would skip the rest of the suite after a failed hook.
    window = await sharedWindow.prepare(wanted).catch(async (error: unknown) => {
      console.log(`    tried again: making the window ready (${String(error)})`);
      await sharedWindow.close();
      return sharedWindow.prepare(wanted);
    });
  });
  afterEach('picture of a failure', async function () {
    const test = this.currentTest;
    // An attempt that will be retried has no state.
    if (!test || test.state === 'passed' || test.isPending() || !window) return;
    const name = test
      .fullTitle()
      .replace(/[^\w.]+/g, '-')
      .slice(0, 120);
    const attempt = test.state === undefined ? '-first-try' : '';
    const file = path.join(vscodeTestRoot, 'failures', `${name}${attempt}.png`);
    const outcome = await window.screenshot(file).then(() => file, String);
    console.log(`      picture: ${outcome}`);
    await close.call(this);
  });
  return getWindow;
}

/** Makes a check part of a test. Failing in `afterEach` would skip the rest of the suite. */
function endWith(test: Test, check: () => Promise<void>): void {
  const body = test.fn as AsyncFunc;
  test.fn = async function (this: Context) {
    await body.call(this);
    await check();
  };
}
