/** Starts a timer and resolves when it expires. */
export type Patience = () => Promise<void>;

/** The promise's value, or undefined on timeout. */
export async function within<Value>(
  promise: Promise<Value>,
  patience: Patience,
): Promise<Value | undefined> {
  return Promise.race([promise, patience().then(() => undefined)]);
}

/** `Promise.allSettled` for one promise. */
export async function settled<Value>(
  promise: Promise<Value>,
): Promise<PromiseSettledResult<Value>> {
  const [result] = await Promise.allSettled([promise]);
  return result;
}
