import assert from 'node:assert/strict';
import { namesInPath } from '../../../../src/sources/files/pathNames';

describe('the names in a path', () => {
  const hsm = 'hsm-aaaaaaaaaaa';
  const cluster = 'cluster-bbbbbbbbbbb';

  it('come from the file name, or from the folder of an export’s numbered files', () => {
    assert.deepEqual(namesInPath(`/logs/${hsm}.log`), { stream: hsm, cluster: undefined });
    assert.deepEqual(namesInPath(`/logs/${cluster}/${hsm}/000000.gz`), { stream: hsm, cluster });
    assert.deepEqual(namesInPath(`/logs/${hsm}/notes.txt`), {
      stream: undefined,
      cluster: undefined,
    });
  });

  it('come from a percent-encoded name', () => {
    assert.equal(namesInPath(`/logs/%2Faws%2Fcloudhsm%2F${cluster}%2F${hsm}.log`).stream, hsm);
  });

  it('include no HSM if the id has the wrong length, or several are named', () => {
    const names = [
      'hsm-production-1',
      'hsm-a',
      `${hsm}aaaaaaa`,
      `x${hsm}`,
      `${hsm}+hsm-ccccccccccc`,
    ];
    for (const name of names) assert.equal(namesInPath(`/${name}.log`).stream, undefined, name);
  });

  it('include no cluster for a folder that only resembles a cluster id', () => {
    for (const folder of ['cluster-production', 'kubernetes-cluster-staging1']) {
      assert.equal(namesInPath(`/${folder}/${hsm}.log`).cluster, undefined);
    }
  });

  it('have the cluster nearest to the file', () => {
    assert.equal(namesInPath(`/cluster-ccccccccccc/${cluster}/one.log`).cluster, cluster);
  });
});
