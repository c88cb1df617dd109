import type { HumanError } from '../humanError';

/** `unknown` means that a permission is missing or an earlier step failed. */
export type CheckOutcome = 'passed' | 'failed' | 'unknown';

export interface CheckStep {
  /** The condition checked: `The cluster exists`. */
  readonly title: string;
  readonly outcome: CheckOutcome;
  /** What was found, a sentence or two. */
  readonly finding: string;
  /** What to do, for a step that did not pass. */
  readonly remedy?: string;
  /** An AWS CLI command that fixes the problem or shows details. */
  readonly command?: string;
}

/** A request's result or error. */
export type Attempt<Value> = { readonly value: Value } | { readonly error: HumanError };

/** Builds an AWS CLI command with the connection's region and profile. */
export type AwsCommandBuilder = (...args: readonly string[]) => string;

/** The result of a step that could not run. */
export function blockedStep({ message, nature }: HumanError): StepResult {
  return { outcome: nature === 'signIn' ? 'failed' : 'unknown', finding: message };
}

export type StepResult = Omit<CheckStep, 'title'>;
