import type { AwsConnection } from '../../connections/connection';
import { awsErrorOf, isThrottling, type AwsCall } from '../errors/awsErrorKind';
import { asksForSignIn, humanAwsError, isAbort } from '../errors/awsErrors';
import type { ClientOptions } from './clientSettings';
import { profileInUse, type ProfileInUse } from '../profiles';
import type { ServiceApi, ServiceConnection } from './serviceConnection';

export type CallTarget = Omit<AwsCall, 'connection'>;

export interface ServiceClientOptions extends ClientOptions {
  /** Looks up the active profile, to explain credential errors. */
  readonly findProfile?: (name?: string) => Promise<ProfileInUse>;
}

/**
 * A connection's client for one service. Opens on first use and converts failures to `HumanError`.
 */
export class ServiceClient<Api extends ServiceApi> {
  private api: Promise<Api> | undefined;
  /** Generation of the MFA session that `api` uses. */
  private session = 0;

  /** @param open creates the API; called again after a failure */
  constructor(
    private readonly given: AwsConnection,
    private readonly open: () => Promise<Api>,
    private readonly options: ServiceClientOptions,
  ) {}

  /** @param onThrottled called before a throttling error is thrown */
  async call<Answer>(
    what: CallTarget,
    signal: AbortSignal | undefined,
    send: (api: Api) => Promise<Answer>,
    onThrottled?: () => void,
  ): Promise<Answer> {
    signal?.throwIfAborted();
    const opened = this.opened();
    const { session } = this;
    try {
      return await send(await opened);
    } catch (error) {
      if (isAbort(error)) throw error;
      signal?.throwIfAborted();
      const call = { ...what, connection: await this.connectionOf(opened) };
      if (isThrottling(awsErrorOf(error))) {
        onThrottled?.();
        throw humanAwsError(error, call);
      }
      // A client caches its credentials. Retry with a new one, in case the user has signed in.
      if (this.api === opened) this.api = undefined;
      const human = humanAwsError(error, call, await this.profile());
      if (asksForSignIn(human)) await this.options.mfa?.forget(this.given, session);
      throw human;
    }
  }

  /** Converts an error that occurred after the call returned. */
  async failure(error: unknown, what: CallTarget): Promise<unknown> {
    return humanAwsError(
      error,
      { ...what, connection: await this.connection() },
      await this.profile(),
    );
  }

  /** Returns the connection with its effective endpoint, if that can be resolved. */
  connection(): Promise<ServiceConnection> {
    return this.connectionOf(this.opened());
  }

  private opened(): Promise<Api> {
    if (this.api === undefined) {
      this.session = this.options.mfa?.generation(this.given) ?? 0;
      this.api = this.open();
    }
    return this.api;
  }

  private async connectionOf(opened: Promise<Api>): Promise<ServiceConnection> {
    return (await opened.catch(() => undefined))?.connection ?? this.given; // `call` reports it
  }

  /** Ignores failures: the profile only improves the error message. */
  private async profile(): Promise<ProfileInUse | undefined> {
    try {
      return await (this.options.findProfile ?? profileInUse)(this.given.profile);
    } catch {
      return undefined;
    }
  }
}
