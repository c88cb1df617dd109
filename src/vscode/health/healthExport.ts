import { csvCell } from '../../log/export/csv';
import { secondsToMs } from '../../log/time/units';
import type { HealthPage } from '../../webview/health/messages';

/** The charts' data points as CSV, one per line. */
export function formatHealthCsv({ charts }: HealthPage): string {
  const lines = ['metric,hsm,time,value,unit'];
  for (const { metric, format, timesSeconds, series } of charts) {
    for (const { name, values } of series) {
      for (const [index, seconds] of timesSeconds.entries()) {
        const value = values[index];
        if (value === null || value === undefined) continue;
        const time = new Date(secondsToMs(seconds)).toISOString();
        lines.push(
          [csvCell(metric), csvCell(name), time, String(value), csvCell(format)].join(','),
        );
      }
    }
  }
  return `${lines.join('\r\n')}\r\n`;
}

/** Decodes a PNG data URL from the page and rejects anything else. */
export function decodePngUrl(url: string): Uint8Array {
  const [, base64] = /^data:image\/png;base64,([\w+/=]+)$/.exec(url) ?? [];
  if (base64 === undefined) throw new Error('The page sent no picture.');
  return Buffer.from(base64, 'base64');
}
