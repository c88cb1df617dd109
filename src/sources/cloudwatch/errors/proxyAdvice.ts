import * as l10n from '@vscode/l10n';
import { parseProxyAddress } from '../calls/proxyAddress';
import { findProxyVariable } from '../calls/proxyChoice';
import { serviceTitle } from '../calls/awsServices';
import { type AwsError, type AwsCall, isProxyReply } from './awsErrorKind';
import type { ErrorAdvice } from './credentialsAdvice';
import { endpointRemedy, endpointSettingName, serviceName } from './serviceAdvice';

const addressForm = 'http://NAME:PASSWORD@HOST:PORT';

/** A proxy answered with HTTP status 407. */
export function explainProxyLogin(call: AwsCall): ErrorAdvice {
  const { byOptions, endpoint = '' } = call.connection;
  const service = serviceName(call);
  // VS Code may have a password from its own prompt, so its settings do not show whether one was sent.
  if (byOptions !== true) {
    return l10n.t(
      'The proxy for {0} asks for a user name and a password (HTTP status 407). Add or correct them in the setting {1} or in {2}: {3}',
      service,
      'http.proxy',
      'HTTPS_PROXY',
      addressForm,
    );
  }
  const scheme = /^http:/i.test(endpoint) ? 'http' : 'https';
  const variable = findProxyVariable(`${scheme}_proxy`);
  const { authorization } = parseProxyAddress(process.env[variable] ?? '');
  return l10n.t(
    authorization === undefined
      ? 'The proxy for {0} asks for a user name and a password (HTTP status 407). Add them to the address in {1}: {2}'
      : 'The proxy for {0} rejected the user name and password in {1} (HTTP status 407). Correct them, write each % in them as %25, and check that the proxy allows Basic authentication.',
    service,
    variable,
    addressForm,
  );
}

/** VS Code's agent does not say why it could not connect. */
export function explainUnreachableProxy(call: AwsCall): ErrorAdvice {
  return l10n.t(
    'VS Code cannot connect to the proxy for {0}. Check the network, and the address in the setting {1} or in {2}. In a user name or password, write % as %25, \\ as %5C and # as %23.',
    serviceName(call),
    'http.proxy',
    'HTTPS_PROXY',
  );
}

/** A proxy or gateway could not reach the service. */
export function explainGatewayFailure(call: AwsCall, { status }: AwsError): ErrorAdvice {
  return l10n.t(
    'A proxy or gateway could not reach {0} (HTTP status {1}). Try again in a minute. If it still fails, check the proxy and its access to that address.',
    serviceName(call),
    status ?? '',
  );
}

/** A proxy answered with HTTP status 429. */
export function explainProxyThrottling(call: AwsCall): ErrorAdvice {
  return l10n.t(
    'A proxy is throttling requests to {0} (HTTP status 429). Wait a minute, then try again.',
    serviceName(call),
  );
}

/** The answer came from a proxy, a network's sign-in page or another service. */
export function explainForeignAnswer(call: AwsCall, error: AwsError): ErrorAdvice {
  const sentence = isProxyReply(error)
    ? 'A proxy answered in place of {0} (HTTP status {2}). Check the proxy, the sign-in page of the network and {3}.'
    : 'The server answering for {0} is not {1} (HTTP status {2}). Check the proxy, the sign-in page of the network and {3}.';
  return {
    message: l10n.t(
      sentence,
      serviceName(call),
      serviceTitle(call.operation),
      error.status ?? '',
      endpointSettingName(call.connection),
    ),
    remedy: endpointRemedy(call.connection),
  };
}
