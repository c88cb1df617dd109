import assert from 'node:assert/strict';
import { explainAwsError } from '../../../../../src/sources/cloudwatch/errors/awsErrors';
import { formatErrorForLog } from '../../../../../src/sources/errorText';
import { HumanError } from '../../../../../src/sources/humanError';
import {
  plain,
  local,
  secret,
  service,
  network,
  defaultProfile,
  deniedMessage,
  type Case,
  readCall,
  testErrorMessages,
} from './awsErrorCases';

const cases: readonly Case[] = [
  {
    when: 'a permission is missing and the service names it',
    thrown: service('AccessDeniedException', deniedMessage),
    kind: 'accessDenied',
    message: /do not allow logs:DescribeLogGroups on the log groups of region eu-central-1\./,
    remedy: 'editConnection',
  },
  {
    when: 'a permission is missing and the service does not name it',
    thrown: service('AccessDeniedException', 'Denied.'),
    call: readCall,
    kind: 'accessDenied',
    message: /do not allow logs:GetLogEvents on \/aws\/cloudhsm\/cluster-a\./,
    remedy: 'editConnection',
  },
  ...[
    'The specified KMS key does not exist or is not allowed to be used.',
    'User: x is not authorized to perform: logs:GetLogEvents with arn:aws:kms:eu-central-1:1:key/a',
  ].map((text): Case => ({
    when: `a denial says “${text}”`,
    thrown: service('AccessDeniedException', text),
    call: readCall,
    kind: 'accessDenied',
    message: /^AWS denies the use of the KMS key that encrypts \S+cluster-a\. Ask for kms:Decrypt/,
    remedy: 'editConnection',
  })),
  {
    when: 'a permission is missing for a role that is named after KMS',
    thrown: service(
      'AccessDeniedException',
      'role/kms-key is not authorized to perform: logs:GetLogEvents',
    ),
    call: readCall,
    kind: 'accessDenied',
    message: /do not allow logs:GetLogEvents/,
    remedy: 'editConnection',
  },
  {
    when: 'a role may not be assumed',
    thrown: service(
      'AccessDenied',
      'User: x is not authorized to perform: sts:AssumeRole on resource: y',
      403,
    ),
    kind: 'accessDenied',
    message: /do not allow sts:AssumeRole/,
    remedy: 'editConnection',
  },
  {
    when: 'a policy of no stated kind denies the call',
    thrown: service(
      'AccessDeniedException',
      'not authorized to perform: logs:GetLogEvents on resource: y with an explicit deny',
    ),
    call: readCall,
    kind: 'accessDenied',
    message: /^A policy denies logs:GetLogEvents on/,
    remedy: 'editConnection',
  },
  {
    when: 'a region is misspelt',
    thrown: network('ENOTFOUND'),
    connection: { ...plain, region: 'eu-cental-1' },
    kind: 'noSuchRegion',
    message:
      /^There is no AWS region "eu-cental-1"\. Correct the region of connection "production"/,
    remedy: 'changeRegion',
  },
  {
    when: 'a region cannot be part of a host name',
    thrown: new Error('Region not accepted: region="x/y" is not a valid hostname component.'),
    connection: { ...plain, region: 'x/y' },
    kind: 'noSuchRegion',
    message: /^There is no AWS region "x\/y"/,
    remedy: 'changeRegion',
  },
  ...['ENOTFOUND', 'EAI_AGAIN', 'ENETUNREACH', 'EHOSTUNREACH'].map((code): Case => ({
    when: `the network fails with ${code}`,
    thrown: network(code),
    kind: 'noNetwork',
    message: /^CloudWatch Logs in eu-central-1 cannot be reached\. Check the network/,
    remedy: 'retry',
  })),
  {
    when: "the endpoint's host is unknown",
    thrown: network('ENOTFOUND'),
    connection: { ...plain, endpoint: 'https://logs.example.test' },
    kind: 'noSuchHost',
    message: /^The host of endpoint logs\.example\.test was not found/,
    remedy: 'editConnection',
  },
  {
    when: 'nothing listens at the endpoint',
    thrown: network('ECONNREFUSED', { address: '127.0.0.1', port: 4566 }),
    connection: local,
    kind: 'refused',
    message: /^Nothing answers at 127\.0\.0\.1:4566\. .*endpoint of connection "production"/,
    remedy: 'editConnection',
  },
  {
    when: 'a firewall refuses the connection to AWS',
    thrown: network('ECONNREFUSED', { address: '::1', port: 443 }),
    kind: 'refused',
    message: /^Cannot reach CloudWatch Logs in eu-central-1: \[::1\]:443 refuses/,
    remedy: 'retry',
  },
  ...['ETIMEDOUT', 'ECONNRESET', 'EPIPE'].map((code): Case => ({
    when: `the connection ends with ${code}`,
    thrown: network(code, { name: 'TimeoutError' }),
    kind: 'noAnswer',
    message: /did not answer in time/,
    remedy: 'retry',
  })),
  {
    when: 'connecting times out',
    thrown: Object.assign(new Error('the socket did not establish a connection within 4000 ms'), {
      name: 'TimeoutError',
    }),
    kind: 'noAnswer',
    message: /did not answer in time/,
    remedy: 'retry',
  },
  ...[
    'SELF_SIGNED_CERT_IN_CHAIN',
    'DEPTH_ZERO_SELF_SIGNED_CERT',
    'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
    'CERT_HAS_EXPIRED',
    'ERR_TLS_CERT_ALTNAME_INVALID',
  ].map((code): Case => ({
    when: `TLS fails with ${code}`,
    thrown: network(code),
    kind: 'untrustedCertificate',
    message: new RegExp(`is not trusted \\(${code}\\)\\. .*NODE_EXTRA_CA_CERTS`),
    remedy: 'showLog',
  })),
  {
    when: 'an https endpoint does not support TLS',
    thrown: network('EPROTO'),
    connection: { ...plain, endpoint: 'https://127.0.0.1:4566' },
    kind: 'noTls',
    message: /^127\.0\.0\.1:4566 does not speak TLS\. .*http:\/\//,
    remedy: 'editConnection',
  },
  ...[
    'ThrottlingException',
    'Throttling',
    'TooManyRequestsException',
    'LimitExceededException',
  ].map((name): Case => ({
    when: `the service answers ${name}`,
    thrown: service(name),
    kind: 'throttled',
    message: /too many in region eu-central-1\. Wait a minute/,
    remedy: 'retry',
  })),
  {
    when: 'a log group is gone',
    thrown: service('ResourceNotFoundException', 'The specified log group does not exist.'),
    call: readCall,
    kind: 'logGroupGone',
    message: /^Log group \/aws\/cloudhsm\/cluster-a does not exist in region eu-central-1/,
    remedy: 'retry',
  },
  {
    when: 'a log stream is gone',
    thrown: service('ResourceNotFoundException', 'The specified log stream does not exist.'),
    call: readCall,
    kind: 'logStreamGone',
    message: /^Log stream hsm-b does not exist in \/aws\/cloudhsm\/cluster-a/,
    remedy: 'retry',
  },
  {
    when: 'a page token has expired',
    thrown: service('InvalidParameterException', 'The specified nextToken is invalid.'),
    call: readCall,
    kind: 'pageTokenExpired',
    message: /24 hours.*Open the log again/,
    remedy: 'retry',
  },
  ...[service('ServiceUnavailableException', 'x', 503), service('InternalFailure', 'x', 500)].map(
    (thrown): Case => ({
      when: `the service fails with ${thrown.name}`,
      thrown,
      kind: 'serviceFailure',
      message: /^CloudWatch Logs in eu-central-1 reported an internal error/,
      remedy: 'retry',
    }),
  ),
  {
    when: 'a service returns HTTP 500 without details, and do not blame a proxy',
    thrown: service('Unknown', 'UnknownError', 500),
    call: { operation: 'DescribeAlarms' },
    kind: 'serviceFailure',
    message: /^CloudWatch in eu-central-1 reported an internal error\. .* to get alarms\./,
    remedy: 'retry',
  },
  ...[
    service('InternalFailure', 'x', 501),
    service('UnknownOperationException'),
    service('Unknown', 'UnknownError', 500),
  ].map((thrown): Case => ({
    when: `an endpoint does not support the operation (${thrown.name})`,
    thrown,
    connection: local,
    call: { operation: 'GetMetricData' },
    kind: 'unknownCall',
    message: /^127\.0\.0\.1:4566 does not support GetMetricData, which is needed for metrics\./,
    remedy: 'editConnection',
  })),
  ...[
    service('SyntaxError', 'Unexpected token < in JSON', 200),
    service('Unknown', 'UnknownError', 403),
  ].map((thrown): Case => ({
    when: `something other than AWS answers (${thrown.name})`,
    thrown,
    kind: 'notCloudWatch',
    message: /is not CloudWatch Logs \(HTTP status (200|403)\)/,
    remedy: 'editConnection',
  })),
  ...[
    service('SyntaxError', 'Unexpected token < in JSON', 502),
    service('Unknown', 'UnknownError', 503),
  ].map((thrown): Case => ({
    when: `a proxy cannot reach AWS (${thrown.name})`,
    thrown,
    kind: 'gatewayFailure',
    message:
      /^A proxy or gateway could not reach CloudWatch Logs in eu-central-1 \(HTTP status 50\d\)\. Try again .* check the proxy/,
    remedy: 'retry',
  })),
  {
    when: 'a proxy requires authentication',
    thrown: service('Unknown', 'UnknownError', 407),
    kind: 'proxyLogin',
    message:
      /asks for a user name and a password .* in the setting http\.proxy or in HTTPS_PROXY: http:/,
    remedy: 'retry',
  },
  {
    when: 'a parameter is not accepted',
    thrown: service('InvalidParameterException', `${secret} is bad`),
    kind: 'other',
    message: /failed \(InvalidParameterException\)\. The log has the details\.$/,
    remedy: 'showLog',
  },
  ...[new TypeError('x is not a function'), undefined, null, 'a string', 42, {}].map(
    (thrown): Case => ({
      when: `something else is thrown (${typeof thrown})`,
      thrown,
      kind: 'other',
      message: /failed \((TypeError|unknown error)\)\./,
      remedy: 'showLog',
    }),
  ),
  {
    when: 'a parameter is not accepted on the command line, which has no log',
    thrown: service('InvalidParameterException', `${secret} is bad`),
    connection: { ...plain, byOptions: true },
    kind: 'other',
    message:
      /failed \(InvalidParameterException\)\. Try the same call with the AWS CLI for details\.$/,
    remedy: 'showLog',
  },
  {
    when: 'the name of an error contains a command link',
    thrown: service('[Run](command:x)\n'),
    kind: 'other',
    message: /failed \(unknown error\)/,
    remedy: 'showLog',
  },
];

