// The settings of mocha's command line, for its `--config`.
import { chosenNames } from './testChoice';
import { testMs } from './timeouts';
import { waitForDebugger } from './waitForDebugger';

waitForDebugger();

export = {
  timeout: testMs,
  grep: chosenNames(process.env).source,
  reporter: require.resolve('./countingReporter'),
  require: require.resolve('./propertySeed'),
};
