import assert from 'node:assert/strict';
import { gunzipSync, gzipSync } from 'node:zlib';
import {
  findPlainEvent,
  readSubscriptionRecord,
} from '../../../../../src/log/containers/json/subscriptionRecords';
import { ByteText } from '../../../../../src/log/syntax/byteText';
import { auditEvents } from '../../../../bench/fixtures/auditLog';
import { changedLog } from '../../../../fixtures/changedLog';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { subscriptionRecord } from '../../../../fixtures/containers/recordForms';
import { mixedForms } from '../../../../fixtures/printedForms';
import { seededRandom } from '../../../../../generators/sample/random';
import { mutate } from '../../../../fuzz/mutatedLog';
import { caseCount } from '../../../../host/caseCount';

function recordOf(messages: readonly string[]): string {
  const stream = 'hsm-abcdefghij2';
  return subscriptionRecord(messages.map((message) => ({ message, stream, timestamp: 1.77e12 })));
}

function takesFastPath(record: string): boolean {
  return readSubscriptionRecord(new ByteText(Buffer.from(record)), 0)?.end === record.length;
}

/** Only the general reader takes a record with an unknown member. Every offset stays the same. */
function forGeneralReader(text: string): string {
  return text.replaceAll('"owner"', '"0wner"');
}

function read(text: string, sizes: readonly number[]): string {
  const gunzip = (bytes: Uint8Array) => gunzipSync(bytes);
  const { records, notes } = readBytes(Buffer.from(text, 'latin1'), sizes, { gunzip });
  return JSON.stringify({ records, notes }, null, 1).replaceAll('0wner', 'owner');
}

/** Records of intact, changed, joined and split events, and of other messages. */
function randomRecords(seed: number): readonly string[] {
  const random = seededRandom(seed);
  const intact = auditEvents(seed, mixedForms);
  const event = (): string => intact.next().value.trim();
  const changed = changedLog(60, seed).split('\n\n');
  const kinds: readonly (() => readonly string[])[] = [
    () => [event(), `${event()}\n`, `\n${event()}`],
    () => [event().replaceAll('\n', '\r\n'), `${event()} \n\n`],
    () => [random.pick(changed), mutate(random, event())],
    () => [`${event()}\n${event()}`, `${event()}${event()}`],
    () => [`${event()}\n${random.pick(event().split('\n'))}`],
    () => [...event().split('\n').slice(0, 3), event()],
    () => [`${event()}\nUser Name : Jürgen "🔑" \\`],
    () => ['{"object_handle":"7","op_code":"CreateObject","response":"OK"}', '', 'other text'],
  ];
  return Array.from({ length: 40 }, () => {
    const record = recordOf([...random.pick(kinds)(), ...random.pick(kinds)()]);
    const printed = random.chance(0.2) ? JSON.stringify(JSON.parse(record), null, 2) : record;
    return Buffer.from(printed).toString('latin1');
  });
}

describe('the fast path for subscription records', () => {
  it('handles records and events of every layout, and leaves few events to the general reader', () => {
    const source = auditEvents(5, mixedForms);
    const events = Array.from({ length: 300 }, () => source.next().value);
    const record = recordOf(events);
    assert.ok(takesFastPath(record));
    assert.ok(
      takesFastPath(record.replace('"logEvents"', '"policyLevel": "ACCOUNT_LEVEL_POLICY", $&')),
    );
    assert.ok(!takesFastPath(forGeneralReader(record)));
    assert.ok(events.filter(findPlainEvent).length >= 285);
  });

  it('leaves control messages and other log groups to the general reader', () => {
    const record = recordOf(['text']);
    assert.ok(takesFastPath(record));
    assert.ok(!takesFastPath(record.replace('DATA_', 'CONTROL_')));
    assert.ok(!takesFastPath(record.replace('/aws/cloudhsm/', '/aws/lambda/')));
  });

  for (let seed = 1; seed <= caseCount(12); seed++) {
    it(`gives the same events, locations and notes as the general reader, with random damage (${seed}) @slow`, () => {
      const random = seededRandom(seed);
      const records = randomRecords(seed);
      const sizes = [1 << 16, 700, 99];
      let text = [records.join(''), records.join('\n'), `[${records.join()}]`][seed % 3]!;
      for (let round = 0; round < 8; round++) {
        assert.equal(read(text, sizes), read(forGeneralReader(text), sizes));
        text = mutate(random, text);
      }
    });

    it(`gives the same events as the general reader inside Lambda events (${seed}) @slow`, () => {
      const random = seededRandom(seed);
      const records = randomRecords(seed).map((one) =>
        random.chance(0.3) ? mutate(random, one) : one,
      );
      const inLambda = (record: string): string => {
        // Uncompressed blocks keep the offsets the same.
        const data = gzipSync(Buffer.from(record, 'latin1'), { level: 0 }).toString('base64');
        return JSON.stringify({ awslogs: { data } });
      };
      assert.equal(
        read(records.map(inLambda).join('\n'), [Infinity]),
        read(records.map(forGeneralReader).map(inLambda).join('\n'), [Infinity]),
      );
    });
  }
});
