import { maskEventSecrets } from '../../log/event/decodeEvent';
import type { Steps } from '../../log/collections/slices';
import { buildReportDocument } from './document/reportDocument';
import { createHtmlWriter } from './formats/html';
import { createCsvWriter, createJsonWriter } from './formats/jsonAndCsv';
import { createMarkdownWriter } from './formats/markdown';
import type { ReportRequest, ReportWriter } from './report';
import { buildReportTables } from './tables/reportTables';

export const reportFormats = ['html', 'md', 'json', 'csv'] as const;
export type ReportFormat = (typeof reportFormats)[number];

/**
 * People get a document of bounded length, and programs get tables with every row. On large logs a
 * step may exceed 1 ms.
 */
export function* createReportWriter(
  request: ReportRequest,
  format: ReportFormat,
): Steps<ReportWriter> {
  const writer =
    format === 'html' || format === 'md'
      ? { html: createHtmlWriter, md: createMarkdownWriter }[format](
          yield* buildReportDocument(request),
        )
      : { json: createJsonWriter, csv: createCsvWriter }[format](yield* buildReportTables(request));
  return {
    ...writer,
    event: (one) => writer.event({ ...one, text: maskEventSecrets(one.text) }),
  };
}
