import * as l10n from '@vscode/l10n';
import { checkByCode, checks, checkTitle, type Severity } from '../../cluster/check/checks';
import { type EventOrigin, sourceObject } from '../../log/export/exportedEvent';
import { jsonString } from '../../log/export/jsonText';
import { formatHex } from '../../log/text/exactNumber';
import { pluraliseOrNone } from '../../log/text/quantities';
import { printable } from '../../log/text/printable';
import { styled } from '../terminal/colours';
import type { FileResult } from '../../answers/input/fileTally';
import { formatFileName } from '../../answers/input/note';
import type { Io } from '../io';
import { wrapParagraph } from '../terminal/terminalText';
import { fingerprinter, renderSarif, type SarifLevel } from '../sarif/sarifLog';
import type { LocatedCheckFinding } from '../../answers/questions/checkedStream';
import type { CheckAnswer } from '../../answers/questions/check';

export function* renderCheckText(
  checked: CheckAnswer,
  files: readonly FileResult[],
  io: Pick<Io, 'hasColours' | 'width'>,
): Iterable<string> {
  const labels: Readonly<Record<Severity, string>> = {
    error: styled(io, 'red', l10n.t('error')),
    warning: styled(io, 'magenta', l10n.t('warning')),
    information: l10n.t('note'),
  };
  for (const { finding, origin, sequence } of checked.findings) {
    const number = sequence === undefined ? '' : ` (${formatHex(sequence)})`;
    const severity = labels[finding.severity];
    const check = checkByCode(finding.code);
    const title = check === undefined ? finding.code : checkTitle(check);
    const head = wrapParagraph(
      io,
      `${formatLocation(origin)}${number}: ${severity}: ${title} [${finding.code}]`,
      '',
      2,
    );
    yield `${head}\n${wrapParagraph(io, finding.sentence, '    ')}\n`;
  }
  yield verdictText(checked, files);
}

/** `a.log:31`, which editors and terminals turn into a link. */
function formatLocation({ source, stream }: EventOrigin): string {
  if (source === undefined) return printable(stream ?? '');
  const at =
    source.line === undefined ? l10n.t('record {0}', source.record ?? 0) : String(source.line);
  return `${formatFileName(source.file)}:${at}`;
}

function verdictText(
  { findings, events, matches }: CheckAnswer,
  files: readonly FileResult[],
): string {
  const count = (severity: Severity): number =>
    findings.filter(({ finding }) => finding.severity === severity).length;
  const places = files.reduce((sum, file) => sum + file.places, 0);
  const unread = files.filter((file) => file.unread.length > 0).length;
  return [
    l10n.t(
      matches === undefined
        ? 'Checked {0}: {1}, {2}, {3}.'
        : 'Checked {0}. In the selection: {1}, {2}, {3}.',
      pluraliseOrNone(events, 'no events', '1 event', '{0} events'),
      pluraliseOrNone(count('error'), 'no errors', '1 error', '{0} errors'),
      pluraliseOrNone(count('warning'), 'no warnings', '1 warning', '{0} warnings'),
      pluraliseOrNone(count('information'), 'no notes', '1 note', '{0} notes'),
    ),
    pluraliseOrNone(
      places,
      '',
      'Text in 1 place is not an event.',
      'Text in {0} places is not an event.',
    ),
    pluraliseOrNone(
      unread,
      '',
      '1 file could not be read completely.',
      '{0} files could not be read completely.',
    ),
  ]
    .filter((line) => line !== '')
    .map((line) => `${line}\n`)
    .join('');
}

/** Streams the findings as one JSON object. */
export function* renderCheckJson(
  { findings, events }: CheckAnswer,
  files: readonly FileResult[],
): Iterable<string> {
  const accounts = files.map(({ file, events, places, skipped, unread }) => ({
    file,
    events,
    placesInNoEvent: places,
    recordsWithoutEvents: skipped,
    complete: unread.length === 0,
    unread: unread.length === 0 ? undefined : unread,
  }));
  const lines = accounts.map((account) => `\n${jsonString(account)}`);
  yield `{"v":1,"events":${events},"files":[${lines.join()}],"findings":[`;
  for (const [index, { finding, origin, related, sequence }] of findings.entries()) {
    const json = jsonString({
      code: finding.code,
      severity: finding.severity,
      field: finding.field,
      stream: origin.stream,
      sequence: formatHex(sequence),
      sentence: finding.sentence,
      source: sourceObject(origin.source),
      related: sourceObject(related?.source),
    });
    yield `${index > 0 ? ',' : ''}\n${json}`;
  }
  yield ']}\n';
}

const levels: Readonly<Record<Severity, SarifLevel>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
};

export function renderCheckSarif(
  findings: readonly LocatedCheckFinding[],
  files: readonly FileResult[],
  io: Pick<Io, 'read' | 'identify'>,
): AsyncIterable<string> {
  const fingerprintOf = fingerprinter();
  const help = l10n.t(
    'Get the log again from its source, and check that copy. If the finding remains, compare the log with an earlier copy or a checkpoint: “cloudhsm-logs verify”.',
  );
  const rules = checks.map((check) => ({
    id: check.code,
    title: checkTitle(check),
    description: l10n.t('A check of the integrity of an audit log: {0}.', checkTitle(check)),
    help: check.severity === 'information' ? l10n.t('This is no reason to doubt the log.') : help,
    link: check.link,
    level: levels[check.severity],
  }));
  const results = findings.map(({ finding, origin, related, sequence }) => ({
    rule: finding.code,
    level: levels[finding.severity],
    sentence: finding.sentence,
    fingerprint: fingerprintOf([finding.code, finding.field, origin.stream, sequence].join()),
    origin,
    sequence,
    related: related === undefined ? [] : [related],
  }));
  return renderSarif({ rules, results, files }, io);
}
