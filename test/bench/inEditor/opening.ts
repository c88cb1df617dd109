/** Measures what opening a document costs the extension host. */
import { realpathSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import type { Profiler } from 'node:inspector';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as vscode from 'vscode';
import { until } from '../../host/until';
import { amount } from '../measure';

const settleMs = amount(3000, 100);
/** The profiler's sampling interval. */
const samplingUsecs = 500;
/** Shorter event loop turns are ignored. */
const shortTurnUsecs = 2000;

export interface Opening {
  /** The time from the open notification to the first problems; NaN if none are awaited. */
  readonly problemsMs: number;
  /** The extension thread's CPU time over that period, which excludes other load. */
  readonly problemsComputedMs: number;
  /** The longest event loop turn: the worst delay for a keystroke or hover. */
  readonly blockMs: number;
  /** The extension's largest CPU time in one turn, including its calls to VS Code. */
  readonly ownMs: number;
}

/** Who reports the awaited problems. */
type ProblemReporter = 'extension' | 'control' | 'nobody';

/** Opens a document and waits for all of VS Code's requests about it. */
export async function measureOpening(uri: vscode.Uri, reporter: ProblemReporter): Promise<Opening> {
  const control = vscode.languages.createDiagnosticCollection('control');
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.setSamplingInterval', { interval: samplingUsecs });
  let openedAt = NaN;
  let problemsAt = NaN;
  let cpuBeforeUsecs = NaN;
  let problemsComputedMs = NaN;
  const subscription = vscode.workspace.onDidOpenTextDocument((document) => {
    if (document.uri.toString() !== uri.toString()) return;
    openedAt = nowUsecs();
    cpuBeforeUsecs = cpuUsecs();
    if (reporter === 'control') control.set(uri, [firstWord(document.getText())]);
  });
  const turns = new Turns(() => {
    if (isNaN(openedAt) || !isNaN(problemsAt)) return;
    if (vscode.languages.getDiagnostics(uri).length === 0) return;
    problemsAt = nowUsecs();
    problemsComputedMs = (cpuUsecs() - cpuBeforeUsecs) / 1000;
  });
  await session.post('Profiler.start');
  turns.watch();
  await vscode.window.showTextDocument(await vscode.workspace.openTextDocument(uri));
  if (reporter !== 'nobody') await until(`${uri.path} has problems`, () => !isNaN(problemsAt));
  await sleep(settleMs); // VS Code also requests the outline, folding, lenses and hints
  turns.stop();
  const { profile } = await session.post('Profiler.stop');
  session.disconnect();
  subscription.dispose();
  control.dispose();
  return {
    problemsMs: (problemsAt - openedAt) / 1000,
    problemsComputedMs,
    blockMs: Math.max(0, ...turns.long.map(({ from, to }) => to - from)) / 1000,
    // Activation coincides with the first major GC, which all extensions cause.
    ownMs: longestOwnPart(profile, turns.long, reporter !== 'nobody') / 1000,
  };
}

function firstWord(text: string): vscode.Diagnostic {
  return new vscode.Diagnostic(new vscode.Range(0, 0, 0, 1), text.slice(0, 4));
}

/** The profiler's clock. */
function nowUsecs(): number {
  return Number(process.hrtime.bigint() / 1000n);
}

/** This thread's CPU time. */
function cpuUsecs(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}

interface Turn {
  readonly from: number;
  readonly to: number;
  readonly computed: number;
}

/** Measures event loop turns while keeping the loop spinning. */
class Turns {
  readonly long: Turn[] = [];
  private isOver = false;

  /** @param onTurn is called in each turn */
  constructor(private readonly onTurn: () => void) {}

  watch(): void {
    const from = nowUsecs();
    const before = cpuUsecs();
    setImmediate(() => {
      const to = nowUsecs();
      if (to - from >= shortTurnUsecs) this.long.push({ from, to, computed: cpuUsecs() - before });
      this.onTurn();
      if (!this.isOver) this.watch();
    });
  }

  stop(): void {
    this.isOver = true;
  }
}

/** Where the extension's bundles are, as the profiler names them. */
function bundles(): string {
  const extension = vscode.extensions.getExtension('cloudhsm-log-explorer.cloudhsm-log-explorer');
  return realpathSync(path.join(extension?.extensionPath ?? '', 'dist')) + path.sep;
}

/**
 * The largest CPU time in one turn with extension code on the stack, in µs.
 * @param includesGc whether GC pauses are charged to the code they interrupt
 */
function longestOwnPart(
  profile: Profiler.Profile,
  turns: readonly Turn[],
  includesGc: boolean,
): number {
  const folder = bundles();
  const own = new Set<number>();
  const collector = new Set<number>();
  const parents = new Map(
    profile.nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id] as const)),
  );
  // Parents come before their children.
  for (const { callFrame, id } of profile.nodes) {
    const { functionName, url } = callFrame;
    if (url.includes(folder) || own.has(parents.get(id) ?? -1)) own.add(id);
    if (functionName === '(garbage collector)') collector.add(id);
  }
  const parts = turns.map(() => 0);
  let at = profile.startTime;
  let turn = 0;
  let isOwn = false;
  for (const [index, id] of (profile.samples ?? []).entries()) {
    const took = profile.timeDeltas?.[index] ?? 0;
    at += took;
    if (!collector.has(id)) isOwn = own.has(id);
    else isOwn &&= includesGc;
    while ((turns[turn]?.to ?? Infinity) < at) turn++;
    if (isOwn && (turns[turn]?.from ?? Infinity) <= at) parts[turn] = (parts[turn] ?? 0) + took;
  }
  return Math.max(
    0,
    ...turns.map(({ computed, from, to }, index) => ((parts[index] ?? 0) / (to - from)) * computed),
  );
}
