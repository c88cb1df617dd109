// Compiles assembly/ to WebAssembly and embeds it in a JavaScript module, so that tests, bundles
// and benches need no extra file. Skips output that is up to date. Run by scripts/compile.mjs and
// webpack.config.js.
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';

const root = path.dirname(import.meta.dirname);
const sources = path.join(root, 'assembly');

/** Per program: its folder in src/, and the memory pages that it manages itself. */
const programs = [
  { name: 'scan', folder: 'log/scan', pages: 64 },
  { name: 'tally', folder: 'log/table', pages: 16 },
  { name: 'print', folder: 'log/print', pages: 140 },
  { name: 'client', folder: 'log/client', pages: 142 },
];

const compiler = readFileSync(path.join(root, 'node_modules/assemblyscript/package.json'), 'utf8');
const texts = readdirSync(sources).map((file) => readFileSync(path.join(sources, file), 'utf8'));

for (const { name, folder, pages } of programs) {
  /** Goes with the compiler's output. Its types are in a .d.ts file in src/. */
  const target = path.join(root, `out/src/${folder}/${name}Module.js`);
  const options = [
    '--runtime stub --enable simd -O3 --noAssert --use abort=',
    `--initialMemory ${pages} --maximumMemory ${pages} --memoryBase 7168`,
  ].flatMap((line) => line.split(' '));
  const inputs = [...texts, JSON.parse(compiler).version, ...options];
  const stamp = `// ${createHash('sha256').update(inputs.join('\0')).digest('hex')}\n`;
  if (existsSync(target) && readFileSync(target, 'utf8').startsWith(stamp)) continue;
  mkdirSync(path.dirname(target), { recursive: true });
  // One process for all programs, because the compiler takes seconds to load.
  const { main: compile } = await import('assemblyscript/asc');
  let text = '';
  const { error } = await compile(
    [`assembly/${name}.ts`, '--baseDir', root, '--outFile', `${name}.wasm`, ...options],
    {
      stderr: process.stderr,
      writeFile: (_, bytes) => void (text = Buffer.from(bytes).toString('base64')),
    },
  );
  if (error) process.exit(1);
  // Write atomically: a build and the tests may compile at once.
  const fresh = `${target}.${process.pid}`;
  writeFileSync(fresh, `${stamp}'use strict';\nexports.${name}Module =\n  '${text}';\n`);
  renameSync(fresh, target);
}
