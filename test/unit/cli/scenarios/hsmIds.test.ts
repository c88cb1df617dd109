import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { smallCluster, simulateWork } from '../../../fixtures/cluster/clusterStory';
import { guideEvents } from '../../../fixtures/guideEvents';
import {
  filePerHsm,
  formsWithIds,
  interleavedEvents,
  oneFile,
  type SavedEvent,
} from '../../../fixtures/savedForms';
import { explorerWithListings } from '../../../fixtures/shownInventory';
import { caseCount } from '../../../host/caseCount';
import { type Content, runCommand } from '../fakeIo';

type Files = Record<string, Content>;

/** The events of two HSMs, each with a gap and a fault, and what version 0.5.0 stored about them in each form. */
const { events, stored } = JSON.parse(
  gunzipSync(readFileSync('test/fixtures/released/guessedNames-0.5.0.json.gz')).toString(),
) as {
  events: readonly SavedEvent[];
  stored: Record<string, Record<'checkpoint' | 'rules' | 'baseline', string> & { hsms: string[] }>;
};
const [first = '', second = ''] = new Set(events.map(({ hsm }) => hsm));
const firstEvents = events.filter(({ hsm }) => hsm === first);

async function decodeStreams(
  files: Files,
  ...options: string[]
): Promise<readonly (string | null)[]> {
  const { stdout } = await runCommand(['decode', 'logs', '--format=ndjson', ...options], files);
  return stdout
    .trim()
    .split('\n')
    .map((line) => (JSON.parse(line) as { stream?: string }).stream ?? null);
}

async function assertStreams(
  files: Files,
  expected: readonly (string | null)[],
  ...options: string[]
) {
  assert.deepEqual(new Set(await decodeStreams(files, ...options)), new Set(expected));
}

