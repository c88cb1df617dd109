import { EventStreamCodec } from '@smithy/core/event-streams';

/** An event stream message before framing. */
export interface StreamMessage {
  readonly kind: 'event' | 'exception';
  /** The name of the event or of the exception. */
  readonly type: string;
  readonly body: object;
}

/** A streaming response. Ends with the connection. */
export class EventStream {
  /** @param messages ends when the session does; an error cuts the connection */
  constructor(readonly messages: (signal: AbortSignal) => AsyncIterable<StreamMessage>) {}
}

const codec = new EventStreamCodec(
  (bytes) => (typeof bytes === 'string' ? bytes : Buffer.from(bytes).toString()),
  (text) => Buffer.from(text),
);

/** Frames a message as `application/vnd.amazon.eventstream`: lengths, headers, JSON, checksums. */
export function frameMessage({ kind, type, body }: StreamMessage): Uint8Array {
  const header = (value: string) => ({ type: 'string', value }) as const;
  return codec.encode({
    headers: {
      ':message-type': header(kind),
      [`:${kind}-type`]: header(type),
      ':content-type': header('application/json'),
    },
    body: Buffer.from(JSON.stringify(body)),
  });
}
