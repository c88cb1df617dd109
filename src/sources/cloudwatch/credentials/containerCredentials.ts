import * as sdk from '@aws-sdk/credential-providers';
import { CredentialsProviderError } from '@smithy/core/config';
import type { AwsCredentialIdentityProvider as Provider } from '@smithy/types';
import { quietLogger as logger } from '../calls/quietLogger';

/** The role of a task or a pod. Tries the same providers as the SDK's chain, which would drop the cause of a failure. */
export function fromContainer(): Provider {
  let current: Provider | undefined;
  const older = sdk.fromContainerMetadata({ logger });
  return async (caller) => {
    try {
      current ??= sdk.fromHttp({ logger });
      return await current(caller);
    } catch (error) {
      const { name, code, syscall } = Object(error) as NodeJS.ErrnoException;
      // Without the path, which is the token itself if the two variables were mixed up.
      if (syscall !== undefined)
        throw Object.assign(
          new CredentialsProviderError('The token file cannot be read.', { logger }),
          {
            code,
          },
        );
      return older(caller).catch(() => {
        if (current === undefined || name === 'CredentialsProviderError') throw error;
        // The SDK passes on the errors of reading an answer, which may quote the token or a secret key.
        throw new CredentialsProviderError('The response is not of the required format.', {
          logger,
        });
      });
    }
  };
}
