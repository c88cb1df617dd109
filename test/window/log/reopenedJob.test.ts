import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';
import { themeSetting } from '../../host/themeSetting';
import { exportsEvery, logsWith, minute } from '../../unit/cli/scenarios/reviewedExports';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

/** A review of the first three exports of a job, which has gone on for two hours. */
function jobFiles(): Record<string, string> {
  const review = path.join(projectRoot, 'test/fixtures/released/reviews-0.15.2/log.json');
  return {
    ...logsWith(exportsEvery(minute, 120)),
    'cloudhsm-rules.json': readFileSync(review, 'utf8'),
  };
}

describe('a reviewed job that goes on', () => {
  const window = useWindow(() => ({ files: jobFiles(), size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  it('is reopened, and shows the exception that accepts it, also in a narrow window', async () => {
    await rowMenu(window(), 'logs', 'Open in CloudHSM Log Explorer');
    await explorer.waitForFindings();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const card = explorer.findings.locator('.incident');
    await card.getByText('If it is a new job').waitFor();
    assert.match(await card.innerText(), /117 more commands[^]*"rule": "key-exported"/);
    await takePicture(window(), 'job-dark');
    for (const [theme, name] of [
      ['Light Modern', 'light'],
      ['Dark High Contrast', 'high-contrast'],
    ] as const) {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await explorer.page.locator(`body.vscode-${name}`).waitFor();
      await assertAccessible(explorer.page);
      await takePicture(window(), `job-${name}`);
    }
    await window().page.setViewportSize({ width: 760, height: 800 });
    await takePicture(window(), 'job-narrow');
    type Box = Record<'scrollWidth' | 'clientWidth', number>;
    assert.ok(
      await card.evaluate((one: Box) => one.scrollWidth <= one.clientWidth),
      'it is not cut off',
    );
  });
});
