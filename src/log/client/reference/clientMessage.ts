import type { Fact } from '../../reference/fact';
import { userGuide } from '../../reference/userGuide';

/** What went wrong: the connection to the HSMs, or one call. */
type Trouble = 'connection' | 'call';

/** A reference entry for a client code or message. */
export interface ClientFact extends Fact {
  /** Must make sense without `meaning`. The likeliest cause comes first, and `whatToDo` tells them apart. */
  readonly usualCause?: string;
  /** Always shown after the cause, or else after `meaning`. */
  readonly whatToDo?: string;
  /** The cause is only a guess, which gives way to a nearby error that `explains` such trouble. */
  readonly guessesAt?: Trouble;
  readonly explains?: Trouble;
  /**
   * Its weight among the lines of a failure, if not the default. An `attempt` may be harmless, a `vague` line says only
   * that something failed, and a `symptom` has several causes. A `verdict` is a symptom with which a tool ends.
   * `loader` means that a library did not load.
   */
  readonly evidence?: 'attempt' | 'vague' | 'symptom' | 'verdict' | 'loader';
  /** The wording that a tool prints twice for one fault. */
  readonly printedTwice?: RegExp;
  /** Matches paraphrases that no source lists. Applied only to lines that are known to be failures. */
  readonly words?: RegExp;
}

/**
 * A message from a client SDK, tool or library. `name` is the printed text, with `…` as a wildcard.
 * It also matches with or without contractions, and with its first letter in either case.
 */
export interface ClientMessage extends ClientFact {
  /** The same message in the words of other tools or versions. */
  readonly also?: readonly string[];
  /** A further pattern that the line must match. */
  readonly only?: RegExp;
  /**
   * Omitted for a failure. `common`: a wording so common that it does not flag application lines.
   * `connecting`: a failure only if repeated before `connected`. `news`: informational.
   */
  readonly tells?: 'common' | 'connecting' | 'connected' | 'news';
  /** Software without an HSM prints this failure too, so a file must also name CloudHSM to be a client log. */
  readonly isShared?: true;
}

export type FactSource = Pick<Fact, 'link' | 'source' | 'confidence'>;

/** The source fields for a message on a page of the AWS CloudHSM User Guide. */
export function documented(page: string): FactSource {
  return { link: userGuide(page), source: 'aws-client-docs', confidence: 'documented' };
}

/**
 * The source fields for a message seen in a public report.
 * @param name its URL, or a GitHub issue such as `aws-samples/aws-cloudhsm-jce-examples#75`
 */
export function reported(name: string): FactSource {
  const link = name.startsWith('https:')
    ? name
    : `https://github.com/${name.replace('#', '/issues/')}`;
  return { link, source: 'client-log-reports', confidence: 'observed' };
}

/** For Java, a later client SDK may need a later JDK. */
export const updateTo5172 =
  'Update to 5.17.2 or later, whose JCE provider needs OpenJDK 17 or later.';

/** Marks a remedy that the source does not give or confirm. */
export function inferred(remedy: string): string {
  return `${remedy} This remedy is inferred.`;
}
