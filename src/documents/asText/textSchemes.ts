/** The scheme of decoded views; the URI's query says which logs are decoded and what is filtered. */
export const decodedScheme = 'cloudhsm-decoded';

/** Tabs of version 0.1.0, which are only restored: a tail, a time range of a file, and what a search found. */
export const tailScheme = 'cloudhsm-tail';
export const rangeScheme = 'cloudhsm-range';
export const searchScheme = 'cloudhsm-search';
