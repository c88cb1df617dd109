import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { cluster, logGroup } from '../../../fixtures/containers/storedEvents';
import { hostileTexts } from '../../../fixtures/hostileTexts';
import { times } from '../../cluster/findings/scenarios/scenario';
import { runOnDisk } from '../fakeIo';
import { parseAudit } from '../trailCalls';
import { ExpiringGroup } from './expiringGroup';
import {
  backupDeletion,
  federatedAndDelegatedCalls,
  federatedUser,
  namedCalls,
  provider,
  roleSession,
  signOnRole,
  userId,
} from './namedCalls';

const released = (...names: readonly string[]): string =>
  path.resolve('test/fixtures/released/callers-0.18.0', ...names);
const formats = ['text', 'json', 'sarif', 'md', 'html'];
const person = (number: number): string => `${signOnRole}/accounting.${number}@example.org`;
const signedOn = (day: number, number: number) =>
  backupDeletion(day, roleSession(signOnRole, `accounting.${number}@example.org`));

const wholeNames = [
  `"${signOnRole}/accounting.one@example.org" deleted`,
  'root deleted',
  '"HsmAdmin/session-1" (source identity on-call@example.org) deleted',
  `Someone (on behalf of ${userId}) deleted`,
  '"LogAdmin/session-2" (source identity costs@example.org) turned off',
];

const federatedAndDelegatedNames = [
  'broker (federated user Bobbie) deleted',
  'root (federated user Evelyn) deleted',
  'root (federated user Trudy) deleted',
  `"HsmAdmin/session-1" (source identity on-call, delegated to account ${provider}) deleted`,
  `"LogAdmin/session-2" (source identity costs, delegated to account ${provider}) turned off`,
];

