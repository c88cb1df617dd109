/** Times the colours of 50 long lines of Firehose's JSON. */
import * as vscode from 'vscode';
import { EmbeddedColours } from '../../../src/vscode/editor/colours/embeddedColours';
import { median } from '../measure';
import type { PaintTime } from './times';

const screenLines = 50;
/** One notch of the mouse wheel. */
const scrolledLines = 3;

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** The longest turn of the event loop during some work, and the time of all of it. */
async function timeTurns(work: () => Promise<void>): Promise<PaintTime> {
  const turns: number[] = [];
  let last = { wallMs: performance.now(), cpuMs: cpuMs() };
  let next: NodeJS.Immediate;
  const endTurn = (): void => {
    const now = { wallMs: performance.now(), cpuMs: cpuMs() };
    // The clock also counts other programs on a busy machine, and processor time counts other threads.
    turns.push(Math.min(now.wallMs - last.wallMs, now.cpuMs - last.cpuMs));
    last = now;
  };
  const tick = (): void => {
    endTurn();
    next = setImmediate(tick);
  };
  next = setImmediate(tick);
  await work();
  clearImmediate(next);
  endTurn();
  return { blockMs: Math.max(...turns), wholeMs: turns.reduce((sum, ms) => sum + ms) };
}

/** The medians over the file's screens: of a jump to each, and of a scroll from there. */
export async function firehoseColourTimes(
  file: vscode.Uri,
): Promise<{ readonly jump: PaintTime; readonly scroll: PaintTime }> {
  const realEditor = await vscode.window.showTextDocument(file);
  const { document } = realEditor;
  let painted = 0;
  // The window has fewer lines, so only the decorations go to the real editor.
  const editor = {
    document,
    visibleRanges: [] as vscode.Range[],
    setDecorations(type: vscode.TextEditorDecorationType, ranges: readonly vscode.Range[]) {
      painted += ranges.length;
      realEditor.setDecorations(type, ranges);
    },
  };
  const colours = new EmbeddedColours();
  const paintFrom = (line: number): Promise<PaintTime> => {
    const { end } = document.lineAt(line + screenLines - 1).range;
    editor.visibleRanges = [new vscode.Range(new vscode.Position(line, 0), end)];
    return timeTurns(() => colours.paint(editor as unknown as vscode.TextEditor, true));
  };
  const jumps: PaintTime[] = [];
  const scrolls: PaintTime[] = [];
  const step = screenLines + scrolledLines;
  for (let line = 0; line + step <= document.lineCount; line += step) {
    jumps.push(await paintFrom(line));
    scrolls.push(await paintFrom(line + scrolledLines));
  }
  colours.dispose();
  if (painted === 0) throw new Error('Nothing was coloured.');
  const medians = (times: readonly PaintTime[]): PaintTime => ({
    blockMs: median(times.map(({ blockMs }) => blockMs)),
    wholeMs: median(times.map(({ wholeMs }) => wholeMs)),
  });
  return { jump: medians(jumps), scroll: medians(scrolls) };
}
