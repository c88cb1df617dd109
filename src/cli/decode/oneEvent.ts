import type { LogEvent } from '../../audit/event/auditEvent';
import { decodeEvent } from '../../audit/event/decodeEvent';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { EventBatch } from '../input/eventBatch';

/** A batch of one event, decoded from its text. */
export class OneEvent implements EventBatch {
  readonly length = 1;
  readonly strayTexts = [];
  private readonly decoded: LogEvent;

  constructor(
    private readonly text: string,
    private readonly itsOrigin: EventOrigin,
    kind: LogEvent['kind'],
  ) {
    this.decoded = decodeEvent(text, { kind, start: 0, end: text.length });
  }

  time(): number {
    const [time] = this.decoded.kind === 'audit' ? this.decoded.fields : [];
    return time?.form === 'time' ? Number(time.usecs) : NaN;
  }

  sequence(): undefined {
    return undefined;
  }

  event(): LogEvent {
    return this.decoded;
  }

  eventText(): string {
    return this.text;
  }

  stream(): string | undefined {
    return this.itsOrigin.stream;
  }

  origin(): EventOrigin {
    return this.itsOrigin;
  }
}
