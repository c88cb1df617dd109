/** What one answer of an API or a search engine says about its own completeness. */
export interface PageClaims {
  /** Why it is not the end: a token for the next page, an unfinished query, or the AWS CLI's error. */
  readonly stop?: 'token' | 'query' | 'error' | undefined;
  readonly rows?: number;
  /** How many rows there are in all pages. */
  readonly total?: number | undefined;
  /** For rows without messages: their earliest and latest time, Unix µs. */
  readonly times?: { readonly first: number; readonly last: number };
}

/** An answer, which has the events of its file from row `from` up to `to`. */
export interface Page extends PageClaims {
  readonly from: number;
  readonly to: number;
}
