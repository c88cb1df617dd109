import * as l10n from '@vscode/l10n';

/** The action offered with an error. The UI layers map it to a command. */
export type Remedy =
  | 'retry'
  | 'signIn'
  | 'editConnection'
  | 'changeRegion'
  | 'addConnection'
  | 'showLog'
  | 'openLargeLog'
  | 'query';

/**
 * How a caller can recover:
 * - `passing`: transient, so retry later
 * - `placeLost`: the pagination token expired, so resume from a timestamp
 * - `signIn`: retry after the user signs in
 * - `unavailable`: permanent, but there is a fallback
 */
export type ErrorNature = 'passing' | 'placeLost' | 'signIn' | 'unavailable';

interface HumanErrorOptions extends ErrorOptions {
  readonly terminal?: string | undefined;
  readonly connection?: string | undefined;
  readonly nature?: ErrorNature | undefined;
}

/**
 * An error for users that says what went wrong and what to do. Any other error is a bug and is
 * shown with a link to the log.
 */
export class HumanError extends Error {
  override readonly name: string = 'HumanError';
  /** The command to run for the `signIn` remedy. */
  readonly terminal: string | undefined;
  /** The name of the connection, for the `changeRegion` remedy. */
  readonly connection: string | undefined;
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
    this.terminal = options?.terminal;
    this.connection = options?.connection;
    this.nature = options?.nature;
  }
}

/** Wraps an unexpected error in a message that points to the log. */
export function asHumanError(error: unknown): HumanError {
  if (error instanceof HumanError) return error;
  // It is not a `HumanError` itself, because readers note those and go on.
  if (error instanceof Error && error.name === 'OutOfMemory')
    return new HumanError(error.message.replace(/^./, (first) => first.toUpperCase()));
  return new HumanError(
    l10n.t('Something went wrong unexpectedly. The log has the details.'),
    'showLog',
    { cause: error },
  );
}
