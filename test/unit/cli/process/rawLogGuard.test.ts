import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Endpoint } from '../../../endpoint/server';
import { zipOf } from '../../../fixtures/archives';
import { loginText } from '../../../fixtures/loginText';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runOnDisk } from '../fakeIo';

const logGroup = '/aws/cloudhsm/cluster-a';
const timestamp = Date.UTC(2026, 2, 12);
const message = loginText({ sequence: 0, timestamp });
const clientLog =
  '2026-03-12T00:00:01.000Z ERROR [4211] ThreadId(1) [cloudhsm_pkcs11::sign] C_Sign failed: CKR_DEVICE_ERROR\n';

describe('--output over an existing file', () => {
  let folder: TemporaryFolder;
  let endpoint: Endpoint;
  useGroupEndpoint(logGroup, (one) => (endpoint = one), {
    insights: { scheduledMs: 0, runningMs: 0 },
  });
  const pathOf = (name: string): string => path.join(folder.path, name);

  /** Runs a command on the log group, or on two logs. */
  function write(line: string, file: string) {
    const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
    const inputs = /^(?:fetch|search|query)/.test(line)
      ? [logGroup, '--since', '2026-03-11', ...connection]
      : [pathOf('a.log'), pathOf('client.log')];
    const words = line.split(' ').map((word) => word.replaceAll('+', ' '));
    return runOnDisk([...words, ...inputs, '-o', pathOf(file)]);
  }

  beforeEach(async () => {
    folder = await temporaryFolder('output');
    writeFileSync(pathOf('a.log'), message);
    writeFileSync(pathOf('client.log'), clientLog);
    endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp, message }]);
  });
  afterEach(() => folder.remove());

  const subscription = { messageType: 'DATA_MESSAGE', logGroup, logStream: 'hsm-a' };
  const logs = {
    'b.log': message,
    'b.log.gz': gzipSync(message),
    'b.zip': zipOf([['b.log', message]]),
    'download.json': JSON.stringify({ events: [{ timestamp, message }] }, null, 4),
    'firehose.json': JSON.stringify({ ...subscription, logEvents: [{ timestamp, message }] }),
    'console.csv': `@timestamp,@message\n2026-03-12 00:00:00.000,"${message}"\n`,
    'stream.csv': `timestamp,message\n${timestamp},"${message}"\n`,
    'titled.log': `March\r\n${message}`,
    'events.ndjson': `${JSON.stringify({ timestamp: String(timestamp), message })}\n`,
    'application.log': `${JSON.stringify({ '@timestamp': '2026-03-12T00:00:01Z', level: 'error', message: 'C_Sign failed: CKR_DEVICE_ERROR' })}\n`,
    'cloudhsm-pkcs11.log': clientLog,
  };
  for (const [name, content] of Object.entries(logs)) {
    it(`keeps the raw log ${name}, and says why`, async () => {
      writeFileSync(pathOf(name), content);
      for (const line of [
        'summary',
        'checkpoint',
        'decode --format ndjson',
        'fetch --format csv',
        'fetch --columns time',
        'query --query fields+@message',
      ]) {
        const { code, stderr } = await write(line, name);
        assert.equal(code, 2, line);
        assert.ok(stderr.includes(`${name}: it holds a log, and may be the only copy.`), stderr);
        assert.deepEqual(readFileSync(pathOf(name)), Buffer.from(content), line);
      }
    });
  }

  for (const line of [
    'fetch',
    'search --opcode login',
    'fetch --format ndjson',
    'decode',
    'decode --columns subject,response',
    'decode --format csv',
    'decode --format ndjson --who',
    'summary',
    'audit --format md',
    'life --user signer --format json',
    'checkpoint',
    'query --query fields+@timestamp,@message',
    'query --query stats+latest(@message) --format ndjson',
    'query --query fields+@timestamp,@message --format csv',
    'query --query fields+@timestamp,@message --format ndjson',
  ]) {
    it(`lets “${line}” replace its own output @slow`, async () => {
      const first = await write(line, 'out');
      assert.notEqual(readFileSync(pathOf('out'), 'utf8'), '');
      const second = await write(line, 'out');
      assert.equal(second.code, first.code);
      assert.doesNotMatch(second.stderr, /out: /);
    });
  }

  for (const format of ['csv', 'ndjson']) {
    it(`lets another command replace the result of a query as ${format}`, async () => {
      await write(`query --query fields+@timestamp,@message --format ${format}`, 'out');
      assert.match(readFileSync(pathOf('out'), 'utf8'), /CN_LOGIN/);
      assert.equal((await write('summary', 'out')).code, 0);
    });
  }

  it('replaces an explanation, which quotes a client’s error', async () => {
    for (const code of ['CKR_DEVICE_ERROR', '163', 'RET_USER_LOGIN_FAILURE', 'CN_LOGIN'])
      assert.equal((await runOnDisk(['explain', code, '-o', pathOf('out')])).code, 0, code);
  });
});
