import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import * as path from 'node:path';
import { headerWords, readSections, type Section, withoutComment } from './configFile';

/** A profile in both files. Contains secrets: never store or display them. */
export interface Profile extends Section {
  readonly name: string;
  /** The section that has an access key, as its parts must not come from different files. */
  readonly keys: Section;
  readonly hasKeysInCredentials: boolean;
}

export type Configuration = Awaited<ReturnType<typeof readConfiguration>>;

/** Rereads both files, as users edit them while we run. Source: botocore, `configloader.py`. */
export async function readConfiguration() {
  const { AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE } = process.env;
  const config = await readSections(expanded(AWS_CONFIG_FILE, '~/.aws/config'));
  const secrets = await readSections(expanded(AWS_SHARED_CREDENTIALS_FILE, '~/.aws/credentials'));
  const own = sectionsOf(config, 'profile');
  const sessions = sectionsOf(config, 'sso-session');
  const services = sectionsOf(config, 'services');
  for (const { values } of [...config.values(), ...secrets.values()]) {
    for (const [name, value] of Object.entries(values)) {
      // Only the SDK knows comments after a value. To the AWS CLI, `Team #2` is a name.
      const isName = [own, secrets, sessions, services].some((all) => all.has(value.trim()));
      values[name] = isName ? value.trim() : withoutComment(value);
      if (values[name] === '') Reflect.deleteProperty(values, name);
    }
  }
  const profiles = new Map<string, Profile>();
  for (const [name, section] of new Map([...secrets, ...own])) {
    const secret = secrets.get(name);
    const values = { ...section.values, ...secret?.values };
    const hasKeysInCredentials = secret?.values.aws_access_key_id !== undefined;
    const keys = hasKeysInCredentials ? secret : { ...section, values };
    profiles.set(name, { ...secret, ...section, name, values, keys, hasKeysInCredentials });
  }
  return { profiles, sessions, services };
}

function sectionsOf(config: ReadonlyMap<string, Section>, kind: string): Map<string, Section> {
  const found = new Map<string, Section>();
  for (const [header, section] of config) {
    const [first, name, more] = header === 'default' ? ['profile', header] : headerWords(header);
    if (first?.startsWith(kind) && name && more === undefined) found.set(name, section);
  }
  return found;
}

/** Expands `~` and variables. On Windows, the AWS CLI ignores HOME, which the SDK prefers. */
function expanded(given: string | undefined, usual: string): string {
  const file = (given === undefined || given === '' ? usual : given).replace(
    /\$\w+|\$\{\w+\}|%\w+%/g,
    (variable) => process.env[variable.replace(/\W/g, '')] ?? variable,
  );
  if (!/^~[\\/]/.test(file)) return file;
  const places = [homedir(), process.env.HOME].map(
    (home) => home && path.join(home, file.slice(2)),
  );
  return places.find((place) => place && existsSync(place)) ?? '';
}
