/** The package version, injected by the bundler. */
export const version = process.env.CLOUDHSM_LOGS_VERSION ?? '0.0.0';
