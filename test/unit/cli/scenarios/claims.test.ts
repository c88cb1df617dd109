import assert from 'node:assert/strict';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../fakeIo';

const [minute, hour, day] = [60, 3600, 86_400];

function filesOf(lines: readonly string[]): Record<string, string> {
  const sorted = lines.toSorted((one, other) => parseFloat(one) - parseFloat(other));
  return Object.fromEntries([...scriptedTexts(sorted)].map(([hsm, text]) => [`${hsm}.log`, text]));
}

async function run(lines: readonly string[], ...args: readonly string[]): Promise<string> {
  const files = filesOf(lines);
  return (await runCommand([...args, ...Object.keys(files)], files)).stdout;
}

const visit = (second: number, user = 'app'): string[] => [
  `${second} a ${second + 2}.1 LOGIN ${user}`,
  `${second + 1} a ${second + 2}.1 LOGOUT ${user}`,
];
const refusals = (hsm: string, ...minutes: readonly number[]): string[] =>
  minutes.map((at) => `${at * minute} ${hsm} ${at + 2}.1 LOGIN app !163`);

describe('what is said of a key', () => {
  const start = [
    ...Array.from('abc', (hsm) => `0 ${hsm} 1.1 LOGIN app`),
    '1 a 1.1 GENERATE_KEY 7',
    '1.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
    ...Array.from('bc', (hsm) => `1.2 ${hsm} 1.1 INSERT_MASKED_OBJECT_USER 7`),
  ];
  const endingOn = (hsms: string): string[] => [
    ...start,
    ...Array.from(hsms, (hsm) => `${3 * day} ${hsm} 2.1 LOGIN app`),
  ];

  it('is “Never” and a total in the report and in life, unless an HSM is silent', async () => {
    for (const [hsms, row, sentence] of [
      ['abc', /\| Never \| 3 of 3 HSMs \|/, /It is on 3 HSMs\./],
      ['ab', /\| Not in log \| At least 3 \|/, /It is on at least 3 HSMs\./],
    ] as const) {
      assert.match(await run(endingOn(hsms), 'audit', '--format', 'md'), row);
      assert.match(await run(endingOn(hsms), 'life', '--key', '7'), sentence);
    }
  });

  it('is a least number of exports, if an HSM is silent', async () => {
    const exports = [5, 6, 7].map((second) => `${second} a 1.1 WRAP_KEY 7`);
    const life = (hsms: string) => run([...endingOn(hsms), ...exports], 'life', '--key', '7');
    assert.match(await life('abc'), /exported 3 times\./);
    assert.match(await life('ab'), /exported at least 3 times\./);
  });

  it('is not that it is older than the log, if it was copied from an HSM without a log', async () => {
    const copy = ['0 a 1.1 LOGIN app', '60 a 1.1 INSERT_MASKED_OBJECT_USER 7'];
    assert.match(
      await run(copy, 'life', '--key', '7'),
      /creation not in this log\. It is on at least 1 HSM\./,
    );
  });

  it('is not that it is persistent, if the log does not show its kind', async () => {
    const lines = [...visit(0), `${9 * day} a 1.1 LOGIN app`, `${9 * day + 1} a 1.1 WRAP_KEY 5`];
    assert.match(await run(lines, 'audit'), /app exported keys that may be persistent\./);
  });
});

describe('refusals after a password change', () => {
  const refused = [
    '0 a 1.1 LOGIN admin',
    '10 a 1.1 CHANGE_PSWD app',
    ...refusals('a', 5, 15, 25, 35, 45, 55),
  ];

  it('say that a login succeeded between them, and not that there was none since', async () => {
    assert.match(await run(refused, 'audit'), /It has not logged in since\./);
    const output = await run([...refused, ...visit(30 * minute)], 'audit');
    assert.match(output, /logged in once between them\. The log shows no login after the last/);
    assert.match(output, /Some clients of app seem to have had the new password/);
  });

  it('are called an outage only if no login succeeded between them', async () => {
    const over = [...refused, ...refusals('a', 70), ...visit(75 * minute), ...visit(9 * hour)];
    assert.match(await run(over, 'audit'), /what caused the outage/);
    const output = await run([...over, ...visit(30 * minute)], 'audit');
    assert.match(output, /logged in once between them\. A login succeeded 5 minutes after/);
    assert.doesNotMatch(output, /outage/);
  });

  it('name a locked user once, even if the name has two roles', async () => {
    const [[name, text] = ['', '']] = Object.entries(
      filesOf([...visit(-10, 'admin_app'), ...visit(1), ...refused]),
    );
    const files = { [name]: text.replaceAll('admin_app', 'app') };
    assert.match((await runCommand(['audit', name], files)).stdout, /\. app is probably locked\./);
  });

  it('rule out no later login if events are missing', async () => {
    const lines = [...refused, `${hour} a 1.1 -`, `${2 * hour} a 1.1 LOGOUT admin`];
    assert.match(await run(lines, 'audit'), /password\. The log shows no login after the last/);
  });
});

