import assert from 'node:assert/strict';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import type { Io } from '../../../../src/cli/io';
import { readListing } from '../../../../src/log/listings/readListing';
import { oversizedListing } from '../../../../src/sources/files/listingFile';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import type { Sarif } from '../../../fixtures/sarif';
import { daySeconds, daily, asUser } from '../../cluster/findings/scenarios/scenario';
import { type Content, runCommand, systemError } from '../fakeIo';
import { firstReview } from '../firstReview';

type Files = Record<string, Content>;
type Edit = (text: string, event: KnownEvent) => string;

const cluster = smallCluster(1, false);
cluster.pass(2 * daySeconds);
daily(cluster, 8, () => [asUser(cluster, 'payments_app'), asUser(cluster, 'signing_app')]);
const [hsmA = '', hsmB = ''] = cluster.hsms.map(({ name }) => name);
const logins = cluster.hsms[0]!.events.filter(({ opcode }) => opcode === 'CN_LOGIN').slice(-16);
/** One of the two daily logins on the first HSM. */
const login = (day: number, second = false): KnownEvent => logins[2 * day + Number(second)]!;
const dateOf = ({ usecs }: KnownEvent): string => new Date(Number(usecs / 1000n)).toISOString();

const logs = (edit: Edit = (text) => text): Files =>
  Object.fromEntries(
    cluster.hsms.map(({ name, events }) => [
      `logs/${name}.log`,
      events.map((event) => `${edit(event.text, event)}\n\n`).join(''),
    ]),
  );
const editEvents = (from: RegExp, to: string, ...events: KnownEvent[]): Files =>
  logs((text, event) => (events.includes(event) ? text.replace(from, to) : text));
const noResult = (...events: KnownEvent[]): Files => editEvents(/^Response.*\n/m, '', ...events);
const noCommand = (...events: KnownEvent[]): Files => editEvents(/^Opcode.*\n/m, '', ...events);

const audit = (files: Files, ...args: string[]) =>
  runCommand(['audit', 'logs', '--fail-on', 'high', ...args], files);
const headlinesOf = (output: string): readonly string[] =>
  output.match(/(?<=^high: ).*(?= \[not-audited\])/gm) ?? [];
const invocationOf = async (files: Files, ...args: string[]) => {
  const { code, stdout } = await audit(files, '--format', 'sarif', ...args);
  const [run] = (JSON.parse(stdout) as Sarif).runs;
  const { exitCode, properties } = run!.invocations[0] as Record<string, unknown>;
  assert.equal(exitCode, code);
  return [code, properties];
};
const faultIn = async (files: Files, io?: Partial<Io>): Promise<string | undefined> => {
  const { stdout } = await runCommand(['audit', 'logs', '--format', 'sarif'], files, io);
  return /"fault": "(.*)"/.exec(stdout)?.[1];
};

