import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** Temporary AWS configuration files that the SDK reads instead of the user's. */
export interface AwsFiles {
  writeConfig(text: string): Promise<void>;
  writeCredentials(text: string): Promise<void>;
  /** Sets variables until the files are removed. */
  setEnvironment(values: Readonly<Record<string, string>>): void;
  /** Removes the files and restores the environment. */
  remove(): Promise<void>;
}

/** Creates an empty folder for the files and hides all other credential sources. */
export async function makeAwsFiles(): Promise<AwsFiles> {
  const folder = await mkdtemp(path.join(tmpdir(), 'cloudhsm-aws-'));
  const config = path.join(folder, 'config');
  const credentials = path.join(folder, 'credentials');
  const restorers = [
    setEnvironment({
      AWS_CONFIG_FILE: config,
      AWS_SHARED_CREDENTIALS_FILE: credentials,
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_PROFILE: undefined,
      AWS_DEFAULT_PROFILE: undefined,
      AWS_REGION: undefined,
      AWS_DEFAULT_REGION: undefined,
      AWS_ACCESS_KEY_ID: undefined,
      AWS_SECRET_ACCESS_KEY: undefined,
      AWS_SESSION_TOKEN: undefined,
      AWS_ENDPOINT_URL: undefined,
    }),
  ];
  return {
    writeConfig: (text) => writeFile(config, text),
    writeCredentials: (text) => writeFile(credentials, text),
    setEnvironment: (values) => {
      restorers.push(setEnvironment(values));
    },
    remove: async () => {
      for (const restore of restorers.toReversed()) restore();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

function setEnvironment(values: Readonly<Record<string, string | undefined>>): () => void {
  const before = Object.keys(values).map((name) => [name, process.env[name]] as const);
  const set = (name: string, value: string | undefined) => {
    if (value === undefined) Reflect.deleteProperty(process.env, name);
    else process.env[name] = value;
  };
  for (const [name, value] of Object.entries(values)) set(name, value);
  return () => {
    for (const [name, value] of before) set(name, value);
  };
}
