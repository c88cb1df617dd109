/** A pointer that moves further between press and release is dragging. In CSS pixels. */
const maxDrift = 4;

/**
 * Delivers the clicks that the browser drops because new events redrew or moved their target between press and
 * release. The click goes to what was pressed: a control that has left the page still has its listener.
 */
export function rescueSlowClicks(): void {
  document.addEventListener('mousedown', (press) => {
    if (press.button === 0) awaitRelease(press);
  });
}

function awaitRelease(press: MouseEvent): void {
  const path = press.composedPath().filter((one) => one instanceof Element);
  const done = new AbortController();
  const options = { capture: true, signal: done.signal };
  let clicked: readonly EventTarget[] = [];
  const finish = (release: MouseEvent): void => {
    done.abort();
    const drift = Math.hypot(release.clientX - press.clientX, release.clientY - press.clientY);
    const target =
      path.find((one) => one.matches('button, [role=button], [type=checkbox], summary')) ??
      path.find(({ isConnected }) => isConnected);
    if (drift > maxDrift || release.target === path[0] || target === undefined) return;
    if (!clicked.includes(target)) target.dispatchEvent(new MouseEvent('click', release));
  };
  document.addEventListener('click', (click) => (clicked = click.composedPath()), options);
  // The browser's own click follows the release in the same task.
  document.addEventListener('mouseup', (release) => setTimeout(finish, 0, release), options);
  document.addEventListener('mousedown', () => done.abort(), options);
}
