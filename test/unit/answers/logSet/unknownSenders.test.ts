import assert from 'node:assert/strict';
import { scriptedTexts, scriptStartUsecs } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../../cli/fakeIo';

/** On each of two HSMs, a connection without a login exports two keys and deletes one. */
const script = ['a', 'b'].flatMap((hsm, at) => [
  `${at} ${hsm} 1.1 -`,
  `${10 + at} ${hsm} 2.1 LOGIN resize_fn`,
  `${9000 + at} ${hsm} 1.1 WRAP_KEY 7`,
  `${9010 + at} ${hsm} 1.1 WRAP_KEY 8`,
  `${9020 + at} ${hsm} 1.1 DESTROY_OBJECT ${20 + at}`,
]);
const earlyTime = new Date(scriptStartUsecs / 1000 + 100_000).toISOString();

async function readNotes(args: readonly string[], lines = script): Promise<string> {
  const files = Object.fromEntries(
    Array.from(scriptedTexts(lines), ([name, text]) => [`${name}.log`, text]),
  );
  return (await runCommand([...args, ...Object.keys(files)], files)).stderr;
}

async function countUnknown(args: readonly string[], lines = script): Promise<number> {
  return Number(/(\d+) events? could match/.exec(await readNotes(args, lines))?.[1] ?? 0);
}

describe('the note on unknown senders in several files', () => {
  for (const [where, count] of [
    ['user:payments_app', 6],
    ['resize', 6],
    ['by:payments_app payments', 6],
    ['payments_app -resize', 0],
    ['removed -resize', 0],
    ['by:payments_app deleted', 2],
    ['resize delet', 2],
    ['by:payments_app password', 0],
    ['by:payments_app denied', 0],
    ['deleted', 0],
    ['deleted -resize', 0],
    ['password -resize', 0],
    ['refused -resize', 0],
    ['deletes -resize', 0],
    ['admin -resize', 0],
  ] as const) {
    it(`counts ${count} events for ${where}`, async () => {
      for (const command of ['decode', 'summary', 'audit'])
        assert.equal(await countUnknown([command, '--where', where]), count, command);
    });
  }

  it('takes a describing word for a sender if a name in a later file contains it', async () => {
    const lines = [...script, '9100 b 3.1 LOGIN backup_svc'];
    for (const command of ['decode', 'audit'])
      assert.equal(await countUnknown([command, '--where', 'backup -resize'], lines), 6, command);
  });

  it('is given in the history of a user, but not of a key', async () => {
    assert.equal(await countUnknown(['life', '--user', 'payments_app']), 6);
    assert.equal(await countUnknown(['life', '--key', '7']), 0);
  });

  it('counts only the events of the period', async () => {
    const until = ['--until', earlyTime];
    assert.equal(await countUnknown(['life', '--user', 'payments_app', ...until]), 0);
    assert.equal(await countUnknown(['audit', '--where', 'by:payments_app', ...until]), 0);
  });
});

describe('a search in files that are merged', () => {
  it('counts each match at another time once', async () => {
    const notes = await readNotes(['decode', '--where', 'key:7', '--until', earlyTime]);
    assert.match(notes, /At other times 2 do/);
  });
});
