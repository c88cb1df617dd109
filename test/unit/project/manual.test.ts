import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { statSync, utimesSync, writeFileSync } from 'node:fs';
import type { Context } from 'mocha';
import { skip, skipOnWindows } from '../../host/skips';
import { type Example, pages, type Passage, passagesIn, readPage } from './manual/examples';
import {
  exits,
  type Expectation,
  ofCommands,
  prints,
  ofFiles,
  outputOf,
  runElsewhere,
} from './manual/expectations';
import { needsShell, Reader } from './manual/reader';
import { cluster, prepareScene } from './manual/scenes';
import { fits, updateExample } from './manual/shownOutput';

/*
 * An example is a line of an `sh` block, a `cloudhsm-logs` command in a sentence, or any other block.
 * Each needs one of these:
 * - a `text` block right after its block, with the standard output of the last line, which must exit
 *   with 0. CLOUDHSM_TEST_UPDATE=1 rewrites the lines that differ;
 * - an entry in `manual/expectations.ts`;
 * - a comment before its block or paragraph, such as `<!-- Not run: needs root. -->`.
 * A command with `-o` is then run a second time.
 */

function expectationOf({ text, isCommand }: Example): Expectation | undefined {
  if (isCommand) return ofCommands[text];
  return Object.entries(ofFiles).find(([part]) => text.includes(part))?.[1];
}

const isRunHere = ({ text, excuse }: Example): boolean =>
  excuse === undefined && !(text in runElsewhere);

const isUnchecked = (example: Example): boolean =>
  isRunHere(example) && (example.shown ?? expectationOf(example)) === undefined;

const examplesIn = (text: string): readonly Example[] =>
  passagesIn(text).flatMap(({ examples }) => examples);

describe('the manual', () => {
  const examples = pages.map(readPage).flatMap(examplesIn);

  it('has the output of each example, or an expectation in manual/expectations.ts', () => {
    assert.deepEqual(
      examples.filter(isUnchecked).map(({ text }) => text),
      [],
    );
  });

  it('would fail for a new example in any form', () => {
    const page = [
      'Run `cloudhsm-logs new\none`.\n',
      '```sh\ncloudhsm-logs new two # why\ncloudhsm-logs shown\n```\n\n```text\noutput\n```\n',
      '1. Run:\n   ```sh\n   three \\\n     --more\n   ```\n',
      '<!-- Not run: needs root. -->\n\n```sh\nsudo true\ncloudhsm-logs new four\n```\n',
      '~~~json\n5\n~~~\n',
    ].join('\n');
    assert.deepEqual(
      examplesIn(page)
        .filter(isUnchecked)
        .map(({ text }) => text),
      [
        'cloudhsm-logs new one',
        'cloudhsm-logs new two',
        'three --more',
        'cloudhsm-logs new four',
        '5\n',
      ],
    );
  });

  it('leaves out an example only if it needs AWS or root', () => {
    for (const { text, excuse } of examples)
      if (excuse !== undefined) assert.match(excuse, /^needs (?:root|AWS \w+)/, text);
  });

  it('leaves building, installing and starting to tests that exist', () => {
    for (const [file, text] of Object.values(runElsewhere))
      assert.ok(readPage(file).includes(text), `${file} lacks: ${text}`);
  });

  it('has an example for each expectation', () => {
    const texts = examples.map(({ text }) => text);
    const unused = [
      ...Object.keys({ ...ofCommands, ...runElsewhere }).filter((line) => !texts.includes(line)),
      ...Object.keys(ofFiles).filter((part) => !texts.some((text) => text.includes(part))),
    ];
    assert.deepEqual(unused, []);
  });
});

function skipWithoutPrograms(context: Context, examples: readonly Example[]): void {
  for (const { text, isCommand } of examples) {
    if (isCommand ? !needsShell(text) : !text.includes('cloudhsm-nightly')) continue;
    skipOnWindows(context, 'shell');
    for (const program of text.match(/\b(?:aws|jq|ssh-keygen|sha256sum)(?= |$)/g) ?? [])
      if (spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0)
        skip(context, `${program} is not installed`);
  }
}

