import * as l10n from '@vscode/l10n';

/** The action offered with an error. The UI layers map it to a command. */
export type Remedy =
  | 'retry'
  | 'signIn'
  | 'editConnection'
  | 'changeRegion'
  | 'addConnection'
  | 'checkLogs'
  | 'showLog'
  | 'openLargeLog'
  | 'query';

/**
 * How a caller can recover:
 * - `passing`: transient, so retry later
 * - `pageTokenLost`: the pagination token expired, so resume from a timestamp
 * - `signIn`: retry after the user signs in
 * - `unavailable`: permanent, but there is a fallback
 */
export type ErrorNature = 'passing' | 'pageTokenLost' | 'signIn' | 'unavailable';

/** An error in the 30 or so characters that fit a row of the sidebar. */
export interface ErrorSummary {
  readonly cause: string;
  /** Replaces "Try again" if the user has to do something first. */
  readonly retryLabel?: string;
  /** The IAM action that was denied. */
  readonly missingAction?: string;
  /** Such as "A session policy". Only if an Allow in the caller's own policy would not help. */
  readonly refusingPolicy?: string;
}

interface HumanErrorOptions extends ErrorOptions {
  readonly summary?: ErrorSummary | undefined;
  readonly terminal?: string | undefined;
  readonly connection?: string | undefined;
  readonly logGroup?: string | undefined;
  readonly nature?: ErrorNature | undefined;
}

/**
 * An error for users that says what went wrong and what to do. Any other error is a bug and is
 * shown with a link to the log.
 */
export class HumanError extends Error {
  override readonly name: string = 'HumanError';
  readonly summary: ErrorSummary | undefined;
  /** The command that signs in or completes the profile. */
  readonly terminal: string | undefined;
  /** The name of the connection, for the remedies `changeRegion` and `checkLogs`. */
  readonly connection: string | undefined;
  /** For the remedy `checkLogs`. */
  readonly logGroup: string | undefined;
  /** Undefined if the caller cannot recover. */
  readonly nature: ErrorNature | undefined;

  /**
   * @param message what happened and what to do, in one or two plain sentences
   * @param options `cause` goes to the log
   */
  constructor(
    message: string,
    readonly remedy?: Remedy,
    options?: HumanErrorOptions,
  ) {
    super(message, options);
    this.summary = options?.summary;
    this.terminal = options?.terminal;
    this.connection = options?.connection;
    this.logGroup = options?.logGroup;
    this.nature = options?.nature;
  }
}

/** The message of a refusal that names a kind of policy. It replaces any advice to ask for a permission. */
export function describePolicyRefusal({ message, summary }: HumanError): string | undefined {
  return summary?.refusingPolicy === undefined ? undefined : message;
}

/** Wraps an unexpected error in a message that points to the log. */
export function asHumanError(error: unknown): HumanError {
  if (error instanceof HumanError) return error;
  // `OutOfMemory` is not a `HumanError`, because code that reads logs would note it and carry on.
  if (error instanceof Error && error.name === 'OutOfMemory')
    return new HumanError(error.message.replace(/^./, (first) => first.toUpperCase()));
  return new HumanError(
    l10n.t('Something went wrong unexpectedly. The log has the details.'),
    'showLog',
    { cause: error, summary: { cause: l10n.t('Unexpected error') } },
  );
}
