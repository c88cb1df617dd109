import * as l10n from '@vscode/l10n';
import { escapeMarkdown } from '../../../log/export/markdown';
import { printable } from '../../../log/text/printable';
import type { AwsConnection } from '../../../sources/connections/connection';
import type { CheckOutcome, CheckStep } from '../../../sources/noLogs/checkStep';
import { checkLogs, verdict } from '../../../sources/noLogs/logCheck';
import type { LogSource } from '../../../sources/logSource';
import { noLogsAddress } from './noLogsAddress';
import type { FileContent } from '../files/readonlyFiles';
import type { FindSource } from '../streams/streamDocuments';
import { LoadedDocuments } from './loadedDocuments';
import { formatUtc } from '../../../log/time/moments';
import { clusterAt, clusterLabel } from '../../../sources/logGroup';
import type { ClusterAddress } from '../explorerAddress';

export type NoLogsDocuments = LoadedDocuments<ClusterAddress, FileContent>;

/**
 * Serves the "Why Are There No Logs?" reports as `cloudhsm-no-logs` Markdown files.
 * @param findConnection returns undefined for the sample
 * @param clock Unix ms
 */
export function noLogsDocuments(
  findSource: FindSource,
  findConnection: (name: string) => AwsConnection | undefined,
  clock: () => number,
): NoLogsDocuments {
  return new LoadedDocuments(noLogsAddress, async ({ connection, logGroup }, signal) => {
    const cluster = clusterAt(logGroup);
    const aws = findConnection(connection);
    const now = clock();
    const source = findSource(connection);
    const steps = await checkLogs(
      {
        cluster,
        source,
        region: aws?.region,
        profile: aws?.profile,
        now: (await healthTime(source)) ?? now,
      },
      signal,
    );
    return { text: reportText(clusterLabel(cluster), connection, now, steps), changed: now };
  });
}

/**
 * The source's time in Unix ms (the sample's clock is frozen). Undefined on failure, which the
 * checks report themselves.
 */
async function healthTime(source: LogSource): Promise<number | undefined> {
  try {
    return (await source.health?.())?.now();
  } catch {
    return undefined;
  }
}

/** Renders a report as Markdown. Names are untrusted, so everything is escaped. */
export function reportText(
  name: string,
  connection: string,
  now: number,
  steps: readonly CheckStep[],
): string {
  const time = formatUtc(now * 1000);
  const head = [
    `# ${escapeMarkdown(l10n.t('Logs of {0}', name))}`,
    escapeMarkdown(
      l10n.t('Checked at {0} UTC using connection {1}. {2}', time, connection, verdict(steps)),
    ),
  ];
  return `${[...head, ...steps.map(stepText)].join('\n\n')}\n`;
}

function stepText({ title, outcome, finding, remedy, command }: CheckStep, index: number): string {
  const parts = [
    `## ${index + 1}\\. ${escapeMarkdown(title)}: ${outcomeWord(outcome)}`,
    escapeMarkdown(finding),
    ...(remedy === undefined ? [] : [escapeMarkdown(remedy)]),
    ...(command === undefined ? [] : [codeBlock(command)]),
  ];
  return parts.join('\n\n');
}

function outcomeWord(outcome: CheckOutcome): string {
  return {
    passed: `✓ ${l10n.t('passed')}`,
    failed: `✗ ${l10n.t('failed')}`,
    unknown: `? ${l10n.t('not known')}`,
  }[outcome];
}

/** The fence is longer than any run of backticks in the text, so the text cannot close it. */
function codeBlock(text: string): string {
  const shown = printable(text, 2048);
  const longest = Math.max(0, ...[...shown.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(Math.max(3, longest + 1));
  return `${fence}sh\n${shown}\n${fence}`;
}
