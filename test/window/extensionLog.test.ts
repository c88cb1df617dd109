import * as assert from 'node:assert/strict';
import { startEndpoint, type Endpoint } from '../endpoint/server';
import { takePicture } from './pictures';
import { useWindow } from './useWindow';

describe('the extension’s output channel', () => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await startEndpoint();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
  });
  afterEach(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.connections': [{ name: 'denied', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));

  it('logs a denied request, which makes assertNoErrors fail', async () => {
    const error = /DescribeLogGroups/;
    await window().runCommand('CloudHSM: Show Extension Output');
    await window().page.locator('.part.panel .view-line', { hasText: /\S/ }).first().waitFor();
    await window().runCommand('CloudHSM: Show Health');
    await window().pick('denied');
    await window()
      .page.locator('.part.panel .view-line', { hasText: /request\sid/ })
      .last()
      .waitFor();
    await window().notification(error);
    await assert.rejects(window().log.assertNoErrors(), error);
    await window().log.expectError(error);
  });

  it('lists the requests and the source of the credentials at the Debug level', async () => {
    const line = (hasText: RegExp) =>
      window().page.locator('.part.panel .view-line', { hasText }).last();
    const setLevel = async (level: string): Promise<void> => {
      await window().runCommand('Developer: Set Log Level...');
      await window().pick('CloudHSM');
      await window().pick(level);
    };
    const listClusters = async (): Promise<void> => {
      await window().runCommand('CloudHSM: Show Health');
      await window().page.getByRole('option', { name: 'error denied' }).waitFor();
      await window().closePrompts();
    };
    await window().runCommand('CloudHSM: Show Extension Output');
    await listClusters();
    await setLevel('Debug');
    try {
      await line(/credentials\ssource=/).waitFor();
      await listClusters();
      await line(/operation=DescribeLogGroups/).waitFor();
      await takePicture(window(), 'request-log');
    } finally {
      await setLevel('Info');
    }
  });
});
