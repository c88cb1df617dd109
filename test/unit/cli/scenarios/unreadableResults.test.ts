import assert from 'node:assert/strict';
import {
  daySeconds,
  exportKeys,
  guessPassword,
  makeKeys,
  play,
} from '../../cluster/findings/scenarios/scenario';
import { runCommand } from '../fakeIo';

describe('the response codes of events', () => {
  const events = play((cluster) => {
    const [wrapping = 0, ...keys] = makeKeys(cluster, 13);
    cluster.pass(2 * daySeconds);
    guessPassword(cluster, 'payments_app', 6);
    exportKeys(cluster, keys, wrapping);
  }).events[0]!;
  const run = (
    args: readonly string[],
    edit: (text: string, at: number) => string,
    logEvents = events,
  ) =>
    runCommand([...args, 'hsm.log'], {
      'hsm.log': logEvents.map(({ text }, at) => edit(text, at)).join('\n\n'),
    });
  const gate = ['audit', '--fail-on', 'critical'];
  const removeResponse = (text: string): string => text.replace(/^Response.*\n/m, '');
  const rewordResponse = (text: string): string => text.replace(/^Response.*/m, 'Response : done');

  it('give the same audit in hexadecimal', async () => {
    const expected = await run(gate, (text) => text);
    assert.match(expected.stdout, /exported 12 keys/);
    for (const form of [(hex: string) => `0x${hex}`, (hex: string) => `0X00${hex.toUpperCase()}`]) {
      const inHex = (text: string): string =>
        text.replace(/(?<=^Response\s*: )\d+/m, (code) => form(Number(code).toString(16)));
      assert.match(inHex(events[0]!.text), /Response\s*: 0x/i);
      assert.deepEqual(await run(gate, inHex), expected);
    }
  });

  it('are read in hexadecimal from a table', async () => {
    const table = 'sequence,opcode,responseCode\n0x1,CN_LOGIN,0x0\n0x2,CN_LOGIN,0xA3\n';
    const { stdout } = await runCommand(['decode', '--format', 'ndjson', 'a.csv'], {
      'a.csv': table,
    });
    assert.deepEqual(stdout.match(/(?<="response":\{"code":)\w+/g), ['0', '163']);
  });

  for (const [how, edit, cause] of [
    ['left out', removeResponse, /<no Response line: the result cannot be read>/],
    ['in an unknown wording', rewordResponse, /Response: <text: the result cannot be read>/],
  ] as const)
    it(`fail --fail-on at any level if they are ${how}`, async () => {
      const { code, stdout, stderr } = await run(gate, edit);
      assert.equal(code, 2);
      assert.match(stdout, /^high: \d+ events of hsm.log could not be audited: the result/m);
      assert.doesNotMatch(stdout, /No open incidents|Nothing is failing/);
      assert.match(stderr, /the result cannot be read in at least a tenth/);
      assert.match((await run(['check', '--shapes'], edit)).stdout, cause);
      const report = await run(['audit', '--format', 'md'], edit);
      assert.equal(report.code, 0);
      assert.match(report.stdout, /The log was audited only in part/);
      assert.doesNotMatch(report.stdout, /No open incidents/);
    });

  it('fail --fail-on at any level once a tenth is missing, and are a finding below that', async () => {
    const auditWithMissing = (count: number) =>
      run(gate, (text, at) => (at < count ? removeResponse(text) : text), events.slice(-40));
    const [few, tenth] = [await auditWithMissing(3), await auditWithMissing(4)];
    assert.deepEqual([few.code, tenth.code], [0, 2]);
    assert.match(few.stdout, /3 events of hsm.log could not be audited/);
  });

  it('are noted on page 1 of the report if even one is missing, beside other faults', async () => {
    const edit = (text: string, at: number) => (at === 20 ? removeResponse(text) : text);
    const { stdout } = await run(['audit', '--format', 'md'], edit, events.slice(-40));
    assert.match(stdout, /audited only in part:\*\* in 1 event, the result cannot be read\./);
    assert.match(stdout, /The log may be incomplete:\*\* it is that of one HSM/);
  });

  it('are counted as missing relative to the audited period', async () => {
    const since = new Date(Number(events.at(-20)!.usecs / 1000n)).toISOString();
    const edit = (text: string, at: number) =>
      at >= events.length - 4 ? removeResponse(text) : text;
    assert.equal((await run(gate, edit)).code, 0);
    assert.equal((await run([...gate, '--since', since], edit)).code, 2);
  });
});
