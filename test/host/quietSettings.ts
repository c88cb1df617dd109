export type Settings = Readonly<Record<string, unknown>>;

/** Turns off unrelated UI and network traffic. */
export const quietSettings: Settings = {
  'chat.commandCenter.enabled': false,
  'chat.disableAIFeatures': true,
  'editor.fontFamily': "'DejaVu Sans Mono', Menlo, Consolas, monospace",
  'editor.minimap.enabled': false,
  'extensions.autoCheckUpdates': false,
  'extensions.autoUpdate': false,
  'extensions.ignoreRecommendations': true,
  'git.enabled': false,
  // Unlike the desktop, a served VS Code scans all processes for open ports every two seconds, in
  // the extension host.
  'remote.autoForwardPorts': false,
  'remote.autoForwardPortsSource': 'output',
  'security.workspace.trust.banner': 'never',
  'security.workspace.trust.enabled': false,
  'telemetry.telemetryLevel': 'off',
  'update.mode': 'none',
  'update.showReleaseNotes': false,
  'window.commandCenter': false,
  'workbench.enableExperiments': false,
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.welcomePage.walkthroughs.openOnInstall': false,
};

/**
 * The quiet settings, without prompts or animations. With no GPU, drawing cursors and progress bars
 * takes a fifth of a test's time.
 */
export const testSettings: Settings = {
  ...quietSettings,
  // Hints would be part of a line's text.
  'cloudhsm.inlayHints': 'off',
  'editor.cursorBlinking': 'solid',
  'workbench.reduceMotion': 'on',
  // A served VS Code asks before it opens 10 MB.
  'workbench.editorLargeFileConfirmation': 100,
  // Do not leak view state between tests.
  'workbench.editor.restoreViewState': false,
};
