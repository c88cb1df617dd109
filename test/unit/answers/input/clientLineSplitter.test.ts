import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { EventPrinter } from '../../../../src/cli/cloudwatch/eventPrinter';
import { bufferUntilRecognised } from '../../../../src/answers/input/clientLineSplitter';
import type { PrintedEvent } from '../../../../src/answers/input/fetchedBatch';
import type { Io } from '../../../../src/cli/io';
import { startEndpoint, type Endpoint } from '../../../endpoint/server';
import { clientRecord, connectingLine } from '../../../fixtures/clientLines';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../../cli/fakeIo';

const group = '/aws/lambda/signer';
const auditEvent =
  'Time: 03/12/26 03:12:07.140812, usecs:1773285127140812\nSequence No : 0x1\nOpcode : CN_LOGIN (0xd)';

describe('client logs in CloudWatch', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  /** The messages of all streams alternate. */
  function seed(name: string, stream: string, messages: readonly string[]): void {
    const start = Date.now() - 60_000;
    endpoint.store.seed(
      name,
      stream,
      messages.map((message, at) => ({ timestamp: start + at * 1000, message })),
    );
  }

  before(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[a]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = secret\n',
    );
    endpoint = await startEndpoint({ region: 'eu-central-1' });
    seed(group, 'a', ['START\n', `${connectingLine('10.0.1.10')}\n`, clientRecord()]);
    seed(group, 'b', ['HSM_PASSWORD=hunter2', connectingLine('10.0.1.10')]);
    seed('/aws/cloudhsm/cluster-a', 'hsm-a', [auditEvent, clientRecord()]);
    seed('/ecs/opcodes', 'a', ['{"op_code":"sign"}', 'opcode CN_LOGIN is next', clientRecord()]);
    seed('/ecs/mixed', 'a', [clientRecord(), auditEvent, connectingLine('10.0.1.10')]);
  });
  after(async () => {
    await endpoint.stop();
    await files.remove();
  });

  const run = (...args: readonly string[]) =>
    runCommand(
      [...args, '--profile', 'a', '--region', 'eu-central-1', '--endpoint', endpoint.url],
      {},
      { identify: () => undefined },
    );

  it('take the CloudWatch timestamp if a line has no time of its own @slow', async () => {
    const { stdout } = await run('fetch', group, '--format', 'ndjson');
    assert.match(stdout, /"time":"[^"]+","message":"START"/);
  });

  for (const command of ['fetch', 'tail']) {
    for (const format of ['table', 'ndjson', 'csv']) {
      it(`are decoded by ${command} as ${format}, without passwords`, async () => {
        const { stdout, code } = await run(command, group, '--format', format, '--limit', '5');
        assert.match(stdout, /START.*HSM_PASSWORD=\*{4}.*is connecting.*CKR_FUNCTION_FAILED/s);
        assert.doesNotMatch(stdout, /hunter2|not an audit event/);
        assert.equal(code, 0);
      });
    }
  }

  it('name their stream, and are recognised by lines beyond --limit @slow', async () => {
    const { stdout } = await run('fetch', group, '--format=ndjson', '--limit=1', '--stream=a');
    assert.deepEqual(schemaFaults('client', stdout), []);
    assert.match(stdout, /"START","source":\{"file":"\/aws\/lambda\/signer:a","line":1\}/);
  });

  it('stay as they are in raw output', async () => {
    assert.match((await run('fetch', group)).stdout, /^START\n\nHSM_PASSWORD=hunter2\n/);
  });

  it('have their failures listed by state, stream by stream', async () => {
    const { stdout, stderr, code } = await run('state', group);
    assert.match(stdout, /C_OpenSession failed.*\n +\/aws\/lambda\/signer:a:3,/);
    // Two processes with the same id have each tried once.
    assert.doesNotMatch(stdout, /attempts/);
    assert.deepEqual([stderr, code], ['', 0]);
  });

  it('are reported by fetch as non-audit entries in a stream of audit events', async () => {
    const { stdout, stderr } = await run('fetch', 'cluster-a', '--format=ndjson');
    assert.doesNotMatch(stdout, /"client"/);
    assert.match(stderr, /1 entry is not an audit event/);
  });

  it('are reported by tail too as non-audit entries in a stream of audit events', async () => {
    const { stderr } = await run('tail', 'cluster-a', '--format=ndjson', '--limit=2');
    assert.match(stderr, /1 entry is not an audit event/);
  });

  it('are still recognised if an application’s message mentions an opcode @slow', async () => {
    assert.match((await run('state', '/ecs/opcodes')).stdout, /C_OpenSession failed/);
  });

  it('do not stop an audit event among them from being decoded as one', async () => {
    const { stdout } = await run('fetch', '/ecs/mixed', '--format=ndjson');
    const kinds = Array.from(stdout.matchAll(/"kind":"(\w+)"/g), ([, kind]) => kind);
    assert.deepEqual(kinds, ['client', 'audit', 'client']);
  });

  it('are buffered until they are recognised, wherever the first batch ends', async () => {
    const stream = { cluster: { name: group, logGroup: group }, name: 'a' };
    const sizesOf = async (...messages: readonly string[]): Promise<readonly number[]> => {
      const batches = messages.map((message) => [{ stream, event: { timestamp: 0, message } }]);
      const sizes: number[] = [];
      for await (const batch of bufferUntilRecognised(Readable.from(batches)))
        sizes.push(batch.length);
      return sizes;
    };
    assert.deepEqual(await sizesOf('START', 'INIT', clientRecord(), 'END'), [3, 1]);
    assert.deepEqual(await sizesOf(auditEvent, auditEvent), [1, 1]);
    assert.deepEqual(await sizesOf('START', 'END'), [2]);
  });

  it('are followed by a new header when audit events arrive later', async () => {
    let output = '';
    const write = (text: string | Uint8Array): Promise<void> => {
      output += Buffer.from(text).toString();
      return Promise.resolve();
    };
    const printer = new EventPrinter({ write, isTerminal: true } as Io, {
      values: {},
      operands: [],
    });
    const stream = { cluster: { name: group, logGroup: group }, name: 'a' };
    for (const message of [clientRecord(), auditEvent, clientRecord()]) {
      await printer.print([{ stream, event: { timestamp: 0, message } } as PrintedEvent]);
    }
    const [, , header = '', event = '', client = ''] = output.split('\n');
    assert.match(output, /^Time.* Level +Message\n/);
    assert.equal(event.indexOf('CN_LOGIN'), header.indexOf('Opcode'));
    assert.equal(client.indexOf('client: '), header.indexOf('Opcode'));
  });

  it('are found with --text, which search --failed suggests @slow', async () => {
    assert.match((await run('search', group, '--failed')).stderr, /--text ERROR/);
    const { stdout } = await run('search', group, '--text', 'ERROR', '--format=table');
    assert.match(stdout, /error +The call failed.* · CKR_FUNCTION_FAILED/);
  });
});
