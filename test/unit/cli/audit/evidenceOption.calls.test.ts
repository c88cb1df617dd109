import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { EvidenceManifest } from '../../../../src/answers/export/manifest';
import { mayHoldEvents } from '../../../../src/answers/input/fileContent';
import { looksLikeClientLog } from '../../../../src/log/client/lines/looksLikeClientLog';
import { formatKeptRecord } from '../../../../src/log/trail/keptRecord';
import { findTrailRecords } from '../../../../src/log/trail/trailRecords';
import type { StoredTrailEvent } from '../../../endpoint/surroundings';
import { cluster, logGroup } from '../../../fixtures/containers/storedEvents';
import { kmsCall } from '../../../fixtures/listings';
import { listVariedCalls, secrets } from '../../../fixtures/variedCalls';
import { runOnDisk } from '../fakeIo';
import { otherCluster, parseAudit } from '../trailCalls';
import { ExpiringGroup, hsms } from './expiringGroup';

const fileName = 'report-calls.json';
const varied = listVariedCalls(cluster, Date.UTC(2026, 2, 2));

/** @param eventID begins with the day of March */
function call(eventID: string, action: string, request: object, response?: object, more?: object) {
  const [service = '', eventName = ''] = action.split(':');
  return {
    eventID,
    eventTime: `2026-03-${eventID.slice(0, 2)}T12:00:00Z`,
    eventSource: `${service}.amazonaws.com`,
    eventName,
    userIdentity: { userName: 'mallory' },
    requestParameters: request,
    responseElements: response ?? null,
    ...more,
  };
}