function assertShown(page: string, { source }: Passage, shown: string, output: string): void {
  if (fits(shown, output)) return;
  const corrected = updateExample(shown, output);
  if (process.env.CLOUDHSM_TEST_UPDATE === '1' && fits(corrected, output)) {
    const updated = source.replace(`text\n${shown}`, () => `text\n${corrected}`);
    writeFileSync(
      page,
      readPage(page).replace(source, () => updated),
    );
  } else assert.equal(output, shown);
}

/** A scheduled job runs its command again, which must then replace the file of `-o`. */
async function assertWritesAgain({ text, isCommand }: Example, reader: Reader): Promise<void> {
  const [, file] = /\bcloudhsm-logs [^|;]* (?:-o|--output) (\S+)/.exec(text) ?? [];
  if (!isCommand || file === undefined) return;
  utimesSync(reader.pathOf(file), 0, 0);
  const { code, stderr } = await reader.run(text);
  const isReplaced = statSync(reader.pathOf(file)).mtimeMs > 0;
  assert.ok(code !== 2 && isReplaced, `${text} cannot be run twice\n${stderr}`);
}

for (const page of pages) {
  const passages = passagesIn(readPage(page)).filter(({ examples }) => examples.some(isRunHere));
  if (passages.length === 0) continue;

  /** The examples of a page build on each other's files. */
  describe(`the examples of ${page} @slow`, () => {
    let reader: Reader;
    before(async () => {
      reader = await Reader.start();
      await prepareScene(page, reader);
    });
    after(() => reader.stop());

    for (const passage of passages) {
      const examples = passage.examples.filter(isRunHere);
      const name = examples.at(-1)!.text.replaceAll(/\s+/g, ' ').slice(0, 100);
      it(`do what the page says: ${name}`, async function () {
        skipWithoutPrograms(this, examples);
        for (const example of examples) {
          const { text, shown } = example;
          if (shown === undefined) await expectationOf(example)?.(text, reader);
          else assertShown(page, passage, shown, await outputOf(text, reader));
          await assertWritesAgain(example, reader);
        }
      });
    }
  });
}

describe('the limits that the manual states @slow', () => {
  let reader: Reader;
  before(async () => {
    reader = await Reader.start();
    await prepareScene('docs/search.md', reader);
  });
  after(() => reader.stop());
  const check = (args: string, expectation: Expectation) =>
    expectation(`cloudhsm-logs ${args}`, reader);

  it('infers senders in fetch and search, whatever selects the events', async () => {
    const theft = `${cluster} --since 2026-04-16T23:00 --until 2026-04-17 --columns opcode,by`;
    await check(`fetch ${theft}`, prints(/^CN_WRAP_KEY +signing_app \(inferred\)$/m));
    await check(
      `search ${theft} --opcode wrap_key`,
      prints(/^CN_WRAP_KEY +signing_app \(inferred\)$/m),
    );
    await check(
      `fetch ${theft} --where by:signing_app`,
      prints(/^CN_WRAP_KEY +signing_app \(inferred\)$/m),
    );
  });

  it('takes --cache in decode, but not in fetch or search', async () => {
    await check(`decode ${cluster} --cache cache --limit 1`, prints(/Initialisation start/));
    for (const command of ['fetch', 'search'])
      await check(`${command} ${cluster} --cache cache`, exits(2, /--cache/));
  });

  it('writes text if the command lacks the format of the file’s name', () =>
    check('decode exported/ -o events.json', prints(/events\.json is written as plain text/)));

  it('takes no * in life --key', () =>
    check('life --sample --key "release-*"', exits(2, /Use a whole label/)));

  it('reads a folder that is named after the cluster, unless the log group is named', async () => {
    reader.save(`${cluster}/hsm-a.log`, reader.read('hsm-a.log'));
    await check(`summary ${cluster}`, prints(/^Events +422$/m));
    await check(`summary /aws/cloudhsm/${cluster}`, prints(/^Events +889$/m));
  });
});
