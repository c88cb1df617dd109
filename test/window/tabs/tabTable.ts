import { closeDuringFetch, type TabKind } from './closedTabs';
import { TabLab } from './tabLab';

/** What can interrupt a tab, and what the tab does then. */
const interruptions = {
  hidden: 'keeps its state when it is hidden and shown, or moved to another group',
  openedAgain: 'stays the same tab, with the same state, when it is opened again',
  closed: 'shows the newest events when it is closed and opened again',
  reloaded: 'keeps its state when the window reloads, and starts no billed session',
  refused: 'shows what it has, and the cause, when the window reloads and AWS refuses',
  hostRestarted: 'works again on the user’s command after the extension host restarts',
  fetchFailed: 'shows everything when a read fails and the next one succeeds',
  sourceChanged: 'keeps its rows, with advice that works, when its connection or file changes',
};

/** For each interruption a test, or why this window needs none: it cannot happen, or where it is tested. */
export type TabTests = Readonly<Record<keyof typeof interruptions, (() => Promise<void>) | string>>;

/** Tests one kind of tab against every interruption. The compiler rejects a kind that omits one. */
export function describeTabKind(kind: TabKind, createTests: (lab: TabLab) => TabTests): void {
  describe(`an interrupted tab of ${kind}`, () => {
    const lab = new TabLab();
    const tests = createTests(lab);
    for (const [interruption, title] of Object.entries(interruptions)) {
      const test = tests[interruption as keyof TabTests];
      if (typeof test !== 'string') it(title, test);
    }
    it('sends no further request, and logs no error, when it is closed during a fetch', () =>
      closeDuringFetch(lab, kind));
  });
}
