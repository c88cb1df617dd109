import assert from 'node:assert/strict';
import * as path from 'node:path';
import { checkAddresses, parseClientConfiguration } from '../../../../src/log/client/configuration';
import { isUnwritable } from '../../../../src/sources/clusterHealth/clientSetup';

const listedClusters = [
  { id: 'cluster-a', hsms: [{ id: 'hsm-a', address: '10.0.1.1', addressV6: 'fd00::1' }] },
  { id: 'cluster-b', hsms: [{ id: 'hsm-b', address: '10.0.2.2', addressV6: undefined }] },
];

function warnedValues(id: string | undefined, ...addresses: string[]): readonly string[] {
  const servers = [
    ...addresses.map((hostname) => ({ hostname })),
    { hostname: '10.9.9.9', enable: false },
  ];
  const text = JSON.stringify({ clusters: [{ cluster: { cluster_id: id, servers } }] });
  return parseClientConfiguration(text)
    .clusters.flatMap((cluster) => checkAddresses(cluster, listedClusters))
    .map(({ setting: { offset, length } }) => text.slice(offset + 1, offset + length - 1));
}

describe('the checks of a client configuration', () => {
  it('warn of enabled addresses that no HSM of the cluster has', () => {
    assert.deepEqual(
      warnedValues('cluster-a', '10.0.1.1', 'FD00:0::1', 'hsm.example', '10.0.2.2'),
      ['10.0.2.2'],
    );
    assert.deepEqual(warnedValues(undefined, '10.0.2.2', '10.0.3.3'), ['10.0.3.3']);
  });

  it('warn of an unlisted cluster, but not of its addresses', () => {
    assert.deepEqual(warnedValues('cluster-c', '10.0.3.3'), ['cluster-c']);
  });

  it('find no log file in broken JSON or with logging to the terminal', () => {
    for (const text of [
      '',
      '{"clusters":[3,{',
      '{"logging":{"log_type":"term","log_file":"/a"}}',
    ]) {
      assert.equal(parseClientConfiguration(text).logFile, undefined);
    }
  });

  it('distinguish a log file that cannot be written from one on another machine', async () => {
    const installed = '/opt/cloudhsm/etc/cloudhsm-jce.cfg';
    const missing = path.join(__dirname, 'missing', 'jce.log');
    assert.equal(await isUnwritable(path.join(__dirname, 'jce.log'), installed), false);
    assert.equal(await isUnwritable(path.join(__filename, 'jce.log'), installed), true);
    assert.equal(await isUnwritable(missing, installed), true);
    assert.equal(await isUnwritable(missing, '/home/me/cloudhsm-jce.cfg'), false);
  });
});
