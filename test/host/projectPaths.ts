import * as path from 'node:path';

/** The project's root. This file runs as out/test/host/projectPaths.js. */
export const projectRoot = path.resolve(__dirname, '../../..');

/** Test downloads and output. Ignored by git and safe to delete. */
export const vscodeTestRoot = path.join(projectRoot, '.vscode-test');
