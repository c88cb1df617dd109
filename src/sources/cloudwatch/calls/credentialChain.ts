import { quietLogger } from './quietLogger';

/** The SDK's default credential chain, which would otherwise bypass the proxy for SSO. */
export async function credentialChain(
  profile: string | undefined,
  requestHandler: object,
  mfaCodeProvider?: (device: string) => Promise<string>,
) {
  const { fromNodeProviderChain } = await import(
    /* webpackChunkName: "aws-logs" */ '@aws-sdk/credential-providers'
  );
  return fromNodeProviderChain({
    ...(profile !== undefined && { profile }),
    ...(mfaCodeProvider && { mfaCodeProvider }),
    clientConfig: { requestHandler },
    logger: quietLogger,
  });
}
