import { readFile } from 'node:fs/promises';
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/collections/maps';
import { printable } from '../../../log/text/printable';
import { decodeFileText } from '../../files/textEncoding';
import { HumanError } from '../../humanError';
import { hasOpenQuote, withoutComment } from './shellWords';

export interface ConfigSection {
  /** The file and the line of its header. */
  readonly location: string;
  /** By name in lower case, or `parent.name` if nested. A value may end in a comment. */
  readonly values: Record<string, string>;
  /** Set if a mistake makes it unclear whose credentials the section has. */
  fault?: HumanError;
  /** Mistakes that do not prevent signing in. */
  readonly warnings: string[];
}

interface ConfigFile {
  /** By header. */
  readonly sections: Map<string, ConfigSection>;
  /** The mistakes for which the AWS CLI refuses the whole file. */
  readonly warnings: string[];
  /** Set if there are credentials whose header is missing or damaged. */
  orphanFault?: HumanError;
}

/** The lines from one header to the next. A section that is defined twice has two. */
interface Block {
  location: string;
  /** The settings so far. */
  readonly names: Set<string>;
  /** If the header is missing or damaged, the sections to which the lines may belong. */
  readonly doubtful: readonly ConfigSection[];
}

const identitySetting =
  /^(aws_access_key_id|role_arn|source_profile|credential_process|sso_account_id)$/;
