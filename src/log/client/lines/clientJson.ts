import * as l10n from '@vscode/l10n';
import type { EventSource } from '../../export/exportedEvent';
import { jsonString } from '../../export/jsonText';
import { formatHex } from '../../text/exactNumber';
import type { ClientLine } from './clientLine';
import { explanationOf, remedyOf } from './describeClientLine';
import { shownLevel } from './shownLevel';

/** The version of the format that `schemas/client-1.schema.json` describes. */
const clientJsonVersion = 1;

/**
 * Formats a client line as public JSON, without a newline. Keys have a fixed order, and missing
 * values are omitted. Joined by hand, because encoding an object slows a line by a quarter.
 */
export function formatClientJson(line: ClientLine, source?: EventSource): string {
  const time =
    line.timeMs === undefined ? '' : `"time":"${formatClientTime(line.timeMs, line.printedTime)}",`;
  const location = source === undefined ? '' : `,"source":${sourceJson(source)}`;
  return `{"v":${clientJsonVersion},"kind":"client",${time}${formatHeaderMembers(line)}${formatMessageMembers(line, line.key)}${location}}`;
}

/** ISO 8601 in UTC with milliseconds. Most lines print just that. */
export function formatClientTime(ms: number, printed: string | undefined): string {
  return printed?.length === 24 ? printed : new Date(ms).toISOString();
}

/** The members from `level` to `thread`, each followed by a comma. A level has only capital letters. */
export function formatHeaderMembers(line: ClientLine): string {
  const { process, thread } = line;
  const level = shownLevel(line);
  return (
    (level === undefined ? '' : `"level":"${level}",`) +
    (process === undefined ? '' : `"process":${process},`) +
    (thread === undefined ? '' : `"thread":${thread},`)
  );
}

/** The members from `module` to `remedy`, without braces. */
export function formatMessageMembers(line: ClientLine, key: string | undefined): string {
  const fact = explanationOf(line)?.fact;
  const codes = line.codes.map(({ set, code, name }) => ({ set, code: formatHex(code), name }));
  const members =
    member('module', line.module) +
    member('message', line.message) +
    member('codes', codes.length === 0 ? undefined : codes) +
    member('hsm', line.hsm) +
    member('key', key) +
    member('meaning', fact && l10n.t(fact.meaning)) +
    member('remedy', line.remedy ?? (fact && remedyOf(fact)));
  return members.slice(1);
}

function sourceJson({ file, line, offset, length }: EventSource): string {
  return `{"file":${jsonString(file)}${member('line', line)}${member('offset', offset)}${member('length', length)}}`;
}

/** With a comma before it; empty for a missing value. */
function member(key: string, value: unknown): string {
  if (value === undefined) return '';
  return `,"${key}":${typeof value === 'number' ? value : jsonString(value)}`;
}
