import assert from 'node:assert/strict';
import { parseProxyAddress } from '../../../../../src/sources/cloudwatch/calls/proxyAddress';

const url = 'http://proxy.test:3128';

describe('a proxy’s address', () => {
  for (const address of [url, ` ${url}\n`, 'proxy.test:3128', 'http://@proxy.test:3128']) {
    it(`has no password in ${JSON.stringify(address)}`, () => {
      assert.deepEqual(parseProxyAddress(address), { url, authorization: undefined });
    });
  }

  for (const [written, sent] of [
    ['http://joe:secret', 'joe:secret'],
    ['joe:secret', 'joe:secret'],
    ['http://joe', 'joe:'],
    ['http://joe:50%off%', 'joe:50%off%'],
    ['http://joe:50%25%2541', 'joe:50%%41'],
    ['http://joe:Zürich%c3%A4%', 'joe:Zürichä%'],
    ['http://CORP\\joe:a:b', 'CORP\\joe:a:b'],
    ['http://joe@corp.test:12#a/b?c d@', 'joe@corp.test:12#a/b?c d@'],
    ['joe:a://b', 'joe:a://b'],
  ] as const) {
    it(`sends ${sent} for ${written}@`, () => {
      const authorization = `Basic ${Buffer.from(sent).toString('base64')}`;
      assert.deepEqual(parseProxyAddress(`${written}@proxy.test:3128`), { url, authorization });
    });
  }

  it('sends an escape that is not UTF-8 as its byte', () => {
    const bytes = Buffer.from('joe:ä', 'latin1').toString('base64');
    assert.equal(parseProxyAddress('joe:%E4@proxy.test').authorization, `Basic ${bytes}`);
  });

  it('keeps its scheme', () => {
    assert.equal(parseProxyAddress('https://joe:a@[::1]:8443/').url, 'https://[::1]:8443/');
  });
});
