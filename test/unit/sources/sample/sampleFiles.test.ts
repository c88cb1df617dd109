import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import {
  readSampleStreams,
  sampleFolder,
  sampleLogFolder,
} from '../../../../src/sources/sample/sampleFiles';
import { sampleSeed, sampleTexts } from '../../../../generators/sample/sampleTexts';
import { generateSampleStreams } from '../../../../generators/sample/story';

describe('the files of the sample', () => {
  it("match the generator's output @slow", () => {
    const texts = sampleTexts();
    const files = readdirSync(sampleFolder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.gz'))
      .map((file) => path.join(sampleFolder, file));
    assert.deepEqual(new Set(files), new Set(texts.keys()));
    // Compressed bytes depend on the version of zlib.
    const stale = files.filter(
      (file) => gunzipSync(readFileSync(file)).toString() !== texts.get(file),
    );
    assert.deepEqual(stale, [], 'Run npm run sample.');
  });

  it('contain every event of the story, with its text and time', () => {
    assert.deepEqual(new Set(readSampleStreams()), new Set(generateSampleStreams(sampleSeed)));
  });

  it('are selected by --sample in every command that takes files', () => {
    const required: Readonly<Record<string, readonly string[]>> = {
      life: ['--user', 'admin'],
      count: ['--by', 'who'],
      review: ['--incident', '00d8', '--reason', 'Planned', '--rules', 'rules.json'],
      verify: ['--against', 'checkpoint.json'],
    };
    for (const { name } of cliCommands.filter(({ operands }) => operands?.includes('FILE'))) {
      const subject = required[name] ?? [];
      const parsed = parseCommandLine([name, ...subject, '--sample'], cliCommands);
      assert.deepEqual(parsed.kind === 'run' && parsed.args.operands, [sampleLogFolder], name);
    }
  });
});
