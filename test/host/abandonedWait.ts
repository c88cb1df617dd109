/**
 * Runs `main`, and rejects if it waits for something that can no longer happen, such as a message
 * from a process that has ended. Node would exit with code 0 and say nothing.
 */
export async function failIfAbandoned(main: () => Promise<void> | void): Promise<void> {
  const abandoned = new Promise<never>((_, reject) => {
    process.once('beforeExit', () =>
      reject(new Error('The program is waiting for something that can no longer happen.')),
    );
  });
  await Promise.race([Promise.resolve().then(main), abandoned]);
}
