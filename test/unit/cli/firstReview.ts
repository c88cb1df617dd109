import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { temporaryFolder } from '../../host/temporaryFolder';
import { type Content, runCommand } from './fakeIo';

/** The rules file that `review` writes for the first incident of an audit with these inputs. */
export async function firstReview(
  inputs: readonly string[],
  files: Readonly<Record<string, Content>>,
): Promise<string> {
  const { stdout } = await runCommand(['audit', ...inputs], files);
  const [, id = ''] = /Incident: +([\w-]+)/.exec(stdout) ?? assert.fail(stdout);
  const folder = await temporaryFolder('review');
  try {
    const rules = path.join(folder.path, 'rules.json');
    const args = ['review', ...inputs, '--incident', id, '--reason', 'Known', '--rules', rules];
    const { code, stderr } = await runCommand(args, files);
    assert.equal(code, 0, stderr);
    return readFileSync(rules, 'utf8');
  } finally {
    await folder.remove();
  }
}
