import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { openLog } from '../../../../src/sources/files/openLog';
import { loginText } from '../../../fixtures/loginText';
import { runCommand } from '../fakeIo';

const prefix = '2026-03-12T00:00:01.000000+00:00 hsm-aaaaaaaaaaa ';
const login = loginText({ sequence: 1 });
const keyPair = loginText({ sequence: 2 })
  .replace('CN_LOGIN (0xd)', 'CN_GENERATE_KEY_PAIR (0x19)')
  .replace(
    /MGMT_USER_DETAILS_LOG[^]*/,
    'MGMT_KEY_DETAILS_LOG (1)\nPriv/Secret Key Handle : 262155\nPublic Key Handle : 262156\n',
  );
const forms = { raw: `${login}\n${keyPair}`, prefixed: prefix + login + prefix + keyPair };

/** Decodes a pipe that stalls once for longer than a second, or not at all. */
async function decode(text: string, stallAt: number | undefined, ...args: readonly string[]) {
  let stdoutSoFar = '';
  let early = '';
  async function* pipe(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(text.slice(0, stallAt));
    if (stallAt === undefined) return;
    // The second wait lets a preview finish, however busy the machine is.
    for (const ms of [1100, 100, 100, 100, 100]) await sleep(ms);
    early = stdoutSoFar;
    yield Buffer.from(text.slice(stallAt));
  }
  const result = await runCommand(
    ['decode', '-', ...args],
    {},
    {
      open: (file, options) => openLog(file, { ...options, standardInput: pipe() }),
      onWrite: (piece) => (stdoutSoFar += piece),
    },
  );
  return { ...result, early };
}

const rowsOf = (table: string): string[] =>
  table
    .split('\n')
    .slice(1, -1)
    .map((row) => row.replace(/ +/g, ' '));

/** Stalls at every `step`-th byte, many pipes at a time. */
async function* decodeWithStalls(text: string, step: number, ...args: readonly string[]) {
  const offsets = Array.from({ length: Math.ceil(text.length / step) }, (_, at) => at * step);
  while (offsets.length > 0) {
    yield* await Promise.all(
      offsets.splice(0, 250).map(async (at) => ({ at, ...(await decode(text, at, ...args)) })),
    );
  }
}

describe('decode on a pipe that stalls', () => {
  it('shows the newest event and its sender during the stall, and does not repeat it @slow', async () => {
    const many = Array.from({ length: 200 }, () => prefix + login).join('') + prefix + keyPair;
    const texts = [forms.raw, forms.prefixed, login, prefix + login, login.trimEnd(), many];
    await Promise.all(
      texts.map(async (text) => {
        const whole = await decode(text, undefined);
        const { early, stdout } = await decode(text, text.length);
        assert.deepEqual(rowsOf(early), rowsOf(whole.stdout));
        assert.equal(stdout, early);
      }),
    );
    assert.match((await decode(forms.raw, undefined)).stdout, /signer \(inferred\)/);
  });

  it('applies --where and --limit to that event @slow', async () => {
    const earlyRows = async (...args: string[]) =>
      rowsOf((await decode(forms.prefixed, Infinity, '--columns', 'sequence', ...args)).early);
    assert.deepEqual(
      await Promise.all([
        earlyRows('--where', 'key:262155 by:signer'),
        earlyRows('--where', 'opcode:login'),
        earlyRows('--limit', '2'),
      ]),
      [['0x2'], ['0x1'], ['0x1', '0x2']],
    );
  });

  // The output of “aws logs tail” stalls at every byte.
  for (const [form, text, step] of [
    ['prefixed', forms.prefixed, 1],
    ['raw', forms.raw, 11],
  ] as const) {
    it(`prints a row of ${form} text twice only if the pipe stalls within a key pair’s last line @slow`, async () => {
      const whole = await decode(text, undefined);
      const repeated: number[] = [];
      for await (const { at, stdout, code, stderr } of decodeWithStalls(text, step)) {
        const rows = rowsOf(stdout);
        if (rows.length === 3) {
          assert.match(rows.splice(1, 1).join(), /\b262155\b/);
          repeated.push(at);
        }
        assert.deepEqual([rows, code, stderr], [rowsOf(whole.stdout), 0, ''], `byte ${at}`);
      }
      assert.ok(repeated.length > 0);
      assert.ok(repeated.every((at) => at >= text.indexOf('Public Key') && at < text.length));
    });

    it(`writes the same JSON lines of ${form} text wherever it stalls @slow`, async () => {
      const whole = await decode(text, undefined, '--format', 'ndjson', '--who');
      for await (const { at, ...result } of decodeWithStalls(
        text,
        step,
        '--format',
        'ndjson',
        '--who',
      ))
        assert.deepEqual({ ...result, early: '' }, whole, `byte ${at}`);
    });
  }
});
