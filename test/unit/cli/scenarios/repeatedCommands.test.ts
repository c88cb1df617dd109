import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { projectRoot } from '../../../host/projectPaths';
import { runCommand } from '../fakeIo';
import { firstReview } from '../firstReview';
import {
  day,
  exportsEvery,
  type Files,
  hour,
  logsWith,
  minute,
  onBothHsms,
  releasedExports,
  releasedInputs,
  startSecond,
} from './reviewedExports';

function audit(files: Files, ...args: readonly string[]) {
  const inputs = 'exports.csv' in files ? ['logs', 'exports.csv'] : ['logs'];
  return runCommand(['audit', ...inputs, '--fail-on', 'medium', ...args], files);
}

const baselineOf = async (files: Files) => (await audit(files, '--format', 'sarif')).stdout;

/** The exit codes of an audit with a review, and with a baseline. */
async function exitCodes(files: Files, rules: string, last: string, ...args: readonly string[]) {
  assert.equal((await audit(files, ...args)).code, 1);
  return [
    (await audit({ ...files, rules }, '--rules', 'rules', ...args)).code,
    (await audit({ ...files, last }, '--baseline', 'last', ...args)).code,
  ];
}

/** The same, if both were made when the log had only the commands of `seen`. */
async function exitCodesAfter(seen: readonly string[], more: readonly string[], ...args: string[]) {
  const before = logsWith(seen);
  const [rules, last] = [await firstReview(['logs'], before), await baselineOf(before)];
  return exitCodes(logsWith([...seen, ...more]), rules, last, ...args);
}

const jobKeys = [262200, 262201, 262202];
const job = (days: number) => exportsEvery(20 * minute, days * 72, jobKeys);
const laterLogin = (second: number) => onBothHsms(second, '901.1 LOGIN app');

describe('a command that is repeated after a review or a baseline', () => {
  const one = exportsEvery(0, 1);

  it('reopens the incident, which says how often it was repeated', async () => {
    const rules = await firstReview(['logs'], logsWith(one));
    const files = { ...logsWith(exportsEvery(44 * minute, 31)), rules };
    const { code, stdout } = await audit(files, '--rules', 'rules');
    assert.equal(code, 1);
    assert.match(stdout, /New since review: +30 more commands\./);
  });

  const deletion = (second: number, hsm: string) => `${second} ${hsm} 900.1 DESTROY_OBJECT 262200`;
  const adminLogin = onBothHsms(startSecond - 30, '902.1 LOGIN admin');
  const onUser = (second: number, hsm: string, opcode = 'CHANGE_PSWD') =>
    `${startSecond + second} ${hsm} 902.1 ${opcode} admin2`;
  const cases: Record<string, [seen: readonly string[], more: readonly string[], code: 0 | 1]> = {
    'one more export': [one, exportsEvery(0, 1, undefined, startSecond + 10 * minute), 1],
    'an export that a lagging stream delivers after later events': [
      [...one, `${startSecond + 50 * minute} a 903.1 LOGIN app`],
      [`${startSecond + 20 * minute} b 900.1 WRAP_KEY 262200`],
      1,
    ],
    'a few more exports that the next day’s audit finds': [
      exportsEvery(minute, 16),
      [
        ...exportsEvery(minute, 3, undefined, startSecond + 16 * minute),
        ...laterLogin(startSecond + day),
      ],
      1,
    ],
    'a second deletion of a key that was restored': [
      [deletion(startSecond, 'a'), deletion(startSecond + 0.02, 'b')],
      [
        ...onBothHsms(startSecond + 5 * minute, '900.1 INSERT_MASKED_OBJECT_USER 262200'),
        deletion(startSecond + 9 * minute, 'a'),
      ],
      1,
    ],
    'the same log': [exportsEvery(44 * minute, 31), [], 0],
    'a longer log': [
      one,
      [...laterLogin(startSecond + 20 * minute), ...laterLogin(startSecond + 3 * day)],
      0,
    ],
    'another HSM’s copy': [[deletion(startSecond, 'a')], [deletion(startSecond + 1.5, 'b')], 0],
    'another HSM’s copy of a deletion, minutes later': [
      [deletion(startSecond, 'a')],
      [deletion(startSecond + 5 * minute, 'b')],
      0,
    ],
    'another HSM’s copy of a new admin, 30 seconds later': [
      [...adminLogin, onUser(0, 'a', 'CREATE_CO')],
      [onUser(30, 'b', 'CREATE_CO')],
      0,
    ],
    'another HSM’s late copies of two password resets': [
      [...adminLogin, onUser(0, 'a'), onUser(20, 'a')],
      [onUser(30, 'b'), onUser(50, 'b')],
      0,
    ],
    'a further password reset that only the second HSM has logged yet': [
      [...adminLogin, onUser(0, 'a'), onUser(0.02, 'b')],
      [onUser(30, 'b')],
      1,
    ],
    'the second event of an export': [
      one,
      [`${startSecond + 1.1} a 900.1 NIST_AES_WRAP 524400`],
      0,
    ],
    'the second command of a deletion': [
      onBothHsms(startSecond, '900.1 TOMBSTONE_OBJECT 262200'),
      [deletion(startSecond + 1.3, 'a'), deletion(startSecond + 1.32, 'b')],
      0,
    ],
    'a job that was new when it was seen @slow': [job(1), job(2).slice(72), 1],
    'a job that was regular when it was seen @slow': [job(9), job(11).slice(9 * 72), 0],
  };
  for (const [title, [seen, more, code]] of Object.entries(cases)) {
    it(`${code === 1 ? 'fails' : 'passes'} both for ${title}`, async () => {
      assert.deepEqual(await exitCodesAfter(seen, more), [code, code]);
    });
  }

  it('passes both for a late copy that is older than the command, and so renames the incident', async () => {
    const logsOf = (...commands: string[]) => logsWith(commands, startSecond - 90 * minute);
    const before = logsOf(deletion(startSecond, 'a'));
    const [rules, last] = [await firstReview(['logs'], before), await baselineOf(before)];
    const after = logsOf(deletion(startSecond, 'a'), deletion(startSecond - 0.3, 'b'));
    assert.deepEqual(await exitCodes(after, rules, last), [0, 0]);
  });

  it('fails a baseline for an export that arrives late, within a second of the last one', async () => {
    const seen = [...one, ...laterLogin(startSecond + minute)];
    const last = await baselineOf(logsWith(seen));
    const files = logsWith([...seen, `${startSecond + 0.5} b 900.1 WRAP_KEY 262200`]);
    assert.equal((await audit({ ...files, last }, '--baseline', 'last')).code, 1);
  });

  it('fails an audit that renews its baseline each time only at powers of two and on a new day @slow', async () => {
    // The 22nd export is the first after midnight.
    const logsOf = (count: number) => logsWith(exportsEvery(40 * minute, count));
    let last = await baselineOf(logsOf(1));
    const failed: number[] = [];
    for (let count = 2; count <= 25; count++) {
      const files = { ...logsOf(count), last };
      const { code, stdout } = await audit(files, '--baseline', 'last', '--format', 'sarif');
      if (code !== 0) failed.push(count);
      last = stdout;
    }
    assert.deepEqual(failed, [2, 4, 8, 16, 22]);
  });
});

