import * as inspector from 'node:inspector';
import { testEnvironment } from './testEnvironment';

/** With `npm test -- FILE --debug`, blocks the process that runs the tests until a debugger is attached. */
export function waitForDebugger(): void {
  const port = process.env[testEnvironment.debugPort];
  if (!port) return;
  // A test may start tests of its own.
  process.env[testEnvironment.debugPort] = '';
  inspector.open(Number(port), '127.0.0.1', true);
}
