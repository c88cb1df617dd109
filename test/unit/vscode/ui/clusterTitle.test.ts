import assert from 'node:assert/strict';
import { clusterTitle, shortNameTag } from '../../../../src/vscode/ui/clusterTitle';

describe('shortNameTag', () => {
  it('keeps a name that fits', () => {
    assert.equal(shortNameTag('payments-preproduction-1'), 'payments-preproduction-1');
  });

  it('cuts a long name in the middle, so that its end still tells clusters apart', () => {
    assert.equal(shortNameTag('payments-card-issuing-eu-production'), 'payments-ca…u-production');
    assert.equal(shortNameTag('payments-card-issuing-eu-staging', 16), 'payment…-staging');
  });

  it('escapes what could hide text or become an icon', () => {
    assert.equal(shortNameTag('a\u202eb\n$(check)'), 'a\\u202eb\\n$\u200b(check)');
  });

  it('counts escapes, and cuts neither them nor a surrogate pair', () => {
    assert.equal(shortNameTag('\u202e'.repeat(20)), '\\u202e…\\u202e\\u202e');
    assert.equal(shortNameTag('🔑'.repeat(20), 8), '🔑…🔑🔑');
  });
});

describe('clusterTitle', () => {
  it('puts the name before the id', () => {
    assert.equal(clusterTitle('cluster-a', 'production'), 'production (cluster-a)');
  });

  it('gives only the id of a cluster without a name', () => {
    assert.equal(clusterTitle('cluster-a', undefined), 'cluster-a');
  });

  it('keeps the whole id after the longest tag', () => {
    const title = clusterTitle('cluster-a 111122223333', 'x'.repeat(256));
    assert.match(title, /^x{11}…x{12} \(cluster-a 111122223333\)$/);
  });
});
