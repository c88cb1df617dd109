import assert from 'node:assert/strict';
import { columnTitle, defaultColumns } from '../../../../src/log/export/decodedColumns';
import { textWidth } from '../../../../src/log/text/textWidth';
import type { Io } from '../../../../src/cli/io';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../../src/cli/commands';
import { runCommand } from '../fakeIo';

function login(second: number, user: string, response = '0:HSM Return: SUCCESS'): string {
  return `Time: 03/12/26 03:12:0${second}.140812, usecs:177328512${second}140812\nSequence No : 0x${second}\nReboot counter : 0x1\nCommand Type(hex) : CN_MGMT_CMD (0x0)\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x1014006\nResponse : ${response}\nLog type : MGMT_USER_DETAILS_LOG (2)\nUser Name : ${user}\nUser Type : CN_CRYPTO_USER (1)\n\n`;
}

const failure = '163:HSM Error: RET_USER_LOGIN_FAILURE';
const log = login(1, 'bob') + login(2, '鍵管理者', failure) + login(3, 'x'.repeat(200));

async function decodeLines(
  ioOverrides: Partial<Io>,
  ...options: readonly string[]
): Promise<string[]> {
  const { stdout } = await runCommand(['decode', ...options, 'a'], { a: log }, ioOverrides);
  return stdout.trimEnd().split('\n');
}

describe('the table on a terminal', () => {
  const titles = defaultColumns.map(columnTitle);

  for (const width of [40, 80, 120, 160, 200, 300]) {
    it(`has no line longer than ${width} columns, and names the table columns that it omits`, async () => {
      const [header = '', ...events] = await decodeLines({ isTerminal: true, width });
      const shown = header.split(/ {2,}/);
      // A narrow table marks inferred names with ? and explains that in the header.
      const plain = shown.map((title) => title.replace(' (? inferred)', ''));
      const { stderr } = await runCommand(['decode', 'a'], { a: log }, { width });
      const [, hidden] = /Not shown: (.*?)\. /.exec(stderr) ?? [];
      assert.deepEqual([...plain, ...(hidden?.split(', ') ?? [])].sort(), titles.toSorted());
      if (width >= 80) assert.match(events[1] ?? '', / User login /);
      for (const line of [header, ...events]) assert.ok(textWidth(line) <= width, line);
      assert.match(events[1] ?? '', /^2026-03-12T03:12:02(\.140812)?Z {2}FAILED 163/);
      if (width >= 80) assert.ok(shown.length >= 4);
      if (width === 300) assert.equal(shown.length, titles.length);
    });
  }

  const wrap = (handle: string): string =>
    login(1, 'x')
      .replace('CN_LOGIN (0xd)', 'CN_WRAP_KEY (0x1a)')
      .replace(
        /Log type[^]*/,
        `Log type : MGMT_KEY_DETAILS_LOG (1)\nPriv/Secret Key Handle : ${handle}\nPublic Key Handle : 0\n\n`,
      );

  it('keeps the whole key or user at 80 columns', async () => {
    const a = wrap('2305843009213696257') + login(2, 'security_officer_two', failure);
    const { stdout } = await runCommand(['decode', 'a'], { a }, { width: 80 });
    assert.match(stdout, / key 2305843009213696257\n.* user "security_officer_two"\n$/);
  });

  it('leaves out empty columns first', async () => {
    const { stderr } = await runCommand(['decode', 'a'], { a: wrap('7') }, { width: 146 });
    assert.match(stderr, /Not shown: By, HSM\. /);
  });

  it('fits the width in state and life too, and names the omitted columns @slow', async () => {
    const files = { a: login(1, 'payments_app') + login(2, 'payments_app', failure) };
    const [state = '', life = ''] = await Promise.all(
      [['state'], ['life', '--user', 'payments_app', '--all']].map(
        async (args) => (await runCommand([...args, 'a'], files, { width: 80 })).stdout,
      ),
    );
    for (const line of (state + life).split('\n')) assert.ok(line.length <= 80, line);
    assert.match(
      life,
      /03:12:02Z +CN_LOGIN +false +payments_app +recorded\n +Not shown: .*Sequence\./,
    );
    assert.doesNotMatch((await runCommand(['state', 'a'], files)).stdout, /Not shown/);
  });

  it('shows the name of an unknown command in place of its meaning', async () => {
    const a = log.replace('CN_LOGIN (0xd)', 'CN_NEW_THING (0x777)');
    assert.match(
      (await runCommand(['decode', 'a'], { a }, { width: 80 })).stdout,
      / CN_NEW_THING /,
    );
  });

  it('is not truncated in a pipe, or if columns are chosen', async () => {
    const [header = '', , , long = ''] = await decodeLines({});
    assert.deepEqual(header.split(/ {2,}/), titles);
    assert.ok(long.includes('x'.repeat(200)));
    const chosen = ['--columns', 'sequence,subject,time'];
    const [head, , , last] = await decodeLines({ isTerminal: true, width: 40 }, ...chosen);
    assert.match(head ?? '', /^Sequence {2}User or key +Time \(UTC\)$/);
    assert.match(last ?? '', /^0x3 .*x{200}.* 2026-03-12T03:12:03\.140812Z$/);
  });

  it('keeps the columns aligned with double-width characters', async () => {
    const shown = await decodeLines({}, '--columns', 'subject,sequence');
    const offsets = shown.slice(0, 3).map((line) => textWidth(line.slice(0, line.search(/\S+$/))));
    assert.equal(new Set(offsets).size, 1);
  });

  it('colours failures, unless colours are off or the output is a pipe @slow', async () => {
    const terminal = { isTerminal: true, width: 120, hasColours: true };
    const isRed = (line = ''): boolean =>
      line.startsWith('\u001b[31m2026-') && line.endsWith('\u001b[39m');
    const [header, good, bad] = await decodeLines(terminal);
    assert.ok(header?.startsWith('\u001b[1m'));
    assert.match(good ?? '', /^2026/);
    assert.ok(isRed(bad));
    assert.ok(isRed((await decodeLines({}, '--color', 'always'))[2]));
    for (const plain of [await decodeLines(terminal, '--color', 'never'), await decodeLines({})]) {
      assert.ok(!plain.join('').includes('\u001b'));
    }
  });

  it('stops after --limit events @slow', async () => {
    assert.equal((await decodeLines({}, '--limit', '2')).length, 3);
    assert.equal((await decodeLines({}, '--limit', '2', '--format', 'ndjson')).length, 2);
    assert.equal((await decodeLines({}, '--limit', '2', 'a2')).length, 3);
  });

  it('explains invalid and conflicting options', () => {
    for (const [args, message] of [
      [['--columns', 'time,user'], /--columns has no column "user"\. .*: time, outcome, opcode,/],
      [['--limit', '0'], /--limit "0" is not a number of events, such as 100$/],
      [['--columns', 'time', '--format', 'csv'], /--columns is for the table/],
      [
        ['--local', '--format', 'csv'],
        /--local is for text and tables; other formats always use UTC/,
      ],
      [['--color', 'yes'], /--color cannot be "yes"; it is one of: auto, always, never/],
    ] as const) {
      const parsed = parseCommandLine(['decode', ...args, 'a'], cliCommands);
      assert.ok(parsed.kind === 'mistake');
      assert.match(parsed.message, message);
    }
  });
});
