// npm run bench: every bench, or those that are named, as Markdown tables.
//
//   npm run bench                            everything, in about half an hour
//   npm run bench -- tasks explorer fetch    these benches, which docs/performance.md reports
//   npm run bench -- decode --profile FOLDER also write a CPU profile of each into the folder
//   npm run bench -- --trial                 smoke test: run each once on small input, without
//                                            figures, using the existing build
//
// Each runs in a process of its own, so none warms up the engine for another. Missed goals only
// show in the table; the script fails only if a bench cannot run.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, cpus, loadavg, release, tmpdir, totalmem, type } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { root, setup } from './setup.mjs';

/**
 * @typedef {object} Bench
 * @property {string} name for `npm run bench -- NAME`; out/test/bench/NAME.js
 * @property {string} what one line
 * @property {boolean} [bundles] it takes the folder of the production bundles
 * @property {boolean} [benchEntries] it needs bundles that the usual build does not make
 */

/** @type {readonly Bench[]} */
const benches = [
  {
    name: 'tasks',
    what: 'the command line on 1 GB of a busy cluster, beside ripgrep and DuckDB',
    bundles: true,
  },
  {
    name: 'forms',
    what: 'that cluster with tabs, CRLF and both layouts beside spaces',
    bundles: true,
  },
  {
    name: 'firehose',
    what: 'records of Firehose, Lambda and Kinesis beside gunzip and jq',
    bundles: true,
  },
  {
    name: 'smallFiles',
    what: '30,000 files from Firehose beside the same records in three',
    bundles: true,
  },
  { name: 'archives', what: 'zip, tar and tgz beside the same logs as .gz files', bundles: true },
  { name: 'tokenise', what: "the grammar beside VS Code's `log` grammar" },
  { name: 'hover', what: 'the hover on every kind of field' },
  { name: 'decode', what: 'index and decode 50 MB beside a scan and wc' },
  {
    name: 'index',
    what: 'index 1 GB on disk beside wc and lnav',
    bundles: true,
    benchEntries: true,
  },
  { name: 'fetch', what: 'fetch 300,000 events beside the AWS CLI, and again from the cache' },
  { name: 'tail', what: 'a soak: 500 events a second for an hour, on a clock that does not wait' },
  { name: 'week', what: 'the explorer in Live for a week, on a clock that does not wait' },
  {
    name: 'explorer',
    what: 'open, search and scroll 1 GB in a window, beside an empty custom editor and lnav',
    bundles: true,
  },
  { name: 'record', what: 'replay a million events of three HSMs beside awk' },
  { name: 'audit', what: 'audit 50 MB of envelope encryption beside state', bundles: true },
  { name: 'verdict', what: 'audit 1 GB beside state and wc, and many exceptions', bundles: true },
  { name: 'assistant', what: 'questions of an assistant on those 50 MB', bundles: true },
  { name: 'inventory', what: 'the Keys view with 16,666 keys beside Events' },
  {
    name: 'verify',
    what: 'checkpoint and verify 1 GB beside sha256sum, summary and check',
    bundles: true,
  },
  { name: 'decodedView', what: 'the decoded view of 10,000 events' },
  {
    name: 'cli',
    what: 'decode, summary and check of logs in many forms, beside wc, awk and gzip',
    bundles: true,
  },
  { name: 'client', what: 'summary and decode of client logs beside wc and awk', bundles: true },
  {
    name: 'editor',
    what: 'the language features in the extension host, on 50 MB',
    bundles: true,
  },
  {
    name: 'health',
    what: 'the health view in a browser: drawing, frame times, size',
    bundles: true,
  },
  { name: 'bundle', what: 'sizes of the bundles and the time to activate', bundles: true },
];

/** @param {readonly string[]} names empty for all */
function chosenBenches(names) {
  const unknown = names.find((name) => !benches.some((bench) => bench.name === name));
  if (unknown !== undefined) {
    const known = benches.map(({ name }) => name).join(', ');
    throw new Error(`There is no bench "${unknown}". The benches are: ${known}.`);
  }
  return benches.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** @returns whether it succeeded */
function run(args) {
  const { status, error } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (status === 0) return true;
  console.error(`node ${args.join(' ')} failed: ${error?.message ?? `exit code ${status}`}.`);
  return false;
}

/** Describes the machine. Other load on it worsens the figures. */
function printMachine() {
  console.log(`## Machine

| CPU | Cores | Memory | System | Node | Load before |
| --- | --- | --- | --- | --- | --- |
| ${cpus()[0]?.model ?? 'unknown'} | ${availableParallelism()} | ${(totalmem() / 2 ** 30).toFixed(0)} GiB | ${type()} ${release()} | ${process.versions.node} | ${loadavg()[0].toFixed(2)} |
`);
}

function main() {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      profile: { type: 'string' },
      trial: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) {
    console.log('npm run bench [-- BENCH ... [--profile FOLDER] [--trial]]\n\nBenches:');
    for (const { name, what } of benches) console.log(`  ${name.padEnd(12)} ${what}`);
    return 0;
  }
  const chosen = chosenBenches(positionals);
  setup();
  if (values.trial) return tryBenches(chosen);
  const scratch = mkdtempSync(path.join(tmpdir(), 'cloudhsm-npm-bench-'));
  try {
    return runBenches(chosen, scratch, values.profile);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function tryBenches(chosen) {
  const failed = chosen.filter(({ name, bundles, benchEntries }) => {
    // The bundled command line starts in a third of the time, and is started about a hundred times.
    const built = bundles && !benchEntries ? [path.join(root, 'dist')] : [];
    const args = [`out/test/bench/${name}.js`, ...built];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, CLOUDHSM_BENCH_TRIAL: 'yes' },
    });
    console.log(status === 0 ? `${name} runs` : `${name} does not run:\n${stdout}${stderr}`);
    return status !== 0;
  });
  return failed.length === 0 ? 0 : 1;
}

function runBenches(chosen, scratch, profileFolder) {
  // Build outside dist/, which a running extension may be using.
  const bundles = path.join(scratch, 'dist');
  const webpack = ['node_modules/webpack-cli/bin/cli.js', 'build', '--mode', 'production'];
  const bench = ['--env', 'bench', '--output-path', bundles];
  if (!run(['scripts/compile.mjs', '--noCheck'])) return 1;
  if (chosen.some((bench) => bench.bundles) && !run([...webpack, ...bench])) return 1;
  printMachine();
  const profile = profileFolder
    ? ['--cpu-prof', `--cpu-prof-dir=${path.resolve(profileFolder)}`]
    : [];
  const failed = chosen.filter(
    (bench) =>
      !run([...profile, `out/test/bench/${bench.name}.js`, ...(bench.bundles ? [bundles] : [])]),
  );
  if (failed.length === 0) return 0;
  console.error(`Could not run: ${failed.map(({ name }) => name).join(', ')}.`);
  return 1;
}

try {
  process.exitCode = main();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
