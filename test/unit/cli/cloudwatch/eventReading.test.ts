import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { seedTexts, useGroupEndpoint } from './groupEndpoint';

const logGroup = '/aws/cloudhsm/cluster-a';
const pageEvents = 100;
const toIso = (second: number): string =>
  new Date(scriptStartUsecs / 1000 + second * 1000).toISOString();
const since = (second: number): readonly string[] => ['--since', toIso(second)];
const table = ['--format', 'table', '--columns', 'time,opcode,by'];

/** One export a second by bob, who logs in first. */
const work = (count: number): string[] => [
  '2 a 2.1 LOGIN bob',
  ...Array.from({ length: count }, (_, at) => `${3 + at} a 2.1 WRAP_KEY 7`),
];

describe('what fetch and search download for senders', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(logGroup, (one) => (endpoint = one), {
    pageLimits: { events: pageEvents },
  });
  const seedScript = (...lines: readonly string[]): void =>
    seedTexts(endpoint, logGroup, scriptedTexts(lines));

  async function measure(...args: readonly string[]) {
    endpoint.requests.length = 0;
    const outcome = await run(args);
    assert.equal(outcome.code, 0, outcome.stderr);
    const pages = endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents').length;
    const advice = outcome.stderr.split('\n').filter((line) => line.includes('download less'));
    return { ...outcome, pages, advice };
  }

  for (const args of [
    ['search', '--opcode', 'CN_DESTROY_OBJECT'],
    ['search', '--opcode', 'CN_DESTROY_OBJECT', '--user', 'alice', '--tail', '3'],
    ['fetch', '--tail', '1500'],
  ]) {
    it(`reads the log once, although an old login widens the reading: ${args.join(' ')} @slow`, async () => {
      const deletions = [1200, 2100, 3000].map((at) => `${at}.5 a 1.1 DESTROY_OBJECT ${at}`);
      const lines = ['0 a 1.1 LOGIN alice', ...work(3000), ...deletions];
      seedScript(...lines.toSorted((one, other) => parseFloat(one) - parseFloat(other)));
      const whole = await measure('fetch', ...since(0));
      const { stdout, pages } = await measure(...args, ...table, ...since(0));
      assert.match(stdout, /CN_DESTROY_OBJECT +alice/);
      assert.ok(pages < 1.4 * whole.pages, `${pages} pages, and ${whole.pages} for the whole log`);
    });
  }

  it('searches once for a login before the period, however many steps need it', async () => {
    seedScript(
      '0 a 3.1 -',
      '1 a 1.1 LOGIN alice',
      '100 a 1.1 WRAP_KEY 8',
      '101 a 3.1 WRAP_KEY 8',
      '900 a 3.1 LOGOUT bob',
    );
    const { stdout } = await measure('search', '--key', '8', ...table, ...since(100));
    assert.match(stdout, /CN_WRAP_KEY +alice.*\n.*CN_WRAP_KEY +bob/);
    const searches = endpoint.requests
      .filter(({ operation }) => operation === 'FilterLogEvents')
      .map(({ input }) => JSON.stringify(input));
    assert.deepEqual(searches, [...new Set(searches)]);
  });

  for (const [args, advice, cheaper] of [
    [['search', '--user', 'alice', ...table], /with --since\.$/, undefined],
    [['search', '--key', '8', ...table], /without “by”\.$/, ['--columns', 'time,opcode']],
    [['fetch', '--tail', '1', '--format', 'csv', '--who'], /out --who\.$/, ['--format', 'csv']],
  ] as const) {
    it(`says once why it takes long, with advice that works: ${args.join(' ')} @slow`, async () => {
      seedScript('0 a 1.1 LOGIN alice', ...work(5500), '6000 a 1.1 DESTROY_OBJECT 8');
      const long = await measure(...args, ...since(0));
      assert.equal(long.advice.length, 1);
      assert.match(long.advice[0] ?? '', advice);
      const shorter = await measure(...args, ...since(5400));
      assert.deepEqual([shorter.advice, shorter.pages < long.pages / 4], [[], true]);
      if (cheaper === undefined) return;
      const { pages } = await measure(...args.slice(0, 3), ...cheaper, ...since(0));
      assert.ok(pages < long.pages / 4);
    });
  }

  it('does not blame the senders for events that were asked for @slow', async () => {
    seedScript(...work(5500));
    for (const part of [[], ['--tail', '5400'], ['--limit', '5400']])
      assert.deepEqual((await measure('fetch', ...part, ...table)).advice, [], part.join(' '));
  });
});

for (const streamsInTurn of [undefined, true] as const) {
  const service = streamsInTurn ? 'an emulator that sends one stream after another' : 'CloudWatch';
  describe(`the last matches of a search in ${service}`, () => {
    let endpoint: Endpoint;
    const { run } = useGroupEndpoint(logGroup, (one) => (endpoint = one), {
      dialect: streamsInTurn ? { streamsInTurn } : {},
    });

    it('are complete, and searched again only if the order of the sample is unknown', async () => {
      const lines = ['1 b 1.1 WRAP_KEY 1', '2 b 1.1 WRAP_KEY 2', '3 b 1.1 WRAP_KEY 3'];
      const later = ['4 b 1.1 WRAP_KEY 4', '5 a 1.1 WRAP_KEY 5', '6 b 1.1 WRAP_KEY 6'];
      seedTexts(endpoint, logGroup, scriptedTexts([...lines, ...later]));
      for (const keys of [['6'], ['4', '5', '6'], ['1', '2', '3', '4', '5', '6']]) {
        endpoint.requests.length = 0;
        const args = ['--opcode', 'CN_WRAP_KEY', '--tail', String(keys.length), ...since(0)];
        const { stdout } = await run(['search', ...args]);
        const found = Array.from(stdout.matchAll(/Secret Key Handle\s*: (\d+)/g), ([, key]) => key);
        assert.deepEqual(found, keys);
        const searches = endpoint.requests.filter((one) => one.operation === 'FilterLogEvents');
        if (!streamsInTurn && keys.length > 1) assert.equal(searches.length, 1);
      }
    });
  });
}
