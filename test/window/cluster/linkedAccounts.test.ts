import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { eventText } from '../../../generators/sample/eventText';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { menuItem } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-abcdefghij2';
const [first, second] = ['111122223333', '444455556666'];

describe('one log group name in two linked accounts', () => {
  let endpoint: Endpoint;
  beforeEach(async () => {
    endpoint = await startEndpoint();
    for (const sequence of [0, 1]) send(first, sequence);
    for (const sequence of [0, 1, 2]) send(second, sequence);
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    size: { width: 1280, height: 800 },
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [
        { name: 'all', region: 'us-east-1', endpoint: endpoint.url, linkedAccounts: true },
      ],
    },
  }));
  const explorer = new ExplorerPage(window);

  function send(
    account: string,
    sequence: number,
    timestamp = Date.now() - 600_000 + sequence,
  ): void {
    const message = eventText({
      usecs: BigInt(timestamp) * 1000n,
      sequence,
      rebootCounter: 0xe8,
      commandType: { name: 'CN_MGMT_CMD', code: 0 },
      opcode: { name: 'CN_LOGIN', code: 0xd },
      sessionHandle: 0x1014006,
      response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
      logType: { name: 'MGMT_USER_DETAILS_LOG', code: 2 },
      details: {
        kind: 'user',
        user: { name: `app${account}`, type: { name: 'CN_CRYPTO_USER', code: 1 } },
      },
    });
    endpoint.store.seed(`${account}:/aws/cloudhsm/${cluster}`, 'hsm-a4tzqk7wnme', [
      { timestamp, message },
    ]);
  }

  const rowOf = (account: string) =>
    window().page.locator('.part.sidebar .monaco-list-row', { hasText: account });

  it('reads from the right account in a tab, in a live tail, after a reload and through a link', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('all');
    await rowOf(first).getByText(cluster).click();
    await explorer.waitForCoverage(/^2 events/);
    await window().runCommand('View: Keep Editor');
    await rowOf(second).hover();
    await rowOf(second).locator('[aria-label^="Show Live Events"]').click();
    await until('the live tail is open', () => endpoint.live.count === 1);
    send(second, 3, Date.now());
    await explorer.waitForCoverage(/^4 events/);
    await takePicture(window(), 'linked-accounts');
    await window().reload();
    await explorer.waitForCoverage(/^4 events/);
    await explorer.row(second).locator('.time').click({ button: 'right' });
    await menuItem(window(), 'Copy Link');
    const link = await explorer.waitForCopiedLink();
    await window().closeAll();
    await explorer.openLink(link);
    await explorer.waitForSelection(second);
    await window().closeAll();
    await explorer.openLink(link.replace(/arn:.*:log-group:/, ''));
    await explorer.waitForCoverage(/^2 events/);
    assert.match(await window().notification('Another account'), new RegExp(`in account ${first}`));
  });
});
