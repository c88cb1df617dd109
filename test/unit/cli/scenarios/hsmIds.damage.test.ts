import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { filePerHsm, formsWithIds, oneFile, type SavedEvent } from '../../../fixtures/savedForms';
import { seededRandom } from '../../../../generators/sample/random';
import { caseCount } from '../../../host/caseCount';
import { type Content, runCommand } from '../fakeIo';

const [first, second] = ['hsm-a4tzqk7wnme', 'hsm-b6jx3rfdhyu'];

interface Entry {
  readonly hsm: string;
  readonly minute: number;
  readonly sequence: number;
  readonly boot: number;
  readonly partition: number;
  readonly opcode: string;
}

const endMarker = 'END_MARKER_OPCODE (0xffff)';

function logOf(hsm: string, overrides: Partial<Entry> = {}, length = 100): readonly Entry[] {
  return Array.from({ length }, (_, sequence) => ({
    ...{ hsm, sequence, boot: 35, partition: 3, ...overrides },
    minute: (overrides.minute ?? 0) + sequence,
    opcode: sequence % 2 === 0 ? 'CN_LOGIN (0xd)' : 'CN_LOGOUT (0xe)',
  }));
}

function print({ hsm, minute, sequence, boot, partition, opcode }: Entry): SavedEvent {
  const ms = Date.UTC(2026, 2, 2, 9) + 60_000 * minute + partition;
  const [, year, month, day, clock] = /20(..)-(..)-(..)T(.*)Z/.exec(new Date(ms).toISOString())!;
  const session = opcode === endMarker ? 0 : partition * 2 ** 24 + 0x4001;
  const text = `Time: ${month}/${day}/${year} ${clock}000, usecs:${ms}000
Sequence No : 0x${sequence.toString(16)}
Reboot counter : 0x${boot.toString(16)}
Command Type(hex) : CN_MGMT_CMD (0x0)
Opcode : ${opcode}
Session Handle : 0x${session.toString(16)}
Response : 0:HSM Return: SUCCESS
Log type : MGMT_USER_DETAILS_LOG (2)
User Name : app
User Type : CN_CRYPTO_USER (1)`;
  return { hsm, text };
}

type Damage = (log: readonly Entry[], at: number) => readonly Entry[];

function changeFrom(change: (entry: Entry, at: number) => Partial<Entry>): Damage {
  return (log, at) => log.map((one, row) => (row < at ? one : { ...one, ...change(one, at) }));
}

function changeAt(change: (entry: Entry) => Partial<Entry>): Damage {
  return (log, at) => log.with(at, { ...log[at]!, ...change(log[at]!) });
}

const damages: Readonly<Record<string, Damage>> = {
  'no other damage': (log) => log,
  'a clock that is set back five minutes': changeFrom(({ minute }) => ({ minute: minute - 5 })),
  'a clock that is set back a day': changeFrom(({ minute }) => ({ minute: minute - 1440 })),
  'one event with a wrong time': changeAt(({ minute }) => ({ minute: minute + 9000 })),
  'a number that is used twice': changeFrom(({ sequence }) => ({ sequence: sequence - 1 })),
  'numbers that begin again': changeFrom(({ sequence }, at) => ({ sequence: sequence - at })),
  'a reboot counter that falls': changeFrom(({ sequence }, at) => ({
    boot: 7,
    sequence: sequence - at,
  })),
  'a restart into another partition': changeFrom(({ sequence }, at) => ({
    boot: 36,
    partition: 9,
    sequence: sequence - at,
  })),
  'a damaged session handle': changeAt(() => ({ partition: 9 })),
  'events after an end marker': changeAt(() => ({ opcode: endMarker })),
  'events that are repeated': (log, at) => log.toSpliced(at, 0, ...log.slice(at - 5, at)),
  'the newest event first': (log) => log.toReversed(),
};

const asLines = (texts: string[]): string =>
  texts.map((message) => `${JSON.stringify({ timestamp: 1, message })}\n`).join('');

const forms = {
  ...formsWithIds,
  stream: oneFile('logs/all.json', ({ hsm, text }) => ({ stream: hsm, message: text })),
  host: oneFile('logs/all.json', ({ hsm, text }) => ({ host: hsm, message: text })),
  twoIds: oneFile('logs/all.json', ({ hsm, text }) => ({
    index: 'hsm-prd01useast',
    source: `us-east-1:${hsm}`,
    _raw: text,
  })),
  syslogHost: oneFile('logs/all.txt', ({ hsm, text }) =>
    text.replace(/^/gm, `Mar  2 10:00:00 ${hsm} audit: `),
  ),
  fileNames: filePerHsm((hsm) => `logs/${hsm}.log`),
  jsonFileNames: filePerHsm((hsm) => `logs/${hsm}.json`, asLines),
  numbered: filePerHsm((hsm) => `logs/${hsm}/1.log`),
  numberedJson: filePerHsm((hsm) => `logs/${hsm}/1.json`, asLines),
  exported: filePerHsm((hsm) => `logs/${hsm}/000000`),
};

