import type { ContainerName } from '../container';
import type { WrittenEvent } from '../eventFields';
import type { JsonValue } from './jsonValue';

/** Where a container says its events come from. */
export interface Origin {
  readonly stream?: string | undefined;
  readonly cluster?: string | undefined;
  /** Other sources named, such as a host or file. All lines of one event share them. */
  readonly places?: string | undefined;
}

/** Receives what a JSON form extracts. */
export interface JsonOutput {
  /** A log message: events, or a nested container. */
  message(message: JsonValue, origin: Origin): void;
  /** An event rebuilt from the value's members. */
  written(event: WrittenEvent, value: JsonValue): void;
  /** A control record. */
  skipped(what: string, value: JsonValue): void;
  /** A base64-encoded file, compressed or not. */
  packed(base64: JsonValue): void;
}

export type GiveEvents = (output: JsonOutput) => void;

/** A JSON layout that carries events. */
export interface JsonForm {
  readonly name: ContainerName;
  /**
   * @param members the value's members; empty for an array
   * @returns undefined if the value does not have this form
   */
  read(value: JsonValue, members: ReadonlyMap<string, JsonValue>): GiveEvents | undefined;
}
