import assert from 'node:assert/strict';
import { unprintable } from '../../../../src/log/text/printable';
import {
  type ClusterLink,
  connectionsFor,
  type ExplorerLink,
  readLink,
  writeLink,
} from '../../../../src/vscode/explorer/explorerLink';
import { hostileTexts } from '../../../fixtures/hostileTexts';

const base = 'vscode://publisher.name';
const link: ClusterLink = {
  connection: 'prod',
  region: 'eu-west-1',
  logGroup: '/aws/cloudhsm/cluster-abcdefghij2',
  search: 'user:admin is:failed',
  event: '1776451196070908 421 201457668',
};

/** Reads a link as VS Code hands it over: decoded. */
function parseUrl(text: string): ExplorerLink {
  const { pathname, search } = new URL(text);
  return readLink({ path: pathname, query: decodeURIComponent(search.slice(1)) });
}

describe('a link to an event', () => {
  it('has a readable URL that shows where it leads', () => {
    assert.equal(
      writeLink(base, link),
      `${base}/explore?connection=prod&region=eu-west-1&logGroup=/aws/cloudhsm/cluster-abcdefghij2&search=user:admin+is:failed&event=1776451196070908+421+201457668`,
    );
  });

  it('carries any printable search unchanged, and refuses the others', () => {
    for (const search of [
      'a&event=1#b',
      '100% ~41 + "ü"',
      ...hostileTexts.map(({ text }) => text),
    ]) {
      const write = (): string => writeLink(base, { ...link, search });
      if (search.search(unprintable) >= 0 || search.length > 4000)
        assert.throws(write, /cannot be put in a link/);
      else {
        assert.match(write(), /^[\w:/.?&=+~-]+$/);
        assert.deepEqual(parseUrl(write()), { ...link, search });
      }
    }
  });

  it('names files only by the title of their tab', () => {
    const toFiles = { files: 'hsm-a + hsm-b', search: 'incident:20260221-221712-f282', event: '' };
    const url = writeLink(base, toFiles);
    assert.deepEqual(parseUrl(`${url}&path=/logs&connection=prod`), toFiles);
    for (const title of ['', '~E2~80~AE', 'a'.repeat(513)])
      assert.throws(() => parseUrl(url.replace(/(?<=files=)[^&]*/, title)), /damaged/);
  });

  it('ignores unknown parameters such as an endpoint or a profile', () => {
    const more = '&live=on&endpoint=http://127.0.0.1:1&profile=admin&readAction=more';
    assert.deepEqual(parseUrl(writeLink(base, link) + more), link);
  });

  it('is refused if it is malformed', () => {
    const good = writeLink(base, link);
    const bad = [
      `${base}/explore`,
      good.replace('/explore', '/addConnection'),
      good.replace('prod', 'pr~0Aod'),
      good.replace('prod', '~E0~A4'),
      good.replace('eu-west-1', '[x](command:y)'),
      good.replace('cluster-', 'cluster+'),
      good.replace('admin', '~E2~80~AE'),
      good.replace('admin', 'a'.repeat(4001)),
      `${good}~3Cb~3E`,
    ];
    for (const text of bad) assert.throws(() => parseUrl(text), /incomplete or damaged/, text);
  });

  it('opens only through a connection that already lists its cluster', () => {
    const [prod, mine] = ['prod', 'mine'].map((name) => ({ name, region: link.region }));
    assert.ok(prod && mine);
    assert.deepEqual(connectionsFor(link, [mine, prod]), ['prod']);
    assert.deepEqual(connectionsFor(link, [mine, { ...prod, region: 'us-east-1' }]), ['mine']);
    assert.deepEqual(connectionsFor(link, []), []);
    assert.deepEqual(connectionsFor({ ...link, logGroup: '/aws/lambda/pay' }, [prod]), []);
    const linked = {
      ...link,
      logGroup: `arn:aws:logs:eu-west-1:111122223333:log-group:${link.logGroup}`,
    };
    assert.deepEqual(parseUrl(writeLink(base, linked)), linked);
    assert.deepEqual(connectionsFor(linked, [prod, { ...mine, linkedAccounts: true }]), ['mine']);
  });
});