/** A header, even if it lacks brackets or has a word in front of it. */
const anyHeader = /^\[|^[^\s:=]*\s*\[[^=]*\]$|^\p{L}[^=[]*\]$|^profile \S+$/u;
const headerWord = /^(profile |sso-session |services |default$)/;

/**
 * Reads an AWS configuration file. The SDK's parser misses forms that the AWS CLI writes, and then
 * adds their keys to the profile above. This follows Python's `configparser` as botocore uses it,
 * but a mistake fails only the profile whose credentials it puts in doubt.
 */
export async function readConfigFile(file: string): Promise<ConfigFile> {
  const lines = (await readText(file)).split(/\r\n?|\n/);
  const parser = new ConfigParser();
  for (const [index, line] of lines.entries())
    parser.addLine(line, l10n.t('{0}, line {1}', file, index + 1));
  inheritDefaults(parser.file.sections);
  return parser.file;
}

async function readText(file: string): Promise<string> {
  // The AWS CLI, too, takes a file that it cannot open as empty.
  const bytes = await readFile(file).catch(() => Buffer.alloc(0));
  try {
    return decodeFileText(bytes);
  } catch (error) {
    throw configError(file, (error as Error).message);
  }
}

class ConfigParser {
  readonly file: ConfigFile = { sections: new Map(), warnings: [] };
  private readonly headerAdvice = l10n.t(
    'A header is missing or damaged. Write it as in [default].',
  );
  private section: ConfigSection = { location: '', values: {}, warnings: [] };
  private block: Block = { location: '', names: new Set(), doubtful: [this.section] };
  /** The last setting, to which lines with a deeper indentation belong. */
  private last = { name: '', indent: Infinity };

  addLine(line: string, location: string): void {
    const [text, indent] = [line.trim(), line.search(/\S/)];
    if (/^([#;]|$)/.test(text)) return;
    const [, key = '', value = ''] = /^([\w.-]+)\s*[=:](.*)/.exec(text) ?? [];
    const name = key.toLowerCase();
    if (indent > this.last.indent && this.continueSetting(text, name, value)) return;
    if (name !== '') {
      this.addSetting(name, value, location);
      this.last = { name, indent };
    } else if (anyHeader.test(withoutComment(text))) {
      this.startSection(text, location);
    } else if (!/[=:]/.test(text)) {
      const sentence = '{0}: This is not a setting, so it was ignored. Begin a comment with #.';
      this.file.warnings.push(l10n.t(sentence, location));
    }
  }

  /** Returns false if an indented line is a setting or header of its own. */
  private continueSetting(text: string, name: string, value: string): boolean {
    const { values } = this.section;
    const parent = values[this.last.name] ?? '';
    if (this.last.name === 'credential_process' && continuesCommand(parent, text)) {
      values.credential_process = `${parent}\n${text}`;
      return true;
    }
    // Skip the rest of a value that we do not use, such as a policy.
    if (name === '') return !resemblesHeader(text);
    const isNested = withoutComment(parent) === '';
    if (isNested) values[`${this.last.name}.${name}`] = value;
    return isNested;
  }

  private startSection(text: string, location: string): void {
    const header = /^\[(.+?)\](?:\s*[#;].*|[^\]]*)$/.exec(text)?.[1];
    const title = header ?? guessHeader(text);
    // A damaged header may be only a note in the middle of a section.
    const mayInterrupt = !headerWord.test(title) && !hasIdentity(this.section);
    const interrupted = mayInterrupt ? [this.section] : [];
    this.section = getOrAdd(this.file.sections, title, () => ({
      location,
      values: {},
      warnings: [],
    }));
    const doubtful = header ? [] : [...interrupted, this.section];
    this.block = { location, names: new Set(), doubtful };
    this.last = { name: '', indent: Infinity };
    if (header === undefined) this.file.warnings.push(`${location}: ${this.headerAdvice}`);
  }

  private addSetting(name: string, value: string, location: string): void {
    const { file, section, block, headerAdvice } = this;
    const { values } = section;
    if (block.location === '') file.warnings.push(`${location}: ${headerAdvice}`);
    block.location ||= location;
    if (identitySetting.test(name) && block.doubtful.length > 0) {
      file.orphanFault = configError(block.location, headerAdvice);
      for (const owner of block.doubtful) owner.fault ??= file.orphanFault;
    } else if (Object.hasOwn(values, name) && values[name]?.trim() !== value.trim()) {
      noteRepetition(section, name, location, block.names.has(name));
    }
    values[name] = value;
    block.names.add(name);
  }
}

function guessHeader(damaged: string): string {
  return withoutComment(damaged).replace(/^[^\p{L}\w]+|\s*[\]})]|\[/gu, '');
}

/** Tells an indented header from a line of JSON or of a script. */
function resemblesHeader(text: string): boolean {
  return /^\[\s*[^\s"'{[\]-]|^\p{L}[^=[]*\]$/u.test(text);
}

/** An indented line continues a command, unless it is clearly a setting, as the SDK reads it. */
function continuesCommand(command: string, text: string): boolean {
  const isSetting = /^(\w+\s+|region|output|[a-z]+_\w+)=/.test(text);
  return hasOpenQuote(withoutComment(command)) || !(isSetting || text.startsWith('['));
}

/** Reports a setting with two values. A second identity may belong to a profile whose header is commented out. */
function noteRepetition(
  section: ConfigSection,
  name: string,
  location: string,
  isUnderOneHeader: boolean,
) {
  if (!identitySetting.test(name)) {
    // The SDK takes the later value too, and this setting names no identity. So a warning is enough.
    const sentence = '{0}: Using the later {1}, which is set twice. Remove one.';
    section.warnings.push(l10n.t(sentence, location, name));
  } else if (isUnderOneHeader || name === 'aws_access_key_id') {
    const sentence = '{0} is set twice. Remove one, or give each profile its own header.';
    section.fault ??= configError(location, l10n.t(sentence, name));
  } else {
    const sentence = '{0}: Using the later {1} of a profile that is defined twice. Remove one.';
    section.warnings.push(l10n.t(sentence, location, name));
  }
}

/** To the AWS CLI, `[DEFAULT]` has the defaults of all sections. To the SDK, it is a profile. */
function inheritDefaults(sections: Map<string, ConfigSection>): void {
  const defaults = sections.get('DEFAULT');
  if (defaults === undefined) return;
  for (const section of sections.values()) {
    if (defaults.fault && !hasIdentity(section)) section.fault ??= defaults.fault;
    Object.assign(section.values, { ...defaults.values, ...section.values });
  }
  const sentence = '{0}: The AWS CLI does not accept DEFAULT as a profile. Rename it.';
  defaults.warnings.push(l10n.t(sentence, defaults.location));
  if (!hasIdentity(defaults)) sections.delete('DEFAULT');
}

/** Whether a section says who signs in. */
export function hasIdentity(section: ConfigSection | undefined): boolean {
  const names = Object.keys(section?.values ?? {});
  return names.some((name) => identitySetting.test(name) || name === 'login_session');
}

/** Never quote the line, which may hold a secret. The nature `signIn` makes a tail wait for a correction. */
export function configError(location: string, advice: string): HumanError {
  const summary = {
    cause: l10n.t('Invalid AWS configuration'),
    retryLabel: l10n.t('Correct it, then try again'),
  };
  return new HumanError(printable(`${location}: ${advice}`, 1000), 'retry', {
    nature: 'signIn',
    summary,
  });
}
