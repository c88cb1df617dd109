/**
 * Acts on a key, and returns whether it did.
 * @param key as {@link keyName} writes it
 */
export type KeyHandler = (key: string, event: KeyboardEvent) => boolean;

/** How long VS Code waits for the second key of a chord. */
const chordMs = 5000;

/**
 * Takes the keys that a handler acts on. They must not reach the window, where VS Code runs its own
 * command for every key, even after `preventDefault`. While an input method composes, every key is its own.
 */
export function takeKeys(
  target: GlobalEventHandlers,
  handle: KeyHandler,
  options?: AddEventListenerOptions,
): void {
  const listener = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.isComposing || !handle(keyName(event), event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  target.addEventListener('keydown', listener, options);
}

/**
 * Leaves undo, redo, the keys of an input method and characters typed with AltGr to a text box. VS Code would block
 * them, or run a command.
 */
export function keepEditingKeys(input: HTMLInputElement): void {
  // On a Mac, these keys belong to the application's Edit menu, and VS Code's does not reach a page.
  takeKeys(input, (key, { metaKey }) => {
    const command = { 'Ctrl+Z': 'undo', 'Ctrl+Shift+Z': 'redo' }[key];
    if (command === undefined || !metaKey || !isMac()) return false;
    // oxlint-disable-next-line typescript/no-deprecated -- nothing else reaches a text box's own history
    document.execCommand(command);
    return true;
  });
  input.addEventListener('keydown', (event) => {
    const isUndoOrRedo = ['Ctrl+Z', 'Ctrl+Shift+Z', 'Ctrl+Y'].includes(keyName(event));
    if (isUndoOrRedo || event.isComposing || event.getModifierState('AltGraph'))
      event.stopPropagation();
  });
}

/** Leaves the key after Ctrl+K (on a Mac, Cmd+K) to VS Code, for chords such as Ctrl+K Enter. */
export function leaveChords(): void {
  let waitsUntilMs = 0;
  const listener = (event: KeyboardEvent): void => {
    if (event.isComposing || ['Control', 'Meta', 'Alt', 'Shift'].includes(event.key)) return;
    const isSecond = event.timeStamp < waitsUntilMs;
    const hasModifier = isMac() ? event.metaKey : event.ctrlKey;
    const isFirst = !isSecond && hasModifier && keyName(event) === 'Ctrl+K';
    waitsUntilMs = isFirst ? event.timeStamp + chordMs : 0;
    if (isSecond) event.preventDefault();
  };
  window.addEventListener('keydown', listener, { capture: true });
}

function isMac(): boolean {
  return /Macintosh|iPad/.test(navigator.userAgent);
}

/**
 * A plain key has its own name, with or without Shift: `m`, `End`. A shortcut has its modifiers
 * first, so that it never matches a plain key: `Ctrl+M`, `Ctrl+Shift+End`. Cmd counts as Ctrl.
 */
function keyName(event: KeyboardEvent): string {
  const { key, code, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (!(ctrlKey || metaKey || altKey) || isAltGraph(event)) return key;
  // Layouts without Latin letters have their shortcuts where a US keyboard has them.
  const latin = /^[^ -~]$/.test(key) ? (/^Key(.)$/.exec(code)?.[1] ?? key) : key;
  return [
    ...(ctrlKey || metaKey ? ['Ctrl'] : []),
    ...(ctrlKey && metaKey ? ['Cmd'] : []),
    ...(altKey ? ['Alt'] : []),
    ...(shiftKey ? ['Shift'] : []),
    latin.length === 1 ? latin.toUpperCase() : latin,
  ].join('+');
}

/** Windows reports AltGr as Ctrl and Alt too. Firefox on a Mac reports every Option key as AltGr. */
function isAltGraph(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey } = event;
  return event.getModifierState('AltGraph') && altKey && !metaKey && (ctrlKey || /^\S$/.test(key));
}
