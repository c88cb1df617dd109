import * as l10n from '@vscode/l10n';
import { formatDuration, isoMicroseconds } from '../../log/time/moments';
import { formatInteger as number } from '../../log/text/quantities';
import { printable, quoted } from '../../log/text/printable';
import { jsonString } from '../../log/export/jsonText';
import { opcodeByName } from '../../log/reference/opcodes';
import { styled } from '../terminal/colours';
import { formatFileName } from '../../answers/input/note';
import type { Io } from '../io';
import { formatTableJson } from '../../cluster/report/recordTable';
import { formatSecond } from '../terminal/moments';
import { shortenPath, wrapParagraph } from '../terminal/terminalText';
import {
  sortByFrequency,
  type EventCounter,
  type FileSummary,
  type LogSummary,
} from '../../answers/questions/summary';
import type { ClientReport } from '../client/clientReport';

/** The columns to reserve for the counts before a file name, enough for several gigabytes. */
const numbersWidth = 28;

export function* renderSummaryText(
  summary: LogSummary,
  client: ClientReport,
  io: Pick<Io, 'hasColours' | 'width'>,
  isLocal: boolean,
): Iterable<string> {
  const { events, failures, certificates, withoutTime, withoutResult } = summary;
  // “Failures 0” would be wrong above the failures of a client.
  if (events === 0 && !client.isEmpty) {
    yield client.text(io, isLocal);
    return;
  }
  const [[opcode, worst] = []] = [...summary.opcodes].sort(
    ([, one], [, other]) => other.failures - one.failures,
  );
  const most =
    failures > 1 && opcode !== undefined && worst
      ? `  ${l10n.t('({0} of them {1})', number(worst.failures), printable(opcode))}`
      : '';
  const remarks = [
    [
      summary.repeats,
      summary.repeats === 1 ? l10n.t('duplicate left out') : l10n.t('duplicates left out'),
    ],
    [certificates, l10n.t('from certificate storage')],
    [withoutResult, l10n.t('without a logged result')],
    [withoutTime, l10n.t('without a time')],
  ] as const;
  const counts = remarks.flatMap(([count, what]) => (count > 0 ? `${number(count)} ${what}` : []));
  const failed = l10n.t('Failures  {0}', number(failures));
  const lines = [
    l10n.t('Events    {0}', number(events)) + (counts.length > 0 ? `  (${counts.join(', ')})` : ''),
    (failures > 0 ? styled(io, 'red', failed) : failed) + most,
    ...timeLines(summary, isLocal),
  ];
  yield `${lines.map((line) => wrapParagraph(io, line, '', 10)).join('\n')}\n`;
  yield* table(
    io,
    l10n.t('Files'),
    [l10n.t('events'), l10n.t('bytes')],
    summary.files.map((file) => ({
      numbers: [file.events, file.read.bytes],
      name: [
        shortenPath(io, formatFileName(file.read.file), numbersWidth),
        ...fileRemarks(file),
      ].join(' '),
    })),
  );
  const unknown = l10n.t('(not named)');
  function* section(
    title: string,
    counts: ReadonlyMap<string | undefined, EventCounter>,
    name: Name,
  ): Iterable<string> {
    const rows = sortByFrequency(counts).map(([key, { events, failures }]) => ({
      numbers: [events, failures],
      name: key === undefined ? unknown : name(key),
    }));
    yield* table(io, title, [l10n.t('events'), l10n.t('failed')], rows);
  }
  yield* section(l10n.t('Streams'), streamsOf(summary), (stream) => printable(stream));
  yield* section(l10n.t('Opcodes'), summary.opcodes, (opcode) => {
    const meaning = opcodeByName(opcode)?.short;
    return meaning === undefined ? printable(opcode) : `${printable(opcode)}  ${l10n.t(meaning)}`;
  });
  yield* section(l10n.t('Users'), summary.users, (user) => quoted(user));
  yield* section(l10n.t('Responses'), summary.responses, (response) => printable(response));
  if (!client.isEmpty) yield `\n${client.text(io, isLocal)}`;
}

