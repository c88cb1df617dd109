import assert from 'node:assert/strict';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { runCommand, runOnDisk } from '../fakeIo';

const period = ['--since', '2026-04-16T23:44:40Z', '--until', '2026-04-17'];
const runOnSample = async (...args: readonly string[]): Promise<string> =>
  (await runOnDisk([...args, '--sample'])).stdout;

const login = (minute: number, sequence: number): string =>
  `Time: 03/12/26 03:0${minute}:00.000000, usecs:${1773284400 + minute * 60}000000\nSequence No : 0x${sequence}\nReboot counter : 0x1\nCommand Type(hex) : CN_MGMT_CMD (0x0)\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : 0:HSM Return: SUCCESS\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : bob\nUser Type : CN_CRYPTO_USER (1)\n\n`;

describe('--since and --until', () => {
  const files = {
    'hsm-aaaaaaaaaaa.log': login(0, 0) + login(1, 1) + login(2, 2) + login(8, 5) + login(9, 6),
  };
  const run = (from: number, to: number, ...args: readonly string[]) =>
    runCommand(
      [
        ...args,
        '--since',
        `2026-03-12T03:0${from}Z`,
        '--until',
        `2026-03-12T03:0${to}Z`,
        ...Object.keys(files),
      ],
      files,
    );

  it('include the start and exclude the end @slow', async () => {
    assert.equal((await run(1, 8, 'decode', '--format=ndjson')).stdout.match(/\n/g)?.length, 2);
    assert.match((await run(1, 8, 'summary')).stdout, /^Events {4}2\n/);
    assert.match((await run(1, 8, 'count', '--by=user', '--format=csv')).stdout, /^bob,2,2\r$/m);
    assert.match((await run(1, 8, 'life', '--user=bob', '--all')).stdout, /^Events \(2\)/m);
  });

  const nowMs = Date.UTC(2026, 5, 1, 12);
  const runLine = (line: string, file = 'hsm-aaaaaaaaaaa.log', time = nowMs) =>
    runCommand(
      [...line.split(/ (?=--)/), file],
      { [file]: files['hsm-aaaaaaaaaaa.log'] },
      { nowMs: () => time, chunkBytes: 300 },
    );
  const commands = [
    'decode',
    'summary',
    'check',
    'count --by=hsm',
    'state',
    'life --user=bob',
    'audit',
  ];

  for (const [options, events] of [
    ['--where=since:7m', 3],
    ['--where=since:7m until:2026-03-12T03:09Z', 2],
    ['--where=since:7m --until=2026-03-12T03:09Z', 2],
    ['--since=2026-03-12T03:01Z --until=03:08', 2],
    ['--until=2026-03-12T03:01:00.000001Z', 2],
    ['--since=2026-03-12T03:01:00.000001Z', 3],
  ] as const) {
    it(`select the same events of a file and a pipe for ${options} @slow`, async () => {
      for (const file of [undefined, '-']) {
        const output = async (command: string) =>
          (await runLine(`${command} ${options}`, file)).stdout;
        assert.equal((await output('decode --format=ndjson')).match(/\n/g)?.length, events);
        assert.match(await output('summary'), new RegExp(`^Events +${events}\n`));
        assert.match(await output('count --by=user --format=csv'), new RegExp(`bob,${events},`));
        assert.equal((await runLine(`audit ${options}`, file)).code, 0);
      }
    });
  }

  it('put a bare time on the log’s day in state, but on today in audit, which fails on a stale log', async () => {
    assert.match((await runLine('state --until=03:05')).stdout, /^At 2026-03-12T03:04:59Z/);
    const { code, stderr } = await runLine('audit --since=03:05 --fail-on=critical');
    assert.equal(code, 1);
    assert.match(stderr, /log ends at 2026-03-12T03:09:00Z/);
  });

  it('count from now in a pipe that may still be running', async () => {
    for (const command of ['decode', 'count --by=hsm']) {
      const { stderr } = await runLine(
        `${command} --where=since:1h`,
        '-',
        Date.UTC(2026, 2, 12, 4),
      );
      assert.match(stderr, /Time: 2026-03-12T03:00:00\.000Z to the end/);
    }
  });

  it('count a duration from now, and say when the log ends if nothing matches', async () => {
    for (const command of commands) {
      const { stderr } = await runLine(`${command} --since=2h`);
      assert.match(stderr, /log ends at 2026-03-12T03:09:00Z/, command);
    }
  });

  it('match nothing, without a usage error, if an old log puts the end before the start @slow', async () => {
    for (const options of [
      '--since=1d --where=until:06:00',
      '--since=1s --where=until:06:00',
      '--since=2h --where=until:1h',
      '--where=since:2026-03-12 until:1d',
    ]) {
      const { code, stdout } = await runLine(`decode ${options}`);
      assert.deepEqual([code, stdout], [0, ''], options);
      assert.equal((await runLine(`count --by=hsm ${options}`)).code, 0, options);
      assert.equal((await runLine(`audit --fail-on=critical ${options}`)).code, 1, options);
    }
    assert.equal((await runLine('state --since=1d --at=03:05')).code, 0);
  });

  it('are echoed with their microseconds', async () => {
    const { stderr } = await runLine('decode --since=2026-03-12T03:00Z --until=03:01:00.000900');
    assert.match(stderr, /Time: \S+T03:00:00\.000Z to \S+T03:01:00\.000900Z\./);
  });

  it('let audit pass a quiet period inside the log', async () => {
    assert.equal((await runLine('audit --since=2026-03-12T03:00:10Z --until=03:00:20')).code, 0);
  });

  it('include a change at the very start in state @slow', async () => {
    const created = await runOnSample('decode', '--where=opcode:CN_CREATE_USER', '--format=ndjson');
    const { time } = JSON.parse(created.split('\n')[0]!) as { time: string };
    assert.match(
      await runOnSample('state', '--since', time, '--at', time),
      /^From .*: 1 change\./m,
    );
  });

  it('narrow --where further', async () => {
    const { stdout } = await run(1, 9, 'summary', '--where', 'since:2026-03-12T03:02Z');
    assert.match(stdout, /^Events {4}2\n/);
  });

  it('cause no false gap in check, and hide no gap that overlaps the period', async () => {
    assert.equal((await run(1, 2, 'check')).code, 0);
    for (const [from, to] of [
      [1, 4],
      [4, 5],
      [7, 9],
    ] as const) {
      const { code, stdout } = await run(from, to, 'check');
      assert.equal(code, 1);
      assert.match(stdout, /\[sequence-gap\]/);
    }
  });

  it('make check say that its result covers only the selection', async () => {
    const { stdout } = await run(1, 2, 'check');
    assert.equal(stdout, 'Checked 5 events. In the selection: no errors, no warnings, no notes.\n');
  });

  it('make check exit with 1 for a period without events, like audit', async () => {
    for (const option of ['--since=2026-03-13', '--until=2026-03-12']) {
      const { code, stderr } = await runCommand(['check', option, ...Object.keys(files)], files);
      assert.equal(code, 1);
      assert.match(stderr, /there are no events in this period/);
    }
  });

  it('make state warn that nothing is known outside the log’s time range', async () => {
    const since = (day: string) =>
      runCommand(['state', '--since', day, ...Object.keys(files)], files);
    const [early, late] = [await since('2026-03-01'), await since('2026-03-13')];
    assert.match(early.stderr, /the log begins at .*: nothing is known of the time before/);
    assert.match(late.stderr, /the log ends at .*: nothing is known of the time after/);
    assert.doesNotMatch(late.stdout, /no changes/);
    assert.deepEqual([early.code, late.code], [1, 0]);
  });

  it('keep facts from earlier events in the output of life @slow', async () => {
    const output = await runOnSample('life', '--key', '262155', ...period);
    assert.match(
      output,
      /^Key .* created on 3 March 2026 by signing_app.*\n\n.* signing_app\* +Exported key .*\n\n/,
    );
  });

  it('make state print the full state at the end of the period, and then the changes @slow', async () => {
    const [whole, cut] = [
      await runOnSample('state', '--until', '2026-04-17'),
      await runOnSample('state', ...period),
    ];
    assert.match(whole, /^At 2026-04-16T23:59:59Z: 6 users, 6 keys, 2 HSMs, /);
    assert.equal(cut.slice(0, whole.length), whole);
    assert.match(cut.slice(whole.length), /^\nFrom 2026-04-16T23:44:40Z to .* changes?\.\n/);
  });

  it('are refused if they are not times, or conflict with another option', () => {
    const errorFor = (line: string): string => {
      const parsed = parseCommandLine([...line.split(' '), 'a'], cliCommands);
      return parsed.kind === 'mistake' ? parsed.message : '';
    };
    for (const command of ['decode', 'summary', 'check', 'count --by=hsm', 'state', 'life --key=1'])
      assert.match(errorFor(`${command} --since soon`), /--since "soon" is not a time/);
    assert.match(errorFor('decode --since 1h --where until:2h'), /lie outside the period/);
    assert.match(errorFor('audit --until 2026-03-01 --where since:2026-03-02'), /lie outside/);
    assert.match(errorFor('state --since 1d --at 2d'), /--since has to be before --at/);
    assert.match(errorFor('audit --period 2026-01 --where since:2026-03'), /outside the period/);
    assert.match(errorFor('state --at 1d --until 2d'), /use either --at or --until/);
  });
});
