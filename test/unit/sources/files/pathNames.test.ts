import assert from 'node:assert/strict';
import { namesInPath } from '../../../../src/sources/files/pathNames';

describe('the names in a path', () => {
  const hsm = 'hsm-aaaaaaaaaaa';
  const cluster = 'cluster-bbbbbbbbbbb';

  it('are of the file, or of the folder that an export numbers its files in', () => {
    assert.deepEqual(namesInPath(`/logs/${hsm}.log`), { stream: hsm, cluster: undefined });
    assert.deepEqual(namesInPath(`/logs/${cluster}/${hsm}/000000.gz`), { stream: hsm, cluster });
    assert.deepEqual(namesInPath(`/logs/${hsm}/notes.txt`), {
      stream: undefined,
      cluster: undefined,
    });
  });

  it('have no HSM where a word is shorter or longer than an id, or several are named', () => {
    const names = [
      'hsm-production-1',
      'hsm-a',
      `${hsm}aaaaaaa`,
      `x${hsm}`,
      `${hsm}+hsm-ccccccccccc`,
    ];
    for (const name of names) assert.equal(namesInPath(`/${name}.log`).stream, undefined, name);
  });

  it('are not of a folder that only sounds like one', () => {
    for (const folder of ['cluster-production', 'kubernetes-cluster-staging1']) {
      assert.equal(namesInPath(`/${folder}/${hsm}.log`).cluster, undefined);
    }
  });

  it('have the cluster nearest to the file', () => {
    assert.equal(namesInPath(`/cluster-ccccccccccc/${cluster}/one.log`).cluster, cluster);
  });
});
