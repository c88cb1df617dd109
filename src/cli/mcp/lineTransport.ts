import {
  isJSONRPCRequest,
  type JSONRPCMessage,
  parseJSONRPCMessage,
  PROTOCOL_VERSION_META_KEY,
  ProtocolErrorCode,
  SUPPORTED_PROTOCOL_VERSIONS,
  type Transport,
  UnsupportedProtocolVersionError,
} from '@modelcontextprotocol/server';
import * as l10n from '@vscode/l10n';
import { jsonString } from '../../log/export/jsonText';
import { tryParseJson } from '../../log/containers/json/parsedJson';
import type { Io } from '../io';

const maxLineLength = 1 << 20;
/** The only revision with batches. */
const batchRevision = '2025-03-26';
/** The protocol revisions that a request may name in its metadata. The SDK checks only the first request. */
const statelessRevisions = ['2026-07-28'];

/** The answers to a batch go out together. */
interface Batch {
  readonly open: Set<unknown>;
  readonly answers: object[];
}

/**
 * One JSON-RPC message per line, on standard input and output. The SDK's own transport ignores a
 * malformed line and drops the open requests when the input ends, which leaves a client waiting.
 */
export class LineTransport implements Transport {
  onclose: Transport['onclose'];
  onmessage: Transport['onmessage'];
  private readonly unanswered = new Set<unknown>();
  private readonly batches = new Set<Batch>();
  private acceptsBatches = false;
  private isAtEnd = false;

  /** @param onDone called when the input has ended and all its requests are answered */
  constructor(
    private readonly io: Pick<Io, 'read' | 'write'>,
    private readonly onDone: () => void,
  ) {}

  start(): Promise<void> {
    const end = (): Promise<void> => {
      this.isAtEnd = true;
      return this.settle(undefined);
    };
    // An input that fails has ended.
    void this.readLines().then(end, end);
    return Promise.resolve();
  }

  async send(message: object): Promise<void> {
    const id = 'id' in message && !('method' in message) ? message.id : undefined;
    const batch = [...this.batches].find(({ open }) => open.has(id));
    if (batch === undefined) await this.write(message);
    else batch.answers.push(message);
    if (id !== undefined) await this.settle(id);
  }

  close(): Promise<void> {
    this.onclose?.();
    return Promise.resolve();
  }

  private write(message: object): Promise<void> {
    return this.io.write(`${jsonString(message)}\n`);
  }

  private async settle(id: unknown): Promise<void> {
    for (const batch of this.batches) {
      batch.open.delete(id);
      if (batch.open.size > 0) continue;
      this.batches.delete(batch);
      if (batch.answers.length > 0) await this.write(batch.answers);
    }
    this.unanswered.delete(id);
    if (this.isAtEnd && this.unanswered.size === 0) this.onDone();
  }

  private async readLines(): Promise<void> {
    const decoder = new TextDecoder();
    let line = '';
    for await (const bytes of this.io.read('-')) {
      for (const [at, part] of decoder.decode(bytes, { stream: true }).split('\n').entries()) {
        if (at > 0) await this.receive(line);
        if (at > 0) line = part;
        else if (line.length <= maxLineLength) line += part;
      }
    }
    await this.receive(line);
  }

  private async receive(line: string): Promise<void> {
    if (line.trim() === '') return;
    const value = line.length > maxLineLength ? undefined : tryParseJson(line);
    if (!this.acceptsBatches || !Array.isArray(value) || value.length === 0) {
      const message = messageIn(value);
      await (message === undefined ? this.write(refusalOf(value)) : this.pass(message));
      return;
    }
    const messages = value.flatMap((one) => messageIn(one) ?? []);
    this.batches.add({
      open: new Set(messages.filter(isJSONRPCRequest).map(({ id }) => id)),
      answers: value.filter((one) => messageIn(one) === undefined).map(refusalOf),
    });
    for (const message of messages) await this.pass(message);
    await this.settle(undefined);
  }

  private async pass(message: JSONRPCMessage): Promise<void> {
    if (isJSONRPCRequest(message)) {
      const { id, method, params } = message;
      const requested = params?._meta?.[PROTOCOL_VERSION_META_KEY];
      if (
        typeof requested === 'string' &&
        !statelessRevisions.includes(requested) &&
        !SUPPORTED_PROTOCOL_VERSIONS.includes(requested)
      ) {
        const {
          code,
          message: text,
          data,
        } = new UnsupportedProtocolVersionError({ supported: statelessRevisions, requested });
        await this.send({ jsonrpc: '2.0', id, error: { code, message: text, data } });
        return;
      }
      if (method === 'initialize') this.acceptsBatches = params?.protocolVersion === batchRevision;
      // A subscription is answered only when it ends, and a cancelled request never.
      if (method !== 'subscriptions/listen') this.unanswered.add(id);
    } else if ('method' in message && message.method === 'notifications/cancelled')
      await this.settle(message.params?.requestId);
    this.onmessage?.(message);
  }
}

function messageIn(value: unknown): JSONRPCMessage | undefined {
  try {
    return parseJSONRPCMessage(value);
  } catch {
    return undefined;
  }
}

/** @param value undefined if the line is not JSON */
function refusalOf(value: unknown): object {
  const { id } = Object(value) as { readonly id?: unknown };
  return {
    jsonrpc: '2.0',
    // Unlike JSON-RPC itself, the protocol allows no null here.
    ...((typeof id === 'string' || typeof id === 'number') && { id }),
    error: {
      code: value === undefined ? ProtocolErrorCode.ParseError : ProtocolErrorCode.InvalidRequest,
      message: l10n.t('Send one JSON-RPC 2.0 message per line, of at most 1 MB.'),
    },
  };
}
