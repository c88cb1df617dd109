import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { createNodeDisk } from '../../../src/answers/input/disk';
import { runProgram } from '../../../src/cli/program';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { fillWithRecipes, readingTimeMs, refusedClientLog } from '../../fixtures/manualScenes';
import { temporaryFolder, type TemporaryFolder } from '../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from '../sources/cloudwatch/awsFiles';

/*
 * Each line of an `sh` block is run, and must exit with 0. A `text` block right after it is the
 * standard output of its last line, on a terminal of 120 columns. There, `…` stands for the rest of a
 * line, or alone for any lines. CLOUDHSM_TEST_UPDATE=1 rewrites the lines that differ.
 */
const pages = ['docs/tutorial.md', 'docs/recipes.md'];

const read = (page: string): string => readFileSync(page, 'utf8').replaceAll('\r\n', '\n');
const linesOf = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd());

const examplePattern = /^```sh\n([^`]*)^```\n(?:\n```text\n([^`]*)^```\n)?/gm;
/** A file that the reader is told to save. */
const filePattern = /Save this as `(\S+)`:\n\n```json\n([^`]*)^```\n/gm;

function examplesIn(page: string) {
  return Array.from(read(page).matchAll(examplePattern), ([whole, commands = '', shown]) => ({
    whole,
    commands: linesOf(commands),
    shown,
  }));
}

/** The CloudHSM CLI's commands, which are played on a simulated cluster. */
function drill(): readonly string[] {
  const [, commands] = /^```text\n(login [^`]*)^```/m.exec(read('docs/recipes.md')) ?? [];
  assert.ok(commands !== undefined, 'the recipes have no drill');
  return linesOf(commands);
}

/** Reads only the syntax that the shells of all systems share: double quotes. */
function parse(command: string): readonly string[] {
  const [, line = ''] = /^cloudhsm-logs (.*)$/.exec(command) ?? [];
  assert.match(line, /^(?:[\w .,:=/-]|"[\w .,:=*-]*")+$/, `cannot run: ${command}`);
  return Array.from(line.matchAll(/"[^"]*"|\S+/g), ([word]) => word.replaceAll('"', ''));
}

/** Runs a command in the folder, and returns what it prints on the terminal. */
async function run(command: string, folder: string): Promise<string> {
  const args = parse(command);
  const pieces: Buffer[] = [];
  let stderr = '';
  const home = process.cwd();
  process.chdir(folder);
  try {
    const code = await runProgram(args, {
      ...createNodeDisk(),
      isTerminal: true,
      width: 120,
      nowMs: () => readingTimeMs,
      write: (text) => Promise.resolve(void pieces.push(Buffer.from(text))),
      complain: (text) => (stderr += text),
      onInterrupt: () => () => undefined,
    });
    assert.equal(code, 0, `${command} exits with ${code}\n${stderr}`);
  } finally {
    process.chdir(home);
  }
  const output = Buffer.concat(pieces).toString();
  const [, file] = / -o (\S+)/.exec(command) ?? [];
  const written = file === undefined ? output : read(path.join(folder, file));
  assert.notEqual(written, '', `${command} writes nothing`);
  return output;
}

function fits(shown: string, output: string): boolean {
  const lines = linesOf(shown).map((line) =>
    line.trim() === '…'
      ? '(?:.*\\n)*'
      : `${line.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/ ?…$/, '.*')}\\n`,
  );
  return new RegExp(`^${lines.join('')}$`).test(`${linesOf(output).join('\n')}\n`);
}

/** Replaces each line that the output lacks with the most similar one, and keeps the elisions. */
function updateExample(shown: string, output: string): string {
  const lines = linesOf(output);
  if (!shown.includes('…')) return `${lines.join('\n')}\n`;
  const replace = (line: string): string => {
    if (line.trim() === '…' || lines.some((one) => fits(line, one))) return line;
    const words = line.trim().split(/ +/);
    const countSharedWords = (one: string): number =>
      words.filter((word) => one.includes(word)).length;
    const [closest = ''] = lines.toSorted(
      (one, other) => countSharedWords(other) - countSharedWords(one),
    );
    if (!line.endsWith('…')) return closest;
    return `${(closest.match(/ *\S+/g) ?? []).slice(0, words.length - 1).join('')} …`;
  };
  return `${linesOf(shown).map(replace).join('\n')}\n`;
}

describe('the manual', () => {
  for (const page of pages) {
    it(`has only commands and output that these tests can check in ${page}`, () => {
      const rest = read(page)
        .replaceAll(examplePattern, '')
        .replaceAll(filePattern, '')
        .replace(drill().join('\n'), '');
      assert.doesNotMatch(rest.replace('```text\n\n```', ''), /```|~~~|cloudhsm-logs \w/);
      const commands = examplesIn(page).flatMap((example) => example.commands);
      assert.notEqual(commands.length, 0);
      for (const command of commands) parse(command);
    });
  }
});

/** The commands of a page build on each other's files. */
describe('the commands of the manual @slow', () => {
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  before(async () => {
    awsFiles = await makeAwsFiles();
    endpoint = await startEndpoint();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: endpoint.url,
    });
    // Lookups are half a second apart, and no example shows what they find.
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    fillWithRecipes(endpoint, drill());
    folder = await temporaryFolder('manual');
    writeFileSync(path.join(folder.path, 'cloudhsm-pkcs11.log'), refusedClientLog());
    for (const [, name = '', text = ''] of pages.map(read).join('').matchAll(filePattern))
      writeFileSync(path.join(folder.path, name), text);
    await run('cloudhsm-logs checkpoint cluster-production2 -o last.json', folder.path);
  });
  after(() => Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]));

  for (const page of pages) {
    for (const { whole, commands, shown } of examplesIn(page)) {
      it(`runs as ${page} shows: ${commands.at(-1)}`, async () => {
        let output = '';
        for (const command of commands) output = await run(command, folder.path);
        if (shown === undefined || fits(shown, output)) return;
        const corrected = updateExample(shown, output);
        if (process.env.CLOUDHSM_TEST_UPDATE === '1' && fits(corrected, output)) {
          const example = whole.replace(`text\n${shown}`, () => `text\n${corrected}`);
          writeFileSync(
            page,
            read(page).replace(whole, () => example),
          );
        } else assert.equal(output, shown);
      });
    }
  }
});
