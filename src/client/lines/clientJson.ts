import * as l10n from '@vscode/l10n';
import type { EventSource } from '../../audit/export/exportedEvent';
import { jsonString, JsonMembers } from '../../audit/export/jsonText';
import { sourceJson } from '../../audit/export/ndjson';
import type { ClientCode, ClientLine } from './clientLine';
import { explanationOf } from './describeClientLine';

/** The version of the format that `schemas/client-1.schema.json` describes. */
const clientJsonVersion = 1;

/**
 * Formats a client line as public JSON, without a newline. Keys have a fixed order, and missing
 * values are omitted.
 */
export function clientJson(line: ClientLine, source?: EventSource): string {
  const time = line.time === undefined ? '' : `"time":"${utcTime(line.time, line.printedTime)}",`;
  const place = source === undefined ? '' : `,"source":${sourceJson(source)}`;
  return `{"v":${clientJsonVersion},"kind":"client",${time}${headerMembers(line)}${messageMembers(line, line.key)}${place}}`;
}

/** ISO 8601 in UTC with milliseconds. Most lines print just that. */
export function utcTime(ms: number, printed: string | undefined): string {
  return printed?.length === 24 ? printed : new Date(ms).toISOString();
}

/** The members from `level` to `thread`, each followed by a comma. A level has only capital letters. */
export function headerMembers({ level, process, thread }: ClientLine): string {
  return (
    (level === undefined ? '' : `"level":"${level}",`) +
    (process === undefined ? '' : `"process":${process},`) +
    (thread === undefined ? '' : `"thread":${thread},`)
  );
}

/** The members from `module` to `remedy`, without braces. */
export function messageMembers(line: ClientLine, key: string | undefined): string {
  const fact = explanationOf(line)?.fact;
  const { codes } = line;
  const { object = '' } = new JsonMembers()
    .addString('module', line.module)
    .addString('message', line.message)
    .add('codes', codes.length === 0 ? undefined : `[${codes.map(codeJson).join()}]`)
    .addString('hsm', line.hsm)
    .addString('key', key)
    .addString('meaning', fact && l10n.t(fact.meaning))
    .addString('remedy', fact?.whatToDo && l10n.t(fact.whatToDo));
  return object.slice(1, -1);
}

function codeJson({ set, code, name }: ClientCode): string {
  return (
    new JsonMembers()
      .add('set', jsonString(set))
      .addString('code', code === undefined ? undefined : `0x${code.toString(16)}`)
      .addString('name', name).object ?? '{}'
  );
}
