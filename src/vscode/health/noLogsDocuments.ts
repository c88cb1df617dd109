import * as l10n from '@vscode/l10n';
import { escapeCopiedMarkdown } from '../../log/export/markdown';
import { printable } from '../../log/text/printable';
import type { AwsConnection } from '../../sources/model/connection';
import type { CheckOutcome, CheckStep } from '../../sources/noLogs/checkStep';
import { runLogChecks, summarizeSteps } from '../../sources/noLogs/logCheck';
import type { LogSource } from '../../sources/model/logSource';
import { parseNoLogsUri } from '../addresses/noLogsAddress';
import type { VirtualFile } from '../files/readonlyFiles';
import type { FindSource } from '../streams/streamDocuments';
import { LoadedDocuments } from '../files/loadedDocuments';
import { formatUtc } from '../../log/time/moments';
import { msToUsecs } from '../../log/time/units';
import { clusterFromLogGroup, clusterLabel } from '../../sources/model/logGroup';
import type { ClusterAddress } from '../addresses/explorerAddress';

export type NoLogsDocuments = LoadedDocuments<ClusterAddress, VirtualFile>;

/**
 * Serves the "Why Are There No Logs?" reports as `cloudhsm-no-logs` Markdown files.
 * @param findConnection returns undefined for the sample
 */
export function createNoLogsDocuments(
  findSource: FindSource,
  findConnection: (name: string) => AwsConnection | undefined,
  nowMs: () => number,
): NoLogsDocuments {
  return new LoadedDocuments(parseNoLogsUri, async ({ connection, logGroup }, signal) => {
    const cluster = clusterFromLogGroup(logGroup);
    const aws = findConnection(connection);
    const now = nowMs();
    const source = findSource(connection);
    const steps = await runLogChecks(
      {
        cluster,
        source,
        region: aws?.region,
        profile: aws?.profile,
        nowMs: (await readSourceTime(source)) ?? now,
      },
      signal,
    );
    return {
      text: renderNoLogsReport(clusterLabel(cluster), connection, now, steps),
      changedMs: now,
    };
  });
}

/**
 * The source's time in Unix ms (the sample's clock is frozen). Undefined on failure, which the
 * checks report themselves.
 */
async function readSourceTime(source: LogSource): Promise<number | undefined> {
  try {
    return (await source.health?.())?.nowMs();
  } catch {
    return undefined;
  }
}

/** Renders a report as Markdown. Names are untrusted, so everything is escaped. */
export function renderNoLogsReport(
  name: string,
  connection: string,
  nowMs: number,
  steps: readonly CheckStep[],
): string {
  const time = formatUtc(msToUsecs(nowMs));
  const head = [
    `# ${escapeCopiedMarkdown(l10n.t('Logs of {0}', name))}`,
    escapeCopiedMarkdown(
      l10n.t(
        'Checked at {0} UTC using connection {1}. {2}',
        time,
        connection,
        summarizeSteps(steps),
      ),
    ),
  ];
  return `${[...head, ...steps.map(renderStep)].join('\n\n')}\n`;
}

function renderStep(
  { title, outcome, finding, remedy, command }: CheckStep,
  index: number,
): string {
  const parts = [
    `## ${index + 1}\\. ${escapeCopiedMarkdown(title)}: ${formatOutcome(outcome)}`,
    escapeCopiedMarkdown(finding),
    ...(remedy === undefined ? [] : [escapeCopiedMarkdown(remedy)]),
    ...(command === undefined ? [] : [codeBlock(command)]),
  ];
  return parts.join('\n\n');
}

function formatOutcome(outcome: CheckOutcome): string {
  return {
    passed: `✓ ${l10n.t('passed')}`,
    failed: `✗ ${l10n.t('failed')}`,
    unknown: `? ${l10n.t('not known')}`,
  }[outcome];
}

/** The fence is longer than any run of backticks in the text, so the text cannot close it. */
function codeBlock(text: string): string {
  const code = printable(text, 2048);
  const longest = Math.max(0, ...[...code.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(Math.max(3, longest + 1));
  return `${fence}sh\n${code}\n${fence}`;
}
