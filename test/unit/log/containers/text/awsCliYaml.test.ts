import assert from 'node:assert/strict';
import { cliYaml } from '../../../../fixtures/containers/awsCliOutput';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

const events = sampleEvents()
  .slice(0, 3)
  .map(({ message, timestamp }) => ({ message, timestamp }));
const page = cliYaml({ events, nextForwardToken: 'f/1' });

describe('YAML of the AWS CLI', () => {
  const cases: Record<string, [text: string, events: number, damage?: string]> = {
    'reads pages that were appended to each other': [page + page, 6],
    'reads a list of messages': [cliYaml([events.map(({ message }) => message)]), 3],
    'skips only the row with an alias': [
      page.replace('timestamp', 'a: &a 1\n  b: *a\n  $&'),
      2,
      'yaml',
    ],
    'skips only the row that is nested too deeply': [
      page.replace('timestamp: ', `$&${'['.repeat(9999)}`),
      2,
      'yaml',
    ],
    'reports a truncation between two rows': [cliYaml({ events }), 3, 'cut'],
  };
  for (const [title, [text, count, damage]] of Object.entries(cases)) {
    it(title, () => {
      const { records, reading } = readBytes(text);
      assert.deepEqual(
        [records.length, reading.damaged[0]?.damage, reading.foreign],
        [count, damage, []],
      );
    });
  }
});
