import { secondMs } from '../../log/time/units';

/** Not `scroll`, which the page causes itself when events arrive. */
const inputEvents = ['keydown', 'pointerdown', 'wheel'] as const;

/**
 * Reports that the user works in the page, at most once a second. VS Code's `window.state.active` ignores webviews.
 * It listens in the capture phase, because controls stop the events that they handle.
 */
export function watchUserActivity(report: () => void): void {
  let reportedAtMs = -Infinity;
  const onInput = ({ timeStamp }: Event): void => {
    if (timeStamp - reportedAtMs < secondMs) return;
    reportedAtMs = timeStamp;
    report();
  };
  for (const type of inputEvents)
    window.addEventListener(type, onInput, { capture: true, passive: true });
}
