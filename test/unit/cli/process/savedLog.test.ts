import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { loginText } from '../../../fixtures/loginText';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { type Outcome, runOnDisk } from '../fakeIo';

const [first, second] = hsms;
const otherGroup = '/aws/cloudhsm/cluster-zzzzzzzzzzz';

describe('--format cloudwatch @slow', () => {
  let group: ExpiringGroup;
  let file: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    file = group.pathOf('saved');
    group.goTo(5);
  });
  afterEach(() => group.stop());

  /** Runs `fetch` or `search` with some options. The format is `cloudwatch`, unless they name one. */
  function save(line = 'fetch', name = logGroup): Promise<Outcome> {
    const format = line.includes('--format') ? [] : ['--format', 'cloudwatch'];
    return runOnDisk([...line.split(' '), name, ...format, '-o', file]);
  }

  function rewrite(hsm: string, at: number, change: (message: string) => string): void {
    const events = group.streams.get(hsm)!;
    events[at] = { ...events[at]!, message: change(events[at]!.message) };
  }

  function insert(hsm: string, at: number, ...messages: readonly string[]): void {
    const events = group.streams.get(hsm)!;
    const timestamp = events[at]!.timestamp - 1;
    events.splice(at, 0, ...messages.map((message) => ({ timestamp, message })));
  }

  describe('saves a file that audits and verifies like the cluster', () => {
    /** The exit code and the findings, without those on the log group's settings. */
    async function audit(...args: readonly string[]): Promise<unknown> {
      const { code, stdout } = await runOnDisk(['audit', ...args, '--format', 'json']);
      const { findings } = JSON.parse(stdout) as { findings: { rule: string; sentence: string }[] };
      const ofEvents = findings.filter(({ rule }) => !/retention|deletion-protection/.test(rule));
      return [code, ofEvents.map(({ sentence }) => sentence)];
    }

    const changes: Readonly<Record<string, () => void>> = {
      'with a gap': () => group.remove(second, 2, 3),
      'with odd characters in names': () => {
        const names = ['é😀\u2028\u{e0001}"\\n', '\u001b[31mred\u001b[0m', 'a\rb\0', second];
        for (const [at, name] of names.entries())
          rewrite(first, at, (message) => message.replace('signer', name));
      },
      'with messages that are no events': () => {
        insert(first, 4, '{"a":1}', '{"cut": [2', '[INFO] started');
        insert(first, 0, 'hello', '{broken');
      },
      'with stray words beside an event': () => {
        rewrite(first, 2, (message) => `hello\n${message}`);
        rewrite(first, 4, (message) => `${message}hello\n`);
        rewrite(second, 4, (message) => `${message}\nhello\n`);
      },
      'with two events in a message, and CRLF': () => {
        const [next] = group.streams.get(first)!.splice(4, 1);
        rewrite(first, 3, (message) => `${message}\n${next!.message}`);
        rewrite(second, 0, (message) => `\n${message.replaceAll('\n', '\r\n')}`);
      },
      'with an HSM that has ended': () => {
        group.remove(second, 4.5, 40);
        rewrite(second, 8, (message) =>
          message
            .replace('CN_LOGIN (0xd)', 'END_MARKER_OPCODE (0xffff)')
            .replace(/Log type[^]*/, 'Log type : MINIMAL_LOG_ENTRY (0)\n'),
        );
      },
    };
    for (const [name, change] of Object.entries(changes)) {
      it(name, async () => {
        change();
        group.goTo(5);
        assert.equal((await save()).code, 0);
        const [packed, checkpoint] = [group.pathOf('saved.gz'), group.pathOf('checkpoint.json')];
        writeFileSync(packed, gzipSync(readFileSync(file)));
        await runOnDisk(['checkpoint', logGroup, '-o', checkpoint]);
        const expected = await audit(logGroup, '--no-cloudtrail');
        for (const copy of [file, packed]) {
          assert.deepEqual(await audit(copy), expected);
          assert.equal((await runOnDisk(['verify', copy, '--against', checkpoint])).code, 0);
          assert.equal((await runOnDisk(['verify', logGroup, '--against', copy])).code, 0);
        }
        writeFileSync(file, readFileSync(file, 'utf8').replace('signer', 'singer'));
        assert.equal((await runOnDisk(['verify', file, '--against', checkpoint])).code, 1);
      });
    }

    it('with a message that quotes a record of another HSM', async () => {
      const { message } = group.streams.get(second)![30]!;
      insert(first, 4, JSON.stringify({ logStreamName: second, message }));
      group.goTo(5);
      await save();
      for (const log of [[file], [logGroup, '--no-cloudtrail']])
        assert.match(String(await audit(...log)), /^2,.*hsm-a+ could not be fully audited/);
      const { stdout } = await runOnDisk(['verify', logGroup, '--against', file]);
      assert.match(stdout, /Events: 30 same\./);
    });
  });

  it('leaves nested records in other exports to be unwrapped', async () => {
    const records = group.streams
      .get(first)!
      .slice(0, 2)
      .map((event) => {
        const record = { messageType: 'DATA_MESSAGE', logStream: first, logEvents: [event] };
        return JSON.stringify({
          awslogs: { data: gzipSync(JSON.stringify(record)).toString('base64') },
        });
      });
    const own = JSON.stringify({ logStreamName: first, ...group.streams.get(first)![2] });
    const decode = (message: string): Promise<Outcome> => {
      writeFileSync(file, `${own}\n${JSON.stringify({ logStreamName: first, message })}\n`);
      return runOnDisk(['decode', file, '--format', 'ndjson']);
    };
    assert.equal((await decode(records.join('\n'))).stdout.trim().split('\n').length, 3);
    assert.equal((await decode(records[0]!.slice(0, -40))).code, 2);
  });

  it('writes each message unchanged, on a line without control characters', async () => {
    rewrite(first, 0, (message) => message.replace('signer', '\u2028\u009b\u{e0001}'));
    group.goTo(5);
    const { timestamp, message } = group.streams.get(first)![0]!;
    for (const command of [['fetch'], ['tail', '--since', '10d']]) {
      const args = [...command, logGroup, '--format', 'cloudwatch', '--limit', '1'];
      const { stdout } = await runOnDisk(args);
      assert.match(stdout, /^[ -~]+\n$/);
      assert.deepEqual(JSON.parse(stdout), {
        saved: command[0] === 'fetch' ? 'limit=1' : 'limit=1 since=10d',
        logGroupName: logGroup,
        logStreamName: first,
        timestamp,
        message,
        ...(command[0] === 'fetch' && { savedRetentionDays: 10 }),
      });
    }
  });

  describe('with --output', () => {
    const search = 'search --since 9d --opcode login';
    const emptySearch = 'search --since 9d --key 7';

    async function assertKept(line: string, name = logGroup): Promise<void> {
      const before = readFileSync(file);
      const { code, stderr } = await save(line, name);
      assert.match(stderr, /saved:? (?:it holds a log|(?:it )?was not replaced)/, line);
      assert.deepEqual([code, readFileSync(file)], [2, before], line);
    }

    for (const [earlier, later] of [
      ['fetch', 'fetch'],
      ['fetch --since 3d', 'fetch --since 3d'],
      ['fetch --tail 4', 'fetch --tail 4'],
      ['fetch --since 2d', 'fetch --since 4d'],
      [`fetch --since 3d --stream ${first}`, 'fetch'],
      [`fetch --stream ${first} --stream ${second}`, `fetch --stream ${second} --stream ${first}`],
      [search, emptySearch],
      [search, 'fetch --since 3d'],
      ['fetch --format raw', 'fetch'],
      [`${search} --format raw`, search],
    ] as const) {
      it(`lets “${later}” replace the file of “${earlier}”`, async () => {
        rewrite(first, 1, (message) => message.replace('signer', 'é\u2028\r'));
        group.goTo(5);
        await save(earlier);
        group.goTo(6);
        assert.equal((await save(later)).code, 0);
        const printed = await runOnDisk([...later.split(' '), logGroup, '--format', 'cloudwatch']);
        assert.equal(readFileSync(file, 'utf8'), printed.stdout);
      });
    }

    it('keeps a saved log from a search, a part of it, and any other format', async () => {
      await save();
      for (const line of [
        ...[search, emptySearch, `${emptySearch} --format raw`, 'fetch --where key:7'],
        ...['fetch --tail 2', 'fetch --limit 2', 'fetch --since 1d', `fetch --stream ${first}`],
        ...['fetch --format raw', 'fetch --format ndjson'],
      ])
        await assertKept(line);
    });

    it('keeps the log of another stream, and a period from an empty one', async () => {
      await save(`fetch --since 3d --stream ${first}`);
      await assertKept(`fetch --since 3d --stream ${second}`);
      await assertKept(`fetch --since 1m --stream ${first}`);
    });

    for (const part of ['--until 2d', '--tail 20', '--limit 20']) {
      it(`keeps the file of “fetch ${part}” from whatever lacks some of its events`, async () => {
        await save(`fetch ${part}`);
        for (const line of [emptySearch, 'fetch --since 1d', 'fetch --tail 2'])
          await assertKept(line);
        group.goTo(13);
        await assertKept('fetch');
      });
    }

    it('replaces its own whole log, although events have expired', async () => {
      await save();
      group.goTo(13);
      assert.equal((await save()).code, 0);
      assert.doesNotMatch(readFileSync(file, 'utf8'), /Time: 03\/01/);
    });

    it('keeps a log that was appended to matches', async () => {
      await save(search);
      const matches = readFileSync(file, 'utf8');
      for (const format of ['cloudwatch', 'raw']) {
        const { stdout } = await runOnDisk(['fetch', logGroup, '--format', format]);
        writeFileSync(file, matches + stdout);
        await assertKept(emptySearch);
        appendFileSync(file, matches);
        await assertKept(emptySearch);
      }
    });

    it('keeps decoded events', async () => {
      for (const format of ['ndjson', 'csv']) {
        await save(`fetch --format ${format}`);
        await assertKept(emptySearch);
      }
    });

    it('keeps the log of another cluster, saved or raw', async () => {
      const event = { timestamp: Date.UTC(2026, 2, 4), sequence: 0 };
      group.endpoint.store.seed(otherGroup, first, [{ ...event, message: loginText(event) }]);
      for (const line of ['fetch', 'fetch --format raw']) {
        writeFileSync(file, '');
        await save(line, otherGroup);
        await assertKept('fetch');
      }
    });

    it('keeps raw text that has events which the new output lacks', async () => {
      await save('fetch --format raw');
      await assertKept(emptySearch);
      await assertKept('fetch --since 2d');
      group.goTo(12);
      await assertKept('fetch');
    });

    it('keeps the same events as another tool saved them, or compressed, before any request', async () => {
      await save();
      const own = readFileSync(file, 'utf8');
      const lines = own.replaceAll('"saved":"all",', '');
      const requests = group.endpoint.requests.length;
      for (const content of [
        lines,
        `{"events":[${lines.trim().replaceAll('\n', ',')}]}`,
        gzipSync(own),
      ]) {
        writeFileSync(file, content);
        await assertKept('fetch');
      }
      assert.equal(group.endpoint.requests.length, requests);
    });
  });
});
