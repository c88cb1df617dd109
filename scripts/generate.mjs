// npm run generate: writes the rules' ids, thresholds and columns into the rules' schema and the settings,
// the labels of fields into the grammar, and the known names into the extension's entry.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './setup.mjs';

const node = (...args) => execFileSync(process.execPath, args, { cwd: root, stdio: 'inherit' });

node('scripts/compile.mjs', '--noCheck');
const { applyEdits, modify } = await import('jsonc-parser');
const { generatedParts } = await import('../out/generators/generatedFiles.js');
const parts = generatedParts();
const formattingOptions = { insertSpaces: true, tabSize: 2 };
for (const { file, at, value } of parts) {
  const text = readFileSync(path.join(root, file), 'utf8');
  const edits = modify(text, [...at], value, { formattingOptions });
  writeFileSync(path.join(root, file), applyEdits(text, edits));
}
node('node_modules/oxfmt/bin/oxfmt', ...new Set(parts.map(({ file }) => file)));
