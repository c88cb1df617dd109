import assert from 'node:assert/strict';
import { formatErrorForLog } from '../../../src/sources/errorText';
import { HumanError } from '../../../src/sources/humanError';

describe('an error in the log', () => {
  it('has every cause with its code, HTTP status, request id and stack', () => {
    const refused = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
    const service = Object.assign(new Error('not allowed', { cause: refused }), {
      name: 'AccessDeniedException',
      $metadata: { httpStatusCode: 400, requestId: 'abc-123' },
    });
    const text = formatErrorForLog(new HumanError('Ask for it.', 'retry', { cause: service }));
    const [human = '', aws = '', node = ''] = text.split('\nCaused by: ');
    assert.match(human, /^HumanError: Ask for it\.\n\s+at /);
    assert.match(aws, /^AccessDeniedException: not allowed\n\s+at /);
    assert.match(aws, /\n\s+HTTP status: 400\n\s+request id: abc-123$/);
    assert.match(node, /^Error: connect ECONNREFUSED\n\s+at [^]*\n\s+code: ECONNREFUSED$/);
  });

  it('is the thrown value if that is not an Error', () => {
    assert.equal(formatErrorForLog('gone'), 'gone');
    assert.equal(formatErrorForLog(null), 'null');
  });

  it('has a bounded length even if an error is its own cause', () => {
    const error = new Error('round');
    error.cause = error;
    assert.ok(formatErrorForLog(error).length < 20_000);
  });
});