/** Counts per stream. If several files have no stream name, each gets its own row. */
function streamsOf({ streams, files }: LogSummary): ReadonlyMap<string | undefined, EventCounter> {
  const unnamed = files.filter((file) => file.unnamed.events > 0);
  if (unnamed.length < 2) return streams;
  const named = [...streams].filter(([stream]) => stream !== undefined);
  return new Map([
    ...named,
    ...unnamed.map(
      (file) => [l10n.t('(not named) {0}', formatFileName(file.read.file)), file.unnamed] as const,
    ),
  ]);
}

type Name = (key: string) => string;

/** Notes on what a file holds besides events. */
function fileRemarks({
  read: { places, skipped, unread },
  unclear,
}: FileSummary): readonly string[] {
  return [
    ...(places === 1 ? [l10n.t('(text in 1 place is not an event)')] : []),
    ...(places > 1 ? [l10n.t('(text in {0} places is not an event)', number(places))] : []),
    ...(skipped > 0 ? [l10n.t('(records without events: {0})', number(skipped))] : []),
    ...(unclear > 0 ? [l10n.t('(events that were not understood: {0})', number(unclear))] : []),
    ...(unread.length > 0 ? [l10n.t('(not all of it could be read)')] : []),
  ];
}

function timeLines({ firstUsecs, lastUsecs }: LogSummary, isLocal: boolean): readonly string[] {
  if ([firstUsecs, lastUsecs].some((time) => isoMicroseconds(time) === undefined)) return [];
  const [from, to] = [formatSecond(firstUsecs, isLocal), formatSecond(lastUsecs, isLocal)];
  if (firstUsecs === lastUsecs) return [l10n.t('Time      {0}', from)];
  return [
    l10n.t('First     {0}', from),
    l10n.t(
      'Last      {0}  ({1} later)',
      to,
      formatDuration(BigInt(lastUsecs) - BigInt(firstUsecs)),
    ),
  ];
}

/** Right-aligned numbers, followed by a name. */
function* table(
  io: Pick<Io, 'hasColours' | 'width'>,
  title: string,
  heads: readonly string[],
  rows: readonly { readonly numbers: readonly number[]; readonly name: string }[],
): Iterable<string> {
  if (rows.length === 0) return;
  const widths = heads.map((head, column) =>
    Math.max(
      head.length,
      number(rows.reduce((most, { numbers }) => Math.max(most, numbers[column] ?? 0), 0)).length,
    ),
  );
  const line = (row: readonly string[], name: string): string =>
    wrapParagraph(
      io,
      name,
      `${row.map((cell, column) => cell.padStart(widths[column] ?? 0)).join('  ')}  `,
    );
  yield `\n${styled(io, 'bold', line(heads, title))}\n`;
  for (const { numbers, name } of rows) yield `${line(numbers.map(number), name)}\n`;
}

/** Streams the summary as one line of JSON. All counts are event counts, unless named otherwise. */
export function* renderSummaryJson(summary: LogSummary, client: ClientReport): Iterable<string> {
  const files = summary.files
    .map(
      ({ read: { file, bytes, bytesBetween, places, skipped, unread }, events, unclear }) =>
        `{"file":${jsonString(file)},"events":${events},"bytes":${bytes},"bytesInNoEvent":${bytesBetween},"placesInNoEvent":${places},"recordsWithoutEvents":${skipped},"eventsNotUnderstood":${unclear},"complete":${unread.length === 0}}`,
    )
    .join();
  const time = (usecs: number): string => jsonString(isoMicroseconds(usecs) ?? null);
  const { events, failures, certificates, withoutTime, withoutResult, firstUsecs, lastUsecs } =
    summary;
  const duplicates = summary.repeats === 0 ? '' : `"duplicates":${summary.repeats},`;
  const ofClient = client.isEmpty ? '' : `,"client":${formatTableJson(client.table)}`;
  yield `{"v":1,"events":${events},"failures":${failures},"certificateEvents":${certificates},"withoutTime":${withoutTime},"withoutResult":${withoutResult},${duplicates}"first":${time(firstUsecs)},"last":${time(lastUsecs)},"files":[${files}]`;
  for (const list of ['streams', 'opcodes', 'users', 'responses'] as const) {
    yield `,"${list}":[`;
    for (const [index, [name, count]] of sortByFrequency<string | undefined>(
      summary[list],
    ).entries()) {
      yield `${index > 0 ? ',' : ''}{"name":${jsonString(name ?? null)},"events":${count.events},"failures":${count.failures}}`;
    }
    yield ']';
  }
  yield `${ofClient}}\n`;
}
