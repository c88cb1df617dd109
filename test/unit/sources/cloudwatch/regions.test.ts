import assert from 'node:assert/strict';
import { regionsToSearch } from '../../../../src/sources/cloudwatch/regions';

const from = (region: string) => regionsToSearch({ name: 'prod', region });

describe('the regions to search', () => {
  it('stay in the partition of the connection', () => {
    assert.deepEqual(from('us-gov-west-1'), ['us-gov-west-1', 'us-gov-east-1']);
    assert.deepEqual(from('cn-north-1'), ['cn-north-1', 'cn-northwest-1']);
    assert.equal(from('eu-west-1').length, 34);
    assert.doesNotMatch(from('eu-west-1').join(), /gov|cn-|eusc/);
  });

  it('include the connection’s own if it is newer than the list', () => {
    assert.deepEqual(from('cn-south-9'), ['cn-south-9', 'cn-north-1', 'cn-northwest-1']);
  });

  it('are none if no other region of the partition is known', () => {
    assert.deepEqual(['eusc-de-east-1', 'us-iso-east-1', 'eu-isoe-west-1'].flatMap(from), []);
  });

  it('are none for a connection with its own endpoint', () => {
    const endpoint = 'http://127.0.0.1:4566';
    assert.deepEqual(regionsToSearch({ name: 'prod', region: 'eu-west-1', endpoint }), []);
  });
});
