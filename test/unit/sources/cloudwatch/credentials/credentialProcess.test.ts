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
[ "$1" = killed ] && kill -TERM $$
[ "$1" = interrupted ] && exit 130
[ "$*" = "$(cat "$folder/wanted")" ] || { echo "no such role: $*" >&2; exit 1; }
echo '{"Version":1,"AccessKeyId":"PROD","SecretAccessKey":"not-shown"}'
`;

describe('a credential process that is written for a shell', () => {
  let files: AwsFiles;
  let folder: TemporaryFolder;
  let mfa: MfaSessions;
  let warnings: string[];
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
    warnings = [];
    mfa = new MfaSessions(undefined, { warn: (message) => warnings.push(message) });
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

  for (const line of [
    'tool $(echo prod)',
    'tool "$(echo prod)"',
    'tool `echo prod`',
    'tool ${UNSET_ROLE:-prod}',
    'tool prod|cat',
    'true; tool prod',
    'exec tool prod',
  ]) {
    it(`is tried in a shell with a warning if it is ${line}`, async () => {
      assert.equal(await signIn(line), 'PROD');
      assert.equal(warnings.length, 1);
      assert.match(warnings.join(), /line \d+: .* failed without a shell.*sh -c/);
    });
  }

  it('goes straight to the shell once that has worked', async () => {
    await signIn('tool $(echo prod)');
    await signIn('tool $(echo prod)');
    assert.deepEqual(await runs(), ['$(echo prod)', 'prod', 'prod']);
  });

  it('is never tried in a shell once it has worked without one', async () => {
    await writeFile(inFolder('wanted'), 'a|b');
    await signIn('tool a|b');
    await writeFile(inFolder('wanted'), 'other');
    await assert.rejects(signIn('tool a|b'), /no such role: a\|b$/);
    assert.deepEqual([await runs(), warnings], [['a|b', 'a|b'], []]);
  });

  it('repeats the error of the shell, and runs it again only when the user acts', async () => {
    for (const _signIn of [1, 2])
      await assert.rejects(signIn('exec tool test'), /no such role: test$/);
    assert.deepEqual(await runs(), ['test']);
    await writeFile(inFolder('wanted'), 'test');
    mfa.allowPrompts();
    assert.equal(await signIn('exec tool test'), 'PROD');
  });

  it('reports the failure in the shell if both tries fail', async () => {
    await assert.rejects(signIn('tool $(echo test)'), /no such role: test$/);
    assert.equal((await runs()).length, 2);
  });

  for (const [when, line] of [
    ['has run in a shell', 'tool $(echo test) | cat'],
    ['starts its own shell', 'sh -c "tool $(echo test)"'],
    ['was ended by a signal', 'tool killed $(echo prod)'],
    ['has handled a signal', 'tool interrupted $(echo prod)'],
    ['quotes its shell syntax', `tool '$(echo prod)' "a;b" \\|`],
  ] as const) {
    it(`runs only once if it ${when}`, async () => {
      await assert.rejects(
        signIn(line),
        ({ message }: Error) =>
          message.includes('returned no credentials') && !message.includes('sh -c'),
      );
      assert.deepEqual([(await runs()).length, warnings], [1, []]);
    });
  }

  for (const line of [
    'tool test&&tool prod',
    'tool pro*',
    'tool $UNSET_ROLE',
    '(tool prod)',
    'source tool',
  ]) {
    it(`fails with advice to use sh -c if it is ${line}`, async () => {
      await assert.rejects(signIn(line), /write the line as sh -c/);
      assert.deepEqual(warnings, []);
    });
  }
});
