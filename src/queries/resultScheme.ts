/** In its own file so that activation imports nothing else of the queries. */
export const resultScheme = 'cloudhsm-result';
