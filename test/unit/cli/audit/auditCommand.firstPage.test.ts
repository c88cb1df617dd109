import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { logFiles } from '../../../fixtures/cluster/clusterStory';
import { projectRoot } from '../../../host/projectPaths';
import { play, asUser } from '../../cluster/findings/scenarios/scenario';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../fakeIo';

type Logs = Readonly<Record<string, string>>;

const folder = path.join(projectRoot, 'sample/cluster-sampledemo2');
const sample: Logs = Object.fromEntries(
  readdirSync(folder)
    .filter((name) => name.endsWith('.log.gz'))
    .map((name) => [
      name.slice(0, -3),
      gunzipSync(readFileSync(path.join(folder, name))).toString(),
    ]),
);
const [oldest, deleted] = ['hsm-a4tzqk7wnme.log', 'hsm-b6jx3rfdhyu.log'];
const nowMs = Date.UTC(2026, 6, 18);
const quietDays = ['--since', '2026-03-20', '--until', '2026-03-24'];

const eventsOf = (text = ''): string[] => text.split(/(?=^Time:)/m);
const timeOf = (event: string): number => Number(/usecs:(\d+)/.exec(event)?.[1]) / 1000;

/** The sample's HSM logs, with only some of their events. */
function filterSample(isKept: (time: number, file: string) => boolean): Logs {
  return Object.fromEntries(
    Object.entries(sample)
      .filter(([file]) => file.startsWith('hsm-'))
      .map(
        ([file, text]) =>
          [
            file,
            eventsOf(text)
              .filter((one) => isKept(timeOf(one), file))
              .join(''),
          ] as const,
      )
      .filter(([, text]) => text !== ''),
  );
}

async function checkpointOf(logs: Logs, ageMs = 90 * 86_400_000): Promise<Logs> {
  return {
    'kept.json': (
      await runCommand(['checkpoint', ...Object.keys(logs)], logs, { nowMs: () => nowMs - ageMs })
    ).stdout,
  };
}

async function report(
  logs: Logs,
  args: readonly string[] = [],
  others: Logs = {},
): Promise<string> {
  const checkpointArgs = 'kept.json' in others ? ['--checkpoint', 'kept.json'] : [];
  const all = ['audit', '--format', 'md', ...checkpointArgs, ...args, ...Object.keys(logs)];
  return (await runCommand(all, { ...logs, ...others }, { nowMs: () => nowMs })).stdout;
}

async function firstPage(...request: Parameters<typeof report>): Promise<string> {
  return (await report(...request)).split('\n## ')[0] ?? '';
}

