import type { Readable } from 'node:stream';
import type {
  GetLogEventsCommand,
  GetLogEventsResponse,
  OutputLogEvent,
} from '@aws-sdk/client-cloudwatch-logs';
import { tryParseJson } from '../../../log/containers/json/parsedJson';

/** An HTTP response before the SDK deserializes it. */
interface RawResponse {
  readonly statusCode: number;
  body: Readable | Uint8Array;
}

/**
 * Extracts a page's events before the SDK copies each one member by member, the costliest step of a
 * fetch. The SDK still gets the rest of the response and all error responses.
 * The events are then put back into its output.
 */
export function interceptEvents(command: GetLogEventsCommand): void {
  let events: OutputLogEvent[] | undefined;
  command.middlewareStack.add(
    (next) => async (request) => {
      const result = await next(request);
      const answer = result.response as RawResponse;
      if (answer.statusCode === 200) {
        const text = await readBody(answer.body);
        const page = tryParseJson(text) as GetLogEventsResponse | undefined;
        events = page?.events;
        // Let the SDK report invalid JSON. It would accept an empty body, hence the space.
        const rest = page === undefined ? text || ' ' : JSON.stringify({ ...page, events: [] });
        answer.body = Buffer.from(rest);
      }
      return result;
    },
    { step: 'deserialize', priority: 'low', name: 'eventsTaken' },
  );
  command.middlewareStack.add(
    (next) => async (request) => {
      const result = await next(request);
      if (result.output !== undefined) result.output.events = events ?? [];
      return result;
    },
    { step: 'deserialize', priority: 'high', name: 'eventsReturned' },
  );
}

/** @throws if the connection breaks */
async function readBody(body: Readable | Uint8Array): Promise<string> {
  if (body instanceof Uint8Array) return Buffer.from(body).toString();
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) chunks.push(chunk as Uint8Array);
  return Buffer.concat(chunks).toString();
}
