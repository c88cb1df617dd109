import type { JsonForm } from '../jsonForm';
import type { JsonValue } from '../jsonValue';

/**
 * Base64-encoded, compressed subscription records:
 * - Lambda: `{"awslogs": {"data": …}}`
 * - Kinesis: `{"Records": [{"kinesis": {"data": …}}]}`
 * - Firehose: `{"records": [{"data": …}]}`
 * - `aws kinesis get-records`: `{"Records": [{"Data": …}]}`
 * Source: AWS Lambda developer guide, "Using Lambda with CloudWatch Logs", "… with Kinesis";
 * Kinesis API reference, GetRecords.
 */
export const lambdaEvent: JsonForm = {
  name: 'lambda',
  read: (_, members) => {
    const records = packed(members);
    if (records.length === 0) return undefined;
    return (output) => {
      for (const data of records) output.packed(data);
    };
  },
};

function packed(members: ReadonlyMap<string, JsonValue>): readonly JsonValue[] {
  const records = members.get('Records') ?? members.get('records');
  const holders = [members.get('awslogs'), ...(records?.elements ?? []).map(recordHolder)];
  return holders.flatMap((holder) => {
    const data = holder?.members.get('data') ?? holder?.members.get('Data');
    return data?.type === 'string' ? [data] : [];
  });
}

function recordHolder(record: JsonValue): JsonValue {
  return record.members.get('kinesis') ?? record;
}
