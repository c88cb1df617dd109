import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import { HumanError } from './humanError';

/** Ends a loop over pages that bring nothing new. A service can hand out new tokens for ever. */
export class PageGuard {
  private readonly seen = new Set<string>();
  private stalePages = 0;

  /** @param maxStalePages how many pages in a row may be empty or repeat earlier ones */
  constructor(
    private readonly operation: string,
    private readonly maxStalePages = 100,
  ) {}

  /**
   * Call for each page that is not the last.
   * @param content what the page holds, without its token
   * @throws HumanError at the limit
   */
  check(content: unknown): void {
    const hash = createHash('sha256').update(JSON.stringify(content)).digest('base64');
    this.stalePages = this.seen.has(hash) ? this.stalePages + 1 : 0;
    this.seen.add(hash);
    if (this.stalePages >= this.maxStalePages)
      throw new EndlessPagesError(this.operation, this.stalePages);
  }
}

export class EndlessPagesError extends HumanError {
  constructor(
    operation: string,
    pages: number,
    advice = l10n.t('Try again later, or ask for less at a time.'),
  ) {
    const fact = l10n.t(
      '{0} returned {1} pages in a row with nothing new, and did not reach an end.',
      operation,
      pages.toLocaleString('en-US'),
    );
    super(`${fact} ${advice}`, 'retry');
  }
}