describe('the incident of a new job', () => {
  const exceptionIn = async (commands: readonly string[]) =>
    /If it is a new job: .* rules file: (.*)/.exec((await audit(logsWith(commands))).stdout)?.[1];
  const exitCodeWith = async (exception: string | undefined, commands: readonly string[]) => {
    const rules = `{ "exceptions": [${exception}] }`;
    return (await audit({ ...logsWith(commands), rules }, '--rules', 'rules')).code;
  };

  it('names no exception if each night has new keys, and the manual’s accepts only those', async () => {
    const manual = readFileSync(path.join(projectRoot, 'docs/rules-file.md'), 'utf8');
    const example = /works on new keys\n[^]*?"exceptions": \[([^]*?)\n {2}\]/.exec(manual)?.[1];
    const exception = example?.replace('key_issuer', 'app');
    const nights = [1, 2, 3, 4].flatMap((night) => {
      const [start, session] = [startSecond + night * day, `${900 + night}.1`];
      const work = Array.from({ length: 12 }, (_, at) => [
        ...onBothHsms(start + 2 * at, `${session} GENERATE_KEY ${300000 + 20 * night + at}`),
        `${start + 2 * at + 1} a ${session} WRAP_KEY ${300000 + 20 * night + at}`,
      ]);
      return [...onBothHsms(start - 1, `${session} LOGIN app`), ...work.flat()];
    });
    assert.equal((await audit(logsWith(nights))).code, 1);
    assert.equal(await exceptionIn(nights), undefined);
    assert.equal(await exitCodeWith(exception, nights), 0);
    const theft = exportsEvery(0, 1, [300020], startSecond + 2 * day + minute);
    assert.equal(await exitCodeWith(exception, [...nights, ...theft]), 1);
  });

  it('names an exception that accepts the job, but not a key that was exported briefly beside it', async () => {
    const theft = exportsEvery(5, 2, [262999], startSecond + 7 * minute);
    const exception = await exceptionIn([...job(1), ...theft]);
    assert.deepEqual(JSON.parse(exception ?? ''), {
      rule: 'key-exported',
      where: { by: 'app', opcode: 'CN_WRAP_KEY', key: jobKeys.map(String) },
      reason: 'Planned',
      since: '2026-03-12',
      until: '2026-06-11',
    });
    assert.equal(await exitCodeWith(exception, job(3)), 0);
    assert.equal(await exitCodeWith(exception, [...job(3), ...theft]), 1);
  });

  it('names one for new keys only, if the job exports the keys that it has just made', async () => {
    const fresh = (count: number) =>
      Array.from({ length: count }, (_, at) => [
        `${startSecond + at * 20 * minute} a 900.1 GENERATE_KEY ${300_000 + at}`,
        `${startSecond + at * 20 * minute + 1} a 900.1 WRAP_KEY ${300_000 + at}`,
      ]).flat();
    const theft = exportsEvery(0, 1, [262999], startSecond + 7 * minute);
    const exception = await exceptionIn(fresh(20));
    assert.equal(await exitCodeWith(exception, fresh(60)), 0);
    assert.equal(await exitCodeWith(exception, [...fresh(60), ...theft]), 1);
  });

  it('names the keys of a job that has thirty', async () => {
    const keys = Array.from({ length: 30 }, (_, at) => 300_000 + at);
    assert.match((await exceptionIn(exportsEvery(5 * minute, 90, keys))) ?? '', /"300029"/);
  });

  /** A burst of exports at each of these hours after the first. */
  const runsAt = (hours: readonly number[], keys = jobKeys) =>
    hours.flatMap((at) => exportsEvery(1, 12, keys, startSecond + at * hour));
  const nightly = runsAt([0, 24, 48]);

  it('names one for a nightly job from its third night on, until it misses a night', async () => {
    const exceptionAt = (hours: number) =>
      exceptionIn([...nightly, ...laterLogin(startSecond + hours * hour)]);
    assert.equal(await exitCodeWith(await exceptionAt(60), runsAt([0, 24, 48, 72, 96])), 0);
    assert.equal(await exceptionAt(74), undefined);
  });

  it('leaves out a key that was exported on only two nights beside a nightly job', async () => {
    const theft = [3, 27].flatMap((at) => exportsEvery(0, 1, [262999], startSecond + at * hour));
    const exception = await exceptionIn([...nightly, ...theft]);
    assert.equal(await exitCodeWith(exception, nightly), 0);
    assert.equal(await exitCodeWith(exception, [...nightly, ...theft]), 1);
  });

  it('names one for a job that works all the time, but had an outage', async () => {
    const commands = exportsEvery(10 * minute, 168).toSpliced(41, 54);
    assert.equal(await exitCodeWith(await exceptionIn(commands), commands), 0);
  });

  const byAdmin = (command: string) => [
    ...onBothHsms(startSecond - 5 * minute, '902.1 LOGIN admin'),
    ...onBothHsms(startSecond - 4 * minute, `902.1 ${command}`),
  ];
  const guesses = [90, 85, 80].flatMap((ago) =>
    onBothHsms(startSecond - ago, '900.1 LOGIN app !163'),
  );

  it('names one for a job with a new account', async () => {
    const commands = [...byAdmin('CREATE_USER dr'), ...nightly];
    const login = onBothHsms(startSecond - 30, '903.1 LOGIN dr');
    const ofNewUser = commands.map((line) => line.replace('900.1', '903.1'));
    assert.match((await exceptionIn([...login, ...ofNewUser])) ?? '', /"by": "dr"/);
  });

  for (const [what, commands] of Object.entries({
    'nightly bursts after wrong passwords': [...guesses, ...nightly],
    'nightly bursts after a password reset': [...byAdmin('CHANGE_PSWD app'), ...nightly],
    'hourly bursts on two nights': runsAt([0, 1, 2, 3, 4, 5, 24, 25, 26, 27, 28, 29]),
    'five bursts in two hours': runsAt([0, 0.5, 1, 1.5, 2]),
    'three bursts within 48 hours': runsAt([13, 25, 39]),
    'steady exports of ever other keys': exportsEvery(
      20 * minute,
      20,
      Array.from({ length: 20 }, (_, at) => 300_000 + at),
    ),
    'steady exports of an unknown sender': job(1).map((line) => line.replace('900.1', '950.1')),
    'two bursts': runsAt([0, 50]),
    'nightly bursts on ever other keys': [0, 24, 48].flatMap((at) => runsAt([at], [300_000 + at])),
    'nightly bursts of an unknown sender': nightly.map((line) => line.replace('900.1', '950.1')),
  }))
    it(`names none for ${what}`, async () => {
      assert.equal((await audit(logsWith(commands))).code, 1);
      assert.equal(await exceptionIn(commands), undefined);
    });

  it('names none for a few exports, a short burst, or exports that have stopped', async () => {
    const stopped = [...job(1), ...laterLogin(startSecond + day + 3 * hour)];
    for (const commands of [exportsEvery(20 * minute, 5), exportsEvery(2, 100), stopped])
      assert.equal(await exceptionIn(commands), undefined);
  });
});

describe('a review and a baseline of version 0.15.2', () => {
  const read = (name: string): Buffer =>
    readFileSync(path.join(projectRoot, 'test/fixtures/released/reviews-0.15.2', name));

  for (const [name, inputsWith] of Object.entries(releasedInputs)) {
    it(`still close what they saw of ${name}, but not a further export`, async () => {
      const rules = read(`${name}.json`).toString();
      const last = gunzipSync(read(`${name}.sarif.gz`)).toString();
      assert.deepEqual(await exitCodes(inputsWith(releasedExports), rules, last), [0, 0]);
      assert.deepEqual(await exitCodes(inputsWith(exportsEvery(minute, 4)), rules, last), [1, 1]);
    });
  }
});
