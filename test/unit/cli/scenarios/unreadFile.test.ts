import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { toExploredLog } from '../../../../src/answers/explorerModel/exploredLog';
import { readLogs } from '../../../../src/answers/loaders/fileReading';
import { verdictNotes } from '../../../../src/cli/mcp/verdictLists';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../../fixtures/exploredCluster';
import { shownFindings } from '../../../fixtures/shownFindings';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../fakeIo';

const [log = ''] = scriptedTexts(['0 a 1.1 LOGIN app', '60 a 2.1 LOGIN app']).values();

/** What the terminal, both reports, the explorer and an assistant say about a healthy log and another file. */
async function describeOnEverySurface(name: string, content: string | Uint8Array | undefined) {
  const folder = await temporaryFolder('unread');
  try {
    const file = path.join(folder.path, name);
    writeFileSync(path.join(folder.path, 'hsm-aaaaaaaaaaa.log'), log);
    if (content !== undefined) writeFileSync(file, content);
    const inputs = content === undefined ? [folder.path, file] : [folder.path];
    const texts = [];
    for (const format of ['text', 'md', 'html'])
      texts.push((await runOnDisk(['audit', ...inputs, '--format', format])).stdout);
    const logs = await readLogs(inputs, new AbortController().signal);
    const model = exploredLogs(logs.map(toExploredLog));
    const { groups, smallPrint } = shownFindings(model);
    const shown = `${groups[0]?.note} ${smallPrint?.line}`;
    return [...texts, shown, verdictNotes(model.facts.verdict!).join()];
  } finally {
    await folder.remove();
  }
}

describe('whether anything is failing', () => {
  const files = {
    'is missing': ['hsm-bbbbbbbbbbb.log', undefined],
    'is cut off': ['hsm-bbbbbbbbbbb.log.gz', gzipSync(log).subarray(0, 14)],
    'is named after an HSM, but has no events': ['hsm-bbbbbbbbbbb.log', 'qwe rty\nuio\n'],
  } as const;
  for (const [title, [name, content]] of Object.entries(files)) {
    it(`is unknown on every surface beside a file that ${title}`, async () => {
      for (const text of await describeOnEverySurface(name, content)) {
        assert.match(text, /Unknown, because/);
        assert.doesNotMatch(text, /Nothing is failing/);
      }
    });
  }

  it('is known beside a file that is plainly no log', async () => {
    for (const text of await describeOnEverySurface('README.txt', 'Logs for the audit\n'))
      assert.match(text, /Nothing is failing/);
  });
});
