import assert from 'node:assert/strict';
import { deflateSync, gzipSync } from 'node:zlib';
import { type AffixedForm, isoOf, writeAffixed } from '../../../fixtures/affixedForms';
import { quietEvents } from '../../../fixtures/namedBelow';
import { runCommand } from '../../cli/fakeIo';

const events = quietEvents(130);
const { hsm: stream, text: further } = quietEvents(131).at(-1) ?? assert.fail();

const labelled: AffixedForm = ({ hsm, text }) =>
  `Timestamp: ${isoOf(text)}\nLog Stream: ${hsm}\nMessage: ${text}\n\n${'-'.repeat(80)}\n`;
const forms: Readonly<Record<string, AffixedForm>> = {
  labelled,
  windows: (event, at) => labelled(event, at).replaceAll('\n', '\r\n'),
  long: (event, at) =>
    `${'='.repeat(120)}\nEvent ID: ${'3952'.repeat(14)}\nIngested: ${1772442000000 + at}\n${labelled(event, at)}`,
  prefixed: (event, at) => labelled(event, at).replace(/^(?=[^])/gm, 'app-1  | '),
  escaped: ({ hsm, text }) => `Stream: ${hsm}\n${JSON.stringify(text).slice(1, -1)}\n`,
  records: ({ hsm, text }) =>
    `Next event\n${JSON.stringify({ logStreamName: hsm, message: text })}\n`,
};

/** How each input is reported: a file, a compressed file, and a pipe in small chunks. */
async function findReports(content: string): Promise<readonly boolean[]> {
  const outcomes = [
    await runCommand(['audit', 'export.txt'], { 'export.txt': content }),
    await runCommand(['audit', 'export.gz'], { 'export.gz': gzipSync(content) }),
    await runCommand(['audit', '-'], { '-': content }, { chunkBytes: 333 }),
  ];
  for (const { stdout } of outcomes) assert.match(stdout, /Findings: /);
  return outcomes.map(({ stdout }) => /^high: .*\[not-audited\]/m.test(stdout));
}

describe('stray text in over 100 places @slow', () => {
  for (const [name, form] of Object.entries(forms)) {
    it(`is no finding if it is only the labels of the form ${name}`, async () =>
      assert.deepEqual(await findReports(writeAffixed(events, form)), [false, false, false]));
  }

  const remark = 'Nothing else was found on this page. ';
  const suspects = {
    'an opcode alone': '4711,CN_WRAP_KEY,SUCCESS',
    'an opcode without its prefix': 'alice wrapKey 262200',
    'the number of an opcode': '4711|0x1a|262200',
    'one field': 'key_handle=262200',
    'a record in JSON': 'found {"op":26,"key":262200}',
    'an opcode behind a remark': `${remark.repeat(20)}cn_wrap_key`,
    'a remark that is too long to be held': `${remark.repeat(200)}cn_wrap_key`,
    'an opcode in a command': 'aws logs filter-log-events CN_WRAP_KEY',
    'an event in UTF-32': further.replace(/./gs, '$&\0\0\0'),
    'a compressed event': deflateSync(further).toString('base64').replace(/.{64}/g, '$&\n'),
    'an event in hexadecimal': Buffer.from(further).toString('hex'),
    'the error of a download':
      'An error occurred (Throttling) when calling the GetLogEvents operation',
  };
  for (const [name, suspect] of Object.entries(suspects)) {
    it(`is reported if an early or a late place has ${name}`, async () => {
      for (const row of [20, 120]) {
        const content = writeAffixed(
          events,
          (event, at) => labelled(event, at) + (at === row ? `${suspect}\n` : ''),
        );
        assert.deepEqual(await findReports(content), [true, true, true]);
      }
    });
  }

  it('is reported if it has replaced the messages of records that name no stream', async () => {
    for (const message of ['removed', '[removed]']) {
      const messages = events.map(({ text }, at) => ({
        timestamp: 1772442000000 + at,
        message: at < 9 ? text : message,
      }));
      assert.deepEqual(await findReports(JSON.stringify({ events: messages })), [true, true, true]);
    }
  });

  it('is reported if a late place is an entry of a log stream, whatever it says', async () => {
    for (const message of ['hello', '']) {
      const entry = JSON.stringify({ logStreamName: stream, timestamp: 1772442000000, message });
      const content = writeAffixed(events, forms.records ?? labelled) + entry;
      assert.deepEqual(await findReports(content), [true, true, true]);
    }
  });
});
