import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { auditText } from '../../extension/auditTexts';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { useWindow } from '../useWindow';

describe('the command palette', () => {
  const window = useWindow(() => ({
    files: { 'a.hsmaudit': auditText(), 'b.hsmaudit': auditText() },
  }));
  const explorer = new ExplorerPage(window);

  /** Waits until these are all of our commands that have the words in their title. */
  function waitForOffer(words: string, ...titles: readonly string[]): Promise<void> {
    const wanted = new Set(titles.map((title) => `CloudHSM: ${title}`));
    return until(`the palette offers ${titles.join(', ')}`, async () => {
      const offered = await window().offeredCommands(`CloudHSM: ${words}`);
      const own = offered.filter((title) => title.startsWith('CloudHSM') && title.includes(words));
      return isDeepStrictEqual(new Set(own), wanted);
    });
  }

  it('offers only the commands of Live that change something', async () => {
    await window().runCommand('CloudHSM: Show the Sample Cluster');
    await explorer.waitForFindings();
    await waitForOffer('Reload', 'Reload Events');
    await waitForOffer('Live', 'Show Live Events');
    const whileLive = ['Stop Live Events', 'Clear Live Events', 'Open the Log of Live Events'];
    await window().runCommand('CloudHSM: Show Live Events');
    await waitForOffer('Live', 'Pause Live Events', ...whileLive);
    await window().runCommand('CloudHSM: Pause Live Events');
    await waitForOffer('Live', 'Resume Live Events', ...whileLive);
    await window().runCommand('CloudHSM: Stop Live Events');
    await waitForOffer('Live', 'Show Live Events');
  });

  it('offers to merge the open logs once there are two', async () => {
    await window().openFile('a.hsmaudit');
    await waitForOffer('Logs to', 'Choose Logs to Decode…');
    const offered = await window().offeredCommands('CloudHSM: Logs');
    assert.ok(!offered.includes('CloudHSM: Explore All Open Logs'));
    await window().openFile('b.hsmaudit');
    await waitForOffer('Open Logs', 'Explore All Open Logs');
  });
});
