import assert from 'node:assert/strict';
import { estimateClockOffset } from '../../../../src/cluster/clientLinks/clockOffset';
import { readSampleStreams } from '../../../../src/sources/sample/sampleFiles';
import { clientRecord } from '../../../fixtures/clientLines';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { runCommand } from '../fakeIo';

describe('a client log beside the audit log', () => {
  const streams = readSampleStreams();
  const audit = Object.fromEntries(
    streams.map(({ name, events }) => [
      `${name}.log`,
      events.map(({ message }) => message).join('\n\n'),
    ]),
  );
  const failedLoginTimesMs = streams
    .flatMap(({ events }) => events)
    .filter(({ message }) => /04\/17\/26.*LOGIN_FAILURE.*payments_app/s.test(message))
    .map(({ timestamp }) => timestamp)
    .sort((one, other) => one - other);
  const logins = (aheadMs: number) =>
    failedLoginTimesMs.map((time) =>
      clientRecord({
        time: new Date(time + 15 + aheadMs).toISOString(),
        message: 'C_Login failed, returning 0x000000A0',
      }),
    );
  const run = (args: readonly string[], lines: readonly string[]) =>
    runCommand([...args, 'client.log', ...Object.keys(audit)], {
      ...audit,
      'client.log': lines.join('\n'),
    });

  async function links(lines: readonly string[]): Promise<string> {
    const { stdout } = await run(['state', '--format', 'json'], lines);
    assert.deepEqual(schemaFaults('state', stdout), []);
    const { clientLinks } = JSON.parse(stdout) as { clientLinks: { what: string }[] };
    return clientLinks.map(({ what }) => what).join('\n');
  }

  it('links a failure to the history of its key up to that time @slow', async () => {
    const linksOn = (day: string) =>
      links([clientRecord({ time: `2026-${day}T00:00:00.000Z`, message: 'Key 262152 failed' })]);
    assert.match(await linksOn('03-01'), /shows no key 262152/);
    assert.match(
      await linksOn('03-12'),
      /by payments_app.*last seen on hsm-a4tzqk7wnme, hsm-b6jx3rfdhyu/,
    );
    const deletions = streams
      .flatMap(({ events }) => events)
      .filter(({ message }) => message.includes('CN_TOMBSTONE_OBJECT'))
      .map(({ timestamp }) => timestamp);
    const deleted = new Date(Math.min(...deletions)).toISOString().slice(0, 19);
    assert.match(await linksOn('04-12'), new RegExp(`deleted at ${deleted}Z by payments_app`));
  });

  it('does not link session handles, object handles or node numbers @slow', async () => {
    const messages = [
      'Invalid session handle: 262152',
      'Bad object handle: 262152',
      'Failed on node:1',
    ];
    assert.equal(await links(messages.map((message) => clientRecord({ message }))), '');
  });

  it('names the user of failed logins, or says that no event matches @slow', async () => {
    assert.match(
      await links(logins(0)),
      new RegExp(`^Failed logins .* of payments_app by time: ${failedLoginTimesMs.length}\\..*$`),
    );
    assert.match(await links(logins(3_600_000).slice(0, 1)), /^Failed logins without/);
  });

  it('detects clock skew, and still finds the matching events @slow', async () => {
    assert.match(await links(logins(7_200_000)), /2 h.* ahead of .*\n.*of payments_app by time.*$/);
    assert.match((await run(['decode'], logins(-7_200_000))).stderr, /client.log: .* 2 h.* behind/);
    assert.equal((await run(['decode'], logins(0))).stderr, '');
  });
});

describe('the offset of a client’s clock', () => {
  const cases: readonly (readonly [string, number[], number[], number | undefined])[] = [
    ['is found among other logins', [145, 152, 181], [3, 100, 104, 107, 136, 900], 45],
    [
      'is found when each HSM refused each login',
      [145, 152, 181],
      [100, 100.03, 107, 107.03, 136],
      45,
    ],
    ['is not inferred from two logins', [145, 152], [100, 107], undefined],
    ['is not inferred from evenly spaced retries', [505, 515, 525], [10, 20, 30], undefined],
    ['is not inferred from one burst', [145, 145.1, 145.2], [100], undefined],
    [
      'is not inferred from retries that match at two offsets',
      [505, 506, 510],
      [10, 11, 15, 60, 61, 65],
      undefined,
    ],
    [
      'is not inferred from logs that cover other times',
      [20, 23, 30, 33],
      [10, 13, 20, 23],
      undefined,
    ],
    ['is not inferred from an audit log without failed logins', [20, 33, 40], [], undefined],
  ];
  for (const [name, failed, refused, seconds] of cases) {
    it(name, () => {
      const ms = (times: number[]) => times.map((time) => time * 1000);
      assert.equal(estimateClockOffset(ms(failed), ms(refused))?.ms, seconds && seconds * 1000);
    });
  }
});
