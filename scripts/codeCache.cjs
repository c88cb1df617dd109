// @ts-check
'use strict';

// Compiling the command line takes longer than scanning 50 MB, so the build saves V8's bytecode beside it. Node.js 20
// can only use such a cache through `vm.Script`, and cli.js must work alone. So it holds its program as a string.

const { spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const { mkdtempSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { tmpdir } = require('node:os');
const path = require('node:path');
const { gunzipSync } = require('node:zlib');

const sampleLog = path.join(__dirname, '../sample/cluster-sampledemo2/hsm-a4tzqk7wnme.log.gz');

/** Long enough for its lines to be matched and printed by template. */
const clientLog = [
  'INFO  [1] ThreadId(1) [hsm1] HSM 10.0.1.10:2223 is connecting',
  'ERROR [1] ThreadId(1) [hsm1] Key 7 does not meet the availability requirements',
  'ERROR [1] ThreadId(1) [C_Sign] C_Sign failed, returning 0x00000006',
  'a line of the application',
]
  .map((line) => `2026-03-12T03:12:07.140Z ${line}\n`)
  .join('')
  .repeat(4000);

/**
 * The code of cli.js. It never writes the cache.
 * @param {string} hash of the program; V8 itself only compares the length
 * @param {string} program
 */
function launch(hash, program) {
  const cache = `${__dirname}/cli-${hash}-${process.version}-${process.platform}-${process.arch}.cache`;
  let cachedData;
  try {
    cachedData = require('node:fs').readFileSync(cache);
  } catch {
    // Copied alone, or built with another Node.js.
  }
  const { Script } = require('node:vm');
  const script = new Script(program, { filename: __filename, cachedData });
  module.exports = { script, cache };
  script.runInThisContext()({}, require, __dirname);
}

/** Runs cli.js in a process of its own, and adds what it compiled to the cache. */
function record() {
  const { script, cache } = require(process.argv[1]);
  process.on('exit', () => require('node:fs').writeFileSync(cache, script.createCachedData()));
}

/** @param {string} cli the bundle, which is rewritten */
function addCodeCache(cli) {
  const [shebang, ...lines] = readFileSync(cli, 'utf8').split('\n');
  const program = `(function (module, require, __dirname) {${lines.join('\n')}\n})`;
  const hash = createHash('sha256').update(program).digest('hex').slice(0, 12);
  writeFileSync(
    cli,
    `${shebang}\n(${launch.toString()})('${hash}', ${JSON.stringify(program)});\n`,
  );
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-build-'));
  try {
    const save = (name, content) => writeFileSync(path.join(folder, name), content);
    const run = (...words) => {
      const args = ['--eval', `(${record.toString()})()`, cli, ...words];
      const { stdout, stderr } = spawnSync(process.execPath, args, {
        cwd: folder,
        maxBuffer: Infinity,
      });
      if (!stdout?.length)
        throw new Error(`cli.js ${words.join(' ')} printed nothing: ${String(stderr)}`);
      return stdout;
    };
    // V8 compiles a function at its first call, so the cache holds what these commands need.
    save('sample.log', gunzipSync(readFileSync(sampleLog)));
    for (const format of ['ndjson', 'csv'])
      save(`sample.${format}`, run('decode', '--format', format, 'sample.log'));
    for (const command of ['summary', 'check', 'decode']) run(command, '.', sampleLog);
    save('client.log', clientLog);
    run('summary', 'client.log');
    for (const format of ['ndjson', 'csv', 'table'])
      run('decode', '--format', format, 'client.log');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @type {import('webpack').WebpackPluginFunction} */
function codeCachePlugin({ hooks, options }) {
  if (options.mode !== 'production') return;
  // Not earlier: Node.js cannot load cli.js beside a half-written package.json.
  hooks.afterEmit.tap('codeCache', ({ emittedAssets, outputOptions }) => {
    if (emittedAssets.has('cli.js')) addCodeCache(path.join(outputOptions.path, 'cli.js'));
  });
}

module.exports = { codeCachePlugin };
