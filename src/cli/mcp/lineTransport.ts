import {
  isJSONRPCRequest,
  type JSONRPCMessage,
  parseJSONRPCMessage,
  ProtocolErrorCode,
  type Transport,
} from '@modelcontextprotocol/server';
import * as l10n from '@vscode/l10n';
import { jsonString } from '../../log/export/jsonText';
import type { Io } from '../io';

const maxLineLength = 1 << 20;

/**
 * One JSON-RPC message per line, on standard input and output. The SDK's own transport ignores a
 * malformed line and drops the open requests when the input ends, which leaves a client waiting.
 */
export class LineTransport implements Transport {
  onclose: Transport['onclose'];
  onmessage: Transport['onmessage'];
  private readonly unanswered = new Set<unknown>();
  private isAtEnd = false;

  /** @param onDone called when the input has ended and all its requests are answered */
  constructor(
    private readonly io: Pick<Io, 'read' | 'write'>,
    private readonly onDone: () => void,
  ) {}

  start(): Promise<void> {
    const end = (): void => {
      this.isAtEnd = true;
      this.settle(undefined);
    };
    // An input that fails has ended.
    this.readLines().then(end, end);
    return Promise.resolve();
  }

  async send(message: object): Promise<void> {
    await this.io.write(`${jsonString(message)}\n`);
    if ('id' in message && !('method' in message)) this.settle(message.id);
  }

  close(): Promise<void> {
    this.onclose?.();
    return Promise.resolve();
  }

  private settle(id: unknown): void {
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
    let value: unknown;
    let message: JSONRPCMessage;
    try {
      value = line.length > maxLineLength ? undefined : JSON.parse(line);
      message = parseJSONRPCMessage(value);
    } catch {
      await this.refuse(value);
      return;
    }
    // A subscription is answered only when it ends, and a cancelled request never.
    if (isJSONRPCRequest(message) && message.method !== 'subscriptions/listen')
      this.unanswered.add(message.id);
    else if ('method' in message && message.method === 'notifications/cancelled')
      this.settle(message.params?.requestId);
    this.onmessage?.(message);
  }

  /** @param value undefined if the line is not JSON */
  private refuse(value: unknown): Promise<void> {
    const { id } = Object(value) as { readonly id?: unknown };
    return this.send({
      jsonrpc: '2.0',
      id: typeof id === 'string' || typeof id === 'number' ? id : null,
      error: {
        code: value === undefined ? ProtocolErrorCode.ParseError : ProtocolErrorCode.InvalidRequest,
        message: l10n.t('Send one JSON-RPC 2.0 message per line, of at most 1 MB.'),
      },
    });
  }
}