const underStreamName = oneFile('logs/all.json', ({ hsm, text }) => ({
  logStreamName: hsm,
  message: text,
}));

async function audit(files: Record<string, Content>, ...options: string[]) {
  const { code, stdout } = await runCommand(['audit', 'logs', ...options], files);
  return { code, stdout };
}

describe('a damaged log that names its HSMs @slow', () => {
  for (const [title, damage] of Object.entries(damages)) {
    for (let seed = 1; seed <= caseCount(2); seed++) {
      it(`gets the same verdict in every form as with logStreamName, with a gap and ${title} (${seed})`, async () => {
        const at = seededRandom(seed).integer(40, 90);
        const damaged = damage(logOf(first), at).toSpliced(15, 10);
        const other = seed % 2 === 0 ? logOf(second, { partition: 5 }) : [];
        const events = [...damaged, ...other].map(print);
        const expected = await audit(underStreamName(events), '--fail-on', 'high');
        assert.match(expected.stdout, /events are missing/);
        for (const [name, form] of Object.entries(forms))
          assert.deepEqual(await audit(form(events), '--fail-on', 'high'), expected, name);
      });
    }
  }
});

describe('an id that several HSMs share', () => {
  const ended = changeAt(() => ({ opcode: endMarker }))(logOf(first), 99);
  const successor = { minute: 200, partition: 5 };
  const clusters = {
    'logs at the same time': [logOf(first), logOf(second, { partition: 5 })],
    'begins just before the first ends': [
      logOf(first),
      logOf(second, { minute: 95, boot: 36, partition: 5 }),
    ],
    'follows an end marker': [ended, logOf(second, { ...successor, boot: 36 })],
    'has a lower reboot counter': [logOf(first), logOf(second, { ...successor, boot: 34 })],
  };
  for (const [title, logs] of Object.entries(clusters)) {
    it(`is not used as a name if another partition ${title}`, async () => {
      for (const folder of [first, 'hsm-replacement']) {
        for (const name of ['part#.log', '#.log']) {
          const form = filePerHsm((_, at) => `logs/${folder}/${name.replace('#', String(at))}`);
          const files = form(logs.flat().map(print));
          const { stdout } = await runCommand(['count', 'logs', '--by=hsm'], files);
          assert.equal(stdout.match(/\.log +100 /g)?.length, 2, stdout);
        }
      }
    });
  }
});

describe('a wrong --stream', () => {
  it('does not overflow the stack if the last backup is later than a restore @slow', async () => {
    const folder = 'sample/cluster-sampledemo2';
    const logs = readdirSync(folder).filter((name) => name.startsWith('hsm-'));
    const files = Object.fromEntries(
      logs.map((name, at) => [`logs/${at}.log`, readFileSync(`${folder}/${name}`)]),
    );
    const { stdout } = await audit(files, '--stream', first);
    assert.match(stdout, /Findings: /);
  });
});

describe('a review stored under the other HSM-like id of a record', () => {
  it('closes its incident, unless that id is another HSM’s @slow', async () => {
    const files = forms.twoIds(logOf(first).toSpliced(15, 10).map(print));
    const [, incident] = /Incident: +(\S+),/.exec((await audit(files)).stdout) ?? [];
    const exitCode = async (id: string) => {
      const rules = JSON.stringify({
        reviews: [{ incident, cluster: [id], findings: 1, reason: 'Known' }],
      });
      return (await audit({ ...files, rules }, '--rules', 'rules', '--fail-on', 'high')).code;
    };
    assert.deepEqual([await exitCode('hsm-prd01useast'), await exitCode(second)], [0, 1]);
  });
});

describe('a checkpoint stored under the other HSM-like id of a record', () => {
  it('verifies the same events, and reports one that is removed @slow', async () => {
    const events = logOf(first).map(print);
    const former = underStreamName(events.map(({ text }) => ({ hsm: 'hsm-prd01useast', text })));
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], former);
    const verify = (some: readonly SavedEvent[]) =>
      runCommand(['verify', '--against', 'checkpoint', 'logs'], {
        ...forms.twoIds(some),
        checkpoint,
      });
    assert.equal((await verify(events)).code, 0);
    assert.equal((await verify(events.toSpliced(3, 1))).code, 1);
  });

  it('does not accept the events of one HSM under the id of another', async () => {
    const filesOf = (hsm: string) => underStreamName(logOf(hsm).map(print));
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], filesOf(first));
    const args = ['verify', '--against', 'checkpoint', 'logs'];
    assert.equal((await runCommand(args, { ...filesOf(second), checkpoint })).code, 1);
  });
});
