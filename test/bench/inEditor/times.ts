import type { Opening } from './opening';

/** Shared by the runner and the code in the extension host. */
export const inEditorEnvironment = {
  /** The environment variable that names the folder for logs and results. */
  folder: 'CLOUDHSM_BENCH_FOLDER',
  /** The results file in that folder. */
  times: 'times.json',
} as const;

export interface HoverTime {
  readonly file: string;
  /** The provider alone. */
  readonly ownMs: number;
  /** As VS Code asks for it. */
  readonly throughVscodeMs: number;
}

export interface PaintTime {
  /** The longest turn of the event loop. */
  readonly blockMs: number;
  readonly wholeMs: number;
}

/** All times are in ms. */
export interface EditorTimes {
  readonly events: number;
  readonly characters: number;
  readonly busyKeyEvents: number;
  /** CPU time. */
  readonly activationMs: number;
  /** The baseline: the log as plain text, where a control gets the text and reports one problem. */
  readonly smallPlain: Opening;
  readonly largePlain: Opening;
  /** The window's first audit log, which loads the language features. */
  readonly small: Opening;
  /** The second audit log. */
  readonly again: Opening;
  readonly large: Opening;
  readonly textMs: number;
  readonly indexMs: number;
  readonly checkMs: number;
  readonly hoverMs: number;
  /** The median at the slowest position. */
  readonly worstHoverMs: number;
  /** The slowest single hover. */
  readonly slowestHoverMs: number;
  readonly outlineMs: number;
  /** With the outline set to list every event. */
  readonly wholeOutlineMs: number;
  readonly foldingMs: number;
  readonly firstReferencesMs: number;
  readonly referencesMs: number;
  readonly highlightsMs: number;
  readonly hintsMs: number;
  readonly coloursMs: number;
  /** The raw log comes first. */
  readonly embedded: readonly HoverTime[];
  readonly firehose: { readonly jump: PaintTime; readonly scroll: PaintTime };
}
