/** A code in a line. PKCS #11 and the HSM use the same numbers for other things. */
export interface ClientCode {
  readonly set: 'pkcs11' | 'hsm';
  /** Undefined where a name stands alone whose number is not public. */
  readonly code: number | undefined;
  /** From the reference tables, or else as printed. Hostile text. */
  readonly name: string | undefined;
}

/**
 * What a line is. `record`: of Client SDK 5 or of the daemon of Client SDK 3, with a time of its own. The
 * others are what tools and libraries of Client SDK 3 print: a `command` that was typed, the `result` of a
 * call, the answer of a `node`, a `connection`, the answer of a `server`, a `version`, a `pkcs11` error.
 */
export type ClientLineKind =
  | 'record'
  | 'command'
  | 'result'
  | 'node'
  | 'connection'
  | 'server'
  | 'version'
  | 'pkcs11'
  | 'other';

/** What journalctl puts before a line. Its time is local and has no year. */
export interface JournalPrefix {
  readonly time: string;
  readonly host: string;
  readonly unit: string;
}

/**
 * A line of a client log, decoded. All of its texts are hostile, and none holds a password: where one was
 * printed stands `****`. What a line lacks is undefined.
 */
export interface ClientLine {
  readonly kind: ClientLineKind;
  /** Without what stands in other members. */
  readonly message: string;
  readonly codes: readonly ClientCode[];
  /** Unix ms. */
  readonly time?: number | undefined;
  /** As printed, with the offset of the client's clock. */
  readonly printedTime?: string | undefined;
  readonly level?: string | undefined;
  readonly process?: number | undefined;
  readonly thread?: number | undefined;
  readonly module?: string | undefined;
  /** The groups in brackets behind the module, whose meaning is not public. */
  readonly context?: readonly string[];
  /** `BP000`: what stands before some messages. */
  readonly messageCode?: string | undefined;
  /** The call that failed, or the function that printed the line. */
  readonly function?: string | undefined;
  /** The address of the HSM; undefined where a line names several. */
  readonly hsm?: string | undefined;
  readonly port?: number | undefined;
  /** A key handle in decimal, as the audit log prints it. */
  readonly key?: string | undefined;
  /** The number of an HSM in the tools of Client SDK 3. Which HSM it is, no public source says. */
  readonly node?: number | undefined;
  readonly server?: number | undefined;
  readonly component?: string | undefined;
  readonly sdkVersion?: string | undefined;
  readonly command?: string | undefined;
  readonly arguments?: readonly string[];
  readonly journal?: JournalPrefix | undefined;
  /** Whether it stands for all lines of a pattern or a kind. */
  readonly isSample?: boolean;
  /** How many lines of the text it takes: the daemon may print its message on the next one. */
  readonly lines: number;
}

/** Linux has so many process ids. */
const processIds = 2 ** 22;

/** One number for a thread of a process. */
export function threadKey(process = 0, thread = -1): number {
  return (thread + 1) * processIds + process;
}

export function processOf(threadKey: number): number {
  return threadKey % processIds;
}

/** Caches a function for the samples of patterns, and for the line that was asked about last. */
export function perSample<Value>(
  compute: (line: ClientLine) => Value,
): (line: ClientLine) => Value {
  const cache = new WeakMap<ClientLine, { readonly value: Value }>();
  let last: { readonly line: ClientLine; readonly value: Value } | undefined;
  return (line) => {
    if (last?.line === line) return last.value;
    if (line.isSample !== true) return (last = { line, value: compute(line) }).value;
    let known = cache.get(line);
    if (known === undefined) cache.set(line, (known = { value: compute(line) }));
    return known.value;
  };
}
