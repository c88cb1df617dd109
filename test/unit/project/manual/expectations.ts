/** What the manual promises of each example whose output it does not show. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { cliCommands } from '../../../../src/cli/commands';
import { readRules } from '../../../../src/cluster/findings/rules/readRules';
import { formatTrailWarning } from '../../../fixtures/cluster/trailWarnings';
import { until } from '../../../host/until';
import { deleteBackupCall } from '../../cli/trailCalls';
import { linesOf, readPage } from './examples';
import { assertAllowsRequests } from './iamPolicy';
import type { Reader } from './reader';
import { cluster, download } from './scenes';

export type Expectation = (example: string, reader: Reader) => Promise<void> | void;

/** The pattern must match the standard output, followed by the standard error. */
export const exits =
  (code: number, pattern: RegExp): Expectation =>
  async (line, reader) => {
    const { stdout, stderr, ...ended } = await reader.run(line);
    assert.equal(ended.code, code, `${line}\n${stdout}${stderr}`);
    assert.match(stdout + stderr, pattern, `${line}\n${stdout}${stderr}`);
  };

export const prints = (pattern: RegExp): Expectation => exits(0, pattern);

export async function outputOf(line: string, reader: Reader): Promise<string> {
  const { code, stdout, stderr } = await reader.run(line);
  assert.equal(code, 0, `${line} exits with ${code}\n${stderr}`);
  return stdout;
}

const writes =
  (file: string, pattern: RegExp): Expectation =>
  async (line, reader) => {
    await outputOf(line, reader);
    assert.match(reader.read(file), pattern, `${line}\n${reader.read(file).slice(0, 2000)}`);
  };

/** A table of so many rows in order of time, each of which matches the pattern. */
const lists =
  (count: number, pattern: RegExp): Expectation =>
  async (line, reader) => {
    const rows = linesOf(await outputOf(line, reader)).slice(1);
    assert.equal(rows.length, count, line);
    for (const row of rows) assert.match(row, pattern);
    const times = rows.map((row) => row.split(' ')[0]!);
    assert.deepEqual(times, times.toSorted());
  };

/** For a sentence that leaves the operand to its reader. */
const given =
  (operand: string, expectation: Expectation): Expectation =>
  (line, reader) =>
    expectation(`${line.replace(/ RULE$/, '')} ${operand}`, reader);

/** The reader's own logs are the sample's here, so the theft's id takes the place of `ID`. */
const withIncidentId =
  (expectation: Expectation): Expectation =>
  (line, reader) =>
    expectation(line.replace('--incident ID', '--incident 00d8'), reader);

const saves =
  (file: string): Expectation =>
  (text, reader) =>
    reader.save(file, text);

const theft = /^high +00d8 .* signing_app exported key/m;
const refusal = /^2026-04-17T18:3.* FAILED 163 .* user "payments_app"/;
const wrongPin = /The login failed because the PIN is wrong/;
const checkpoint = /"sha256": ?"a92bb0fd/;
const report = /^<!doctype html>[^]*payments_app exported key/i;
const complete = /^Checked 422 events: no errors, no warnings/;

/** Asks a server for its overview, as an assistant does. */
const servesOverview: Expectation = async (line, reader) => {
  const questions = new PassThrough();
  const ask = (message: object) =>
    questions.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
  const client = { capabilities: {}, clientInfo: { name: 'test', version: '1' } };
  ask({ id: 1, method: 'initialize', params: { protocolVersion: '2025-06-18', ...client } });
  ask({ id: 2, method: 'tools/call', params: { name: 'overview', arguments: {} } });
  let answers = '';
  const write = (piece: string | Uint8Array): Promise<void> => {
    answers += Buffer.from(piece).toString();
    if (answers.includes('"id":2')) questions.end();
    return Promise.resolve();
  };
  await reader.run(line, { read: () => questions, write });
  assert.match(answers, /signing_app exported key/);
};

