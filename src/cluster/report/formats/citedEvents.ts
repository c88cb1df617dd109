/** How HTML and Markdown refer to events. */
import * as l10n from '@vscode/l10n';
import type { EvidenceEvent } from '../report';

/**
 * `E1, E2, E7–E12`
 * @param link formats one number
 */
export function formatCitations(
  numbers: readonly number[],
  link: (number: number) => string,
  dash = '–',
): string {
  const runs: number[][] = [];
  for (const number of numbers) {
    if (runs.at(-1)?.at(-1) === number - 1) runs.at(-1)?.push(number);
    else runs.push([number]);
  }
  const formatRun = (links: readonly string[]): string =>
    links.length > 2 ? [links[0], links.at(-1)].join(dash) : links.join(', ');
  return runs.map((run) => formatRun(run.map(link))).join(', ');
}

/** An event's HSM, file and line. Untrusted. */
export function formatEventSource({ hsm, file, line, record }: EvidenceEvent): string {
  if (file === null) return hsm;
  const source = file.includes(hsm) ? file : l10n.t('{0}, {1}', hsm, file);
  if (line !== null) return l10n.t('{0}, line {1}', source, line);
  return record === null ? source : l10n.t('{0}, record {1}', source, record);
}
