/** The subset of `string` needed to read a log. `toString()` may be slow if it is not a string. */
export type LogText = Pick<string, 'length' | 'charCodeAt' | 'slice' | 'toString'>;
