import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';
import { testEnvironment } from '../../host/testEnvironment';

/** The command line, for tests that start it as a process. */
export const program = path.join(
  projectRoot,
  process.env[testEnvironment.bundled] ? 'dist/cli.js' : 'out/src/cli/main.js',
);
