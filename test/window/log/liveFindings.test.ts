import assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Browser } from 'playwright-core';
import { FindingsModel } from '../../../src/answers/explorerModel/findings/findingsModel';
import type { FindingsViewModel } from '../../../src/answers/explorerModel/findings/findingsViewModel';
import { plainNote } from '../../../src/answers/explorerModel/pageNotes';
import { atOnce } from '../../../src/log/collections/slices';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import { findingsStrings } from '../../../src/webview/explorer/findings/findingsStrings';
import type { FromPage, ToPage } from '../../../src/webview/explorer/messages';
import { scriptedLogs } from '../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../fixtures/exploredCluster';
import { type BarePage, openBarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';

/** Two users are refused, hours apart, which makes two incidents. */
function exploreRefusals(ofBob: number) {
  const refusals = (name: string, from: number, length: number) =>
    Array.from({ length }, (_, at) => `${from + 10 * at} a ${name.length}.1 LOGIN ${name} !163`);
  return exploredLogs(scriptedLogs(...refusals('alice', 0, 20), ...refusals('bob', 20_000, ofBob)));
}

function buildFindings({ facts, selection } = exploreRefusals(20)): FindingsViewModel {
  return atOnce(new FindingsModel().buildView(facts, selection));
}

describe('the Findings view while events arrive', () => {
  let browser: Browser;
  let view: BarePage<ToPage, FromPage>;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());
  afterEach(() => view.page.close());

  const show = (findings: FindingsViewModel) =>
    view.send({
      type: 'view',
      view: 'findings',
      message: { strings: findingsStrings(), findings },
    });

  async function open(width = 970): Promise<void> {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    view = await openBarePage(browser, script, { size: { width, height: 600 } });
    await view.send({ type: 'strings', strings: explorerStrings() });
    await view.send({ type: 'showView', view: 'findings' });
    await show(buildFindings());
    for (const name of ['alice', 'bob']) await box(name).check();
  }

  const box = (name: string) => view.page.getByRole('checkbox', { name: new RegExp(`^${name}`) });
  const ticks = () => Promise.all(['alice', 'bob'].map((name) => box(name).isChecked()));

  for (const width of [420, 970, 1500]) {
    it(`moves nothing when a note comes and goes, at ${width} pixels`, async () => {
      await open(width);
      const parts = view.page.locator('.incident, .tickBar, .rest');
      const boxes = async () => Promise.all((await parts.all()).map((one) => one.boundingBox()));
      const before = await boxes();
      const findings = buildFindings();
      const note = { ...plainNote('Checked up to 08:00. '.repeat(4)), isTransient: true };
      await show({ ...findings, notes: [note, ...findings.notes] });
      const { y, height } = (await view.page.getByText('Checked up to').boundingBox())!;
      assert.ok(y >= 0 && y + height <= 600, 'the note is in sight');
      assert.deepEqual(await boxes(), before);
    });
  }

  it('keeps the ticks of incidents that have not grown when an event comes out of order', async () => {
    await open();
    const model = exploreRefusals(20);
    const grown = exploreRefusals(21);
    atOnce(model.setLogs(grown.facts.logs, true));
    await show(buildFindings(model));
    assert.equal(await view.page.locator('.incident, .tickBar button').count(), 0);
    await show(buildFindings(grown));
    assert.deepEqual(await ticks(), [true, false]);
  });

  it('keeps the tick of an incident that grows in sight, but not of one that was no longer listed', async () => {
    await open();
    await show(buildFindings(exploreRefusals(21)));
    assert.deepEqual(await ticks(), [true, true]);
    await show(buildFindings(exploreRefusals(0)));
    await show(buildFindings(exploreRefusals(21)));
    assert.deepEqual(await ticks(), [true, false]);
  });
});
