// The settings of mocha's command line, for its `--config`.
import { chosenNames } from './testChoice';
import { testMs } from './timeouts';

export = {
  timeout: testMs,
  grep: chosenNames(process.env).source,
  reporter: require.resolve('./countingReporter'),
  require: require.resolve('./propertySeed'),
};
