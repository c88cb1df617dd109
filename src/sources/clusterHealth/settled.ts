/** The value of a request, or its error as the only cause. */
export interface Settled<Value> {
  readonly value: Value | undefined;
  readonly causes: readonly unknown[];
}

/** Never rejects, so that one missing permission does not hide the other parts of a view. */
export function settleRequest<Value>(request: Promise<Value>): Promise<Settled<Value>> {
  return request.then(
    (value) => ({ value, causes: [] }),
    (cause: unknown) => ({ value: undefined, causes: [cause] }),
  );
}