describe('the first page of a report on the sample', () => {
  const late = filterSample((time) => time >= Date.parse('2026-04-01'));
  let checkpoint: Logs = {};
  before(async () => {
    checkpoint = await checkpointOf(sample);
  });

  it('says that the incident it names is the first of several @slow', async () => {
    assert.match(
      await firstPage(sample, ['--period', '2026-Q1']),
      / are open \(\d high, \d medium\)\.\*\* The first: \w+ /,
    );
  });

  it('has one sentence on the assumptions, and leaves their counts to the appendix @slow', async () => {
    const [page = '', ...rest] = (await report(sample)).split('\n## ');
    assert.match(page, /rest on assumptions .* not been tried on a live cluster/);
    assert.doesNotMatch(page, /confirms|contradicts/);
    assert.match(rest.find((one) => one.startsWith('Appendix B')) ?? '', /confirms \d+ of the/);
  });

  it('names an assumption that the log contradicts @slow', async () => {
    const isKept = (time: number): boolean => Math.floor(time) % 7 > 0;
    assert.match(
      await firstPage(filterSample(isKept)),
      /This log contradicts the assumption that every event reaches the log\./,
    );
  });

  it('leaves out certificate events, so that its figures agree @slow', async () => {
    const text = await firstPage(sample, [], checkpoint);
    const [, unchangedCount] =
      /all (\d+) events, dated 2 March – 17 April, are unch/.exec(text) ?? [];
    assert.match(text, new RegExp(` ${unchangedCount} events from 3 HSMs`));
  });

  it('reports two differing copies of a log, but not identical or truncated ones @slow', async () => {
    const text = sample[oldest] ?? '';
    const withCopy = (copy: string): Logs => ({ [`copy/${oldest}`]: copy, ...sample });
    const edited = withCopy(text.replaceAll('backup_officer', 'someone_else'));
    assert.match(await firstPage(edited), /audited only in part:.* two copies of an event differ/);
    const { stdout } = await runCommand(['audit', ...Object.keys(edited)], edited);
    assert.match(stdout, /^high: .* two copies of an event differ/m);
    for (const copy of [text, text.slice(0, text.lastIndexOf('User Name'))])
      assert.doesNotMatch(await firstPage(withCopy(copy)), /two copies/);
  });

  it('puts a truncated log or a renamed officer first, as a critical incident @slow', async () => {
    const times = Object.values(filterSample(() => true))
      .flatMap(eventsOf)
      .map(timeOf);
    const end = times.sort((one, other) => one - other).at(-142) ?? 0;
    const cut = await firstPage(
      { ...sample, ...filterSample((time) => time < end) },
      [],
      checkpoint,
    );
    assert.match(cut, /The log has changed:\*\* 142 events in the checkpoint of .* are gone/);
    assert.match(cut, /^- Period: .*\n\n\*\*The log has changed:/m);
    assert.match(cut, /\| \*\*1\*\* \| Critical \| Events have been removed/);
    const renamed = { ...sample, [oldest]: sample[oldest]!.replaceAll('security_o', 'backup_o') };
    assert.match(
      await firstPage(renamed, [], checkpoint),
      /\| \*\*1\*\* \| Critical \| The log has changed/,
    );
  });

  it('does not call a period verified if the checkpoint ends before it @slow', async () => {
    const early = await checkpointOf(filterSample((time) => time < Date.parse('2026-03-09')));
    assert.match(
      await firstPage(sample, ['--since', '2026-04-01'], early),
      /This period was not verified:\*\* the checkpoint of .* has none of its events\./,
    );
  });

  it('accepts a named --period, and states above the signature what is attested @slow', async () => {
    const march = await firstPage(sample, ['--period', '2026-03']);
    assert.equal(
      march,
      await firstPage(sample, ['--since', '2026-03-01', '--until', '2026-04-01']),
    );
    assert.match(march, /^I have reviewed this report .*\n\nReviewed by:/m);
    for (const [args, expectedError] of [
      [['2026-Q5'], /is not a period/],
      [['2026-Q1', '--since', '2d'], /use either --period/],
    ] as const) {
      const parsed = parseCommandLine(['audit', '--period', ...args, oldest], cliCommands);
      assert.match(JSON.stringify(parsed), expectedError);
    }
  });

  it('counts only the period’s verified events, and whole days if the period splits one @slow', async () => {
    const text = await firstPage(sample, ['--period', '2026-03'], checkpoint);
    const [, unchangedCount] = /all (\d+) events, dated 2–31 March, are unchanged/.exec(text) ?? [];
    assert.match(text, new RegExp(` ${unchangedCount} events from \\d HSMs`));
    assert.match(
      await firstPage(sample, ['--since', '2026-04-02T12:00Z'], checkpoint),
      /all \d+ events on the days of this period, dated 2–17 April, are unchanged/,
    );
  });

  it('gives the share of the period that an early checkpoint verifies @slow', async () => {
    const early = await checkpointOf(filterSample((time) => time < Date.parse('2026-03-09')));
    const text = await firstPage(sample, ['--period', '2026-03'], early);
    const claim = /verified only in part:\*\* (\d+) of (\d+) events \((\d+)%\), dated 2–8 March,/;
    const [, part, whole, percent] = (claim.exec(text) ?? assert.fail(text)).map(Number);
    assert.match(text, new RegExp(` ${whole} events from \\d HSMs`));
    const week = await firstPage(sample, ['--until', '2026-03-09']);
    assert.match(week, new RegExp(` ${part} events from \\d HSMs`));
    assert.equal(percent, Math.floor((100 * part!) / whole!));
  });

  it('does not call a period verified of which the log has only a part @slow', async () => {
    assert.match(
      await firstPage(sample, ['--period', '2026-Q1'], checkpoint),
      /\*\*The logged part of this period is verified:\*\* all \d+ events, dated 2–31 March,/,
    );
  });

  it('says if the log has changed only outside the period', async () => {
    const cut = { ...sample, ...filterSample((time) => time < Date.parse('2026-04-10')) };
    assert.match(
      await firstPage(cut, ['--period', '2026-03'], checkpoint),
      /changed outside this period:/,
    );
  });

  it('gives the age of the checkpoint, and does not trust one that is a minute old @slow', async () => {
    assert.match(
      await firstPage(sample, [], checkpoint),
      /is verified.* of 19 April \(90 days old\)\.$/m,
    );
    const fresh = await firstPage(sample, [], await checkpointOf(sample, 60_000));
    assert.match(fresh, /too new to prove anything:.*\(less than an hour old\)/);
    assert.doesNotMatch(fresh, /is verified/);
  });

  it('takes its title from the folder if the logs name no cluster, but JSON names no cluster @slow', async () => {
    const logs = Object.fromEntries(
      Object.entries(late).map(([file, text], at) => [`logs/custody/${at}/${file}`, text]),
    );
    assert.match(await firstPage(logs), /^# custody\n/);
    const { stdout } = await runCommand(['audit', '--format', 'json', ...Object.keys(logs)], logs);
    assert.equal('cluster' in (JSON.parse(stdout) as object), false);
    assert.match(await firstPage({ '-': late[oldest]! }), /^# AWS CloudHSM audit report\n/);
  });

  it('says when nothing could be compared', async () => {
    const other = { 'kept.json': checkpoint['kept.json']!.replace('sampledemo2', 'otherclust2') };
    assert.match(
      await firstPage(sample, [], other),
      /not verified:\*\* nothing could be compared with the checkpoint/,
    );
  });

  it('does not call a log complete if its beginning is missing @slow', async () => {
    assert.match(
      await firstPage(late, [], await checkpointOf(late)),
      /The log has no gaps:.*\n\n\*\*This period is verified/,
    );
    const one = filterSample((time, file) => file !== oldest || time >= Date.parse('2026-04-01'));
    assert.match(
      await firstPage(one),
      /may be incomplete:\*\* it lacks the events of hsm-a4tz\w+ before 1 April/,
    );
  });

  it('names the requested days that the log lacks, but not those before the cluster', async () => {
    const halfYear = ['--since', '2026-01-01', '--until', '2026-07-01'];
    const text = await firstPage(late, halfYear);
    assert.match(
      text,
      /only part of the requested period:\*\* its events go from 1 April to 17 April\./,
    );
    assert.match(
      text,
      /not in the log: \*\*1 January – 31 March 2026 and 18 April – 30 June 2026\*/,
    );
    assert.match(
      await firstPage(sample, halfYear),
      /not in the log: \*\*18 April – 30 June 2026\*/,
    );
  });

  it('says that the log of an HSM is absent, however many logs remain', async () => {
    const { [oldest]: _gone, ...others } = sample;
    assert.match(
      await firstPage(others),
      /may be incomplete:\*\* keys were copied, but the HSM at the other end is not in it \(3[^]*there may be more/,
    );
    assert.doesNotMatch(await firstPage(sample), /may be incomplete/);
  });

  it('warns that there may be more incidents if it has only one HSM of several, or a gap', async () => {
    const alone = await firstPage({ [oldest]: sample[oldest]! });
    assert.match(alone, /may be incomplete:\*\* it is that of one HSM/);
    const withGap = await firstPage({
      ...sample,
      [oldest]: eventsOf(sample[oldest]).toSpliced(100, 30).join(''),
    });
    for (const text of [alone, withGap])
      assert.match(text, /The log shows .*, and there may be more/);
  });

  it('gives no date for an incident about missing events', async () => {
    const [from, to] = [Date.parse('2026-03-21'), Date.parse('2026-03-22')];
    const withGap = filterSample((time) => time < from || time > to);
    assert.match(
      await firstPage(withGap, quietDays),
      /is open \(high\):\*\* \d+ events are missing from/,
    );
  });

  it('says that events could not be understood, also if it finds no incident', async () => {
    const text = await firstPage(
      { ...sample, [oldest]: `${sample[oldest]}${eventsOf(sample[oldest]).at(-1)?.slice(0, 70)}` },
      quietDays,
    );
    assert.match(text, /No incident needs attention in the part that was read:/);
    assert.match(text, /audited only in part:\*\* in 1 event, the command cannot be read/);
  });

  it('does not count rules as passed in a period without events', async () => {
    const minutes = ['--since', '2026-03-21T10:00Z', '--until', '2026-03-21T10:05Z'];
    assert.match(
      await firstPage(sample, minutes),
      /attention:\*\* no HSM logged an event in this period/,
    );
  });

  it('accounts for the rules that lack their input or are turned off', async () => {
    const rules = { 'rules.json': '{"levels":{"key-exported":"off"}}' };
    const text = await report(sample, [...quietDays, '--rules', 'rules.json'], rules);
    const untested = text.match(/\| Not tested \|\n/g)?.length;
    const withoutInput = text.match(/\| No input \|\n/g)?.length;
    assert.match(text, new RegExp(`${untested} rules neither passed nor failed`));
    assert.match(
      text,
      new RegExp(
        `; ${untested} more could not be tested, ${withoutInput} had no input and the rules file turns off 1 more`,
      ),
    );
    for (const id of ['key-gone', 'user-locked', 'log-changed', 'kms-material-left'])
      assert.match(text, new RegExp(`\\| ${id} \\| \\w+ \\| No input \\|`));
    assert.match(text, /\| log-deleted \| High \| Not tested \|/);
    assert.match(text, /\| key-exported \| High \| Turned off \|/);
    assert.match(text, /\| A key was exported \| Turned off in the rules file\. \|/);
    assert.match(text, /An admin has no MFA.* \| No list of keys or users was given\. \|/);
  });

  it('counts the users that the cluster had when its last HSM was deleted', async () => {
    const marker = eventsOf(sample[deleted]).at(-1) ?? '';
    const first = eventsOf(filterSample((time) => time < Date.parse('2026-03-02T10:00Z'))[oldest]);
    const ended = marker.replace(/(?<=Sequence No\s+: )\w+/, `0x${first.length.toString(16)}`);
    assert.match(
      await firstPage({ [oldest]: first.join('') + ended }),
      /The cluster’s last HSM had 2 users and 0 persistent keys when it was deleted:/,
    );
  });

  it('does not say that a key is stored on the last HSM once that is deleted', async () => {
    const lines = ['0 a 0.1 INIT_TOKEN', '1 a 1.1 LOGIN ann', '2 a 1.1 GENERATE_KEY 7'];
    const [text = ''] = scriptedTexts([...lines, '9 a 0.1 END_MARKER_OPCODE']).values();
    assert.match(await report({ [oldest]: text }), /^\| 7 .*\| No HSM left \|$/m);
  });

  it('lists fewer incidents beside a long verdict, to keep room for the signature @slow', async () => {
    const logs = Object.fromEntries(
      Object.entries(sample).map(([file, text]) => [
        file,
        text.replaceAll('_app', '_application_of_europe'),
      ]),
    );
    const longNamesCheckpoint = await checkpointOf(logs);
    const countListed = async (...args: string[]): Promise<number> =>
      (await firstPage(logs, args, longNamesCheckpoint)).match(/^\| \*\*\d/gm)?.length ?? 0;
    assert.ok((await countListed('--until', '2027-07-01')) < (await countListed()));
  });

  it('gives no date for an incident about a silent HSM', async () => {
    const silent = filterSample((time, file) => file !== oldest || time < Date.parse('2026-04-08'));
    assert.match(await firstPage(silent), /The first: hsm-a4tzqk7wnme has been silent for/);
  });

  it('does not count HSMs that it cannot tell apart @slow', async () => {
    const all = Object.values(filterSample(() => true)).join('');
    assert.match(await firstPage({ '-': all }), /\*\*Completeness\.\*\* \d+ events from 3 HSMs/);
    // Only the start of the session handles differs between the HSMs.
    const text = await firstPage({ '-': all.replace(/(?<=Handle\s*: 0x)[37](?=\w{6}\b)/g, 'c') });
    assert.match(text, /\*\*Completeness\.\*\* \d+ events\n/);
    assert.match(text, /\*\* an unknown user exports/);
  });
});

describe('the first incident on page 1', () => {
  it('has the date of its main event, even if it began the day before', async () => {
    const cluster = play((simulated) => {
      simulated.now = BigInt(Date.UTC(2026, 2, 9, 23, 50)) * 1000n;
      asUser(simulated, 'security_officer', (client) => client.changePassword('payments_app'));
      simulated.pass(1200);
      asUser(simulated, 'payments_app', (client) => client.exportKey(7, 77));
    });
    assert.match(
      await firstPage(logFiles(cluster.hsms)),
      /exported key 7, after .* \(10 March\)\./,
    );
  });
});
