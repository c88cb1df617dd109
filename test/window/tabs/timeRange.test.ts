import { dayMs } from '../../../src/log/time/units';
import { labEntries, labHsm } from '../../fixtures/labStreams';
import { takePicture } from '../pictures';
import { labCluster, TabLab } from './tabLab';

describe('Fetch Newer Events in the raw tab of a time range', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;

  async function openRange(stream: string): Promise<void> {
    await lab.showStreams();
    await explorer.open(stream);
    await explorer.waitForReplay();
    await explorer.row('app').click({ position: { x: 60, y: 8 } });
    await window().runCommand('CloudHSM: Go to Raw Event');
    await window().waitForEditor('.hsmaudit');
  }

  async function fetchNewer(outcome: string, place = '.notification-toast'): Promise<void> {
    await window().runCommand('CloudHSM: Fetch Newer Events');
    await window().page.locator(place, { hasText: outcome }).waitFor();
  }

  it('speaks only of a range that has ended, and says how to reach later events', async () => {
    const seed = (entries: ReturnType<typeof labEntries>): void =>
      lab.endpoint.store.seed(`/aws/cloudhsm/${labCluster}`, labHsm(3), entries);
    const old = labEntries(Date.now() - 2 * dayMs, 6);
    seed(old.slice(0, 4));
    await openRange(labHsm(3));
    seed(labEntries(Date.now() - 60_000, 8).slice(6));
    await fetchNewer('This time range has no more events. For later ones, open its stream.');
    await takePicture(window(), 'range-ended');
    seed(old.slice(4));
    await fetchNewer('2 events of this time range came in. For later ones');
    await window().page.getByRole('button', { name: 'Open Stream as Raw Text' }).last().click();
    await window().waitForEditor(`${labHsm(3)}.hsmaudit`);
  });

  it('waits for new events in a range that has not ended', async () => {
    await openRange(labHsm(1));
    await fetchNewer('No new events. CloudHSM delivers with some delay.', '.statusbar-item');
  });
});
