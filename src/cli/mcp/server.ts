import { once } from 'node:events';
import { type CallToolResult, McpServer } from '@modelcontextprotocol/server';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { z } from 'zod';
import { jsonString } from '../../log/export/jsonText';
import { type Clock, systemClock } from '../../sources/clock';
import { ChangedFile } from '../../sources/files/fileBytes';
import { makeTemporaryFolder } from '../../sources/files/temporaryPath';
import { HumanError } from '../../sources/humanError';
import { isGroupOperand } from '../input/operands';
import type { CommandArgs } from '../command';
import { type Io, printNote } from '../io';
import { version } from '../version';
import { LineTransport } from './lineTransport';
import { AnswerPager, pageSchema } from './pages';
import { ServedLogs } from './servedLogs';
import { instructions, type Tool, tools } from './tools';

/** Answers requests until the input ends or `stopping` is aborted. */
export async function serveMcp(
  args: CommandArgs,
  io: Io,
  stopping: AbortController,
  clock: Clock = systemClock,
): Promise<void> {
  const { signal } = stopping;
  // With a cache, reading a log group again fetches only its new events.
  const needsCache =
    !('cache' in args.values) && args.operands.some((word) => isGroupOperand(word, args, io));
  const cache = needsCache ? makeTemporaryFolder() : undefined;
  const cached = { ...args, values: { cache: cache?.path, ...args.values } };
  const logs = new ServedLogs(cached, io, clock, signal);
  const connection = serveStdio(() => createServer(logs), {
    transport: new LineTransport(io, () => stopping.abort()),
    onerror: ({ message }) => printNote(io, message),
  });
  if (!signal.aborted) await once(signal, 'abort');
  await connection.close();
  cache?.remove();
}

function createServer(logs: ServedLogs): McpServer {
  const server = new McpServer({ name: 'cloudhsm-logs', version }, { instructions });
  for (const [name, tool] of Object.entries(tools)) {
    const pages = new AnswerPager(name);
    const config = {
      description: tool.description,
      inputSchema: buildInputSchema(tool),
      outputSchema: pageSchema(tool.lists),
      annotations: { readOnlyHint: true, idempotentHint: true, openWorldHint: false },
    };
    server.registerTool(name, config, (input) =>
      resultOf(async () =>
        input.cursor ? pages.next(input.cursor) : pages.first(await tool.answer(input, logs)),
      ),
    );
  }
  return server;
}

/** Some clients fill in every argument. An optional one that is `""`, `[]` or `null` therefore counts as absent. */
function buildInputSchema({ input, mayBeEmpty }: Tool) {
  const cursor = z.string().optional().describe('From the last answer, for its next page.');
  const shape = { ...input, cursor };
  const optional = Object.entries(shape)
    .filter(([, schema]) => schema instanceof z.ZodOptional)
    .map(([name]) => name);
  const dropUnused = (given: object): object => {
    const all = Object.entries(given);
    const used = all.filter(([name, value]) => !optional.includes(name) || !isEmpty(value));
    if (used.length > 0) return Object.fromEntries(used);
    return Object.fromEntries(all.filter(([name, value]) => name === mayBeEmpty && value === ''));
  };
  return z.preprocess(dropUnused, z.strictObject(shape));
}

function isEmpty(value: unknown): boolean {
  return value === null || value === '' || (Array.isArray(value) && value.length === 0);
}

async function resultOf(ask: () => Promise<object>): Promise<CallToolResult> {
  try {
    const text = jsonString(await ask());
    const structuredContent = JSON.parse(text) as Record<string, unknown>;
    return { content: [{ type: 'text', text }], structuredContent };
  } catch (error) {
    if (!(error instanceof HumanError || error instanceof ChangedFile)) throw error;
    // A message may quote a log, like an answer.
    const text = jsonString({ untrusted: { error: error.message.split('\n') } });
    return { content: [{ type: 'text', text }], isError: true };
  }
}
