import { isUtf8 } from 'node:buffer';
import { readFile } from 'node:fs/promises';
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/maps';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../humanError';

export interface Section {
  /** The file and the line of its header. */
  readonly place: string;
  /** By name in lower case, or `parent.name` if nested. A value may end in a comment. */
  readonly values: Record<string, string>;
  /** Why it is unclear whose credentials it has. */
  fault?: HumanError;
}

const identity = /^(aws_access_key_id|role_arn|source_profile|credential_process|sso_account_id)$/;

/**
 * Reads the sections of an AWS configuration file, by header. The SDK's parser misses forms that
 * the AWS CLI writes, and then adds their keys to the profile above. This follows Python's
 * `configparser` as botocore uses it, but like the SDK it forgives harmless mistakes.
 * @throws HumanError if a header is damaged
 */
export async function readSections(file: string): Promise<ReadonlyMap<string, Section>> {
  // The AWS CLI, too, takes a file that it cannot open as empty.
  const bytes = await readFile(file).catch(() => Buffer.alloc(0));
  const encoding = isUtf8(bytes) ? 'utf8' : bytes.includes(0) ? 'utf16le' : 'latin1';
  const lines = bytes.toString(encoding).split(/\r\n?|\n/);
  const sections = new Map<string, Section>();
  let section: Section | undefined;
  let last = { name: '', indent: Infinity };
  for (const [index, line] of lines.entries()) {
    const [text, indent] = [line.trim(), line.search(/\S/)];
    if (/^([#;]|$)/.test(text)) continue;
    const place = l10n.t('{0}, line {1}', file, index + 1);
    const header = /^\[(.+?)\](?:\s*[#;].*|[^\]]*)$/.exec(text)?.[1];
    const [, key, value = ''] = /^([\w.-]+)\s*[=:](.*)/.exec(text) ?? [];
    const name = key?.toLowerCase() ?? '';
    const parent = indent > last.indent ? section?.values[last.name] : undefined;
    if (header !== undefined) {
      section = getOrAdd(sections, header, () => ({ place, values: {} }));
      last = { name: '', indent: Infinity };
    } else if (section && parent && last.name === 'credential_process' && !/^\w+\s*=/.test(text)) {
      section.values[last.name] = `${parent} ${text}`;
    } else if (section === undefined || name === '') {
      if (!/^\[|^[^=]*\]\s*([#;]|$)/.test(text) && !identity.test(name)) continue;
      throw mistakeAt(place, l10n.t('A header is missing or damaged. Write it as in [default].'));
    } else if (parent !== undefined && withoutComment(parent) === '') {
      section.values[`${last.name}.${name}`] = value;
    } else {
      if (identity.test(name) && (section.values[name] ?? value).trim() !== value.trim()) {
        const sentence = '{0} is set twice. Remove one, or give each profile its own header.';
        section.fault ??= mistakeAt(place, l10n.t(sentence, name));
      }
      section.values[name] = value;
      last = { name, indent };
    }
  }
  const defaults = sections.get('DEFAULT')?.values;
  sections.delete('DEFAULT');
  for (const { values } of sections.values()) Object.assign(values, { ...defaults, ...values });
  return sections;
}

export function withoutComment(value: string): string {
  return value.replace(/("[^"]*"|'[^']*')|\s[#;].*/g, '$1').trim();
}

/** Splits a header as a shell would: `profile 'Payments Prod'` has two words. */
export function headerWords(header: string): readonly string[] {
  const words = header.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^ \t])+/g) ?? [];
  return words.map((word) => word.replace(/'[^']*'|"(?:\\.|[^"\\])*"|\\./g, unquoted));
}

function unquoted(part: string): string {
  if (part.startsWith('\\')) return part.slice(1);
  return part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replace(/\\(["\\])/g, '$1');
}

/** Never quote the line, which may hold a secret. A tail waits until the mistake is corrected. */
export function mistakeAt(place: string, advice: string): HumanError {
  const summary = {
    cause: l10n.t('Invalid AWS configuration'),
    retryLabel: l10n.t('Correct it, then try again'),
  };
  return new HumanError(printable(`${place}: ${advice}`, 1000), 'retry', {
    nature: 'signIn',
    summary,
  });
}
