import assert from 'node:assert/strict';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { explorerWithListings } from '../../../fixtures/shownInventory';
import { runCommand } from '../fakeIo';

const script = [
  ...['0 a 1.3 LOGIN app', '0.1 b 1.3 LOGIN app', '60 a 1.3 WRAP_KEY 7'],
  ...['70 a 2.3 LOGIN bob', '70.1 b 2.3 LOGIN bob', '90 c 1.3 LOGIN eve'],
];
const [one = '', other = '', third = ''] = scriptedTexts(script).values();
const mixed = (one + other)
  .split(/(?=Time)/)
  .sort()
  .join('');

for (const [title, files] of Object.entries<Record<string, string>>({
  alone: { 'all.log': mixed },
  'beside another log': { 'all.log': mixed, 'hsm-ccccccccccc.log': third },
})) {
  describe(`a guessed HSM of a file ${title} @slow`, () => {
    const run = (args: readonly string[], more = {}) =>
      runCommand([...args, ...Object.keys(files)], { ...files, ...more });
    const searches = {
      'hsm:hsm-0xa': 3,
      'hsm:"all.log 0xa"': 3,
      'hsm:all*0xa': 3,
      'hsm:"all.log 0xb"': 2,
      'hsm:"other.log 0xa"': 0,
    };

    for (const [search, events] of Object.entries(searches)) {
      it(`has ${events} events for ${search} in every view`, async () => {
        const stdoutOf = async (...args: string[]) =>
          (await run([...args, '--where', search])).stdout;
        const model = explorerWithListings(
          Object.entries(files).map(([fileName, text]) => ({
            name: undefined,
            fileName,
            log: AuditLog.of(text),
          })),
        );
        atOnce(model.search(search));
        const counts = [
          (await stdoutOf('decode', '--format=ndjson')).split('\n').length - 1,
          /"events":(\d+)/.exec(await stdoutOf('summary', '--format=json'))?.[1],
          /"events":(\d+)/.exec(await stdoutOf('count', '--by=hsm', '--format=json'))?.[1] ?? 0,
          model.overview.coverage.shown,
        ];
        assert.deepEqual(counts.map(Number), [events, events, events, events]);
        assert.equal((await stdoutOf('audit')).includes('exported key 7'), events === 3);
      });
    }

    it('matches a baseline from version 0.3.0 to the log', async () => {
      const baseline = (await run(['audit', '--format=sarif'])).stdout
        .replace(/"hsms": ?\[[^\]]*\]/, '"hsms":["all.log 0xa"]')
        .replace(/LineHash": ?"/g, '$&expired');
      const { stdout } = await run(['audit', '--baseline=baseline'], { baseline });
      assert.match(stdout, /^From /);
      assert.doesNotMatch(stdout, /Nothing shows that the baseline/);
    });

    it('is still matched by its name from version 0.3.0 in a rules file', async () => {
      for (const hsm of ['all.log 0xa', 'all.log *', 'all.log', 'other.log 0xa']) {
        const rule = {
          id: 'own',
          level: 'critical',
          title: 'Own',
          table: 'actions',
          where: { hsm },
        };
        const { stdout } = await run(['audit', '--rules=rules'], {
          rules: JSON.stringify({ rules: [rule] }),
        });
        assert.equal(/^critical/m.test(stdout), hsm.startsWith('all'), hsm);
      }
    });
  });
}