const followsNewEvents: Expectation = async (line, reader) => {
  const stopping = new AbortController();
  let output = '';
  const running = reader.run(line, {
    write: (piece) => Promise.resolve(void (output += Buffer.from(piece).toString())),
    onInterrupt(interrupted) {
      stopping.signal.addEventListener('abort', interrupted);
      return () => undefined;
    },
  });
  const { store, requests } = reader.endpoint;
  try {
    await until('Live Tail', () => requests.some((one) => one.operation === 'StartLiveTail'));
    const message = reader.read('hsm-a.log').split('\n\n').at(-2)!.replace('payments_', 'new_');
    store.seed(`/aws/cloudhsm/${cluster}`, 'hsm-new', [{ timestamp: Date.now(), message }]);
    await until('the new event', () => output.includes('new_app'));
  } finally {
    stopping.abort();
  }
  assert.equal((await running).code, 0);
  assert.equal(linesOf(output).length, 1 + 20 + 1);
};

const fillsFolderForEveryCommand: Expectation = async (line, reader) => {
  await prints(/^Events +889$/m)(line, reader);
  const options: Readonly<Record<string, string>> = {
    count: '--by who',
    life: '--key 262152',
    verify: `--against ${cluster}`,
    review: '--incident b5c0 --reason Planned --rules reviews.json',
  };
  for (const { name, operands } of cliCommands) {
    if (operands?.startsWith('FILE…') !== true) continue;
    const command = `cloudhsm-logs ${name} exported/ ${options[name] ?? ''}`;
    await (name === 'mcp' ? servesOverview : prints(/./))(command, reader);
  }
};

/** Sets a crontab's variables, and runs its job on a quiet cluster. Any output would be mailed. */
const sendsNoMail =
  (commands: string): Expectation =>
  async (crontab, reader) => {
    for (const [, name = '', value = ''] of crontab.matchAll(/^(CLOUDHSM_\w+)=(.*)$/gm))
      reader.variables[name] = reader.pathOf(value);
    reader.save('/var/lib/cloudhsm/cloudhsm-rules.json', '{}');
    const job = linesOf(crontab)
      .at(-1)!
      .replace(/^(?:[\d*/]+ ){5}/, '');
    await prints(/^$/)(job, reader);
    assert.equal(reader.commands.map(([name]) => name).join(), commands);
    assert.ok(reader.commands.some((args) => args.includes('--rules')));
    const keys = new Set(reader.endpoint.requests.map(({ accessKeyId }) => accessKeyId));
    assert.deepEqual([...keys], ['AKIAIOSFODNN7EXAMPLE']);
  };

type Finding = Readonly<Record<'rule' | 'level' | 'sentence', string>>;

/** The findings of a rule, each as its level and sentence. */
async function findingsWith(rules: string, rule: string, reader: Reader, logs = '--sample') {
  reader.save('rules.json', rules);
  const json = await outputOf(
    `cloudhsm-logs audit ${logs} --rules rules.json --format json`,
    reader,
  );
  return (JSON.parse(json) as { findings: Finding[] }).findings
    .filter((one) => one.rule === rule)
    .map(({ level, sentence }) => `${level}: ${sentence}`);
}

