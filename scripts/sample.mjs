// npm run sample: writes the files in sample/ from the generator in generators/sample/.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { root } from './setup.mjs';

execFileSync(process.execPath, ['scripts/compile.mjs', '--noCheck'], {
  cwd: root,
  stdio: 'inherit',
});
const { sampleTexts } = await import('../out/generators/sample/sampleTexts.js');
const texts = sampleTexts();
rmSync(path.join(root, 'sample'), { recursive: true, force: true });
for (const [file, text] of texts) {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, gzipSync(text, { level: 9 }));
  console.log(path.relative(root, file));
}
