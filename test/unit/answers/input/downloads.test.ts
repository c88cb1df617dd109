import assert from 'node:assert/strict';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import {
  filterPage,
  incompleteDownloads,
  insightsResult,
  readTimeout,
  searchResult,
  textPage,
} from '../../../fixtures/downloads';
import { runCommand } from '../../cli/fakeIo';
import { daySeconds, daily, asUser } from '../../cluster/findings/scenarios/scenario';

const cluster = smallCluster(1, false);
cluster.pass(2 * daySeconds);
daily(cluster, 6, () => [asUser(cluster, 'payments_app'), asUser(cluster, 'signing_app')]);
const [eventsOfA = [], eventsOfB = []] = cluster.hsms.map(({ events }) => events);
const all = [...eventsOfA, ...eventsOfB].sort((one, other) => Number(one.usecs - other.usecs));
const [saved, lost] = [all.slice(0, -8), all.slice(-8)];
const [hsmA, hsmB] = cluster.hsms.map(({ name }) => name);
const rawLog = (events: typeof eventsOfA): string =>
  events.map(({ text }) => `${text}\n`).join('\n');
const limitedResult = (events: typeof eventsOfA, recordsMatched = all.length): string =>
  insightsResult(events, { recordsMatched });

async function assertAudit(files: Record<string, string>, isComplete: boolean): Promise<void> {
  const named = Object.entries(files).map(([name, text]) => [`logs/${name}`, text] as const);
  const args = ['audit', 'logs', '--fail-on', 'high', '--format', 'sarif'];
  const { code, stdout } = await runCommand(args, Object.fromEntries(named));
  const faults = [...new Set(stdout.match(/(?<="fault": ")[\w-]+/g))];
  assert.deepEqual([code, faults], isComplete ? [0, []] : [1, ['next-page']]);
}

describe('a download', () => {
  for (const [name, files] of Object.entries(incompleteDownloads(saved, lost)))
    it(`is incomplete with ${name}, until another file supplies the missing events`, async () => {
      await assertAudit(files, false);
      await assertAudit({ ...files, 'page-3.json': filterPage(all) }, true);
    });

  const running = insightsResult(lost.toReversed(), { status: 'Running' });
  const throttled =
    '\nAn error occurred (ThrottlingException) when calling the GetLogEvents operation\n';
  const rawB = { [`${hsmB}.log`]: rawLog(eventsOfB) };
  const complete = {
    'an empty last page': { 'p9.json': filterPage(all, 'Bx'), 'p10.json': filterPage([]) },
    'empty pages in the same file': {
      a: filterPage([], 'Bx') + filterPage(all, 'By') + filterPage([]),
    },
    'an empty last page of an HSM': {
      a: filterPage(all),
      [`${hsmA}-2.json`]: filterPage([]),
      [`${hsmB}-2.txt`]: 'b/38/s\tf/39/s\n',
    },
    'an empty page between other daily files': {
      '06-01.json': filterPage(saved),
      '06-02.json': filterPage([], 'Bx'),
      '06-03.json': filterPage(lost),
    },
    'all pages of a search': {
      a: searchResult(saved, all.length),
      b: searchResult(lost, all.length),
      c: searchResult([], all.length),
    },
    'a running query beside its final result': { poll: running, result: insightsResult(all) },
    'a limited query and the older events': {
      a: limitedResult(lost.toReversed()),
      b: filterPage(saved),
    },
    'a statistics query beside it': {
      a: filterPage(all),
      counts: JSON.stringify({
        results: [[{ field: 'n', value: '9' }]],
        statistics: { recordsMatched: 9 },
      }),
    },
    'all rows of a query, of which one was delivered twice': {
      a: limitedResult([...all, all.at(-1)!], all.length + 1),
    },
    'an error followed by a successful retry': {
      ...rawB,
      [`${hsmA}.log`]: rawLog(eventsOfA.slice(0, -4)) + throttled,
      [`${hsmA}-2.log`]: rawLog(eventsOfA.slice(-4)),
    },
  };
  for (const [name, files] of Object.entries(complete))
    it(`is complete with ${name}`, () => assertAudit(files, true));

  const denied = `User: ${'arn:aws:sts::123456789012:assumed-role/auditor '.repeat(9)}is not authorized`;
  for (const [Code, Message] of [
    ['ExpiredTokenException', 'The security token included in the request is expired'],
    ['AccessDeniedException', denied],
    ['502', 'Bad Gateway'],
  ] as const) {
    const rule = '-'.repeat(Message.length + 16);
    const title = 'error'.padStart(rule.length / 2).padEnd(rule.length - 2);
    /** As AWS CLI 2.36 prints them. */
    const errors = {
      json: JSON.stringify({ Message, Code }, null, 4),
      yaml: `Code: ${Code}\nMessage: ${Message}`,
      text: `${Code}\t${Message}`,
      table: `${rule}\n|${title}|\n+${rule}+\n|  Code   |  ${Code}  |\n|  Message|  ${Message}   |\n+${rule}+`,
    };
    for (const [format, error] of Object.entries(errors)) {
      it(`is incomplete with the error ${Code} as ${format}, until another file continues it @slow`, async () => {
        for (const start of [textPage(saved), filterPage(saved)]) {
          const files = { first: `${start}\n${error}\n` };
          await assertAudit(files, false);
          await assertAudit({ ...files, second: filterPage(lost) }, true);
        }
        await assertAudit({ ...rawB, [`${hsmA}.log`]: `${rawLog(eventsOfA)}${error}\n` }, false);
      });
    }
  }

  it('is incomplete with a next-page token, whatever the letter case of its key @slow', async () => {
    for (const rename of [
      (key: string) => key.replace(/\w/, (letter) => letter.toUpperCase()),
      (key: string) => key.toUpperCase(),
      (key: string) => key.toLowerCase(),
    ]) {
      const page = (...pageArgs: Parameters<typeof filterPage>) =>
        filterPage(...pageArgs).replace(/"\w+":/g, rename);
      await assertAudit({ first: page(saved, 'Bx') }, false);
      await assertAudit({ first: page(saved, 'Bx'), second: page(lost) }, true);
    }
  });

  const asText = (status: string, total: number) => {
    const rows = eventsOfA.map(({ text }) => `RESULTS\t@message\t${text}\n\n`).join('');
    return { ...rawB, [`${hsmA}.txt`]: `${status}\n${rows}STATISTICS\t5.0\t${total}.0\t999.0\n` };
  };
  it('is complete with all rows of a query in text output', () =>
    assertAudit(asText('Complete', eventsOfA.length), true));

  const incomplete = {
    'a limited query as text': asText('Complete', 999),
    'a total in quotes': { a: limitedResult(saved).replace(/(?<="recordsMatched": ?)\d+/, '"$&"') },
    'a running query as text': asText('Running', eventsOfA.length),
    'no messages of one HSM': { ...rawB, a: insightsResult(eventsOfA.slice(-2), { fields: 2 }) },
    'a page missing before the empty one': { p1: filterPage(saved, 'Bx'), p3: filterPage([]) },
    'an empty page of the next day': { '06-09': filterPage(saved, 'Bx'), '06-10': filterPage([]) },
    'only an empty page of an HSM': { ...rawB, [`${hsmA}.json`]: filterPage([]) },
    'a limited query after many earlier events': {
      a: filterPage(saved),
      b: limitedResult(lost.slice(0, 4), 8),
    },
    'a limited query saved twice': { a: limitedResult(saved), b: limitedResult(saved) },
    'a limited query before a complete one': {
      a: limitedResult(eventsOfA.slice(0, -2), eventsOfA.length) + insightsResult(eventsOfB),
    },
    'a limited query for each HSM': {
      a: limitedResult(eventsOfA, all.length - 9),
      b: limitedResult(eventsOfB, all.length - 9),
    },
    'a running query after earlier events': { a: filterPage(saved), poll: running },
    'a raw log that ends in an error': {
      ...rawB,
      [`${hsmA}.log`]: rawLog(eventsOfA) + readTimeout,
    },
    'an error directly below an event': {
      ...rawB,
      [`${hsmA}.log`]: rawLog(eventsOfA).trimEnd() + readTimeout,
    },
  };
  for (const [name, files] of Object.entries(incomplete))
    it(`is incomplete with ${name}`, () => assertAudit(files, false));
});
