import type { Opening } from './opening';

/** What the program and the code inside the extension host agree on. */
export const inEditorEnvironment = {
  /** An environment variable: the folder with the logs, where the times go too. */
  folder: 'CLOUDHSM_BENCH_FOLDER',
  /** The file with the times, inside that folder. */
  times: 'times.json',
} as const;

/** What was measured. All times in ms. */
export interface EditorTimes {
  readonly events: number;
  readonly characters: number;
  readonly busyKeyEvents: number;
  /** What the extension's activation computes. */
  readonly activationMs: number;
  /** The text as plain text, for which the extension does nothing: another takes it and sets one problem. */
  readonly smallPlain: Opening;
  readonly largePlain: Opening;
  /** The first audit log of a window, which loads what the editor offers in it. */
  readonly small: Opening;
  /** Another one after it. */
  readonly again: Opening;
  readonly large: Opening;
  readonly textMs: number;
  readonly indexMs: number;
  readonly checkMs: number;
  readonly hoverMs: number;
  /** Of the slowest place, by the median of its hovers. */
  readonly worstHoverMs: number;
  /** The slowest hover of all. */
  readonly slowestHoverMs: number;
  readonly outlineMs: number;
  /** With every event listed, as the setting can have it. */
  readonly wholeOutlineMs: number;
  readonly foldingMs: number;
  readonly firstReferencesMs: number;
  readonly referencesMs: number;
  readonly highlightsMs: number;
  readonly hintsMs: number;
  readonly coloursMs: number;
}
