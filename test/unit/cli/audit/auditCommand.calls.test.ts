import assert from 'node:assert/strict';
import { readListing } from '../../../../src/log/listings/readListing';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import { alertFaults, type Sarif } from '../../../fixtures/sarif';
import {
  daySeconds,
  auditWithListings,
  play,
  times,
} from '../../cluster/findings/scenarios/scenario';
import { runCommand, runOnDisk } from '../fakeIo';
import {
  arnOf,
  trailCall,
  deleteBackupCall,
  otherCluster,
  ownCluster,
  ram,
  parseAudit,
  startMs,
  steadyCluster,
  dailyLogins,
} from '../trailCalls';

const [first, second, third] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb', 'hsm-ccccccccccc'];
const noClusterNote = ' The call cannot be tied to a cluster, so it may be about another one.';
const dayOf = ({ now }: SimulatedCluster): number =>
  (Number(now / 1000n) - startMs) / (daySeconds * 1000);

function copy(day: number, region: string, more?: object, sourceCluster = ownCluster) {
  const request = { backupId: `backup-${Math.floor(day)}`, destinationRegion: region };
  return trailCall(
    day,
    'CopyBackupToRegion',
    request,
    { destinationBackup: { sourceCluster } },
    more,
  );
}

/** A role whose session has a new name every time. */
const job = (day: number) => ({
  userIdentity: { arn: `arn:aws:sts::111122223333:assumed-role/Recovery/run-${day}` },
});
const deletion = (day: number, hsmId: string) =>
  trailCall(day, 'DeleteHsm', { clusterId: ownCluster, eniIp: '10.0.0.1' }, { hsmId });
const retention = (day: number, value: string, clusterId = ownCluster) =>
  trailCall(day, 'ModifyCluster', { clusterId, backupRetentionPolicy: { type: 'DAYS', value } });
const describeCalls = [0, 30].map((day) => trailCall(day, 'DescribeClusters', null));

function runAudit(
  trail: readonly object[] | string | undefined,
  args: readonly string[] = [],
  { hsms }: Pick<SimulatedCluster, 'hsms'> = steadyCluster,
  folder = `${ownCluster}/`,
) {
  const files: Record<string, string> = Object.fromEntries(
    hsms.map(({ name, events }) => [
      `${folder}${name}.log`,
      events.map(({ text }) => `${text.trimEnd()}\n\n`).join(''),
    ]),
  );
  if (trail !== undefined)
    files['trail.json'] = typeof trail === 'string' ? trail : JSON.stringify({ Records: trail });
  return runCommand(['audit', ...Object.keys(files), ...args], files, {
    identify: (id) => ({ id, isPipe: false }),
    readListing: (file) => (file === 'trail.json' ? readListing(files[file]!) : undefined),
  });
}

async function auditCalls(calls: readonly object[], ...rest: [SimulatedCluster?, string?]) {
  return parseAudit(
    (await runAudit([...describeCalls, ...calls], ['--format', 'json'], ...rest)).stdout,
  );
}

describe('a rule that has a finding, although CloudTrail lacks some days @slow', () => {
  const output = async (format: string) =>
    (await runAudit([deleteBackupCall(10, 'backup-1')], ['--format', format])).stdout;

  it('is listed as tested in part, apart from the rules that found nothing', async () => {
    const text = await output('text');
    assert.match(text, /^Tested only in part \(1\)\n {2}backup-deleted: The saved CloudTrail/m);
    assert.match(text, /^Not tested \(\d+\)(?![^]*backup-deleted)[^]*backup-shared/m);
    const [untested, partly] = (await output('md'))
      .split('## Not tested')[1]!
      .split('| Rules that were tested only in part |');
    assert.doesNotMatch(untested!, /A backup was deleted/);
    assert.match(partly!, /^.*\n.*\n\| A backup was deleted \| The saved CloudTrail/);
  });

  it('keeps its entry in JSON and SARIF, and says so there too', async () => {
    const { untested } = parseAudit(await output('json'));
    const partly = untested.filter(({ reason }) => reason.startsWith('Tested only in part. '));
    assert.deepEqual(
      partly.map(({ rule }) => rule),
      ['backup-deleted'],
    );
    assert.match(await output('sarif'), /Tested only in part: backup-deleted\. The saved/);
  });
});

