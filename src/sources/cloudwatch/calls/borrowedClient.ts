import type * as Protocols from '@aws-sdk/core/protocols';
import type {
  $ClientProtocol,
  HttpRequest,
  HttpResponse,
  StaticOperationSchema,
} from '@smithy/types';
import type { getEndpointPlugin as getEndpointPluginOf } from '@smithy/core/endpoints';
import type { AwsServicePrefix } from './awsServices';
import {
  type Operation,
  send,
  type ClientOptions,
  clientSettings,
  rejectEmptyResponses,
} from './clientSettings';
import type { ServiceConnection } from './serviceConnection';

/** A service that we call without its own SDK client. Values come from its service model. */
export interface BorrowedService {
  readonly prefix: AwsServicePrefix;
  /** For SigV4, whose signing name is the prefix. */
  readonly signingRegion: (region: string) => string;
  /**
   * Returns the default endpoint.
   * @param trail CloudTrail's endpoint in the region
   */
  readonly address: (trail: URL, isFips: boolean, region: string) => URL;
  readonly protocol: (protocols: typeof Protocols) => $ClientProtocol<HttpRequest, HttpResponse>;
}

type EndpointConfig = Parameters<typeof getEndpointPluginOf>[0];

/** The static side of a command class that lists its endpoint parameters. */
interface EndpointInstructions {
  getEndpointParameterInstructions(): Parameters<typeof getEndpointPluginOf>[1];
}

/**
 * Calls another service through CloudTrail's SDK client. Credentials, retries and signing are the
 * same for all services; only the protocol, endpoint and names differ. The newest CloudHSM client
 * in the registry dates from 2023 and would add 112 packages of an older SDK.
 */
export async function borrowedOperation<Request extends object, Answer extends object>(
  connection: ServiceConnection,
  options: ClientOptions | undefined,
  { prefix, signingRegion, address, protocol }: BorrowedService,
  operation: StaticOperationSchema,
): Promise<Operation<Request, Answer>> {
  const [{ CloudTrailClient }, protocols, { Command }, { getEndpointPlugin }] = await Promise.all([
    import(/* webpackChunkName: "aws-trail" */ '@aws-sdk/client-cloudtrail'),
    import(/* webpackChunkName: "aws-trail" */ '@aws-sdk/core/protocols'),
    import(/* webpackChunkName: "aws-trail" */ '@smithy/core/client'),
    import(/* webpackChunkName: "aws-trail" */ '@smithy/core/endpoints'),
  ]);
  const { region } = connection;
  const client = new CloudTrailClient({
    ...(await clientSettings(connection, options)),
    protocol: protocol(protocols),
    httpAuthSchemeProvider: () => [
      {
        schemeId: 'aws.auth#sigv4',
        signingProperties: { signingName: prefix, signingRegion: signingRegion(region) },
        propertiesExtractor: (config, context) => ({ signingProperties: { config, context } }),
      },
    ],
  });
  rejectEmptyResponses(client.middlewareStack);
  const { endpointProvider } = client.config;
  client.config.endpointProvider = (parameters, context) => {
    const resolved = endpointProvider(parameters, context);
    if (parameters.Endpoint !== undefined) return resolved;
    const isFips = parameters.UseFIPS === true;
    return { ...resolved, url: address(new URL(resolved.url), isFips, region) };
  };
  const [, , name] = operation;
  const Made = Command.classBuilder<Request, Answer, typeof client.config>()
    .ep({
      UseFIPS: { type: 'builtInParams', name: 'useFipsEndpoint' },
      Endpoint: { type: 'builtInParams', name: 'endpoint' },
      Region: { type: 'builtInParams', name: 'region' },
      UseDualStack: { type: 'builtInParams', name: 'useDualstackEndpoint' },
    })
    .m((made: EndpointInstructions, _stack, config: EndpointConfig) => [
      getEndpointPlugin(config, made.getEndpointParameterInstructions()),
    ])
    .s(prefix, name, {})
    .n(`${prefix}Client`, `${name}Command`)
    .sc(operation)
    .build();
  return (request, signal) => send(client, new Made(request), signal) as Promise<Answer>;
}
