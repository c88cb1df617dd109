import { element } from './rendering';

const pingIntervalMs = 1500;
/** Pings are counted and not timed, so that waking from sleep does not look like a silent host. */
const maxUnanswered = 3;

/**
 * Shows a notice above the page while the extension host does not answer. VS Code keeps a page when its
 * host restarts, but does not connect it to the new one: https://github.com/microsoft/vscode/issues/150135.
 * The text comes from `pageHtml`, because a page may load after its host has gone.
 */
export function watchHost(
  send: (message: { readonly type: 'ping' }) => void,
  onChange: (isSilent: boolean) => void,
): void {
  const text = document.documentElement.dataset.silentHost;
  if (text === undefined) return;
  const notice = element('p', { class: 'failure silentHost', role: 'alert' }, text);
  let unanswered = 0;
  setInterval(() => {
    if (unanswered++ === maxUnanswered) {
      document.body.prepend(notice);
      onChange(true);
    }
    send({ type: 'ping' });
  }, pingIntervalMs);
  window.addEventListener('message', () => {
    if (unanswered > maxUnanswered) {
      notice.remove();
      onChange(false);
    }
    unanswered = 0;
  });
}
