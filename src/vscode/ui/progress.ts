import * as vscode from 'vscode';
import { withoutLinks } from '../../log/text/withoutLinks';
import { setTimeout } from 'node:timers/promises';

/** Reports the fraction done (0 to 1) and an optional message. */
export type ShowProgress = (part: number, message?: string) => void;

const notificationDelayMs = 400;

/**
 * Runs a task, showing a notification with a Cancel button unless it finishes quickly.
 * @param run receives a signal that Cancel aborts
 */
export async function withCancellableProgress<Result>(
  title: string,
  run: (signal: AbortSignal, progress: ShowProgress) => Promise<Result>,
  delayMs = notificationDelayMs,
): Promise<Result> {
  const abort = new AbortController();
  let done = 0;
  let lastMessage: string | undefined;
  let show: ShowProgress | undefined;
  const running = run(abort.signal, (part, message) => {
    done = part;
    lastMessage = message;
    show?.(part, message);
  });
  const ended = await Promise.race([Promise.allSettled([running]), setTimeout(delayMs)]);
  if (ended !== undefined) return running;
  return vscode.window.withProgress(
    {
      location: vscode.ProgressLocation.Notification,
      title: withoutLinks(title),
      cancellable: true,
    },
    async (progress, token) => {
      let reportedPart = 0;
      let reportedMessage: string | undefined;
      show = (part, message) => {
        // Throttle: VS Code renders every report.
        if (part - reportedPart < 0.01 && message === reportedMessage) return;
        progress.report({
          increment: Math.max(0, part - reportedPart) * 100,
          ...(message !== undefined && { message: withoutLinks(message) }),
        });
        reportedPart = Math.max(reportedPart, part);
        reportedMessage = message;
      };
      show(done, lastMessage);
      const subscription = token.onCancellationRequested(() => abort.abort());
      try {
        return await running;
      } finally {
        subscription.dispose();
      }
    },
  );
}