describe('input that could hide a command', () => {
  const until = '2099-01-01';
  const hsmEvents = cluster.hsms[0]!.events;
  const rows = hsmEvents
    .map(({ text }) => `EVENTS\t1772438400000\t${text}\t1772438400000\n`)
    .join('');
  const renumbered = logs((text, { hsm, sequence }) => {
    const number = hsm === hsmA && sequence >= 30 ? sequence - 30 : sequence;
    return text.replace(/(?<=^Sequence No\s*: ).*/m, `0x${number.toString(16)}`);
  });
  const eventHeadline = (cause: string): string =>
    `1 event of ${hsmA} could not be audited: ${cause}`;
  const logHeadline = (cause: string, what = `The log of ${hsmA}`): string =>
    `${what} could not be fully audited: ${cause}`;
  const kinds: readonly (readonly [string, Files, string])[] = [
    ['no-time', editEvents(/^Time.*\n/, '', login(3)), eventHeadline('the time cannot be read')],
    ['no-result', noResult(login(3)), eventHeadline('the result cannot be read')],
    [
      'no-name',
      editEvents(/^User Name/m, 'Username', login(3)),
      eventHeadline('the user or key cannot be read'),
    ],
    [
      'contradiction',
      editEvents(/\(0xd\)/, '(0x1a)', login(3)),
      eventHeadline('the lines contradict each other'),
    ],
    [
      'differing-copies',
      {
        ...logs(),
        [`logs/z/${hsmA}.log`]: editEvents(/payments/, 'archive', login(3))[`logs/${hsmA}.log`]!,
      },
      logHeadline('two copies of an event differ, and only one was audited'),
    ],
    [
      'unknown-opcodes',
      logs((text, { hsm }) =>
        hsm === hsmA ? text.replace(/^Opcode.*/m, 'Opcode : X (0x999)') : text,
      ),
      logHeadline('no opcode is known'),
    ],
    ['renumbered', renumbered, logHeadline('sequence numbers repeat or restart within one boot')],
    [
      'stray-text',
      editEvents(/$/, '\n\nop=CN_WRAP_KEY seq=0x99', login(3)),
      logHeadline('some text may be events in an unknown format'),
    ],
    [
      'unknown-file',
      { ...logs(), 'logs/more.zip': 'PK\x03\x04' },
      logHeadline('no event can be read, but it may be a log', 'more.zip'),
    ],
    [
      'next-page',
      { ...logs(), [`logs/${hsmA}.log`]: `${rows}NEXTTOKEN\teyJu\n` },
      logHeadline('the download is incomplete', `${hsmA}.log`),
    ],
  ];

  it('is not reported for undamaged logs', async () => assert.equal((await audit(logs())).code, 0));

  it('is not reported for an unknown opcode among known ones', async () => {
    const files = editEvents(/^Opcode.*/m, 'Opcode : X (0x999)', login(3));
    assert.deepEqual(headlinesOf((await audit(files)).stdout), []);
  });

  for (const [kind, files, headline] of kinds)
    it(`is a high finding, which an exception for ${kind} suppresses`, async () => {
      const { code, stdout } = await audit(files);
      assert.deepEqual([code, headlinesOf(stdout)], [1, [headline]]);
      const exception = { rule: 'not-audited', where: { kind }, reason: 'Known', until };
      const rules = JSON.stringify({ exceptions: [exception] });
      const excused = await audit({ ...files, 'rules.json': rules }, '--rules', 'rules.json');
      assert.deepEqual(headlinesOf(excused.stdout), []);
      assert.match(excused.stdout, /known exceptions: 1\./);
    });

  it('includes a command that was rewritten as a clock event, and passes once that is in the baseline', async () => {
    const files = editEvents(
      /^Command Type[^]*/m,
      'Command Type(hex) : TIME_INFO_CMD (0xeee2)',
      login(3),
    );
    assert.deepEqual(await invocationOf(files), [2, { onlyDataFaults: true }]);
    const { stdout: baseline } = await audit(files, '--format', 'sarif');
    assert.equal((await audit({ ...files, baseline }, '--baseline', 'baseline')).code, 0);
  });

  it('includes any non-audit message in an HSM’s stream, and an unfinished query', async () => {
    const records = hsmEvents.map(({ text: message }) => ({ logStreamName: hsmA, message }));
    const note = { logStreamName: hsmA, message: 'wrapped key 7' };
    const results = hsmEvents.map(({ text: value }) => [{ field: '@message', value }]);
    for (const [file, answer, kind] of [
      [`${hsmA}.log`, { events: [...records, note] }, 'stray-text'],
      ['more.json', { events: [note] }, 'unknown-file'],
      [`${hsmA}.log`, { results, status: 'Running' }, 'next-page'],
      [`${hsmA}.log`, { results, status: 'Complete' }, undefined],
    ] as const)
      assert.equal(await faultIn({ ...logs(), [`logs/${file}`]: JSON.stringify(answer) }), kind);
  });

  it('includes a CloudTrail page with a next token, unless another file has older events', async () => {
    const page = (day: number, NextToken?: string): string => {
      const call = { eventVersion: '1.08', eventSource: 'cloudhsm.amazonaws.com' };
      const event = { ...call, eventName: 'DescribeClusters', eventTime: dateOf(login(day)) };
      return JSON.stringify({ Events: [{ CloudTrailEvent: JSON.stringify(event) }], NextToken });
    };
    const faultWith = (pages: Record<string, string>) =>
      faultIn(
        { ...logs(), ...pages },
        {
          identify: (file) => ({ id: file, isPipe: false }),
          readListing: (file) => readListing(pages[file] ?? ''),
        },
      );
    const first = { 'logs/1.json': page(5, 'eyJu') };
    assert.equal(await faultWith(first), 'next-page');
    assert.equal(await faultWith({ ...first, 'logs/2.json': page(3) }), undefined);
  });

  it('gives no incident, but is still recorded as a fault, if sequence numbers repeat on a guessed HSM', async () => {
    const twin = login(3).text.replace('CN_LOGIN (0xd)', 'CN_LOGOUT (0xe)');
    const texts = cluster.hsms.flatMap(({ events }) => events.map(({ text }) => text));
    const text = [...texts, twin]
      .sort()
      .join('\n\n')
      .replace(/(?<=^Reboot counter\s*: ).*/gm, '0x1');
    const { code, stdout } = await audit({ 'logs/all.log': text });
    assert.deepEqual([code, headlinesOf(stdout)], [1, []]);
    assert.equal(await faultIn({ 'logs/all.log': text }), 'renumbered');
  });

  it('prevents the all-clear if it is among the latest events', async () => {
    assert.doesNotMatch((await audit(noCommand(login(7, true)))).stdout, /Nothing is failing/);
    assert.match((await audit(noCommand(login(3)))).stdout, /Nothing is failing/);
  });

  it('includes a key list above the size limit', async () => {
    const listing = oversizedListing('{"error_code":0,"data":{"matched_keys":[');
    const { code, stdout } = await runCommand(
      ['audit', 'logs', '--fail-on', 'high'],
      { ...logs(), 'logs/keys.json': '' },
      {
        identify: (file) => ({
          ...createNodeDisk().identify?.(__filename),
          id: file,
          isPipe: false,
        }),
        readListing: (file) => (file.endsWith('.json') ? listing : undefined),
      },
    );
    const headline = logHeadline('part of the list cannot be read', 'keys.json');
    assert.deepEqual([code, headlinesOf(stdout)], [1, [headline]]);
  });

  it('does not disturb sender inference or gap detection after sequence numbers restart', async () => {
    const text = String(renumbered[`logs/${hsmA}.log`]).split('\n\n').toSpliced(-4, 1).join('\n\n');
    const { stdout } = await audit({ ...renumbered, [`logs/${hsmA}.log`]: text });
    assert.match(stdout, new RegExp(`1 event is missing from the log of ${hsmA}`));
    assert.doesNotMatch(stdout, /does not show who sent|hsm-restarted/);
  });

  it('is not hidden by a search, which cannot match it', async () => {
    assert.equal((await audit(noResult(login(3)), '--where', 'user:archive_app')).code, 1);
  });

  it('is suppressed only by an exception whose opcode and label match', async () => {
    const codeWith = async (where: object): Promise<number> => {
      const rules = JSON.stringify({
        exceptions: [{ rule: 'not-audited', where, reason: 'Known', until }],
      });
      return (await audit({ ...noResult(login(3)), r: rules }, '--rules', 'r')).code;
    };
    const wheres = [{ opcode: 'CN_LOGIN' }, { opcode: 'CN_LOGOUT' }, { label: 'Time' }];
    assert.deepEqual(await Promise.all(wheres.map(codeWith)), [0, 1, 1]);
  });
});