describe('an HSM id that is recognised by its pattern', () => {
  for (const [name, form] of Object.entries(formsWithIds)) {
    it(`names every event in the form ${name}`, async () => {
      assert.deepEqual(
        await decodeStreams(form(events), '--where', `hsm:${first}`),
        firstEvents.map(() => first),
      );
      await assertStreams(form(events), [first, second]);
    });
  }

  const withMembers = (members: object, file = 'logs/all.json') =>
    oneFile(file, ({ text }) => ({ ...members, text }));
  const inFolder = filePerHsm((_, at) => `logs/hsm-investigation/part${at}.log`);
  const twin = firstEvents.map(({ text }) => ({
    hsm: second,
    text: text.replace(/(usecs:\d+)\d/, '$17'),
  }));
  const thirdEvents = twin.map(({ text }) => ({ text: text.replace(/(Handle\s*: 0x)\w/, '$1f') }));
  for (const [title, files] of Object.entries({
    'the folder name of several HSMs': inFolder(events),
    'the folder name of HSMs that only their sequence numbers tell apart': inFolder([
      ...firstEvents,
      ...twin,
    ]),
    'the file name of several HSMs': oneFile(
      'logs/hsm-investigation.log',
      ({ text }) => text,
    )(events),
    'an ordinary word as long as an id': filePerHsm((_, at) => `logs/hsm-maintenance-${at}.log`)(
      events,
    ),
    'in a field whose other id covers several HSMs': oneFile('logs/all.json', ({ hsm, text }) => ({
      from: hsm,
      text,
    }))([...events, ...thirdEvents.map(({ text }) => ({ hsm: first, text }))]),
    'in a field that several HSMs share': withMembers({ index: 'hsm-investigation' })(events),
    'one of two in a record': withMembers({ from: first, to: second })(firstEvents),
    'one of two in a folder’s name': withMembers(
      {},
      `logs/${first}_${second}/all.json`,
    )(firstEvents),
    'a host that forwards several HSMs': withMembers({ host: 'hsm-relayprd02a' })(events),
    'nested inside a host field': withMembers({ host: { name: first } })(firstEvents),
    'a user name': withMembers({ fields: { userName: first } })(firstEvents),
  }))
    it(`is not used as a name if it is ${title}`, () => assertStreams(files, [null]));

  it('overrides the file name only if it differs between records @slow', async () => {
    const file = `logs/${first}.json`;
    await assertStreams(withMembers({ index: 'hsm-investigation' }, file)(firstEvents), [first]);
    await assertStreams(oneFile(file, ({ hsm, text }) => ({ from: hsm, text }))(events), [
      first,
      second,
    ]);
  });

  it('is taken from the source field, not from an id-like word in another field', () =>
    assertStreams(withMembers({ source: first, index: 'hsm-investigation' })(firstEvents), [
      first,
    ]));

  it('is taken from the source or host field if a record has two ids', async () => {
    await assertStreams(withMembers({ index: 'hsm-prd01useast', source: first })(firstEvents), [
      first,
    ]);
    await assertStreams(withMembers({ host: first, tag: 'hsm-prd01useast' })(firstEvents), [first]);
  });

  it('is taken from the source field, not from a host named with an id-like word', () =>
    assertStreams(withMembers({ host: 'hsm-bastionhost', source: first })(firstEvents), [first]));

  it('is read from JSON rows that are not enclosed in an array @slow', async () => {
    for (const time of [[], [1780390620000]]) {
      for (const write of [
        ({ hsm, text }: SavedEvent) => [...time, hsm, text],
        ({ hsm, text }: SavedEvent) => [text, ...time, hsm],
        ({ hsm, text }: SavedEvent) => JSON.stringify([...time, hsm, text], null, 2),
      ])
        await assertStreams(oneFile('logs/all.json', write)(events), [first, second]);
    }
  });

  it('is taken from a parent folder if the file or subfolder has an id-like word', async () => {
    for (const name of ['hsm-investigation.log', 'hsm-maintenance/day.log'])
      await assertStreams(filePerHsm((hsm) => `logs/${hsm}/${name}`)(events), [first, second]);
  });

  it('is overridden by --stream if it comes only from a folder name', () =>
    assertStreams(inFolder(firstEvents), [first], '--stream', first));

  it('is not taken from the folder name of a copy of a named HSM’s log', () =>
    assertStreams({ ...inFolder(firstEvents), ...withMembers({ logStream: first })(firstEvents) }, [
      first,
      null,
    ]));

  for (const form of ['folders', 'csv'] as const) {
    it(`is kept in the form ${form} beside a copy in a folder with an id-like name`, () =>
      assertStreams({ ...formsWithIds[form](events), ...inFolder(firstEvents) }, [
        first,
        second,
        null,
      ]));
  }

  it('reveals that the folders of two HSMs contain the same log', async () => {
    const twice = [...firstEvents, ...firstEvents.map(({ text }) => ({ hsm: second, text }))];
    const { stdout } = await runCommand(['audit', 'logs'], formsWithIds.folders(twice));
    assert.match(stdout, /has the same events as/);
  });

  it('is taken from the folder of a file whose name mentions its cluster', () =>
    assertStreams(filePerHsm((hsm) => `logs/${hsm}/cluster-abcdefghijk-0302.log`)(events), [
      first,
      second,
    ]));

  for (const name of ['000000.gz.6eA3bF1c', '.000000.gz.Xy12Zq', 'tmp81k.partial']) {
    it(`marks an empty ${name} as a failed download if it is its HSM’s only file @slow`, async () => {
      const audit = async (hsm: string) =>
        (
          await runCommand(['audit', 'logs'], {
            ...formsWithIds.folders(firstEvents),
            [`logs/${hsm}/${name}`]: '',
          })
        ).stdout;
      for (const hsm of [second, 'hsm-c2pmvg5lsoa3x7qz'])
        assert.match(await audit(hsm), /failed download/);
      if (!name.startsWith('0')) assert.doesNotMatch(await audit(first), /failed download/);
    });
  }

  it('does not mark .gitkeep, or an empty note beside a log, as a failed download', async () => {
    for (const folder of ['hsm-soc2evidence', 'hsm-prd01useast']) {
      const logs = filePerHsm((hsm) => `logs/${folder}/${hsm}.log`)(firstEvents);
      for (const file of [`${folder}/.gitkeep`, `${folder}/notes.md`, `${second}/.gitkeep`]) {
        const { stdout } = await runCommand(['audit', 'logs'], { ...logs, [`logs/${file}`]: '' });
        assert.match(stdout, /Findings: /);
        assert.doesNotMatch(stdout, /failed download/, file);
      }
    }
  });

  it('does not mark an empty temporary file as failed if its object was downloaded later', async () => {
    const audit = async (leftover: string) =>
      (
        await runCommand(['audit', 'logs'], {
          [`logs/${first}/000000.gz`]: firstEvents.map(({ text }) => text).join('\n\n'),
          [`logs/${first}/${leftover}`]: '',
        })
      ).stdout;
    assert.doesNotMatch(await audit('000000.gz.6eA3bF1c'), /failed download/);
    assert.match(await audit('000001.gz.6eA3bF1c'), /failed download/);
  });
});

