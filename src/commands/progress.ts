import * as vscode from 'vscode';
import { withoutLinks } from '../audit/text/withoutLinks';

/** Reports the fraction done (0 to 1) and an optional message. */
export type ShowProgress = (part: number, words?: string) => void;

const glanceMs = 400;

/**
 * Runs a task, showing a notification with a Cancel button unless it finishes quickly.
 * @param run receives a signal that Cancel aborts
 */
export async function withCancellableProgress<Result>(
  title: string,
  run: (signal: AbortSignal, progress: ShowProgress) => Promise<Result>,
): Promise<Result> {
  const abort = new AbortController();
  let done = 0;
  let said: string | undefined;
  let show: ShowProgress | undefined;
  const running = run(abort.signal, (part, words) => {
    done = part;
    said = words;
    show?.(part, words);
  });
  if (await endsWithin(running, glanceMs)) return running;
  return vscode.window.withProgress(
    {
      location: vscode.ProgressLocation.Notification,
      title: withoutLinks(title),
      cancellable: true,
    },
    async (progress, token) => {
      let shown = 0;
      let shownWords: string | undefined;
      show = (part, words) => {
        // Throttle: VS Code renders every report.
        if (part - shown < 0.01 && words === shownWords) return;
        progress.report({
          increment: Math.max(0, part - shown) * 100,
          ...(words !== undefined && { message: withoutLinks(words) }),
        });
        shown = Math.max(shown, part);
        shownWords = words;
      };
      show(done, said);
      const subscription = token.onCancellationRequested(() => abort.abort());
      try {
        return await running;
      } finally {
        subscription.dispose();
      }
    },
  );
}

/** Whether a promise settles before the timeout. */
async function endsWithin(running: Promise<unknown>, milliseconds: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<false>((resolve) => {
    timer = setTimeout(() => resolve(false), milliseconds);
  });
  const ended = running.then(
    () => true,
    () => true, // the caller sees the error
  );
  try {
    return await Promise.race([ended, late]);
  } finally {
    clearTimeout(timer);
  }
}
