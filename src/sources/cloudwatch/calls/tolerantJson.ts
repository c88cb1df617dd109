import { AwsJson1_0Protocol, AwsJson1_1Protocol } from '@aws-sdk/core/protocols';
import { JsonCodec2, JsonShapeDeserializer2 } from '@smithy/core/protocols';
import { NormalizedSchema } from '@smithy/core/schema';
import type { $Schema } from '@smithy/types';

/*
 * The SDK's JSON protocols, except that members of the wrong type are dropped. AWS emulators send
 * such members, and the SDK either rejects the response or passes them on unchecked.
 */

/** Same as the SDK's protocols: timestamps are Unix seconds. */
const settings = { timestampFormat: { useTrait: true, default: 7 }, jsonName: false } as const;

class TolerantDeserializer extends JsonShapeDeserializer2 {
  protected override _read(schema: $Schema, value: unknown): unknown {
    const shape = NormalizedSchema.of(schema);
    if (shape.isTimestampSchema() && typeof value === 'string') {
      const time = new Date(value);
      return Number.isNaN(time.getTime()) ? undefined : time;
    }
    if (shape.isListSchema() && Array.isArray(value)) {
      const items = value.filter((item) => matchesShape(shape.getValueSchema(), item));
      return super._read(shape, items);
    }
    return matchesShape(shape, value) ? super._read(shape, value) : undefined;
  }
}

class TolerantCodec extends JsonCodec2 {
  override createDeserializer(): TolerantDeserializer {
    return new TolerantDeserializer(this.settings);
  }
}

function matchesShape(shape: NormalizedSchema, value: unknown): boolean {
  if (value === null || value === undefined) return false;
  if (shape.isListSchema()) return Array.isArray(value);
  if (shape.isStructSchema() || shape.isMapSchema()) {
    return typeof value === 'object' && !Array.isArray(value);
  }
  if (shape.isStringSchema()) return typeof value === 'string';
  if (shape.isNumericSchema() || shape.isTimestampSchema()) return typeof value === 'number';
  return shape.isBooleanSchema() ? typeof value === 'boolean' : true;
}

type Options = ConstructorParameters<typeof AwsJson1_1Protocol>[0];

export class TolerantJson1_0 extends AwsJson1_0Protocol {
  constructor(options: Options) {
    super({ ...options, jsonCodec: new TolerantCodec(settings) });
  }
}

export class TolerantJson1_1 extends AwsJson1_1Protocol {
  constructor(options: Options) {
    super({ ...options, jsonCodec: new TolerantCodec(settings) });
  }
}
