/**
 * Unpacks `@sparticuz/chromium` into TMPDIR. Runs as a separate process because the package reads
 * TMPDIR and AWS_LAMBDA_JS_RUNTIME on load and changes the environment. AWS_LAMBDA_JS_RUNTIME makes
 * it unpack the shared libraries that a bare machine lacks.
 */
async function main(): Promise<void> {
  const { default: chromium } = await import('@sparticuz/chromium');
  await chromium.executablePath();
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
