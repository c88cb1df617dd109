/** Times the Keys view on a full cluster, against the same keystrokes in Events. */
import { InventoryModel } from '../../src/answers/explorerModel/inventory/inventoryModel';
import { atOnce } from '../../src/log/collections/slices';
import { recordLogs, smallCluster } from '../fixtures/cluster/clusterStory';
import { keyList, verboseKey } from '../fixtures/listings';
import { explorerWithListings } from '../fixtures/shownInventory';
import { amount, median, milliseconds } from './measure';
import { countWords, printReport, ratio, runBench, timeFigure } from './report';

const keys = amount(16_666, 20);
const screen = 60;
const searches = ['card-dek-120', 'user:payments_app', 'key:card-*'];

function inventoryBench(): void {
  const cluster = smallCluster(1, false);
  const client = cluster.connect().logIn('payments_app');
  const listed = Array.from({ length: keys }, (_, at) =>
    verboseKey(client.makeTokenKey(), `card-dek-${at}`, 'payments_app'),
  );
  const model = explorerWithListings(recordLogs(cluster.events), { 'keys.json': keyList(listed) });
  const view = new InventoryModel('keys', model);
  const show = (column?: string): void => {
    view.buildView(column === undefined ? undefined : { column, isDown: false });
    view.lines(0, screen);
  };
  const built = milliseconds(() => atOnce(view.build())) + milliseconds(show);
  const letters = searches
    .flatMap((search) => Array.from(search, (_, at) => search.slice(0, at + 1)))
    .map((text) => ({
      events: milliseconds(() => [atOnce(model.search(text)), model.lines(0, screen)]),
      keys: milliseconds(show),
    }));
  const letter = median(letters.map((one) => one.keys));
  atOnce(model.search(''));
  const sorted = milliseconds(() => show('key'));
  const scrolled = milliseconds(() => view.lines(keys >> 1, screen));
  printReport(
    'Keys view',
    [
      `${countWords(keys)} listed keys on three HSMs, in the extension host. The page is not timed.`,
    ],
    [
      timeFigure('First rows', built),
      {
        ...timeFigure('A typed letter', letter),
        beside: ratio(letter, 'the same in Events', median(letters.map((one) => one.events))),
      },
      timeFigure('Sorting by label', sorted),
      timeFigure('A screen of rows', scrolled),
    ],
  );
}

runBench(inventoryBench);