describe('CloudHSM’s own calls in saved CloudTrail events @slow', () => {
  it('show a share by a resource policy, and a clone', async () => {
    const Statement = { Effect: 'Allow', Principal: { AWS: ['444455556666'] } };
    const { findings, untested } = await auditCalls([
      copy(3, 'eu-west-1', { awsRegion: 'eu-west-3' }),
      trailCall(4, 'DescribeBackups', null, {}, { awsRegion: 'eu-west-1' }),
      trailCall(5, 'PutResourcePolicy', {
        resourceArn: arnOf('backup-3'),
        policy: JSON.stringify({ Statement }),
      }),
      trailCall(
        6,
        'CreateCluster',
        { sourceBackupId: 'backup-3' },
        { cluster: { clusterId: otherCluster } },
      ),
    ]);
    assert.deepEqual(findings, [
      'high: mallory copied backup-3 to eu-west-1 (CopyBackupToRegion from 192.0.2.1).',
      `high: mallory created ${otherCluster} from backup-3 (CreateCluster from 192.0.2.1).`,
      'high: mallory shared backup-3 with 444455556666 (PutResourcePolicy from 192.0.2.1).',
    ]);
    assert.deepEqual(untested, []);
  });

  it('leave shares and clones untested where a backup was copied to a region that is not read', async () => {
    const { untested } = await auditCalls([
      copy(3, 'eu-west-1'),
      copy(4, 'us-east-1', { errorCode: 'AccessDenied' }),
      copy(5, 'us-east-2', {}, otherCluster),
    ]);
    assert.deepEqual(
      untested.map(({ rule, reason }) => [rule, reason.split(',')[0]]),
      ['backup-shared', 'cluster-cloned'].map((rule) => [rule, 'Backups were copied to eu-west-1']),
    );
  });

  it('show a share through RAM, and a principal that is added to it later', async () => {
    const resourceShareArn = 'arn:aws:ram:eu-west-3:111122223333:resource-share/1';
    const subnet = 'arn:aws:ec2:eu-west-3:111122223333:subnet/subnet-1';
    const resourceArns = [...times(20, () => subnet), arnOf('backup-x')];
    const { findings } = await auditCalls([
      trailCall(2, 'CreateResourceShare', { resourceArns: [subnet], principals: ['1'] }, {}, ram),
      trailCall(
        3,
        'CreateResourceShare',
        { principals: ['2'] },
        { resourceShare: { resourceShareArn } },
        ram,
      ),
      trailCall(4, 'AssociateResourceShare', { resourceShareArn, resourceArns }, {}, ram),
      trailCall(9, 'AssociateResourceShare', { resourceShareArn, principals: ['3'] }, {}, ram),
    ]);
    assert.deepEqual(
      findings,
      ['2', '3'].map(
        (to) =>
          `high: mallory shared backup-x with ${to} (AssociateResourceShare from 192.0.2.1).${noClusterNote}`,
      ),
    );
  });

  it('count daily copies and expiry as routine, but not a copy to another region', async () => {
    const { findings, routine } = await auditCalls([
      ...times(20, (day) => copy(day + 1, 'eu-west-1', job(day))),
      deleteBackupCall(8, 'backup-1', ownCluster, { eventType: 'AwsServiceEvent' }),
      copy(12.5, 'ap-south-1', job(99)),
      copy(14.5, 'eu-west-1'),
    ]);
    assert.deepEqual(findings, [
      'high: "Recovery/run-99" copied backup-12 to ap-south-1 (CopyBackupToRegion from 192.0.2.1).',
      'low: mallory copied backup-14 to eu-west-1 (CopyBackupToRegion from 192.0.2.1).',
    ]);
    assert.ok(routine.includes('Recovery copies backups to eu-west-1'), routine.join());
  });

  it('report daily copies once if they begin later in the log', async () => {
    for (const days of [3, 12]) {
      const { serious } = await auditCalls(times(days, (day) => copy(day + 8, 'eu-west-1')));
      assert.match(serious.join('\n'), /^high: mallory copied backup-8 to eu-west-1 [^\n]*$/);
    }
  });

  it('report many deletions at once, even by a job that deletes one a day', async () => {
    const { findings } = await auditCalls([
      ...times(20, (day) => deleteBackupCall(day + 1, `backup-${day}`)),
      ...times(9, (at) => deleteBackupCall(15.5 + at / 1e4, `backup-x${at}`)),
    ]);
    const backups = times(9, (at) => `backup-x${at}`).join(', ');
    assert.deepEqual(findings, [
      `medium: mallory deleted 9 backups (DeleteBackup from 192.0.2.1). The backups were ${backups}.`,
    ]);
  });

  it('show a shorter retention, and not a longer one', async () => {
    const { findings } = await auditCalls([
      ...[retention(1, '120'), retention(2, '200'), retention(3, '200'), retention(4, '150')],
      ...[true, false].map((neverExpires) =>
        trailCall(5, 'ModifyBackupAttributes', { backupId: 'backup-x', neverExpires }),
      ),
    ]);
    assert.deepEqual(findings, [
      'low: mallory set the retention of backups to 120 days (ModifyCluster from 192.0.2.1).',
      `medium: mallory allowed backup-x to expire (ModifyBackupAttributes from 192.0.2.1).${noClusterNote}`,
      'medium: mallory set the retention of backups to 150 days (ModifyCluster from 192.0.2.1).',
    ]);
    assert.equal((await auditCalls([retention(1, '7')])).serious.length, 1);
  });

  it('show a refused call that has no parameters', async () => {
    const errorMessage = `User: x is not authorized to perform: y on resource: ${arnOf('backup-x')}`;
    const denied = { errorCode: 'AccessDenied', errorMessage };
    assert.deepEqual(
      (await auditCalls([trailCall(3, 'DeleteBackup', null, undefined, denied)])).findings,
      [
        `medium: mallory tried to delete backup-x (DeleteBackup from 192.0.2.1: AccessDenied).${noClusterNote}`,
      ],
    );
  });

  it('leave out other clusters and other services, even if only the HSMs name the cluster', async () => {
    const calls = [
      trailCall(0, 'CreateHsm', { clusterId: ownCluster }, { hsm: { hsmId: first } }),
      copy(3, 'ap-south-1', {}, otherCluster),
      trailCall(4, 'PutResourcePolicy', { resourceArn: arnOf('backup-3') }),
      trailCall(
        4,
        'CreateCluster',
        { sourceBackupId: 'backup-3' },
        { cluster: { clusterId: ownCluster } },
      ),
      trailCall(
        4,
        'CreateCluster',
        { hsmType: 'hsm2m.medium' },
        { cluster: { clusterId: otherCluster } },
      ),
      trailCall(
        5,
        'PutResourcePolicy',
        { policyName: 'x' },
        {},
        { eventSource: 'logs.amazonaws.com' },
      ),
      ...[deleteBackupCall(6, 'backup-x', otherCluster), retention(7, '7', otherCluster)],
    ];
    for (const folder of [`${ownCluster}/`, ''])
      assert.deepEqual((await auditCalls(calls, steadyCluster, folder)).findings, [
        `low: mallory added ${first} (CreateHsm from 192.0.2.1).`,
      ]);
  });

  it('report the deletion of the last HSM, unless another was created first', async () => {
    const { serious } = await auditCalls([first, second, third].map((id) => deletion(25, id)));
    assert.deepEqual(serious, [
      `high: mallory deleted the last HSM, ${third} (DeleteHsm from 192.0.2.1).`,
    ]);
    const replaced = trailCall(
      24,
      'CreateHsm',
      { clusterId: ownCluster },
      { hsm: { hsmId: 'hsm-new' } },
    );
    const calls = [replaced, ...[first, second, third].map((id) => deletion(25, id))];
    assert.deepEqual((await auditCalls(calls)).serious, []);
  });

  it('explain HSMs that end without a marker, and the report names the caller', async () => {
    let day = 0;
    const cluster = play((one) => {
      dailyLogins(10)(one);
      day = dayOf(one);
      for (const hsm of one.hsms.slice(1)) {
        one.fail(hsm);
        hsm.events.pop();
      }
      dailyLogins(10)(one);
    });
    const hsmRules = /^(hsm-silent|few-hsms)/;
    assert.match((await auditCalls([], cluster)).findingsOf(hsmRules).join(), /has been silent/);
    const calls = [deletion(day, second), deletion(day + 0.001, third)];
    assert.deepEqual((await auditCalls(calls, cluster)).findingsOf(hsmRules), [
      `medium: The cluster has only one HSM left, after mallory from 192.0.2.1 deleted ${third}.`,
    ]);
    const late = await auditCalls([deletion(day + 6, second), deletion(day + 6, third)], cluster);
    assert.match(late.findingsOf(hsmRules).join(), /hsm-bbbbbbbbbbb was silent for 7 days/);
    const { stdout } = await runAudit(calls, ['--format', 'md'], cluster);
    assert.match(stdout, /\| hsm-bbbbbbbbbbb \| Not in the events[^|]*\| mallory from 192/);
    assert.match(stdout, /\| hsm-bbbbbbbbbbb \|.*\| Ended \|/);
  });

  it('are listed as not tested, in one line and without failing --fail-on, if none are given', async () => {
    const { code, stdout } = await runAudit(undefined, ['--fail-on', 'high']);
    const lines = stdout.split('\n').filter((line) => /backup-shared|log-deleted/.test(line));
    assert.equal(code, 0);
    assert.match(lines.join('\n'), /^ {2}backup-shared, .*log-deleted.*were not read[^\n]*$/);
  });

  it('are not tested where the file ends early, begins late or is cut off', async () => {
    const whole = JSON.stringify({
      Records: [...describeCalls, copy(3, 'eu-west-1'), describeCalls[0]],
    });
    const files = [
      [[describeCalls[0]!], /no call of CloudHSM after 2026-03-02/],
      [[copy(9, 'eu-west-1'), describeCalls[1]!], /from 2026-03-02 to 2026-03-11/],
      [whole.slice(0, -50), /could not be read in full/],
    ] as const;
    for (const [trail, reason] of files) {
      const { untested } = parseAudit((await runAudit(trail, ['--format', 'json'])).stdout);
      assert.equal(untested.length, 8);
      assert.match(untested[0]!.reason, reason);
    }
  });

  const asText = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
  const table = (rows: readonly (readonly unknown[])[], separator = ',') =>
    rows
      .map(
        (row) =>
          `${row.map((cell) => `"${asText(cell).replaceAll('"', '""')}"`).join(separator)}\r\n`,
      )
      .join('');
  const flatten = (value: unknown, name = ''): (readonly [string, unknown])[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, inner]) =>
          flatten(inner, name ? `${name}.${key}` : key),
        )
      : [[name, value]];
  const shareCall = trailCall(
    3,
    'CreateResourceShare',
    { resourceArns: [arnOf('backup-x')], principals: ['444455556666'] },
    {},
    ram,
  );
  const renameFields = (rename: (name: string) => string, more?: object) =>
    Object.entries({ ...shareCall, ...more }).map(
      ([name, value]) => [rename(name), value] as const,
    );
  const columns = (entries: readonly (readonly [string, unknown])[], separator?: string) =>
    table([entries.map(([name]) => name), entries.map(([, value]) => value)], separator);
  const toSnakeCase = (name: string) => name.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase();
  const sqlRows = (more?: object) => {
    const entries = renameFields((name) => name.toLowerCase(), { errorCode: '', ...more });
    return [entries.map(([name]) => name), entries.map(([, value]) => asText(value))];
  };
  const tableRows = (more?: object) => sqlRows(more).map((cells) => ` ${cells.join(' | ')} `);
  const formats: Readonly<Record<string, string>> = {
    'the JSON of Athena’s API': asText({
      ResultSet: {
        Rows: sqlRows().map((cells) => ({
          Data: cells.map((cell) => (cell === '' ? {} : { VarCharValue: cell })),
        })),
      },
    }),
    'a table of psql': `${tableRows().join('\n---+---\n')}\n(1 row)`,
    'a table with a border': `+--+--+\n|${tableRows().join('|\n+--+--+\n|')}|\n+--+--+`,
    'an SNS message in an SQS message': asText({
      Messages: [{ Body: asText({ Message: asText({ detail: shareCall }) }) }],
    }),
    'a row beside an excerpt': asText([
      {
        event_name: shareCall.eventName,
        event_source: 'ram.amazonaws.com',
        event_time: shareCall.eventTime,
        raw: shareCall,
      },
    ]),
    'a row with other names': asText({ rows: [Object.fromEntries(renameFields(toSnakeCase))] }),
    'a row of Athena': columns(
      renameFields((name) => name.toLowerCase(), {
        userIdentity:
          '{type=IAMUser, username=mallory, sessioncontext={attributes={mfaauthenticated=false}, sessionissuer=null}}',
        errorCode: '',
        eventName: shareCall.eventName.toLowerCase(),
      }),
    ),
    'a Python data frame': columns(
      renameFields(String, {
        userIdentity: `{'arn': None, u'userName': u'mallory', 'a': "it's", 'b': '\\'"', 'c': True}`,
        requestParameters: asText(shareCall.requestParameters).replaceAll('"', "'"),
      }),
    ),
    'a row of CloudTrail Lake': asText({
      QueryResultRows: [
        renameFields(String, { eventTime: shareCall.eventTime.replace('T', ' ').slice(0, -1) }).map(
          ([name, value]) => ({ [name]: asText(value) }),
        ),
      ],
    }),
    'fields of Logs Insights': asText({
      results: [flatten(shareCall).map(([field, value]) => ({ field, value }))],
    }),
    'flattened columns of a spreadsheet': `Calls;;\r\n${columns(flatten({ detail: { ...shareCall, errorCode: '-' } }), ';')}`,
    'a cell without a header': table([[1, shareCall]], '\t'),
    'the text of lookup-events': `EVENTS\t${asText(shareCall)}\tid\tCreateResourceShare\nRESOURCES\tx\n`,
    'a CI log': JSON.stringify({ Records: [shareCall] }, null, 2).replace(
      /^/gm,
      '2026-05-04T08:00:01.3Z ',
    ),
    'the output of jq': `${JSON.stringify(asText(shareCall))}\n`.repeat(2),
  };
  for (const [name, text] of Object.entries(formats))
    it(`are read from ${name}`, async () => {
      const { code, stdout, stderr } = await runAudit(text, ['--format', 'json']);
      assert.deepEqual(
        [code, stderr, parseAudit(stdout).findings],
        [
          0,
          '',
          [
            `high: mallory shared backup-x with 444455556666 (CreateResourceShare from 192.0.2.1).${noClusterNote}`,
          ],
        ],
      );
      assert.ok(stdout.includes(shareCall.eventTime.slice(0, 19)));
    });

  it('exit with 2 if a vertical bar in a value shifts the cells of a table', async () => {
    const { code, stderr } = await runAudit(`${tableRows({ userAgent: 'a | b' }).join('\n')}\n`);
    assert.equal(code, 2);
    assert.match(stderr, /cut off or damaged/);
  });

  it('are read from the console’s CSV, but exit with 1 because it lacks their parameters', async () => {
    const header = ['User name', 'Event time', 'Event source', 'Event name', 'User agent'];
    const forged = asText(describeCalls[0]);
    const rows = ['DeleteBackup', 'CreateCluster'].map((name) => [
      'dana',
      shareCall.eventTime,
      'cloudhsm.amazonaws.com',
      name,
      name === 'DeleteBackup' ? forged : 'event source',
    ]);
    const { code, stdout, stderr } = await runAudit(table([header, ...rows]), ['--format', 'json']);
    assert.deepEqual([code, parseAudit(stdout).untested.length], [1, 8]);
    assert.match(parseAudit(stdout).findings.join('\n'), /^medium: dana deleted a backup[^\n]*$/);
    assert.match(stderr, /CloudTrail events without .* parameters: 2\. Save .* as JSON/);
  });

  it('exit with 2 wherever the file is cut off', async () => {
    const whole = JSON.stringify({ Records: describeCalls });
    const rows = columns(renameFields(String));
    for (const text of [
      whole.slice(0, 60),
      whole.slice(0, -2),
      whole.slice(100),
      rows.slice(0, -9),
    ]) {
      const { code, stderr } = await runAudit(text);
      assert.equal(code, 2, text);
      assert.match(stderr, /cut off/);
    }
  });

  it('cause no error if the file contains none', async () => {
    const query = { queryString: 'filter opcode = "CN_LOGIN"', locked: 'true' };
    for (const trail of [
      [trailCall(3, 'StartQuery', query, {}, { eventSource: 'logs.amazonaws.com', eventID: '1' })],
      [{ eventVersion: '1.08', eventType: 'AwsCloudTrailInsight', insightDetails: ram }],
      [],
      '{"Events": []}',
      '{"awsAccountId":"111122223333","digestStartTime":"2026-03-02T08:00:00Z"}',
    ]) {
      const { code, stdout, stderr } = await runAudit(trail, ['--format', 'json']);
      assert.deepEqual([code, stderr, parseAudit(stdout).untested.length], [0, '', 8]);
    }
  });

  it('show what was done to this cluster’s log, and what was denied', async () => {
    const logs = { eventSource: 'logs.amazonaws.com' };
    const logGroupName = `/aws/cloudhsm/${ownCluster}`;
    const errorMessage = `User: x is not authorized to perform: y on resource: arn:aws:logs:eu-west-3:111122223333:log-group:${logGroupName}:log-stream:${second} because z`;
    const calls = [
      trailCall(3, 'DeleteLogStream', { logGroupName, logStreamName: first }, {}, logs),
      trailCall(
        4,
        'DeleteLogStream',
        null,
        {},
        { ...logs, errorCode: 'AccessDenied', errorMessage },
      ),
      trailCall(5, 'PutRetentionPolicy', { logGroupName, retentionInDays: 1 }, {}, logs),
      trailCall(6, 'DeleteLogGroup', { logGroupName: '/aws/lambda/x' }, {}, logs),
      ...[true, false].map((deletionProtectionEnabled, at) =>
        trailCall(
          7 + at,
          'PutLogGroupDeletionProtection',
          { logGroupIdentifier: logGroupName, deletionProtectionEnabled },
          {},
          logs,
        ),
      ),
    ];
    const otherClusterCall = trailCall(
      6,
      'DeleteLogGroup',
      { logGroupName: `/aws/cloudhsm/${otherCluster}` },
      {},
      logs,
    );
    const rules = /^(log-deleted|retention-changed|protection-turned-off)/;
    assert.deepEqual((await auditCalls([...calls, otherClusterCall])).findingsOf(rules), [
      `high: mallory deleted the log stream ${first} (DeleteLogStream from 192.0.2.1).`,
      'medium: mallory set the log group’s retention to 1 day (PutRetentionPolicy from 192.0.2.1).',
      `medium: mallory tried to delete the log stream ${second} (DeleteLogStream from 192.0.2.1: AccessDenied).`,
      'medium: mallory turned off the log group’s deletion protection (PutLogGroupDeletionProtection from 192.0.2.1).',
    ]);
    assert.match(
      (await auditCalls([otherClusterCall], steadyCluster, '')).findingsOf(rules).join(),
      /may be about another/,
    );
  });

  it('produce no note about AWS KMS if the look-up for RAM is empty', () => {
    const files = {
      'calls.json': JSON.stringify({ Records: describeCalls }),
      'ram.json': '{"Events": []}',
    };
    assert.deepEqual(auditWithListings(steadyCluster, files).facts.record.names.notes, []);
  });

  it('fail --fail-on only if they fall within the audited period', async () => {
    const calls = [...describeCalls, copy(3, 'eu-west-1')];
    const gate = ['--format', 'sarif', '--fail-on', 'high'];
    const { code, stdout } = await runAudit(calls, gate);
    assert.deepEqual([code, alertFaults(JSON.parse(stdout) as Sarif)], [1, []]);
    assert.equal((await runAudit(calls, [...gate, '--since', '2026-03-10'])).code, 0);
  });

  it('have hostile text escaped in text, Markdown and HTML', async () => {
    const calls = hostileTexts.map(({ text }, at) =>
      copy(at / 2, text, { userIdentity: { userName: text }, sourceIPAddress: text }),
    );
    const refusals = calls.map((one) => ({ ...one, eventID: undefined, errorCode: 'x\u001b[2J' }));
    for (const format of ['text', 'md', 'html']) {
      const { stdout } = await runAudit([...calls, ...refusals], ['--format', format]);
      assert.match(stdout, /evil\d\d/);
      // oxlint-disable-next-line no-control-regex -- they must not be there
      assert.doesNotMatch(stdout, /[\u0000\u001b\u202e\u2028\r]|x{300}/);
      if (format === 'html') assert.doesNotMatch(stdout, /<b><b>|<script|<img/);
    }
  });

  it('report the backup copy that the sample’s build agent attempted', async () => {
    const { stdout } = await runOnDisk(['audit', '--sample']);
    assert.match(stdout, /^medium: build-agent tried to copy backup-\w+ to ap-southeast-1/m);
  });
});