describe('AWS errors', () => {
  testErrorMessages(cases);

  it('leave an abort as it is', () => {
    const abort = new DOMException('This operation was aborted', 'AbortError');
    assert.equal(explainAwsError(abort, { operation: 'GetLogEvents', connection: plain }), abort);
  });

  it('leave a HumanError unchanged', () => {
    const human = new HumanError('Done.');
    assert.equal(explainAwsError(human, { operation: 'GetLogEvents', connection: plain }), human);
  });
});

describe('an error that quotes the request', () => {
  const header = `AWS4-HMAC-SHA256 Credential=it's${secret}/20270101/eu-west-1/logs/aws4_request`;
  for (const [name, text, said] of [
    [
      'IncompleteSignatureException',
      `'${secret}' not a valid key=value pair in Authorization header: '${header}'.`,
      /ID is malformed/,
    ],
    [
      'IncompleteSignature',
      `Credential must have exactly 5 slash-delimited elements, got '${secret}/a/b'`,
      /ID is malformed/,
    ],
    [
      'IncompleteSignatureException',
      `Authorization header requires 'Signature' parameter. Authorization=${header}`,
      /ID is malformed/,
    ],
    [
      'IncompleteSignatureException',
      `Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' header. Authorization=${header}`,
      /failed \(IncompleteSignatureException\)/,
    ],
    [
      'IncompleteSignatureException',
      `Date must be in ISO-8601 'basic format'. Got '${secret}'.`,
      /failed \(IncompleteSignatureException\)/,
    ],
    [
      'IncompleteSignature',
      'The request signature does not conform to AWS standards.',
      /failed \(IncompleteSignature\)/,
    ],
    [
      'InvalidSignatureException',
      `The Canonical String should have been\n'POST\nx-amz-security-token:${secret}\n'`,
      /signature/,
    ],
    ['BadRequest', `Invalid Authorization header: "${header}"`, /BadRequest/],
  ] as const) {
    it(`keeps it from the message and the log: ${text.slice(0, 30)}`, () => {
      const thrown = service(name, text);
      const explain = () =>
        explainAwsError(thrown, { ...readCall, connection: plain }) as HumanError;
      const human = explain();
      assert.match(human.message, said);
      assert.equal(explain().message, human.message, 'for a second call with the same error');
      const logged = formatErrorForLog(human);
      assert.ok(logged.includes(`Caused by: ${name}`) && !logged.includes(secret), logged);
    });
  }
});

describe('a signature that is refused', () => {
  afterEach(() => Reflect.deleteProperty(process.env, 'AWS_SECRET_ACCESS_KEY'));

  it('is put down to a line break in the secret of the environment, if that is in use', () => {
    process.env.AWS_SECRET_ACCESS_KEY = `${secret}\r`;
    const explain = (signIn: 'environment' | 'keys'): string => {
      const call = { ...readCall, connection: plain };
      const thrown = service('InvalidSignatureException');
      return (explainAwsError(thrown, call, defaultProfile(signIn)) as HumanError).message;
    };
    assert.match(explain('environment'), /line break .* in AWS_SECRET_ACCESS_KEY/);
    assert.match(explain('keys'), /does not accept the signature/);
  });
});
