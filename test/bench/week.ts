/** A cluster's tab in Live for a week, on a clock that skips the waiting. */
import { setImmediate } from 'node:timers/promises';
import { ExplorerModel } from '../../src/answers/explorerModel/explorerModel';
import { FindingsModel } from '../../src/answers/explorerModel/findings/findingsModel';
import { InventoryModel } from '../../src/answers/explorerModel/inventory/inventoryModel';
import { StreamIndexes } from '../../src/answers/loaders/streamIndexes';
import { defaultRules } from '../../src/cluster/findings/rules/rule';
import type { Verdict } from '../../src/cluster/findings/verdict';
import { dayMs, hourMs, minuteMs, secondMs } from '../../src/log/time/units';
import { firstScreenLines, ModelScheduler } from '../../src/vscode/explorer/modelScheduler';
import { steadyEvent, steadyHsms } from '../fixtures/steadyCluster';
import { usedMemory } from '../fixtures/usedMemory';
import { amount } from './measure';
import { countWords, printReport, runBench, timeWords } from './report';

const startMs = Date.UTC(2026, 2, 2);
const stepMs = 2 * secondMs;
const weekMs = amount(7 * dayMs, 4 * minuteMs);
/** The end of the week, in which the tab shows and checks the batches. Before that, they are only indexed. */
const measuredMs = amount(5 * minuteMs, minuteMs);
/** Before the last hour, a batch has the events of a minute, so that the bench takes minutes. */
const singlyMs = amount(hourMs, 2 * minuteMs);
const maxBytes = 1e9;
const maxCoreShare = 0.2;

/** What the extension host does for the tab, without the page and the requests to AWS. */
class LiveTab {
  private skippedMs = 0;
  private timer: { readonly atMs: number; readonly wake: () => void } | undefined;
  readonly model = new ExplorerModel({ nowMs: () => this.lastMs, locale: 'en-GB' });
  batches = 0;
  /** How many events each HSM has logged. */
  steps = 0;
  private counted: Verdict | undefined;
  private readonly streams = new StreamIndexes();
  private readonly findings = new FindingsModel();
  private readonly inventories = [
    new InventoryModel('users', this.model),
    new InventoryModel('keys', this.model),
  ];
  /** Work takes its processor time, which other load on the machine does not stretch. */
  readonly nowMs = (): number => this.skippedMs + cpuMs();
  private readonly slicing = { nowMs: this.nowMs, pause: () => Promise.resolve(), sliceMs: 12 };
  readonly scheduler = new ModelScheduler(
    this.model,
    {
      logs: () => ({ ...this.streams.indexed, progressText: '' }),
      state: () => ({
        isReading: false,
        canFetch: true,
        progressText: '',
        live: 'on',
        isGrowing: true,
      }),
      rules: () => Promise.resolve(defaultRules.rules),
      changed: () => this.show(),
      logError: failBench,
    },
    { foreground: this.slicing, background: this.slicing },
    { events: Infinity, pause: () => Promise.resolve() },
    { sleep: (ms) => new Promise((wake) => (this.timer = { atMs: this.nowMs() + ms, wake })) },
  );

  get lastMs(): number {
    return startMs + this.steps * stepMs;
  }

  /** Each HSM lags a little more than the one before, so that rows are inserted and not appended. */
  async receiveBatch(steps = 1): Promise<void> {
    const sequences = Array.from({ length: steps }, () => this.steps++);
    for (const [hsm, name] of steadyHsms.entries()) {
      const timeOf = (sequence: number): number => startMs + (sequence - 1.1 * hsm) * stepMs;
      const events = sequences.map((sequence) => steadyEvent(hsm, sequence, timeOf(sequence)));
      this.streams.add(name, events);
    }
    this.batches++;
    await this.streams.index();
  }

  /** Lets the scheduler work until a time, and skips its rests. */
  async runUntil(endMs: number): Promise<void> {
    await setImmediate();
    while (this.timer !== undefined && this.timer.atMs <= endMs) {
      const { atMs, wake } = this.timer;
      this.timer = undefined;
      this.skippedMs += Math.max(0, atMs - this.nowMs());
      wake();
      await setImmediate();
    }
    if (endMs < Infinity) this.skippedMs += Math.max(0, endMs - this.nowMs());
  }

  private show(): void {
    const { model, scheduler } = this;
    model.lines(0, firstScreenLines);
    scheduler.ask(() => this.findings.buildView(model.facts, model.selection)).catch(failBench);
    // As in the tab, hidden views are counted once for each check.
    if (this.counted === model.facts.verdict) return;
    this.counted = model.facts.verdict;
    for (const inventory of this.inventories)
      scheduler.ask(() => inventory.count()).catch(failBench);
  }
}

function failBench(error: unknown): void {
  console.error(error);
  process.exitCode = 1;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

async function runWeek(): Promise<void> {
  const before = usedMemory();
  const tab = new LiveTab();
  while (tab.lastMs < startMs + weekMs - measuredMs) {
    await tab.receiveBatch(tab.lastMs < startMs + weekMs - singlyMs ? minuteMs / stepMs : 1);
  }
  tab.scheduler.update();
  await tab.runUntil(Infinity);
  const begunMs = tab.nowMs();
  const cpuBeforeMs = cpuMs();
  for (let dueMs = begunMs; dueMs < begunMs + measuredMs; dueMs += stepMs) {
    await tab.runUntil(dueMs);
    await tab.receiveBatch();
    tab.scheduler.update();
  }
  const share = (cpuMs() - cpuBeforeMs) / (tab.nowMs() - begunMs);
  await tab.runUntil(Infinity);
  const bytes = usedMemory() - before;
  const peak = 1024 * process.resourceUsage().maxRSS;
  const sent = tab.steps * steadyHsms.length;
  const { events, verdict } = tab.model.facts;
  const checked = verdict?.facts.record.logs.reduce((sum, { table }) => sum + table.length, 0);
  tab.scheduler.dispose();
  if (events.length !== sent || checked !== sent)
    throw new Error(`Of ${sent} events, ${events.length} are shown and ${checked} checked.`);
  printReport(
    'A week of Live',
    [
      `Three HSMs log an event every two seconds each: ${countWords(sent)} events in ${countWords(tab.batches)} batches.`,
      `The processor time is that of the last ${timeWords(measuredMs)}.`,
    ],
    [
      {
        what: 'Memory kept at the end',
        measured: `${countWords(bytes / 1e6)} MB`,
        goal: { words: 'under 1 GB', met: bytes < maxBytes },
      },
      { what: 'Kept for each event', measured: `${countWords(bytes / sent)} bytes` },
      { what: 'Peak resident size', measured: `${countWords(peak / 1e6)} MB` },
      {
        what: 'Share of a core',
        measured: `${countWords(100 * share)} %`,
        goal: { words: `under ${100 * maxCoreShare} %`, met: share < maxCoreShare },
      },
    ],
  );
}

runBench(runWeek);
