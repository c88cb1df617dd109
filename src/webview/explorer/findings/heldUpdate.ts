import type { FindingsViewModel } from '../../../answers/explorerModel/findings/findingsViewModel';
import { formatSize } from './reviewCheckboxes';

/**
 * Whether an update from Live should wait while the focus is in the view. Drawing replaces the focused element, so a
 * screen reader would begin an incident's story again with every new event. A further incident, step or note never waits.
 */
export function shouldHoldUpdate(
  view: HTMLElement,
  before: FindingsViewModel,
  after: FindingsViewModel,
): boolean {
  return (
    document.body.classList.contains('vscode-using-screen-reader') &&
    document.hasFocus() &&
    view.contains(document.activeElement) &&
    outlineOf(before) === outlineOf(after)
  );
}

function outlineOf({ chosen, notes, failures, verdict }: FindingsViewModel): string {
  const cards = [failures, verdict?.incidents, verdict?.reviewed].map((list) =>
    list?.items.map(({ id, level, group, steps }) => [id, level, group, steps.length]),
  );
  const lengths = [verdict?.changes, verdict?.excepted, verdict?.routine].map(
    (list) => list?.items.length,
  );
  const lasting = notes.filter(({ isTransient }) => !isTransient).map(({ isWarning }) => isWarning);
  return JSON.stringify([chosen, cards, lengths, lasting]);
}

/** Whether any of these incidents is larger in an update. */
export function hasGrown(
  ids: readonly string[],
  before: FindingsViewModel | undefined,
  after: FindingsViewModel,
): boolean {
  const sizes = new Set(before?.verdict?.incidents.items.map(formatSize));
  const incidents = after.verdict?.incidents.items ?? [];
  return incidents.some((one) => ids.includes(one.id) && !sizes.has(formatSize(one)));
}
