import assert from 'node:assert/strict';
import {
  environmentProxy,
  hasProxy,
  proxyChoice,
} from '../../../../../src/sources/cloudwatch/calls/proxyChoice';

const proxy = 'http://proxy.test:3128';

function proxyFor(environment: Readonly<Record<string, string>>, url: string): string | undefined {
  return proxyChoice(() => environmentProxy(environment))(new URL(url));
}

describe('the proxy of the environment', () => {
  for (const [what, environment, url, expected] of [
    ['is not used if no variable is set', {}, 'https://a.test', undefined],
    ['comes from HTTPS_PROXY for an https URL', { HTTPS_PROXY: proxy }, 'https://a.test', proxy],
    [
      'does not come from HTTPS_PROXY for an http URL',
      { HTTPS_PROXY: proxy },
      'http://a.test',
      undefined,
    ],
    ['comes from HTTP_PROXY for an http URL', { HTTP_PROXY: proxy }, 'http://a.test', proxy],
    [
      'comes from https_proxy in preference to HTTPS_PROXY',
      { https_proxy: proxy, HTTPS_PROXY: 'http://no.test' },
      'https://a.test',
      proxy,
    ],
    ['is not used if the variable is empty', { HTTPS_PROXY: '' }, 'https://a.test', undefined],
    ['is never used for 127.0.0.1', { HTTP_PROXY: proxy }, 'http://127.0.0.1:4566', undefined],
    ['is never used for localhost', { HTTP_PROXY: proxy }, 'http://localhost:4566', undefined],
    ['is never used for ::1', { HTTP_PROXY: proxy }, 'http://[::1]:4566', undefined],
  ] as const) {
    it(what, () => assert.equal(proxyFor(environment, url), expected));
  }

  for (const [entry, url, isExcepted] of [
    ['a.test', 'https://a.test', true],
    ['a.test', 'https://b.a.test', true],
    ['.a.test', 'https://b.a.test', true],
    ['*.a.test', 'https://b.a.test', true],
    ['a.test', 'https://ba.test', false],
    ['A.TEST', 'https://a.test', true],
    ['other.test, a.test', 'https://a.test', true],
    ['other.test a.test', 'https://a.test', true],
    ['a.test:443', 'https://a.test', true],
    ['a.test:8443', 'https://a.test', false],
    ['a.test:8443', 'https://a.test:8443', true],
    ['*', 'https://a.test', true],
    ['10.0.0.1', 'https://10.0.0.1', true],
  ] as const) {
    it(`${isExcepted ? 'is not' : 'is'} used for ${url} if NO_PROXY is ${entry}`, () => {
      const found = proxyFor({ HTTPS_PROXY: proxy, NO_PROXY: entry }, url);
      assert.equal(found, isExcepted ? undefined : proxy);
    });
  }

  it('is detected if either HTTP or HTTPS has one', () => {
    assert.equal(hasProxy(environmentProxy({})), false);
    assert.equal(hasProxy(environmentProxy({ NO_PROXY: '*' })), false);
    assert.equal(hasProxy(environmentProxy({ HTTP_PROXY: proxy })), true);
    assert.equal(hasProxy(environmentProxy({ https_proxy: proxy })), true);
  });
});
