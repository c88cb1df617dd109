import * as fs from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../../host/projectPaths';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

function readCache(): Record<string, Uint8Array> {
  const released = path.join(projectRoot, 'test/fixtures/released/cache-0.6.0');
  const names = fs.readdirSync(released, { recursive: true, encoding: 'utf8' });
  return Object.fromEntries(
    names
      .filter((name) => fs.statSync(path.join(released, name)).isFile())
      .map((name) => [
        `nightly/cloudhsm-logs-cache/${name}`,
        fs.readFileSync(path.join(released, name)),
      ]),
  );
}

describe('a cache in the workspace', () => {
  const window = useWindow(() => ({ files: { ...readCache(), 'nightly/notes.txt': 'Kept.' } }));

  it('opens in the explorer from its menu, and says up to when it was filled', async () => {
    await window().showSideBar('Explorer');
    await rowMenu(window(), 'nightly', 'Open in CloudHSM Log Explorer');
    const page = new ExplorerPage(window);
    await page.waitForCoverage('11 events');
    await page.page.getByRole('main').getByText('filled up to 2024-03-12').waitFor();
    await takePicture(window(), 'cache');
  });
});