describe('what version 0.5.0 stored while HSMs had guessed names @slow', () => {
  for (const [name, form] of Object.entries(formsWithIds)) {
    const { hsms, ...saved } = stored[name] ?? assert.fail(name);
    const run = (args: string[], some = events) =>
      runCommand([...args, 'logs'], { ...form(some), ...saved });

    it(`verifies the checkpoint of the form ${name}`, async () => {
      const args = ['verify', '--against', 'checkpoint'];
      const { code, stdout } = await run(args);
      assert.equal(code, 0, stdout);
      assert.equal((await run(args, events.toSpliced(3, 1))).code, 1);
    });

    it(`applies the reviews and the baseline of the form ${name}`, async () => {
      const args = ['audit', '--fail-on', 'medium'];
      assert.match((await run(args)).stdout, /\[not-audited\]/);
      const withReviews = await run([...args, '--rules', 'rules']);
      assert.match(withReviews.stdout, /Reviewed findings/);
      assert.doesNotMatch(withReviews.stdout, /^high: .*\[not-audited\]|New since review/m);
      const baselineArgs = [...args, '--baseline', 'baseline'];
      const { code, stdout } = await run(baselineArgs);
      // Where that version could not tell the HSMs apart at all, their gaps count as new.
      assert.equal(code, hsms.length > 1 ? 0 : 1, stdout);
      assert.equal((await run(baselineArgs, events.toSpliced(3, 1))).code, 1);
    });

    it(`finds each HSM of the form ${name} by its former name`, async () => {
      const found = [];
      for (const hsm of hsms)
        found.push(...(await decodeStreams(form(events), '--where', `hsm:${JSON.stringify(hsm)}`)));
      assert.equal(found.length, events.length);
    });
  }

  it('finds an HSM by its former name in the explorer', () => {
    const model = explorerWithListings(
      Object.entries(formsWithIds.folders(events)).map(([fileName, text]) => ({
        name: fileName.split('/')[1],
        fileName,
        log: AuditLog.of(text),
      })),
    );
    atOnce(model.search(`hsm:"logs/${first}/2026/day.log"`));
    assert.equal(model.overview.coverage.shown, firstEvents.length);
  });
});

describe('a second copy of a log without HSM names @slow', () => {
  const logs = new Map([
    ['AWS’s documented events', guideEvents().map((text): SavedEvent => ({ hsm: first, text }))],
    ['events with faults', events],
  ]);
  for (let seed = 1; seed <= caseCount(10); seed++) {
    const cluster = smallCluster(seed, false);
    simulateWork(cluster, 20);
    const all = interleavedEvents(
      cluster.hsms.map((hsm) => [hsm.name, hsm.events.map(({ text }) => text).join('\n')]),
    );
    logs.set(
      `random cluster ${seed}`,
      all.filter(() => seed % 2 === 0 || cluster.random.chance(0.9)),
    );
  }
  const originals = {
    mixed: oneFile('logs/mixed.log', ({ text }) => text),
    unnamed: filePerHsm((_, at) => `logs/part${at}.log`),
    named: oneFile('logs/named.json', ({ hsm, text }) => ({ logStream: hsm, message: text })),
    folders: formsWithIds.folders,
  };
  const copies = (all: readonly SavedEvent[]): readonly Files[] => [
    oneFile('logs/z.json', ({ text }) => ({ timestamp: 1, message: text }))(all),
    oneFile('logs/z.csv', ({ text }) => `1,"${text}"`)(all.toReversed()),
    {
      'logs/excerpt.gz': gzipSync(
        all
          .slice(5, 15)
          .map(({ text }) => text)
          .join('\n'),
      ),
    },
  ];
  const auditAndCount = async (files: Files): Promise<string> =>
    (await runCommand(['audit', 'logs'], files)).stdout +
    (await runCommand(['count', 'logs', '--by=hsm'], files)).stdout;

  for (const [title, all] of logs) {
    for (const [name, form] of Object.entries(originals)) {
      it(`does not change the counts, HSMs or verdict of ${title} in the form ${name}`, async () => {
        const alone = await auditAndCount(form(all));
        assert.match(alone, /Findings: /);
        for (const copy of copies(all))
          assert.equal(
            await auditAndCount({ ...form(all), ...copy }),
            alone,
            Object.keys(copy).join(),
          );
      });
    }
  }
});
