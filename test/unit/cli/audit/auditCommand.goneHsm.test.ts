import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { seedScript } from '../../../fixtures/cluster/seededScript';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runCommand } from '../fakeIo';

interface Incident {
  readonly id: string;
  readonly level: string;
  readonly headline: string;
  readonly group: string;
  readonly ongoing: boolean;
}

const logGroup = '/aws/cloudhsm/cluster-goneabcdefg';
const staying = 'hsm-aaaaaaaaaaa';
const ended = 'hsm-bbbbbbbbbbb';
const startMs = Date.now() - 8 * 3_600_000;
const logIn = (hsms: string, ...hours: readonly number[]): readonly string[] =>
  hours.flatMap((hour) =>
    Array.from(hsms, (hsm) => `${hour * 3600} ${hsm} ${hour + 1}.1 LOGIN bob`),
  );
const silence = [...logIn('ab', 0), ...logIn('a', 1, 2, 3, 4, 5)];

function findSilence(stdout: string): Incident | undefined {
  const { incidents } = JSON.parse(stdout) as { incidents: readonly Incident[] };
  return incidents.find(({ headline }) => headline.startsWith(ended));
}

describe('the audit of an HSM whose log stops without an end marker @slow', () => {
  let endpoint: Endpoint;
  const group = useGroupEndpoint(logGroup, (started) => (endpoint = started));

  const seed = (script: readonly string[]): void => seedScript(endpoint, logGroup, script, startMs);

  function list(...hsms: readonly string[]): void {
    const { clusters } = endpoint.surroundings;
    const Hsms = hsms.map((HsmId) => ({ HsmId, State: 'ACTIVE', AvailabilityZone: 'us-east-1a' }));
    clusters[0] = { ...clusters[0]!, Hsms };
  }

  const audit = async (...args: readonly string[]): Promise<Incident | undefined> =>
    findSilence((await group.run(['audit', '--format', 'json', ...args])).stdout);
  const countLists = (): number =>
    endpoint.requests.filter(({ operation }) => operation === 'DescribeClusters').length;

  it('says that it no longer exists if AWS does not list it, with the same id and level', async () => {
    seed(silence);
    list(staying, ended);
    const silent = (await audit())!;
    list(staying);
    const { id, level, headline, group: section, ongoing } = (await audit())!;
    assert.match(silent.headline, /has been silent/);
    assert.deepEqual([silent.group, silent.ongoing], ['now', true]);
    assert.deepEqual(
      [id, level, headline, section, ongoing],
      [
        silent.id,
        silent.level,
        `${ended} no longer exists, and its log may be cut off`,
        'attention',
        false,
      ],
    );
  });

  it('treats it as not listed if AWS lists it as DELETED', async () => {
    seed(silence);
    list(staying);
    const unlisted = await audit();
    const { clusters } = endpoint.surroundings;
    const deleted = { HsmId: ended, State: 'DELETED', AvailabilityZone: 'us-east-1a' };
    clusters[0] = { ...clusters[0]!, Hsms: [...clusters[0]!.Hsms, deleted] };
    assert.deepEqual(await audit(), unlisted);
  });

  it('does not report it again after a baseline in which it was silent', async () => {
    seed(silence);
    list(staying, ended);
    const { stdout: last } = await group.run(['audit', '--format', 'sarif']);
    list(staying);
    const gate = ['audit', '--fail-on', 'high'];
    assert.equal((await group.run(gate)).code, 1);
    assert.equal((await group.run([...gate, '--baseline', 'last'], { last })).code, 0);
  });

  it('calls it silent if AWS does not return the cluster', async () => {
    seed(silence);
    endpoint.surroundings.clusters.length = 0;
    assert.match((await audit())!.headline, /has been silent/);
  });

  it('calls it silent, without a complaint, if AWS refuses the list', async () => {
    seed(silence);
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    const { code, stdout, stderr } = await group.run(['audit', '--format=json', '--no-cloudtrail']);
    assert.deepEqual([code, stderr, findSilence(stdout)?.ongoing], [0, '', true]);
  });

  it('calls it silent in a period after which it logged again', async () => {
    seed([...silence, ...logIn('ab', 7)]);
    list(staying);
    const until = new Date(startMs + 6 * 3_600_000).toISOString();
    assert.match((await audit('--until', until))!.headline, /has been silent/);
  });

  it('asks for the list only while the silence lasts, and once', async () => {
    seed(silence);
    await audit('--no-cloudtrail');
    assert.equal(countLists(), 1);
    seed([...silence, ...logIn('ab', 7)]);
    assert.match((await audit('--no-cloudtrail'))!.headline, /was silent/);
    assert.equal(countLists(), 1);
  });

  it('names a deletion as an innocent cause in files', async () => {
    const files = Object.fromEntries(
      Array.from(scriptedTexts(silence), ([hsm, text]) => [`${hsm}.log`, text]),
    );
    const { stdout } = await runCommand(['audit', ...Object.keys(files)], files);
    assert.match(stdout, /has been silent[^]*An HSM that was deleted\./);
  });
});
