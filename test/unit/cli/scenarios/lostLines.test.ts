import assert from 'node:assert/strict';
import { applications, randomCluster } from '../../../fixtures/cluster/randomCluster';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { caseCount } from '../../../host/caseCount';
import { runCommand } from '../fakeIo';

/** Short excerpts of a cluster's logs that have lost lines, and often the time of whole runs of events. */
function damageLogs(seed: number) {
  const { random, hsms, everyKey } = randomCluster(seed);
  const files: Record<string, string> = {};
  for (const { name, events } of hsms.slice(0, random.integer(1, hsms.length))) {
    const first = random.pick([0, random.integer(0, events.length - 1)]);
    const kept = events.slice(first, first + random.pick([1, 3, 10, 200]));
    const lineLoss = random.pick([0, 0.05, 0.3]);
    const timeLoss = random.pick([0, 0.2, 0.9]);
    const untimedStart = random.pick([0, 1, 3]);
    const texts = kept.map(({ text }, at) => {
      const lacksTime = at < untimedStart || random.chance(timeLoss);
      const isLost = (line: string): boolean =>
        line.startsWith('Time') ? lacksTime : random.chance(lineLoss);
      return text.split('\n').filter((line) => !isLost(line));
    });
    files[`${name}.log`] = texts.map((lines) => `${lines.join('\n')}\n\n`).join('');
  }
  return { files, user: random.pick(applications), key: String(random.pick(everyKey).handle) };
}

function listCommands(user: string, key: string): readonly string[] {
  const inFormats = (command: string, ...formats: readonly string[]): readonly string[] => [
    command,
    ...formats.map((format) => `${command} --format ${format}`),
  ];
  return [
    ...inFormats('audit', 'md', 'html', 'json', 'csv', 'sarif'),
    ...inFormats('state', 'json', 'csv'),
    'state --compare 2026-03-03',
    ...inFormats(`life --user ${user}`, 'json', 'csv'),
    `life --user ${user} --all`,
    ...inFormats(`life --key ${key}`, 'json'),
    ...inFormats('decode --who', 'ndjson', 'csv'),
    ...inFormats('summary', 'json'),
    ...inFormats('check', 'json', 'sarif'),
    'check --shapes',
    'count --by user --per day',
    'checkpoint',
  ];
}

const leakedValue = /^.*(?:\bNaN|Infinity|\bundefined\b|Invalid Date).*$/m;

/** Runs every command, and returns the lines that show a value of JavaScript. */
async function findLeaks(
  files: Readonly<Record<string, string>>,
  user: string,
  key: string,
): Promise<readonly string[]> {
  const leaks: string[] = [];
  const run = async (command: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(
      [...command.split(' '), ...Object.keys(files)],
      files,
    );
    const [line] = leakedValue.exec(stdout + stderr) ?? [];
    if (line !== undefined) leaks.push(`${command}: ${line.slice(0, 300)}`);
    return stdout;
  };
  for (const command of listCommands(user, key)) await run(command);
  const { incidents = [] } = JSON.parse((await run('audit --format json')) || '{}') as {
    incidents?: readonly { id: string }[];
  };
  for (const { id } of incidents) await run(`audit --incident ${id}`);
  return leaks;
}

describe('the commands, on logs that have lost lines @slow', () => {
  for (let seed = 1; seed <= caseCount(20); seed++) {
    it(`print no NaN, Infinity or undefined for cluster ${seed}`, async () => {
      const { files, user, key } = damageLogs(seed);
      assert.deepEqual(await findLeaks(files, user, key), []);
    });
  }

  const script = [
    '0 a 1.1 LOGIN bob',
    '0 b 1.1 LOGIN bob',
    ...[1, 2, 3, 4].map((hour) => `${hour * 3600} a ${hour + 1}.1 LOGIN bob`),
  ];
  const [whole = '', single = ''] = scriptedTexts(script).values();
  const [first = '', second = '', ...rest] = whole.split(/(?<=\n\n)/);
  const without = (text: string, label: string): string =>
    text.replace(new RegExp(`^${label}.*\n`, 'm'), '');

  for (const [damage, logs] of Object.entries({
    'the first login has lost its time, and comes again with it': {
      a: without(first, 'Time') + second + first + rest.join(''),
    },
    'the only login of an HSM has lost its time': { a: whole, b: without(single, 'Time') },
    'two logins have lost their times, and the second its reboot counter too': {
      a: without(first, 'Time') + without(without(second, 'Time'), 'Reboot') + rest.join(''),
    },
  })) {
    it(`print no such value, and find no silence and no restart, if ${damage}`, async () => {
      const files = Object.fromEntries(
        Object.entries(logs).map(([hsm, text]) => [`hsm-${hsm.repeat(11)}.log`, text]),
      );
      assert.deepEqual(await findLeaks(files, 'bob', '7'), []);
      const { stdout } = await runCommand(['audit', '--all', ...Object.keys(files)], files);
      assert.doesNotMatch(stdout, /silent for|restarted/);
    });
  }
});
