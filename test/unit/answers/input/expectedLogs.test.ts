import assert from 'node:assert/strict';
import { ExpectedLogs } from '../../../../src/answers/input/expectedLogs';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { runCommand } from '../../cli/fakeIo';
import { daily, asUser } from '../../cluster/findings/scenarios/scenario';

describe('a file without events among daily logs', () => {
  const cluster = smallCluster(1, false);
  daily(cluster, 8, () => asUser(cluster, 'payments_app'));
  const hsm = cluster.hsms[0]!.name;
  const logs: Record<string, string> = {};
  for (const { hsm, usecs, text } of cluster.hsms.flatMap(({ events }) => events)) {
    const file = `logs/prod-${hsm}-${2 * new Date(Number(usecs / 1000n)).getUTCDate()}.dat`;
    logs[file] = `${logs[file] ?? ''}${text}\n\n`;
  }
  const notesOn = async (name: string, text: string): Promise<string> =>
    (await runCommand(['summary', 'logs'], { ...logs, [`logs/${name}`]: text })).stderr;

  for (const [what, name, text] of [
    ['follows the last log', `prod-${hsm}-99.dat`, 'Killed'],
    ['is titled like a report', `prod-${hsm}-99.dat`, '# CloudHSM logs for the audit report\n'],
    ['leaves a gap', `prod-${hsm}-10.dat`, ''],
    ['is an iCloud placeholder', `.prod-${hsm}-99.dat.icloud`, 'bplist00'],
    ['has only zeroes', 'cloudhsm-2026-04-01.log', '\0'.repeat(4096)],
    ['is a proxy’s sign-in page', 'export.json', '<!DOCTYPE html>\n<title>Sign in</title>'],
    ['is an error of the AWS CLI', 'latest', '\nUnable to locate credentials.'],
    ['is the only file of its HSM', 'hsm-zzzzzzzzzzz.pdf', '%PDF-1.4'],
  ] as const)
    it(`is a failed download if it ${what}`, async () =>
      assert.match(await notesOn(name, text), /failed download/));

  for (const [what, name, text] of [
    ['lies between logs whose sequence numbers are continuous', `prod-${hsm}-11.dat`, ''],
    ['is for a day in which no sequence number is missing', 'cloudhsm-2026-03-05.log', ''],
    ['is a sidecar', `${hsm}.log:Zone.Identifier`, '[ZoneTransfer]'],
    ['is the still empty output file of this command', 'audit-2026-04-01.json', ''],
    ['is Vim’s write-test file', '4913', ''],
    ['is a diary', '2026-04-01.txt', 'Two login errors, both expected.'],
  ] as const)
    it(`is skipped if it ${what}`, async () =>
      assert.match(await notesOn(name, text), /^.*: skipped: .*\n$/));

  it('is classified without parsing the names of all logs again', () => {
    let nameReads = 0;
    const expectedLogs = new ExpectedLogs(
      Array.from({ length: 100 }, (_, at) => ({
        get file() {
          nameReads++;
          return `${2 * at}.log`;
        },
        spans: [{ hsm, boot: hsm, first: at, last: at, from: at, to: at, hasGap: false }],
      })),
    );
    nameReads = 0;
    const missingFiles = ['9.log', '199.log'].filter((file) =>
      expectedLogs.isMissingLog(file, file, 'failure'),
    );
    assert.deepEqual([missingFiles, nameReads], [['199.log'], 0]);
  });
});
