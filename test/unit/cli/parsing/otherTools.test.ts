import assert from 'node:assert/strict';
import { cliCommands } from '../../../../src/cli/commands';
import { parseCommandLine } from '../../../../src/cli/parsing/commandLine';

describe('the options and commands of other tools', () => {
  for (const [line, answer] of [
    ['decode a -f', 'Use “cloudhsm-logs tail GROUP”, or “tail -f FILE | cloudhsm-logs decode”.'],
    ['tail a -F', 'Use --follow.'],
    ['audit a -f json', 'Use --format json.'],
    ['decode a --json', 'Use --format ndjson.'],
    ['decode a --last 5', 'Use --tail COUNT.'],
    ['decode a --last=1h', 'Use --since TIME.'],
    ['fetch a -20', 'Use --tail COUNT.'],
    ['summary a --tail 3', 'Use “cloudhsm-logs decode --tail COUNT”.'],
    ['decode a --head 5', 'Use --limit COUNT.'],
    ['decode a --grep x', 'Use --where TEXT.'],
    ['search a --grep x', 'Use --text TEXT.'],
    ['search a --filter-pattern x', 'Use --pattern TEXT.'],
    ['audit a --severity HIGH', 'Use --fail-on LEVEL.'],
    ['decode a --failed', 'Use --where is:failed.'],
    ['decode a -C3', 'This command has nothing like it.'],
    ['summary a --head 3', 'This command has nothing like it.'],
    ['decode a --reverse', 'The order is fixed.'],
    ['fetch a -p prod', 'Use --profile NAME.'],
    ['fetch a -p err', 'Use --where is:failed.'],
    ['fetch a -r eu-west-1', 'Use --region REGION.'],
    ['decode a -s 1h', 'Use --since TIME.'],
    ['audit a -s HIGH,CRITICAL', 'Use --fail-on LEVEL.'],
    ['audit a -f table', 'Use --format FORMAT.'],
    ['decode a -c', 'Use “cloudhsm-logs count”.'],
    ['decode a -c 100', 'This command has nothing like it.'],
    ['count a -c', 'This command has nothing like it.'],
    ['logs a', 'Use “cloudhsm-logs fetch GROUP”.'],
    ['decode a --no-color', 'Use --color never.'],
    ['tail a --colour', 'Did you mean "--color"?'],
    ['decode a --hold', undefined],
  ] as const) {
    it(`rejects “${line}” with ${answer ?? 'no suggestion'}`, () => {
      const parsed = parseCommandLine(line.split(' '), cliCommands);
      assert.ok(parsed.kind === 'mistake');
      assert.equal(/"\. (.*)/.exec(parsed.message)?.[1], answer);
    });
  }
});
