import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { readBytes } from '../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../fakeIo';

describe('a rules file among logs', () => {
  const [, example = ''] =
    /```json\s([^]*?)```/.exec(readFileSync('docs/rules-file.md', 'utf8')) ?? [];
  const rulesFiles = [
    example,
    JSON.stringify(JSON.parse(example)),
    `\ufeff// Our rules\n${example}`,
    '{"exceptions": [{"rule": "a", "where": {"opcode": "CN_WRAP_KEY"}, "reason": "b"}]}',
  ];
  const log = JSON.stringify({ timestamp: 1, message: sampleEvents(1, 1)[0]?.message });
  let folder: TemporaryFolder;
  beforeEach(async () => {
    folder = await temporaryFolder('rules');
  });
  afterEach(() => folder.remove());
  const write = (name: string, text: string) => writeFileSync(path.join(folder.path, name), text);
  const decode = () => runOnDisk(['decode', '--format', 'ndjson', folder.path]);

  it('yields no events', () => {
    for (const text of rulesFiles) assert.deepEqual(readBytes(text).records, [], text);
  });

  it('does not change the result for its folder', async () => {
    write('log.json', log);
    const alone = await decode();
    for (const [index, text] of rulesFiles.entries()) write(`team-${index}.json`, text);
    const { code, stdout, stderr } = await decode();
    assert.deepEqual([code, stdout, stderr], [0, alone.stdout, '']);
  });

  it('is not confused with a log that mentions rules', async () => {
    write('a.json', `{"rules": [], "events": [${log}]}`);
    write('b.json', `{"rules": []}\n${log}`);
    const { stdout } = await decode();
    assert.match(stdout, /a\.json/);
    assert.match(stdout, /b\.json/);
  });
});