/** By command line. */
export const ofCommands: Readonly<Record<string, Expectation>> = {
  'cloudhsm-logs --help': async (line, reader) => {
    const help = await outputOf(line, reader);
    for (const { name } of cliCommands) assert.match(help, new RegExp(`^ +${name} `, 'm'));
  },
  'cloudhsm-logs COMMAND --help': async (line, reader) => {
    for (const { name } of cliCommands)
      await prints(new RegExp(`^usage: cloudhsm-logs ${name} `))(
        line.replace('COMMAND', name),
        reader,
      );
  },
  [download]: fillsFolderForEveryCommand,

  'cloudhsm-logs decode hsm-a.log hsm-b.log': lists(614, /^2026-/),
  "cloudhsm-logs decode exported/ --where 'failed (user:payments_app OR key:262152) since:2h'":
    lists(68, refusal),
  'gunzip -c 000000.gz | cloudhsm-logs decode --stream hsm-a': lists(422, /^2026-.* hsm-a\b/),
  'cloudhsm-logs decode exported/ --where is:failed --tail 20': lists(
    20,
    /^2026-04-17T18:3[7-9].* FAILED/,
  ),
  'cloudhsm-logs decode exported/ -o events.csv': writes(
    'events.csv',
    /^kind,time,.*\r\n(?:audit,.*\r\n){889}$/,
  ),
  'cloudhsm-logs count exported/ --by opcode': prints(/^CN_TOMBSTONE_OBJECT +2 +1 /m),
  'cloudhsm-logs count exported/ --by what,opcode': prints(/^key export +CN_WRAP_KEY +70 /m),
  "cloudhsm-logs summary --format json exported/ | jq '.users[] | select(.failures > 0)'": prints(
    /"name": "payments_app",\s+"events": 192,\s+"failures": 68/,
  ),

  'cloudhsm-logs clusters': prints(/^\/aws\/cloudhsm\/cluster-likphkxygsn$/m),
  'cloudhsm-logs clusters --profile audit --region eu-central-1': async (line, reader) => {
    await prints(/^\/aws\/cloudhsm\/cluster-/)(line, reader);
    const { accessKeyId, region } = reader.endpoint.requests[0]!;
    assert.deepEqual([accessKeyId, region], ['AKIAAUDIT', 'eu-central-1']);
  },
  'cloudhsm-logs search cluster-likphkxygsn --failed --user payments_app --since 7d': lists(
    68,
    refusal,
  ),
  'cloudhsm-logs fetch': given(
    `${cluster} -o all.log`,
    writes('all.log', /^Time: 03\/02\/26[^]*Time: 04\/17\/26/),
  ),
  'cloudhsm-logs fetch cluster-likphkxygsn --format cloudwatch -o cluster.jsonl': writes(
    'cluster.jsonl',
    /^\{.*"logStreamName":"hsm-\w+".*"message":"Time: 03\/02\/26[^]*Time: 04\/17\/26/,
  ),
  'cloudhsm-logs fetch cluster-likphkxygsn --tail 20 --columns time,hsm,opcode,subject,response':
    lists(20, /^2026-04-17T18:3[89]/),
  'cloudhsm-logs tail cluster-likphkxygsn -n 20': followsNewEvents,
  'cloudhsm-logs query cluster-production2 --query failed-logins': prints(/^payments_app +68 /m),
  'cloudhsm-logs query --query - < failed-logins.cwli': prints(/^payments_app +136$/m),

  'cloudhsm-logs life --sample --key release-signing': prints(
    /Exported key release-signing 262155/,
  ),
  'cloudhsm-logs state exported/ --at 2026-04-01 --compare 2026-03-15': prints(
    /^From 2026-03-15\S+ to 2026-04-01[^]* joined +hsm-c2pmvg5lsoa/,
  ),
  'cloudhsm-logs state cluster-likphkxygsn keys-*.json users-*.json': prints(
    /MFA[^]*release-signing .*signing_app/,
  ),

  'cloudhsm-logs audit --sample': prints(theft),
  'cloudhsm-logs audit exported/': prints(theft),
  'cloudhsm-logs audit archive/': prints(theft),
  'cloudhsm-logs audit exported/ --incident ID': withIncidentId(
    prints(/signing_app exported key 262155, wrapped with key 524400/),
  ),
  'cloudhsm-logs audit exported/ --fail-on high': exits(1, theft),
  'cloudhsm-logs audit exported/ -o q1.html': writes('q1.html', report),
  'cloudhsm-logs audit exported/ --period 2026-Q1 -o q1.html': async (line, reader) => {
    await writes('q1.html', report)(line, reader);
    assert.doesNotMatch(reader.read('q1.html'), /signing_app exported key/);
  },
  'cloudhsm-logs audit cluster-abcdefghijk --cache /var/lib/cloudhsm/cache': async (
    line,
    reader,
  ) => {
    await prints(theft)(line, reader);
    assert.deepEqual(readdirSync(reader.pathOf('/var/lib/cloudhsm/cache')), [
      'cloudhsm-logs-cache',
    ]);
  },
  'cloudhsm-logs audit /var/lib/cloudhsm/cache': async (line, reader) => {
    await prints(theft)(line, reader);
    assert.deepEqual(reader.endpoint.requests, []);
  },
  'aws cloudtrail lookup-events --lookup-attributes AttributeKey=EventSource,AttributeValue=cloudhsm.amazonaws.com > calls.json':
    writes('calls.json', /CopyBackupToRegion/),
  'aws cloudtrail lookup-events --lookup-attributes AttributeKey=EventSource,AttributeValue=ram.amazonaws.com > shares.json':
    writes('shares.json', /CreateResourceShare/),
  'cloudhsm-logs audit exported/ calls.json shares.json': prints(
    /mallory shared backup-[^]*build-agent tried to copy backup-/,
  ),
  'aws cloudtrail lookup-events --lookup-attributes AttributeKey=EventName,AttributeValue=CreateKey > created.json':
    writes('created.json', /CreateKey/),
  'aws cloudtrail lookup-events --lookup-attributes AttributeKey=EventName,AttributeValue=DeleteKey > deleted.json':
    writes('deleted.json', /DeleteKey/),
  'cloudhsm-logs audit exported/ created.json deleted.json': prints(/KMS key 00000001/),

  'cloudhsm-logs review exported/ --incident ID --reason "Ticket 4711" --rules cloudhsm-rules.json':
    withIncidentId(writes('cloudhsm-rules.json', /00d8[^]*Ticket 4711/)),
  'cloudhsm-logs audit exported/ --rules cloudhsm-rules.json': async (line, reader) => {
    const text = await outputOf(line, reader);
    assert.match(text, /^high +b5c0 /m);
    assert.doesNotMatch(text, theft);
  },
  'cloudhsm-logs review --sample --incident b5c0 --reason "Planned transfer" --by "Your name" --rules cloudhsm-rules.json':
    writes('cloudhsm-rules.json', /b5c0[^]*Your name/),
  'cloudhsm-logs audit --sample --rules cloudhsm-rules.json --checkpoint checkpoint.json --format html -o report.html':
    writes('report.html', /Planned transfer[^]*checkpoint\.json/),
  'cloudhsm-logs audit exported/ --period 2026-Q1 --evidence q1': writes('q1/report.html', report),
  'cloudhsm-logs audit cluster-production2 --cache cache --format sarif -o baseline.sarif': writes(
    'baseline.sarif',
    /"ruleId": "key-exported"/,
  ),

  'cloudhsm-logs check hsm-a.log': prints(complete),
  'cloudhsm-logs check --partial hsm-a.log': async (line, reader) => {
    reader.save('hsm-a.log', reader.read('hsm-a.log').split('\n\n').slice(100).join('\n\n'));
    await prints(/note: .*\[late-start\]/)(line, reader);
  },
  'cloudhsm-logs check --filtered export.json': prints(/note: .*\[filtered-log\]/),
  'cloudhsm-logs check --shapes': async (line, reader) => {
    const shapes = await outputOf(`${line} hsm-a4tzqk7wnme.log`, reader);
    assert.match(shapes, /User Name *: <text>/);
    assert.doesNotMatch(shapes, /payments_app|262152|a4tz|03\/02\/26|2026-/);
  },
  'cloudhsm-logs check --shapes exported/': prints(/^known-opcodes: holds, 809 of 809/m),

  'cloudhsm-logs checkpoint --sample -o checkpoint.json': writes('checkpoint.json', checkpoint),
  'cloudhsm-logs checkpoint cluster-abcdefghijk -o monday.json': writes('monday.json', checkpoint),
  'cloudhsm-logs verify cluster-abcdefghijk --against monday.json': prints(/^Events: 889 same\.$/m),
  'cloudhsm-logs checkpoint cluster-abcdefghijk --previous monday.json -o tuesday.json': writes(
    'tuesday.json',
    checkpoint,
  ),
  'ssh-keygen -Y sign -f auditor_key -n cloudhsm-checkpoint monday.json': async (line, reader) => {
    await outputOf('ssh-keygen -q -t ed25519 -N "" -f auditor_key', reader);
    await writes('monday.json.sig', /BEGIN SSH SIGNATURE/)(line, reader);
  },
  'echo "auditor $(cat auditor_key.pub)" > allowed_signers': writes(
    'allowed_signers',
    /^auditor ssh-ed25519 /,
  ),
  'ssh-keygen -Y verify -f allowed_signers -I auditor -n cloudhsm-checkpoint -s monday.json.sig < monday.json':
    prints(/^Good "cloudhsm-checkpoint" signature for auditor/),
  [String.raw`LC_ALL=C awk -v RS= '/^Time: 03\/02\/26 / && /Reboot counter : 0x107\n/ { printf "%d\n%s\n", length($0) + 1, $0 }' hsm-a4tzqk7wnme.log | sha256sum`]:
    async (line, reader) => {
      const [hash] = (await outputOf(line, reader)).split(' ');
      assert.ok(readPage('docs/verify.md').includes(`the hash is \`${hash}\``), hash);
    },

  'nightly.sh --first cluster-abcdefghijk /var/lib/cloudhsm --region eu-central-1': exits(
    1,
    /signing_app exported key 262155/,
  ),
  'nightly.sh cluster-abcdefghijk /var/lib/cloudhsm --region eu-central-1': prints(
    /Events: 889 same[^]*The new checkpoint/,
  ),

  'cloudhsm-logs summary /opt/cloudhsm/run/': prints(/68 times[^]*Usual cause: [^]*What to do: /),
  'cloudhsm-logs state cloudhsm-pkcs11.log cluster-likphkxygsn': prints(
    /match refused logins of payments_app by time: 68/,
  ),
  'cloudhsm-logs decode cloudhsm-pkcs11.log hsm-a4tzqk7wnme.log --where is:failed': lists(
    76 + 68,
    / FAILED | error +client: /,
  ),
  'tail -n 50 /opt/cloudhsm/run/cloudhsm-pkcs11.log | cloudhsm-logs explain -': prints(wrongPin),
  'cloudhsm-logs explain 0xb3': prints(/^PKCS #11 code 0xb3[^]*^HSM code 179/m),
  'cloudhsm-logs explain "C_SignInit failed, returning 0x00000006"': prints(
    /CKR_FUNCTION_FAILED[^]*What to do: /,
  ),
  'cloudhsm-logs explain CN_WRAP_KEY': prints(/^Opcode CN_WRAP_KEY \(0x1a\)/),
  'cloudhsm-logs explain RULE': given('key-exported', prints(/^Rule key-exported[^]*What to do: /)),
  'cloudhsm-logs explain sequence-gap': prints(/When it is harmless: /),
  'cloudhsm-logs mcp': given('--sample', servesOverview),
};

/** For the other blocks, by a text that only the block has. */
export const ofFiles: Readonly<Record<string, Expectation>> = {
  '"unplanned-change"': saves('windows.json'),
  '# log groups:': saves('failed-logins.cwli'),
  aws_access_key_id: (text, reader) => reader.awsFiles.writeCredentials(text),
  '17 3 * * * cd': sendsNoMail('verify,audit,audit,checkpoint'),
  '*/5 * * * * cd': sendsNoMail('audit'),

  '"migration_tool"': async (rules, reader) => {
    const renamed = reader.read('hsm-a.log').replaceAll('payments_app', 'migration_tool');
    const deletion = /deleted key 262152/;
    const line =
      'cloudhsm-logs audit renamed.log --where key:262152 --since 2026-04-10 --fail-on medium';
    reader.save('renamed.log', renamed);
    reader.save('rules.json', rules);
    await exits(1, deletion)(line, reader);
    await prints(/known exceptions: 1/)(`${line} --rules rules.json`, reader);
  },
  '"retentionDays": 180': async (rules, reader) => {
    reader.save('rules.json', rules);
    for (const [retentionInDays, isMedium] of [
      [180, false],
      [179, true],
    ] as const) {
      const call = {
        ...deleteBackupCall(1, ''),
        eventTime: '2026-03-10T03:00:00Z',
        eventSource: 'logs.amazonaws.com',
        eventName: 'PutRetentionPolicy',
        requestParameters: { logGroupName: `/aws/cloudhsm/${cluster}`, retentionInDays },
      };
      reader.save('retention.json', JSON.stringify({ Records: [call] }));
      const output = await outputOf(
        'cloudhsm-logs audit exported/ retention.json --rules rules.json --all',
        reader,
      );
      assert.match(output, /\[retention-changed\]/);
      assert.equal(/^medium: .*\[retention-changed\]/m.test(output), isMedium, output);
    }
  },
  '"QuarterlyCleanup/': async (rules, reader) => {
    reader.save('rules.json', rules);
    for (const [role, check] of [
      ['QuarterlyCleanup', prints(/known exceptions: 3/)],
      ['Admin', prints(/deleted backup-2/)],
    ] as const) {
      const Records = ['2025-09-01', '2025-12-01', '2026-03-01'].map((day, run) => ({
        ...deleteBackupCall(run, `backup-${run}`),
        eventTime: `${day}T03:00:00Z`,
        userIdentity: { arn: `arn:aws:sts::111122223333:assumed-role/${role}/run-${run}` },
      }));
      reader.save('rare.json', JSON.stringify({ Records }));
      await check('cloudhsm-logs audit hsm-a.log rare.json --rules rules.json', reader);
    }
  },
  '"key_issuer"': async (rules, reader) => {
    reader.save('rules.json', rules.replace('key_issuer', 'signing_app'));
    const line = 'cloudhsm-logs audit --sample --where key:262155 --fail-on high';
    await exits(1, theft)(`${line} --rules rules.json`, reader);
  },
  '"dormant-user": "off"': async (rules, reader) => {
    const exported = await findingsWith(rules, 'key-exported', reader);
    assert.match(exported.join('\n'), /^medium: signing_app exported key release-signing/m);
    assert.match(exported.join('\n'), /^medium: payments_app exported .*524567/m);
    const line = 'cloudhsm-logs audit --sample --where key:262155 --fail-on high';
    await exits(1, theft)(line, reader);
    await prints(/^medium +00d8 /m)(`${line} --rules rules.json`, reader);
  },
  '"kms-material-left": "off"': (rules) => {
    assert.match(formatTrailWarning(readRules('{}'), { absentSafety: 'failed' }), /CloudTrail/);
    assert.equal(formatTrailWarning(readRules(rules), { absentSafety: 'failed' }), '');
  },
  '"any-deletion"': async (rules, reader) => {
    const deletions = await findingsWith(rules, 'any-deletion', reader);
    const counted = 'cloudhsm-logs count --sample --by what';
    await prints(new RegExp(`^key deletion +\\d+ +${deletions.length} `, 'm'))(counted, reader);
    assert.deepEqual(await findingsWith(rules, 'old-key', reader), [
      'high: Key payments-wrap 262153 is 45 days old.',
    ]);
    // Without a login, the sender is unknown.
    const events = reader.read('hsm-a.log').split('\n\n');
    reader.save(
      'deletion.log',
      events.find((event) => event.includes('CN_TOMBSTONE_OBJECT'))!,
    );
    assert.equal((await findingsWith(rules, 'any-deletion', reader, 'deletion.log')).length, 1);
  },

  '"mcpServers"': (text, reader) => {
    type Servers = Record<'cloudhsm', { command: string; args: string[] }>;
    const { command, args } = (JSON.parse(text) as { mcpServers: Servers }).mcpServers.cloudhsm;
    return servesOverview([command, ...args].join(' '), reader);
  },
  '"cloudhsm.savedSearches"': (text, reader) => {
    const settings = JSON.parse(text) as Record<string, Record<string, string>>;
    const search = settings['cloudhsm.savedSearches']!['Key exports']!;
    const line = `cloudhsm-logs decode --sample --where '${search}'`;
    return prints(/^Time .*\n(?:2026-04-1.* Wrap key for export .*\n)+(?!2026)/)(line, reader);
  },
  '"workbench.editorAssociations"': (text) => {
    const [pattern] = Object.keys(Object.values(JSON.parse(text) as Record<string, object>)[0]!);
    assert.ok(readFileSync('package.json', 'utf8').includes(`"filenamePattern": "${pattern}"`));
  },
  '"Sid": "ReadAuditLogs"': assertAllowsRequests,
};

/** Lines that build, install or start the product take minutes. These tests do what they do. */
export const runElsewhere: Readonly<Record<string, readonly [file: string, text: string]>> = {
  'npm test': ['.ci/run', 'npm test'],
  'npm start': ['test/window/start.test.ts', 'prints a URL that serves hovers'],
  'npm run package': ['test/install/install.test.ts', 'lists the checksums of both packages'],
  'npm install --global ./cloudhsm-log-explorer.tgz': [
    'test/install/install.test.ts',
    'runs from the npm package',
  ],
  'code --install-extension cloudhsm-log-explorer.vsix': [
    'test/host/installVsix.ts',
    '--install-extension',
  ],
};
