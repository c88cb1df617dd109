/** Does an explorer's work on a folder, without a window, up to its findings and a search. node exploreOnce.js FOLDER */
import { toExploredLog } from '../../src/answers/explorerModel/exploredLog';
import { ExplorerModel } from '../../src/answers/explorerModel/explorerModel';
import { FileReading } from '../../src/answers/loaders/fileReading';
import { atOnce } from '../../src/log/collections/slices';
import { runBench } from './report';

runBench(async () => {
  const reading = new FileReading(new AbortController().signal, () => undefined);
  await reading.read(process.argv.slice(2));
  const model = new ExplorerModel({ nowMs: Date.now, locale: 'en-GB' });
  atOnce(model.setLogs(reading.logs.map(toExploredLog)));
  atOnce(model.replay());
  atOnce(model.checkRules());
  atOnce(model.search('user:payments_app'));
});
