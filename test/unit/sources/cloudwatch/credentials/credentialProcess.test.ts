import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { buildClientSettings } from '../../../../../src/sources/cloudwatch/calls/clientSettings';
import { MfaSessions } from '../../../../../src/sources/cloudwatch/credentials/mfaSessions';
import { skipOnWindows } from '../../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

/** Records its arguments, and returns keys if they are those in the file `wanted`. */
const tool = `#!/bin/sh
folder=$(dirname "$0")
echo "$*" >> "$folder/runs"
[ "$*" = "$(cat "$folder/wanted")" ] || { echo "no such role: $*" >&2; exit 1; }
echo '{"Version":1,"AccessKeyId":"PROD","SecretAccessKey":"not-shown"}'
`;

describe('a credential process that is written for a shell', () => {
  let files: AwsFiles;
  let folder: TemporaryFolder;
  let mfa: MfaSessions;
  let renewals = 0;
  const inFolder = (name: string): string => path.join(folder.path, name);
  const runs = async () => (await readFile(inFolder('runs'), 'utf8')).split('\n').slice(0, -1);

  before(function () {
    skipOnWindows(this, 'shell');
  });
  beforeEach(async () => {
    [files, folder] = await Promise.all([makeAwsFiles(), temporaryFolder('cloudhsm-tool')]);
    files.setEnvironment({ PATH: `${folder.path}:${process.env.PATH}` });
    await writeFile(inFolder('tool'), tool, { mode: 0o700 });
    await writeFile(inFolder('wanted'), 'prod');
    mfa = new MfaSessions();
  });
  afterEach(() => Promise.all([files.remove(), folder.remove()]));

  /** Signs in again, as after Refresh. */
  async function signIn(line: string): Promise<string> {
    await files.writeConfig(`[profile p]\ncredential_process = ${line}\n`);
    const connection = { name: 'a', region: 'us-east-1', profile: 'p' };
    const { credentials } = await buildClientSettings(connection, {
      mfa,
      renewals: () => renewals++,
    });
    return (await credentials()).accessKeyId;
  }

  for (const [line, given] of [
    ['tool $(echo prod)', '$(echo prod)'],
    ['tool prod | cat', 'prod | cat'],
    ['tool ~ $PATH 2>/dev/null', '~ $PATH 2>/dev/null'],
  ] as const) {
    it(`runs once and without a shell, and advises sh -c, if it is ${line}`, async () => {
      await assert.rejects(signIn(line), /write the line as sh -c "…"\. The process said: no such/);
      assert.deepEqual(await runs(), [given]);
    });
  }

  for (const line of ['exec tool prod', '~/tool prod', 'ROLE=prod tool prod']) {
    it(`cannot be started, and advises sh -c, if it is ${line}`, async () => {
      await assert.rejects(signIn(line), /could not be started.*write the line as sh -c/);
    });
  }

  it('signs in when it is written as the error advises', async () => {
    assert.equal(await signIn('sh -c "tool $(echo prod) | cat"'), 'PROD');
  });
});
