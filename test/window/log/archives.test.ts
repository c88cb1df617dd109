import { auditLog, auditText, loginOf, someTimeUsecs } from '../../extension/auditTexts';
import { zipOf } from '../../fixtures/archives';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const log = auditLog(
  auditText({}),
  loginOf('night_batch', { sequence: 1, usecs: someTimeUsecs + 5_000_000n }),
);

describe('an archive in the workspace', () => {
  const window = useWindow(() => ({
    files: {
      'sent.zip': zipOf({
        'logs/hsm-aaaaaaaaaaa.log': log,
        'logs/README.md': 'For the audit.',
        'logs/older.zip': zipOf({ 'hsm-aaaaaaaaaaa.log': log }, { flags: 1 }),
      }),
    },
  }));

  it('opens in the explorer from its menu, although a part is encrypted', async () => {
    await window().showSideBar('Explorer');
    await rowMenu(window(), 'sent.zip', 'Open in CloudHSM Log Explorer');
    await new ExplorerPage(window).waitForCoverage('2 events');
    await takePicture(window(), 'archive');
  });
});
