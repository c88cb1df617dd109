import { eventWithoutSecrets } from '../event/decodeEvent';
import type { AuditReport, ReportWriter } from './report';
import { htmlWriter } from './formats/html';
import { jsonWriter, csvWriter } from './formats/jsonAndCsv';
import { markdownWriter } from './formats/markdown';

export const reportFormats = ['html', 'md', 'json', 'csv'] as const;
export type ReportFormat = (typeof reportFormats)[number];

export function reportWriter(report: AuditReport, format: ReportFormat): ReportWriter {
  const writer = formatWriter(report, format);
  return {
    ...writer,
    event: (one) => writer.event({ ...one, text: eventWithoutSecrets(one.text) }),
  };
}

function formatWriter(report: AuditReport, format: ReportFormat): ReportWriter {
  switch (format) {
    case 'html':
      return htmlWriter(report);
    case 'md':
      return markdownWriter(report);
    case 'json':
      return jsonWriter(report);
    case 'csv':
      return csvWriter(report);
  }
}
