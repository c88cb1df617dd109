import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { cliTable, cliYaml } from '../../../fixtures/containers/awsCliOutput';
import { type Content, runCommand } from '../../cli/fakeIo';

const hsm = 'hsm-aaaaaaaaaaa';

/** Events of one size, a millisecond apart. */
function eventsFrom(first: number, length: number) {
  return Array.from({ length }, (_, index) => {
    const timestamp = Date.UTC(2026, 2, 2) + first + index;
    const message = `Time: 03/02/26 ${new Date(timestamp).toISOString().slice(11, -1)}000, usecs:${timestamp}000
Sequence No : 0x${(0x1000 + first + index).toString(16)}
Reboot counter : 0x23
Command Type(hex) : CN_MGMT_CMD (0x0)
Opcode : CN_LOGOUT (0xe)
Session Handle : 0x3004001
Response : 0:HSM Return: SUCCESS
Log type : MINIMAL_LOG_ENTRY (0)\n`;
    return { timestamp, message };
  });
}

const fullPageEvents = Math.floor(1_048_576 / (eventsFrom(0, 1)[0]!.message.length + 26));
const response = (first: number, count: number) => ({
  events: eventsFrom(first, count),
  nextForwardToken: `f/${first + count}`,
  nextBackwardToken: `b/${first}`,
});
type Page = readonly [first: number, count: number];
const json = (...page: Page): string => JSON.stringify(response(...page));

async function reportsMissingPage(files: Record<string, Content>): Promise<boolean> {
  const { stdout } = await runCommand(['audit', ...Object.keys(files), '--format', 'sarif'], files);
  assert.match(stdout, /"runs"/);
  return stdout.includes('"fault": "next-page"');
}

describe('pages of get-log-events @slow', () => {
  const forms: Record<string, typeof json> = {
    JSON: json,
    YAML: (...page) => cliYaml(response(...page)),
    'a table': (...page) => cliTable('GetLogEvents', response(...page)),
    'text from Windows': (...page) => {
      const rows = eventsFrom(...page).map(
        ({ timestamp, message }) => `EVENTS\t${timestamp}\t${message}\t${timestamp}\n`,
      );
      return `b/1\tf/2\n${rows.join('')}`.replaceAll('\n', '\r\n');
    },
    'bare messages': (...page) =>
      eventsFrom(...page)
        .map(({ message }) => message)
        .join('\t'),
  };
  for (const [form, write] of Object.entries(forms)) {
    it(`are incomplete as ${form} until a page is not full`, async () => {
      const first = write(0, fullPageEvents);
      assert.equal(await reportsMissingPage({ [hsm]: first }), true);
      assert.equal(await reportsMissingPage({ [hsm]: first + write(fullPageEvents, 3) }), false);
      assert.equal(
        await reportsMissingPage({ one: first, other: write(fullPageEvents, 3) }),
        false,
      );
      assert.equal(
        await reportsMissingPage({ [hsm]: first + write(fullPageEvents, fullPageEvents) }),
        form !== 'bare messages',
      );
    });
  }

  const besideFull: Record<string, [isComplete: boolean, ...Page[]]> = {
    'an earlier page': [true, [0, 10]],
    'an empty page': [true, [0, 0]],
    'a full page and a last one': [
      true,
      [10 + 2 * fullPageEvents, 1],
      [10 + fullPageEvents, fullPageEvents],
    ],
    'a log that contains it': [true, [0, fullPageEvents + 50]],
    'a page that does not adjoin': [false, [0, 9]],
    'a copy of itself': [false, [10, fullPageEvents]],
    'a copy of its last events': [false, [fullPageEvents, 10]],
  };
  for (const [title, [isComplete, ...others]] of Object.entries(besideFull)) {
    it(`are ${isComplete ? 'complete' : 'incomplete'} if a full one is beside ${title}`, async () => {
      const pages = [json(10, fullPageEvents), ...others.map((page) => json(...page))];
      const files = Object.fromEntries(pages.map((text, at) => [`${hsm}-${at}.json`, text]));
      assert.equal(await reportsMissingPage(files), !isComplete);
    });
  }

  it('are still reported as incomplete beside a copy that has no page tokens', async () => {
    const copy = JSON.stringify({ events: eventsFrom(0, fullPageEvents) });
    assert.ok(await reportsMissingPage({ [hsm]: json(0, fullPageEvents), copy }));
  });

  it('are not mistaken for complete logs of the same size from other sources', async () => {
    const messages = eventsFrom(0, 10_000).map(({ message }) => message);
    const page = messages.slice(0, fullPageEvents);
    const logGroup = '/aws/cloudhsm/cluster-abcdefghijk';
    for (const [file, content] of Object.entries({
      'counted.log': messages.join(''),
      'rotated.log': messages.slice(0, (1 << 20) / messages[0]!.length).join(''),
      'fetched.log': page.map((text, at) => text.replace('0x300', `0x${3 + (at % 2)}00`)).join(''),
      [`${hsm}/000000.gz`]: gzipSync(
        page.map((text) => `2026-03-02T00:00:00.000Z ${text}`).join(''),
      ),
      [`${hsm}.json`]: JSON.stringify({
        logGroup,
        logStream: hsm,
        logEvents: eventsFrom(0, fullPageEvents),
      }),
    }))
      assert.equal(await reportsMissingPage({ [file]: content }), false, file);
  });

  it('are not completed by a page of another HSM', async () => {
    assert.ok(
      await reportsMissingPage({
        [hsm]: json(0, fullPageEvents),
        'hsm-bbbbbbbbbbb': json(fullPageEvents, 3),
      }),
    );
  });

  it('are reported as incomplete with 10,000 events, but not if their size is just under or over the limit', async () => {
    for (const count of [10_000, fullPageEvents - 1, fullPageEvents + 1])
      assert.equal(await reportsMissingPage({ [hsm]: json(0, count) }), count === 10_000);
  });
});
