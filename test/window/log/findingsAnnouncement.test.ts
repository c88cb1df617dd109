import assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Browser } from 'playwright-core';
import { FindingsModel } from '../../../src/answers/explorerModel/findings/findingsModel';
import { plainNote } from '../../../src/answers/explorerModel/pageNotes';
import { atOnce } from '../../../src/log/collections/slices';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import { findingsStrings } from '../../../src/webview/explorer/findings/findingsStrings';
import type { FromPage, ToPage } from '../../../src/webview/explorer/messages';
import { exploredText } from '../../fixtures/exploredCluster';
import { openBarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';

describe('what a screen reader hears of Findings', () => {
  let browser: Browser;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());

  it('has the lasting notes, but not one that comes and goes', async () => {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    const size = { width: 970, height: 800 };
    const view = await openBarePage<ToPage, FromPage>(browser, script, { size });
    const { facts, selection } = exploredText('');
    const findings = {
      ...atOnce(new FindingsModel().buildView(facts, selection)),
      notes: [{ ...plainNote('Checked up to 08:00.'), isTransient: true }, plainNote('One HSM.')],
    };
    await view.send({ type: 'strings', strings: explorerStrings() });
    await view.send({ type: 'showView', view: 'findings' });
    const message = { strings: findingsStrings(), findings };
    await view.send({ type: 'view', view: 'findings', message });
    await view.page.locator('.notice', { hasText: 'Checked up to' }).waitFor();
    const said = view.page.locator('.said', { hasText: 'One HSM.' });
    assert.doesNotMatch((await said.textContent())!, /Checked/);
  });
});
