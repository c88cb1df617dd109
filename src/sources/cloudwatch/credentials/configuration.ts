import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { hasIdentity, readConfigFile, type ConfigSection } from './configFile';
import { splitPosixWords, withoutComment } from './shellWords';

/** A profile in both files. Contains secrets: never store or display them. */
export interface MergedProfile extends ConfigSection {
  readonly name: string;
  /** The section from which all parts of the access key are read, so that two keys are never mixed. */
  readonly keys: ConfigSection;
  readonly hasKeysInCredentials: boolean;
}

export type AwsConfiguration = Awaited<ReturnType<typeof readAwsConfiguration>>;

/** Rereads both files, as users edit them while we run. Source: botocore, `configloader.py`. */
export async function readAwsConfiguration() {
  const { AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE } = process.env;
  const configFile = await readConfigFile(expandPath(AWS_CONFIG_FILE, '~/.aws/config'));
  const keyFile = await readConfigFile(
    expandPath(AWS_SHARED_CREDENTIALS_FILE, '~/.aws/credentials'),
  );
  const [config, secrets] = [configFile.sections, keyFile.sections];
  const own = sectionsOf(config, 'profile', secrets);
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
  const profiles = new Map<string, MergedProfile>();
  for (const [name, section] of new Map([...secrets, ...own])) {
    const secret = secrets.get(name);
    const values = { ...section.values, ...secret?.values };
    const hasKeysInCredentials = secret?.values.aws_access_key_id !== undefined;
    const warnings = [...section.warnings, ...(secret?.warnings ?? [])];
    let keys = hasKeysInCredentials ? secret : { ...section, values };
    const hasOneKey = [undefined, values.aws_access_key_id].includes(
      section.values.aws_access_key_id,
    );
    if (hasOneKey && values.aws_secret_access_key && !keys.values.aws_secret_access_key) {
      const sentence = '{0}: Using the secret key from the other file. Move it to this section.';
      warnings.push(l10n.t(sentence, keys.location));
      keys = { ...keys, values };
    }
    profiles.set(name, {
      ...secret,
      ...section,
      name,
      values,
      warnings,
      keys,
      hasKeysInCredentials,
    });
  }
  // Only the first, because a file of another kind would have a warning for every line.
  const warnings = [...configFile.warnings, ...keyFile.warnings].slice(0, 1);
  const orphanFault = configFile.orphanFault ?? keyFile.orphanFault;
  return { profiles, sessions, services, warnings, orphanFault };
}

type Sections = ReadonlyMap<string, ConfigSection>;

function sectionsOf(config: Sections, kind: string, secrets?: Sections): Sections {
  const found = new Map<string, ConfigSection>();
  for (const [header, section] of config) {
    const [first, name, more] = splitPosixWords(header === 'default' ? 'profile default' : header);
    if (!first?.startsWith(kind) || !name || more !== undefined) continue;
    const earlier = found.get(name);
    if (earlier) completeSection(section, earlier, secrets?.get(name));
    found.set(name, section);
  }
  return found;
}

/**
 * Of two spellings of a header, the AWS CLI reads only the later. If that leaves it without
 * credentials or a region, they come from the earlier.
 */
function completeSection(
  later: ConfigSection,
  earlier: ConfigSection,
  secret: ConfigSection | undefined,
): void {
  const canSignIn = hasIdentity(later) || hasIdentity(secret);
  if (!canSignIn && earlier.fault) later.fault = earlier.fault;
  for (const [name, value] of Object.entries(earlier.values)) {
    if (name in later.values || (canSignIn && name !== 'region')) continue;
    later.values[name] = value;
    const sentence = '{0}: This profile is defined twice, and both parts are used. Merge them.';
    later.warnings.push(l10n.t(sentence, later.location));
  }
}

/** Expands `~` and variables. On Windows, the AWS CLI ignores HOME, which the SDK prefers. */
function expandPath(given: string | undefined, usual: string): string {
  const file = (given === undefined || given === '' ? usual : given).replace(
    /\$\w+|\$\{\w+\}|%\w+%/g,
    (variable) => process.env[variable.replace(/\W/g, '')] ?? variable,
  );
  if (!/^~[\\/]/.test(file)) return file;
  const candidates = [homedir(), process.env.HOME].map(
    (home) => home && path.join(home, file.slice(2)),
  );
  return candidates.find((candidate) => candidate && existsSync(candidate)) ?? '';
}
