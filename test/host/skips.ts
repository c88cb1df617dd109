import type { Context, Test } from 'mocha';

type SkippedTest = Test & { skipReason?: string };

/** Skips a test, or all those of a `before` hook's suite. The summary shows the reason. */
export function skip(context: Context, reason: string): never {
  const running = context.runnable();
  const tests: SkippedTest[] = [];
  running.parent?.eachTest((test) => tests.push(test));
  const runningTests = tests.filter((test) => test === running);
  for (const test of runningTests.length > 0 ? runningTests : tests) test.skipReason = reason;
  context.skip();
}

export function skipReason(test: SkippedTest): string {
  return test.skipReason ?? 'no reason was given';
}

const missingOnWindows = {
  shell: 'Windows has no POSIX shell',
  signals: 'Windows cannot send a signal to a process',
  links: 'symbolic links need a privilege on Windows',
  permissions: 'Windows has no POSIX permissions',
  deletedFiles: 'deleted files are not kept readable on Windows',
} as const;

export function skipOnWindows(context: Context, need: keyof typeof missingOnWindows): void {
  if (process.platform === 'win32') skip(context, missingOnWindows[need]);
}