describe('the calls in evidence @slow', () => {
  let group: ExpiringGroup;
  let folder: string;
  let trail: StoredTrailEvent[];
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    folder = group.pathOf('evidence');
    trail = group.endpoint.surroundings.trail;
    group.endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: hsms.map((HsmId) => ({ HsmId, State: 'ACTIVE' })),
    });
    group.goTo(9);
  });
  afterEach(() => group.stop());

  const read = (name: string): string => readFileSync(group.pathOf('evidence', name), 'utf8');

  async function exportEvidence(...args: readonly string[]): Promise<void> {
    const { code, stderr } = await runOnDisk(['audit', ...args, '--evidence', folder]);
    assert.equal(code, 0, stderr);
  }

  function listIds(): readonly string[] {
    const { calls } = JSON.parse(read(fileName)) as { calls: { eventID: string }[] };
    return calls.map(({ eventID }) => eventID);
  }

  function saveTrail(Records: readonly object[]): string {
    writeFileSync(group.pathOf('trail.json'), JSON.stringify({ Records }));
    return group.pathOf('trail.json');
  }

  const backupOf = (clusterId: string) => ({ backup: { clusterId } });
  const stream = { logGroupName: logGroup, logStreamName: 'hsm-ddddddddddd' };
  const wanted = [
    call(
      '01 before the period',
      'cloudhsm:DeleteBackup',
      { backupId: 'backup-1' },
      backupOf(cluster),
    ),
    call('03 of an unknown cluster', 'cloudhsm:CopyBackupToRegion', { backupId: 'backup-2' }),
    call('04 refused', 'logs:DeleteLogStream', stream, {}, { errorCode: 'AccessDenied' }),
    call(
      '05 names that cluster',
      'cloudhsm:DeleteBackup',
      { backupId: 'backup-2' },
      backupOf(cluster),
    ),
    call('06 dates an HSM', 'cloudhsm:CreateHsm', { clusterId: cluster }),
    call('07 may reach back', 'logs:DeleteLogStream', stream),
    call('08 may reach back', 'logs:PutRetentionPolicy', {
      logGroupName: logGroup,
      retentionInDays: 10,
    }),
  ];
  const unwanted = [
    call(
      '03 another cluster',
      'cloudhsm:DeleteBackup',
      { backupId: 'backup-3' },
      backupOf(otherCluster),
    ),
    call('02 its backup', 'cloudhsm:CopyBackupToRegion', { backupId: 'backup-3' }),
    call('03 its log', 'logs:DeleteLogGroup', { logGroupName: `/aws/cloudhsm/${otherCluster}` }),
    call('03 a subnet', 'ram:CreateResourceShare', { resourceArns: ['arn:aws:ec2:::subnet/1'] }),
    call('03 a monitor', 'cloudhsm:DescribeClusters', {}),
    kmsCall('CreateKey', 1, Date.UTC(2026, 2, 3), otherCluster),
    call('06 later', 'cloudhsm:DeleteBackup', { backupId: 'backup-4' }, backupOf(cluster)),
    call('06 later and refused', 'logs:DeleteLogStream', stream, {}, { errorCode: 'AccessDenied' }),
    call('06 removes nothing', 'logs:PutLogGroupDeletionProtection', {
      logGroupIdentifier: logGroup,
    }),
  ];
  const period = ['--since', '2026-03-03', '--until', '2026-03-05'];

  for (const [origin, isSaved] of [
    ['look-ups', false],
    ['look-ups beside a saved file', true],
  ] as const) {
    it(`are those of this cluster that the report rests on, each once, from ${origin}`, async () => {
      const all = [...unwanted, ...wanted];
      trail.push(...all);
      await exportEvidence(logGroup, ...(isSaved ? [saveTrail(all)] : []), ...period);
      assert.deepEqual(
        listIds(),
        wanted.map(({ eventID }) => eventID),
      );
    });
  }

  it('include those that only the cache still has', async () => {
    const cache = group.pathOf('cache');
    trail.push(...unwanted, ...wanted);
    await runOnDisk(['audit', logGroup, '--cache', cache]);
    trail.length = 0;
    for (const input of [[cache], [logGroup, '--cache', cache]]) {
      rmSync(folder, { recursive: true, force: true });
      await exportEvidence(...input, ...period);
      assert.deepEqual(
        listIds(),
        wanted.map(({ eventID }) => eventID),
      );
    }
  });

  it('leave out those that only a saved file has, which the README says', async () => {
    await exportEvidence(logGroup, saveTrail(wanted), ...period);
    assert.ok(!readdirSync(folder).includes(fileName));
    assert.match(read('README.txt'), /Saved files of CloudTrail.* are not copied/);
  });

  it('include those of AWS KMS, which name keys', async () => {
    group.streams.set(
      hsms[0],
      group.streams
        .get(hsms[0])!
        .map((event) => ({ ...event, message: event.message.replace('signer', 'kmsuser') })),
    );
    group.goTo(9);
    const created = kmsCall('CreateKey', 1, Date.UTC(2026, 2, 8), cluster);
    trail.push(created, kmsCall('CreateKey', 2, Date.UTC(2026, 2, 3), otherCluster));
    await exportEvidence(logGroup, ...period);
    assert.deepEqual(listIds(), [created.eventID]);
  });

  it('give the same audit as the whole records', async () => {
    const audit = async (records: readonly StoredTrailEvent[]) => {
      trail.splice(0, Infinity, ...records);
      const { stdout } = await runOnDisk(['audit', logGroup, '--format', 'json']);
      const { findings, incidents } = JSON.parse(stdout) as Record<string, unknown[]>;
      return { findings, incidents };
    };
    const whole = await audit(varied);
    assert.ok(whole.findings!.length > 20);
    const kept = varied.map((record) => JSON.parse(formatKeptRecord(record)) as StoredTrailEvent);
    assert.deepEqual(await audit(kept), whole);
  });

  it('are under the checksums, in the manifest and the README, and leave no secret in the folder', async () => {
    trail.push(...varied);
    await exportEvidence(logGroup);
    const sha256 = createHash('sha256').update(read(fileName)).digest('hex');
    assert.ok(read('SHA256SUMS').includes(`${sha256}  ${fileName}\n`));
    const { calls } = JSON.parse(read('manifest.json')) as EvidenceManifest;
    assert.deepEqual([calls?.file, calls?.sha256], [fileName, sha256]);
    assert.match(read('README.txt'), /^report-calls\.json: .*a checkpoint does not protect calls/m);
    assert.match(read('report.html'), /does not protect CloudTrail\S+s calls/);
    const everything = readdirSync(folder).map(read).join();
    assert.deepEqual(
      secrets.filter((secret) => everything.includes(secret)),
      [],
    );
  });

  it('have no file if there are none, which the README says', async () => {
    await exportEvidence(logGroup);
    assert.ok(!readdirSync(folder).includes(fileName));
    assert.match(read('README.txt'), /There is no file of calls/);
  });

  it('are left alone when the folder is audited, verified or decoded', async () => {
    trail.push(...varied);
    await exportEvidence(logGroup);
    const files = readdirSync(folder).map((name) => group.pathOf('evidence', name));
    for (const args of [
      ['decode', ...files],
      ['verify', logGroup, '--against', folder],
      ['audit', folder],
    ]) {
      const { code, stdout, stderr } = await runOnDisk(args);
      assert.deepEqual([code, stderr, stdout.includes('mallory')], [0, '', false]);
    }
    const before = read(fileName);
    const replacing = await runOnDisk(['audit', folder, '-o', group.pathOf('evidence', fileName)]);
    assert.deepEqual([replacing.code, read(fileName)], [2, before]);
  });

  it('are explained, and test no rule, if their file is given with logs', async () => {
    trail.push(...varied);
    await exportEvidence(logGroup);
    const logs = group.saveFiles(9);
    const copy = group.pathOf('files', 'copy.json');
    copyFileSync(group.pathOf('evidence', fileName), copy);
    for (const [operands, expected] of [
      [[logs], 0],
      [[folder, copy], 1],
    ] as const) {
      const { code, stdout, stderr } = await runOnDisk(['audit', ...operands, '--format', 'json']);
      const { findings, untested } = parseAudit(stdout);
      assert.deepEqual([code, findings, untested.length], [expected, [], 8]);
      assert.match(stderr, /copy\.json: .*only the calls that one report rests on/);
    }
  });

  it('keep the code of an error, and do not look like a client log for it', async () => {
    const refusal = { errorCode: 'CloudHsmServiceException' };
    trail.push(call('03', 'cloudhsm:CreateHsm', { clusterId: cluster }, {}, refusal));
    await exportEvidence(logGroup);
    assert.match(read(fileName), /"errorCode":"CloudHsmServiceException"/);
    assert.equal(looksLikeClientLog(read(fileName)), false);
  });

  it('show no reader a record or the trace of a log, even if a caller has imitated one', async () => {
    const imitations = [
      JSON.stringify(wanted[0]),
      'CreateHsm',
      'Opcode : CN_LOGIN\nSequence No : 1',
    ];
    for (const [at, logStreamName] of imitations.entries())
      trail.push(call(`0${at + 1}`, 'logs:DeleteLogStream', { ...stream, logStreamName }));
    await exportEvidence(logGroup);
    const text = read(fileName);
    assert.deepEqual([findTrailRecords(text).records, mayHoldEvents(text)], [[], false]);
    assert.deepEqual(
      text.match(/(?<="logStreamName":")[^"]+/g)?.map(decodeURIComponent),
      imitations,
    );
  });
});
