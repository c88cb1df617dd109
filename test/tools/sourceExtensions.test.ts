import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { addSourceExtensions } from '../host/sourceExtensions';
import { temporaryFolder } from '../host/temporaryFolder';

describe('an extension that runs from its source', () => {
  it('is listed by its plain path, even with a space or an accent', async () => {
    const folder = await temporaryFolder('cloudhsm é');
    await writeFile(path.join(folder.path, 'package.json'), '{ "publisher": "a", "name": "b" }');
    await addSourceExtensions(folder.path, [folder.path]);
    const list = await readFile(path.join(folder.path, 'extensions.json'), 'utf8');
    const [entry] = JSON.parse(list) as { location: { path: string } }[];
    assert.equal(entry?.location.path, folder.path);
    await folder.remove();
  });
});
