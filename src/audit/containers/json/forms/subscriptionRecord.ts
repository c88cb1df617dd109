import type { JsonForm } from '../jsonForm';
import { clusterIn } from '../../streamNames';

/**
 * A subscription filter record: `{"messageType", "logGroup", "logStream", "logEvents":
 * [{"message"}], …}`. Firehose concatenates them, each compressed separately. Only DATA_MESSAGE
 * records hold events.
 * Source: Amazon CloudWatch Logs user guide, "Real-time processing of log data with subscriptions".
 */
export const subscriptionRecord: JsonForm = {
  name: 'subscription',
  read: (value, members) => {
    if (!members.has('messageType') && !members.has('logEvents')) return undefined;
    const type = members.get('messageType')?.string;
    if (type !== undefined && type !== 'DATA_MESSAGE') {
      return (output) => output.skipped(type, value);
    }
    const stream = members.get('logStream')?.string;
    const cluster = clusterIn(members.get('logGroup')?.string) ?? clusterIn(stream);
    return (output) => {
      for (const { members: own } of members.get('logEvents')?.elements ?? []) {
        const message = own.get('message');
        if (message === undefined) continue;
        output.message(message, { stream, cluster });
      }
    };
  },
};
