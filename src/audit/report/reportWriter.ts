import type { AuditReport, EvidenceEvent } from './report';
import { csvWriter } from './formats/csv';
import { htmlWriter } from './formats/html';
import { jsonWriter } from './formats/json';
import { markdownWriter } from './formats/markdown';

/** Renders a report. Cited events are streamed one by one because there may be very many. */
export interface ReportWriter {
  /** The citation numbers to pass to `event`, ascending. */
  readonly events: readonly number[] | Uint32Array;
  /** Everything before the events, in chunks. */
  head(): Iterable<string>;
  event(event: EvidenceEvent): string;
  tail(): string;
}

export const reportFormats = ['html', 'md', 'json', 'csv'] as const;
export type ReportFormat = (typeof reportFormats)[number];

export function reportWriter(report: AuditReport, format: ReportFormat): ReportWriter {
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