describe('a data fault that was reported before', () => {
  const other = cluster.hsms[1]!.events.findLast(({ opcode }) => opcode === 'CN_LOGIN')!;
  const before = noCommand(login(3));
  const dismissals: Record<string, () => Promise<readonly [string, string]>> = {
    baseline: async () => ['--baseline', (await audit(before, '--format', 'sarif')).stdout],
    review: async () => ['--rules', await firstReview(['logs'], before)],
  };

  for (const [name, close] of Object.entries(dismissals)) {
    const codeOf = async (files: Files, ...args: string[]): Promise<number> => {
      const [option, closer] = await close();
      return (await audit({ ...files, closer }, option, 'closer', ...args)).code;
    };

    it(`passes with its ${name}, in any period, and if it grows on the same day @slow`, async () => {
      assert.equal(await codeOf(before), 0);
      assert.equal(await codeOf(before, '--since', dateOf(login(5))), 0);
      assert.equal(await codeOf(noCommand(login(3), login(3, true))), 0);
    });

    it(`is new despite its ${name} on another day, for another HSM, or of another kind @slow`, async () => {
      assert.equal(await codeOf(noCommand(login(3), login(5))), 2);
      assert.equal(await codeOf(noCommand(login(1), login(3))), 2);
      assert.equal(await codeOf(noCommand(login(3), other)), 2);
      const more = { [`logs/${hsmB}.log`]: noResult(other)[`logs/${hsmB}.log`]! };
      assert.equal(await codeOf({ ...before, ...more }), 1);
    });

    it(`still exits with 2 if a file is unreadable, despite its ${name}`, async () => {
      assert.equal(await codeOf({ ...before, 'logs/secret': systemError('EACCES') }), 2);
    });
  }

  it('is new despite its review if the reviewed text has expired and more has arrived', async () => {
    const stray = (day: number, firstDay: number): Files =>
      logs((text, event) => {
        if (firstDay > 0 && event.usecs < login(firstDay).usecs) return '';
        return event === login(day) ? `${text}\n\nop=CN_WRAP_KEY seq=0x99` : text;
      });
    const { stdout } = await audit(stray(1, 0), '--format', 'sarif');
    const [, incident] = /"incident": "(not-audited.*)"/.exec(stdout) ?? assert.fail();
    const [through, covers] = [`${dateOf(login(2)).slice(0, 19)}Z`, { hsms: 1, missing: 1 }];
    const rules = JSON.stringify({ reviews: [{ incident, through, covers, reason: 'Read' }] });
    const codeOf = async (files: Files): Promise<number> =>
      (await audit({ ...files, rules }, '--rules', 'rules')).code;
    assert.deepEqual([await codeOf(stray(1, 1)), await codeOf(stray(5, 3))], [0, 1]);
  });

  it('still exits with 2 without a baseline or review, at any level or period, even with the rule off', async () => {
    const files = { ...before, off: '{ "levels": { "not-audited": "off" } }' };
    const options = [
      [],
      ['--fail-on', 'critical'],
      ['--since', dateOf(login(5))],
      ['--rules', 'off'],
    ];
    for (const args of options)
      assert.equal((await runCommand(['audit', 'logs', ...args], files)).code, 2, args.join(' '));
  });
});

describe('the exit code of an audit', () => {
  const where = { opcode: 'CN_WRAP_KYE' };
  const typo = JSON.stringify({
    rules: [{ id: 'own', level: 'high', title: 'Own', table: 'actions', where }],
  });

  it('is in the SARIF, which says whether only faults in the data made it 2', async () => {
    const cut = noCommand(login(3));
    assert.deepEqual(await invocationOf(noResult(login(3))), [1, undefined]);
    assert.deepEqual(await invocationOf(cut), [2, { onlyDataFaults: true }]);
    assert.deepEqual(await invocationOf({ ...cut, typo }, '--rules', 'typo'), [2, undefined]);
    const denied = { ...cut, 'logs/secret': systemError('EACCES') };
    assert.deepEqual(await invocationOf(denied), [2, undefined]);
  });

  it('has its reason on standard error in every format @slow', async () => {
    for (const format of ['text', 'html', 'md', 'json', 'csv', 'sarif']) {
      const { code, stderr } = await audit(
        { ...logs(), typo },
        '--rules',
        'typo',
        '--format',
        format,
      );
      assert.equal(code, 2);
      assert.match(stderr, /the rule own was not tested\. .*CN_WRAP_KYE/);
    }
  });
});