describe('who made a call in CloudTrail @slow', () => {
  let group: ExpiringGroup;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.retentionDays = 400;
    group.endpoint.surroundings.clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: [],
    });
    group.goTo(30);
  });
  afterEach(() => group.stop());

  async function audit(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await runOnDisk(['audit', ...args]);
    assert.equal(code, 0, stderr);
    return stdout;
  }

  /** Returns the output without the escapes of its format. */
  async function readAs(format: string, ...args: readonly string[]): Promise<string> {
    const output = await audit(
      ...args,
      '--format',
      format,
      ...(format === 'text' ? ['--all'] : []),
    );
    return output.replaceAll('\\', '').replaceAll('&quot;', '"').replace(/\s+/g, ' ');
  }

  function saveTrail(Records: readonly object[]): string {
    writeFileSync(group.pathOf('trail.json'), JSON.stringify({ Records }));
    return group.pathOf('trail.json');
  }

  async function listIncidents(...args: readonly string[]): Promise<readonly string[]> {
    const { incidents } = JSON.parse(await audit(...args, '--format', 'json')) as {
      incidents: readonly { id: string }[];
    };
    return incidents.map(({ id }) => id).sort();
  }

  function assertHas(output: string, texts: readonly string[]): void {
    assert.deepEqual(
      texts.filter((text) => !output.includes(text)),
      [],
    );
  }

  it('is named whole in every format, and stays so in the cache and the evidence', async () => {
    group.endpoint.surroundings.trail.push(...namedCalls);
    const [cache, evidence] = [group.pathOf('cache'), group.pathOf('evidence')];
    await audit(logGroup, '--cache', cache, '--evidence', evidence);
    for (const format of formats) assertHas(await readAs(format, cache), wholeNames);
    const calls = readFileSync(path.join(evidence, 'report-calls.json'), 'utf8');
    assertHas(calls, ['on-call@example.org', 'costs@example.org', userId, 'identitystore/d-1']);
  });

  it('is named with its federated user or its delegate, by a look-up, the cache and a trail’s file', async () => {
    group.endpoint.surroundings.trail.push(...federatedAndDelegatedCalls);
    const cache = group.pathOf('cache');
    assertHas(await readAs('json', logGroup, '--cache', cache), federatedAndDelegatedNames);
    for (const format of formats)
      assertHas(await readAs(format, cache), federatedAndDelegatedNames);
    const files = [group.saveFiles(9), saveTrail(federatedAndDelegatedCalls)];
    assertHas(await readAs('json', ...files), federatedAndDelegatedNames);
  });

  it('has its control characters escaped in the evidence, and loses none', async () => {
    const name = 'ann\u007f\u009b1m\u202eevil\u2028é';
    group.endpoint.surroundings.trail.push(backupDeletion(1, roleSession('Admin', 'one', name)));
    await audit(logGroup, '--evidence', group.pathOf('evidence'));
    const calls = readFileSync(group.pathOf('evidence', 'report-calls.json'), 'utf8');
    assert.doesNotMatch(calls, /[^\n -~é]/);
    assertHas(JSON.stringify(JSON.parse(calls)), [name]);
  });

  it('is named in the routine with its federated user, unless that changes from run to run', async () => {
    const calls = [1, 5, 9].flatMap((day) => [
      backupDeletion(day, federatedUser('Bobbie', 'IAMUser', 'broker')),
      backupDeletion(day + 0.1, federatedUser(`run-${day}`, 'IAMUser', 'scheduler')),
      backupDeletion(day + 0.2, federatedUser(`run-${day}`, 'Root', 'payments-prod')),
    ]);
    const report = await audit(group.saveFiles(12), saveTrail(calls), '--format', 'json');
    assertHas(parseAudit(report).routine.join(), [
      'broker (federated user Bobbie) deletes backups',
      'scheduler deletes backups',
      'root deletes backups',
    ]);
  });

  it('does not pass for root if a user has that name', async () => {
    const trail = saveTrail([
      backupDeletion(1, { type: 'IAMUser', userName: 'root' }),
      backupDeletion(2, federatedUser('root', 'IAMUser', 'root')),
    ]);
    const names = ['"root" deleted', '"root" (federated user "root") deleted'];
    assertHas(await readAs('json', group.saveFiles(9), trail), names);
  });

  it('is named for two of an occasion in the headline and on page 1, and for all in the details', async () => {
    const trail = saveTrail(times(20, (number) => signedOn(1 + number / 1000, number)));
    const files = [group.saveFiles(9), trail];
    const headline = `"${person(0)}", "${person(1)}" and 18 more deleted 20 backups`;
    for (const format of formats)
      assertHas(await readAs(format, ...files), [headline, ...times(20, person)]);
    assertHas((await readAs('md', ...files)).split('Reviewed by')[0]!, [headline]);
  });

  it('is named in the routine: a person and root whole, and a job without its sessions', async () => {
    const calls = [1, 5, 9].flatMap((day) => [
      signedOn(day, day === 9 ? 2 : 1),
      backupDeletion(day + 0.1, { type: 'Root', userName: 'payments-prod' }),
      backupDeletion(day + 0.2, roleSession('Cleanup', `run-${day}`, 'scheduler')),
    ]);
    const files = [group.saveFiles(12), saveTrail(calls)];
    const routine = [
      `"${person(1)}" and "${person(2)}" delete backups`,
      'root deletes backups',
      'Cleanup (source identity scheduler) deletes backups',
    ];
    assertHas(parseAudit(await audit(...files, '--format', 'json')).routine.join(), routine);
    assertHas((await readAs('md', ...files)).split('Reviewed by')[0]!, routine.slice(0, 1));
  });

  it('stays text in every format', async () => {
    const calls = hostileTexts.map(({ text }, at) =>
      backupDeletion(1 + at / 1000, {
        ...roleSession('Admin', text, text),
        arn: `arn:aws:sts::111122223333:${at % 2 ? 'assumed-role/Admin' : 'federated-user'}/${text}`,
        onBehalfOf: { userId: text },
        invokedByDelegate: { accountId: text },
      }),
    );
    const files = [group.saveFiles(9), saveTrail(calls)];
    for (const format of formats) {
      const output = await audit(...files, '--format', format);
      assert.match(output, /source identity[^]*evil\d\d/);
      // oxlint-disable-next-line no-control-regex -- they must not be there
      assert.doesNotMatch(output, /[\u0000\u001b\u202e\u2028\r]/, format);
      if (format === 'html') assert.doesNotMatch(output, /<b><b>|<script|<img/);
    }
  });

  describe('in what 0.19.0 stored', () => {
    const stored = (name: string): string =>
      path.resolve('test/fixtures/released/callers-0.19.0', name);
    // As 0.19.0 printed them.
    const ids = [
      'backup-deleted-459c5bdd',
      'backup-deleted-7ec57c30',
      'backup-deleted-9ef29895',
      'backup-deleted-f4e3767e',
      'protection-turned-off-b53e88fb',
    ];

    function copyCache(): string {
      const cache = group.pathOf('cache');
      cpSync(stored('cache'), path.join(cache, 'cloudhsm-logs-cache'), { recursive: true });
      return cache;
    }

    it('opens with the same incidents, and gains the rest from a trail’s file', async () => {
      const cache = stored('cache');
      assert.deepEqual(await listIncidents(cache), ids);
      assertHas(await readAs('json', cache), [
        'broker (federated user Bobbie) deleted',
        'payments-prod (federated user Evelyn) deleted',
        'Someone (federated user Trudy) deleted',
      ]);
      const trail = saveTrail(federatedAndDelegatedCalls);
      assertHas(await readAs('json', trail, cache), federatedAndDelegatedNames);
      assertHas(await readAs('json', cache, trail), federatedAndDelegatedNames);
    });

    it('is in evidence that still opens and verifies', async () => {
      const evidence = stored('evidence');
      const { code, stderr } = await runOnDisk(['verify', logGroup, '--against', evidence]);
      assert.equal(code, 0, stderr);
      assert.match(await audit(evidence), /to 2026-03-06 18:00:00 UTC/);
    });

    it('gains the rest for good from the next look-up, and then gives the same evidence as a look-up', async () => {
      const cache = copyCache();
      group.endpoint.surroundings.trail.push(...federatedAndDelegatedCalls);
      assertHas(await readAs('json', logGroup, '--cache', cache), federatedAndDelegatedNames);
      assertHas(await readAs('json', cache), federatedAndDelegatedNames);
      assert.deepEqual(await listIncidents(cache), ids);
      await audit(cache, '--evidence', group.pathOf('kept'));
      await audit(logGroup, '--evidence', group.pathOf('fresh'));
      const readCalls = (folder: string): string =>
        readFileSync(group.pathOf(folder, 'report-calls.json'), 'utf8');
      assert.equal(readCalls('kept'), readCalls('fresh'));
      assertHas(readCalls('kept'), [provider, '"type":"Root"']);
    });

    it('stays closed by its reviews and its baseline once it is named in full', async () => {
      const baseline = group.pathOf('findings.sarif');
      writeFileSync(baseline, gunzipSync(readFileSync(stored('findings.sarif.gz'))));
      const gate = [stored('cache'), saveTrail(federatedAndDelegatedCalls), '--fail-on', 'medium'];
      assert.equal((await runOnDisk(['audit', ...gate])).code, 1);
      await audit(...gate, '--rules', stored('rules.json'));
      await audit(...gate, '--baseline', baseline);
    });
  });

  describe('in what 0.18.0 stored', () => {
    // As 0.18.0 printed them.
    const ids = [
      'backup-deleted-7ec57c30',
      'backup-deleted-97f28d90',
      'backup-deleted-dd40a8a3',
      'backup-deleted-f86728f8',
      'protection-turned-off-b53e88fb',
    ];

    it('opens with the same incidents, and gains the persons from a trail’s file', async () => {
      const cache = released('cache');
      assert.deepEqual(await listIncidents(cache), ids);
      assertHas(await readAs('json', cache), wholeNames.slice(0, 2));
      assertHas(await readAs('json', saveTrail(namedCalls), cache), wholeNames);
    });

    it('is in evidence that still opens and verifies', async () => {
      const evidence = released('evidence');
      const { code, stderr } = await runOnDisk(['verify', logGroup, '--against', evidence]);
      assert.equal(code, 0, stderr);
      assert.match(await audit(evidence), /to 2026-03-06 18:00:00 UTC/);
    });

    it('gains the persons for good from the next look-up, under the same ids', async () => {
      const cache = group.pathOf('cache');
      cpSync(released('cache'), path.join(cache, 'cloudhsm-logs-cache'), { recursive: true });
      group.endpoint.surroundings.trail.push(...namedCalls);
      assertHas(await readAs('json', logGroup, '--cache', cache), wholeNames);
      assertHas(await readAs('json', cache), wholeNames);
      assert.deepEqual(await listIncidents(cache), ids);
    });
  });
});
