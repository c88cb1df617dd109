import { eventWithoutSecrets } from '../../log/event/decodeEvent';
import type { Steps } from '../../log/slices';
import { reportDocument } from './document/reportDocument';
import { htmlWriter } from './formats/html';
import { csvWriter, jsonWriter } from './formats/jsonAndCsv';
import { markdownWriter } from './formats/markdown';
import type { ReportRequest, ReportWriter } from './report';
import { reportTables } from './tables/reportTables';

export const reportFormats = ['html', 'md', 'json', 'csv'] as const;
export type ReportFormat = (typeof reportFormats)[number];

/**
 * People get a document of bounded length, and programs get tables with every row. On large logs a
 * step may exceed 1 ms.
 */
export function* reportWriter(request: ReportRequest, format: ReportFormat): Steps<ReportWriter> {
  const writer =
    format === 'html' || format === 'md'
      ? { html: htmlWriter, md: markdownWriter }[format](yield* reportDocument(request))
      : { json: jsonWriter, csv: csvWriter }[format](yield* reportTables(request));
  return {
    ...writer,
    event: (one) => writer.event({ ...one, text: eventWithoutSecrets(one.text) }),
  };
}
