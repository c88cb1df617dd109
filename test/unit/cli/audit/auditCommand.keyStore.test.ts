import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Endpoint } from '../../../endpoint/server';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { kmsCall } from '../../../fixtures/listings';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk } from '../fakeIo';

const cluster = 'cluster-keystoreab2';
const logGroup = `/aws/cloudhsm/${cluster}`;
const hsm = 'hsm-aaaaaaaaaaa';
/** Within CloudTrail's history. Unix ms. */
const startMs = Math.floor(Date.now() / 1000) * 1000 - 86_400_000;

function eventsOf(user: string, from = startMs): readonly { timestamp: number; message: string }[] {
  const lines = [
    `1 a 1.1 LOGIN ${user}`,
    '100 a 1.1 GENERATE_KEY 7',
    '200 a 1.1 GENERATE_KEY 8',
    '300 a 1.1 TOMBSTONE_OBJECT 7',
  ];
  const [text = ''] = scriptedTexts(lines, from * 1000).values();
  return text
    .trim()
    .split('\n\n')
    .map((message) => ({ timestamp: Number(/usecs:(\d+)/.exec(message)?.[1]) / 1000, message }));
}

const failure = { deletionStatus: 'FAILURE' };
const calls = [
  kmsCall('DeleteKey', 3, startMs + 450_000, 'cluster-otherstore2', failure),
  kmsCall('DeleteKey', 2, startMs + 400_000, cluster, failure),
  kmsCall('CreateKey', 2, startMs + 200_000, cluster),
  kmsCall('CreateKey', 1, startMs + 100_000, cluster),
];

function assertKmsFindings(output: string): void {
  assert.match(output, /kmsuser deleted key 7 \(inferred to be KMS key 00000001…\)/);
  assert.match(
    output,
    /AWS KMS could not delete the material of KMS key 00000002… \(inferred to be key 8\)/,
  );
  assert.doesNotMatch(output, /00000003|disconnect/i);
}