describe('the steps of an incident', () => {
  it('keep each count with its own sentence, if two findings begin with one refusal', async () => {
    const lines = [
      ...visit(0),
      ...refusals('a', 10, 20, 30, 40, 50, 60, 70, 80),
      ...visit(43 * minute),
      ...visit(90 * minute, 'other'),
    ];
    const output = await run(lines, 'audit');
    assert.match(
      output,
      /refused 8 times .* once between them\.\n +These 8 are the only [^.]*\.\n/,
    );
    assert.match(output, /logged in 3 minutes after a run of 4 refusals\.\n +These are 4 of the 8/);
  });

  it('give a minimum if the same HSM refused more logins than could be compared', async () => {
    const minutes = [10, 20, 30, 40, 50, 60];
    const start = ['0 a 1.1 LOGIN app', '0 b 1.1 LOGIN app', ...refusals('b', ...minutes)];
    const accepted = minutes.map((at) => `${at * minute}.03 a ${at + 2}.1 LOGIN app`);
    assert.match(await run([...start, ...accepted], 'audit'), /refused 6 times by hsm-b/);
    assert.match(
      await run([...start, ...accepted.slice(1)], 'audit'),
      /refused at least 5 times by hsm-b/,
    );
  });
});

describe('the first occasion of a routine', () => {
  it('counts the later commands and their occasions separately', async () => {
    const lines = [0, 2, 4, 6, 8].flatMap((at) => [
      `${at * day} a ${at + 1}.1 LOGIN app`,
      ...[1, 2, 3].map((key) => `${at * day + key} a ${at + 1}.1 GENERATE_KEY ${10 * at + key}`),
    ]);
    assert.match(await run(lines, 'audit'), /routine: 12 more commands followed, on 4 occasions\./);
  });
});

describe('a user without a recent login', () => {
  it('is told apart from one who never logged in', async () => {
    const lines = [
      '0 a 1.1 LOGIN admin',
      '1 a 1.1 CREATE_USER idle',
      '2 a 1.1 CHANGE_PSWD old',
      ...visit(10, 'gone'),
      `${100.7 * day} a 1.1 LOGOUT admin`,
    ];
    const output = await run(lines, 'audit');
    assert.match(output, /gone has not logged in for 101 days\./);
    assert.match(output, /idle was created 101 days ago and has never logged in\./);
    assert.match(output, /old has no login in the last 100 days of the log\./);
  });
});

describe('a log that matches a checkpoint', () => {
  it('is verified in verify, audit and the report only once the checkpoint is an hour old', async () => {
    const logs = filesOf(visit(0));
    const madeAtMs = Date.UTC(2026, 5, 1);
    const names = Object.keys(logs);
    const made = await runCommand(['checkpoint', ...names], logs, { nowMs: () => madeAtMs });
    for (const args of [
      ['verify', '--against'],
      ['audit', '--checkpoint'],
      ['audit', '--format', 'md', '--checkpoint'],
    ])
      for (const minutes of [59, 60]) {
        const { code, stdout } = await runCommand(
          [...args, 'kept.json', ...names],
          { ...logs, 'kept.json': made.stdout },
          { nowMs: () => madeAtMs + minutes * 60_000 },
        );
        assert.equal(code, 0);
        assert.equal(stdout.includes('checkpoint is too new to prove anything:'), minutes < 60);
        assert.equal(/Verified|is verified/.test(stdout), minutes === 60);
      }
  });
});
