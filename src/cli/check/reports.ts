import * as l10n from '@vscode/l10n';
import { checkByCode, checks, checkTitle, type Severity } from '../../audit/check/checks';
import type { EventOrigin, EventSource } from '../../audit/export/exportedEvent';
import { JsonMembers, jsonString } from '../../audit/export/jsonText';
import { formatInteger } from '../../audit/text/quantities';
import { printable } from '../../audit/text/printable';
import { styled } from '../colours';
import { shownName, type FileResult } from '../inputProblems';
import type { Io } from '../io';
import { sarifParts, type SarifLevel } from '../sarif';
import type { PlacedFinding } from './checkedStream';

export function* reportText(
  findings: readonly PlacedFinding[],
  files: readonly FileResult[],
  io: Pick<Io, 'hasColours'>,
): Iterable<string> {
  const words: Readonly<Record<Severity, string>> = {
    error: styled(io, 'red', l10n.t('error')),
    warning: styled(io, 'magenta', l10n.t('warning')),
    information: l10n.t('note'),
  };
  for (const { finding, origin, sequence } of findings) {
    const number = sequence === undefined ? '' : ` (0x${sequence.toString(16)})`;
    const severity = words[finding.severity];
    const check = checkByCode(finding.code);
    const title = check === undefined ? finding.code : checkTitle(check);
    yield `${place(origin)}${number}: ${severity}: ${title} [${finding.code}]\n    ${finding.sentence}\n`;
  }
  yield verdictText(findings, files);
}

/** `a.log:31`, which editors and terminals turn into a link. */
function place({ source, stream }: EventOrigin): string {
  if (source === undefined) return printable(stream ?? '');
  const at =
    source.line === undefined ? l10n.t('record {0}', source.record ?? 0) : String(source.line);
  return `${shownName(source.file)}:${at}`;
}

function verdictText(findings: readonly PlacedFinding[], files: readonly FileResult[]): string {
  const count = (severity: Severity): number =>
    findings.filter(({ finding }) => finding.severity === severity).length;
  const places = files.reduce((sum, file) => sum + file.places, 0);
  const unread = files.filter((file) => file.unread.length > 0).length;
  return [
    l10n.t(
      'Events checked: {0}. Errors: {1}, warnings: {2}, notes: {3}.',
      formatInteger(eventsIn(files)),
      count('error'),
      count('warning'),
      count('information'),
    ),
    ...(places > 0 ? [l10n.t('Places with text outside events: {0}.', places)] : []),
    ...(unread > 0 ? [l10n.t('Files not read completely: {0}.', unread)] : []),
    '',
  ].join('\n');
}

function eventsIn(files: readonly FileResult[]): number {
  return files.reduce((sum, { events }) => sum + events, 0);
}

/** Streams the findings as one JSON object. */
export function* reportJson(
  findings: readonly PlacedFinding[],
  files: readonly FileResult[],
): Iterable<string> {
  const json = ({ finding, origin, related, sequence }: PlacedFinding): string | undefined =>
    new JsonMembers()
      .addString('code', finding.code)
      .addString('severity', finding.severity)
      .addString('field', finding.field)
      .addString('stream', origin.stream)
      .addString('sequence', sequence === undefined ? undefined : `0x${sequence.toString(16)}`)
      .addString('sentence', finding.sentence)
      .add('source', sourceJson(origin.source))
      .add('related', sourceJson(related?.source)).object;
  const accounts = files.map(
    ({ file, events, places, skipped, unread }) =>
      new JsonMembers()
        .addString('file', file)
        .add('events', String(events))
        .add('placesInNoEvent', String(places))
        .add('recordsWithoutEvents', String(skipped))
        .add('complete', String(unread.length === 0))
        .add('unread', unread.length === 0 ? undefined : `[${unread.map(jsonString).join()}]`)
        .object,
  );
  const lines = (objects: readonly (string | undefined)[]): string =>
    objects.map((one) => `\n${one ?? '{}'}`).join();
  yield `{"v":1,"events":${eventsIn(files)},"files":[${lines(accounts)}],"findings":[`;
  for (const [index, one] of findings.entries()) yield (index > 0 ? ',' : '') + lines([json(one)]);
  yield ']}\n';
}

function sourceJson(source: EventSource | undefined): string | undefined {
  if (source === undefined) return undefined;
  const { file, line, offset, length, record } = source;
  return new JsonMembers()
    .addString('file', file)
    .add('line', line?.toString())
    .add('offset', offset?.toString())
    .add('length', length?.toString())
    .add('record', record?.toString()).object;
}

const levels: Readonly<Record<Severity, SarifLevel>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
};

export function reportSarif(
  findings: readonly PlacedFinding[],
  files: readonly FileResult[],
): Iterable<string> {
  const rules = checks.map((check) => ({
    id: check.code,
    title: checkTitle(check),
    link: check.link,
    level: levels[check.severity],
  }));
  const results = findings.map(({ finding, origin, related, sequence }) => ({
    rule: finding.code,
    level: levels[finding.severity],
    sentence: finding.sentence,
    origin,
    sequence,
    related: related === undefined ? [] : [related],
  }));
  return sarifParts(rules, results, files);
}