describe('the audit of a KMS key store', () => {
  describe('in files', () => {
    let scratch: TemporaryFolder;
    let logs: string;
    const write = (name: string, content: string | Buffer): string => {
      writeFileSync(path.join(scratch.path, name), content);
      return path.join(scratch.path, name);
    };

    before(async () => {
      scratch = await temporaryFolder('cloudhsm-key-store');
      mkdirSync((logs = path.join(scratch.path, cluster)));
      write(
        `${cluster}/${hsm}.log`,
        eventsOf('kmsuser')
          .map(({ message }) => `${message}\n\n`)
          .join(''),
      );
    });
    after(() => scratch.remove());

    const lookupResponse = {
      Events: calls.map((call) => ({ CloudTrailEvent: JSON.stringify(call) })),
    };
    for (const [form, content] of Object.entries({
      'a delivered file': gzipSync(JSON.stringify({ Records: calls })),
      'the answer of lookup-events': JSON.stringify(lookupResponse, undefined, 4),
      'JSON lines': calls.map((call) => JSON.stringify(call)).join('\n'),
    })) {
      it(`names KMS keys and reports undeleted key material, from ${form}`, async () => {
        const none = write('none', '{\n    "Events": []\n}\n');
        const { stdout, code } = await runOnDisk(['audit', logs, write('trail', content), none]);
        assertKmsFindings(stdout);
        assert.equal(code, 0);
      });
    }

    it('shows the KMS key names in the output of state', async () => {
      const trail = write('trail', JSON.stringify(lookupResponse));
      const { stdout, stderr } = await runOnDisk(['state', logs, trail, '--format=json']);
      assert.deepEqual(schemaFaults('state', stdout, 2), []);
      assert.match(stdout, /key\/00000002-/);
      assert.match(stderr, /the log has 2 of the 2 KMS keys/);
      assert.match(stdout, /00a",[^}]*"labelInferred": ?true/);
    });

    it('marks the KMS key names as inferred in every command @slow', async () => {
      const trail = write('trail', JSON.stringify(lookupResponse));
      for (const command of ['state', 'decode', 'count --by=key', 'life --key=00000002-0000']) {
        const { stdout } = await runOnDisk([...command.split(' '), logs, trail]);
        assert.match(stdout, /KMS key 00000002… \(inferred\)/, command);
        assert.doesNotMatch(stdout, /KMS key \w+…(?! \(inferred\))/, command);
      }
    });

    it('asks for the audit logs if there is only CloudTrail', async () => {
      const { stderr, code } = await runOnDisk([
        'check',
        write('trail', JSON.stringify(lookupResponse)),
      ]);
      assert.match(stderr, /It has CloudTrail events/);
      assert.equal(code, 1);
    });

    it('reports a truncated CloudTrail file, and uses the rest', async () => {
      const cut = write('trail', JSON.stringify({ Records: [...calls, calls[0]] }).slice(0, -50));
      const { stdout, stderr } = await runOnDisk(['audit', logs, cut]);
      assertKmsFindings(stdout);
      assert.match(stderr, /trail: it is cut off/);
    });
  });

  describe('in a log group', () => {
    let endpoint: Endpoint;
    const group = useGroupEndpoint(logGroup, (started) => (endpoint = started));
    beforeEach(() => endpoint.surroundings.trail.push(...calls));

    async function audit(user: string, ...args: readonly string[]) {
      endpoint.store.seed(logGroup, hsm, eventsOf(user));
      return group.run(['audit', ...args]);
    }

    it('looks up the KMS calls in CloudTrail @slow', async () =>
      assertKmsFindings((await audit('kmsuser')).stdout));

    it('reports undeleted material although the log has no kmsuser, also from a cache @slow', async () => {
      const cache = await temporaryFolder('key-store');
      const left = /AWS KMS could not delete the material of KMS key 00000002…/;
      const { stdout, code } = await audit('bob', '--cache', cache.path, '--fail-on', 'medium');
      assert.match(stdout, left);
      assert.equal(code, 1);
      assert.match((await runOnDisk(['audit', cache.path])).stdout, left);
      const lookUps = endpoint.requests.filter(({ operation }) => operation === 'LookupEvents');
      assert.match(JSON.stringify(lookUps.at(-1)), /DeleteKey/);
      assert.doesNotMatch(JSON.stringify(lookUps), /CreateKey/);
      await cache.remove();
    });

    it('does not mention KMS if only another cluster has a key store @slow', async () => {
      endpoint.surroundings.trail.splice(1);
      assert.doesNotMatch((await audit('bob', '--format', 'json')).stdout, /KMS/i);
    });

    it('fails its gate for a refused look-up of DeleteKey only if the log has kmsuser @slow', async () => {
      await audit('bob');
      const operation = 'LookupEvents';
      const after = endpoint.requests.filter((one) => one.operation === operation).length - 1;
      const allow = endpoint.faults.add({ kind: 'accessDenied' }, { operation, after });
      const without = await group.run(['audit', '--fail-on', 'high']);
      assert.doesNotMatch(without.stdout + without.stderr, /KMS|could not be read/i);
      assert.equal(without.code, 0);
      allow();
      endpoint.faults.add({ kind: 'accessDenied' }, { operation, after });
      endpoint.store.deleteStream(logGroup, hsm);
      const { stderr, code } = await audit('kmsuser', '--fail-on', 'high');
      assert.match(stderr, /CloudTrail could not be read: the rules on deleted KMS keys were/);
      assert.equal(code, 2);
    });

    it('mentions CloudTrail’s 90 days only if the audited period is longer @slow', async () => {
      endpoint.store.seed(
        logGroup,
        'hsm-bbbbbbbbbbb',
        eventsOf('kmsuser', startMs - 100 * 86_400_000),
      );
      const limit = /kms-material-left: .*only the last 90 days/;
      assert.match((await audit('kmsuser', '--since', '120d')).stdout, limit);
      const { stdout } = await group.run(['audit', '--since', '30d']);
      assert.match(stdout, /AWS KMS could not delete the material/);
      assert.doesNotMatch(stdout, limit);
    });

    it('lists the rule as not tested if CloudTrail denies access', async () => {
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
      const { stdout, code } = await audit('kmsuser', '--fail-on', 'high');
      assert.match(stdout, /kms-material-left: .*LookupEvents/);
      assert.equal(code, 2);
    });
  });
});
