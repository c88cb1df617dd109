import { once } from 'node:events';
import { type CallToolResult, McpServer } from '@modelcontextprotocol/server';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { z } from 'zod';
import { jsonString } from '../../log/export/jsonText';
import { type Clock, systemClock } from '../../sources/clock';
import { ChangedFile } from '../../sources/files/fileBytes';
import { makeTemporaryFolder } from '../../sources/files/temporaryPath';
import { HumanError } from '../../sources/humanError';
import { isGroup } from '../operands';
import type { CommandArgs } from '../command';
import { type Io, tell } from '../io';
import { version } from '../version';
import { LineTransport } from './lineTransport';
import { Pages, pageSchema } from './pages';
import { ServedLogs } from './servedLogs';
import { instructions, tools } from './tools';

/** Answers requests until the input ends or `stopping` is aborted. */
export async function serve(
  words: CommandArgs,
  io: Io,
  stopping: AbortController,
  clock: Clock = systemClock,
): Promise<void> {
  const { signal } = stopping;
  // With a cache, reading a log group again fetches only its new events.
  const needsCache =
    !('cache' in words.values) && words.words.some((word) => isGroup(word, words, io));
  const cache = needsCache ? makeTemporaryFolder() : undefined;
  const cached = { ...words, values: { cache: cache?.path, ...words.values } };
  const logs = new ServedLogs(cached, io, clock, signal);
  const connection = serveStdio(() => serverOf(logs), {
    transport: new LineTransport(io, () => stopping.abort()),
    onerror: ({ message }) => tell(io, message),
  });
  if (!signal.aborted) await once(signal, 'abort');
  await connection.close();
  cache?.remove();
}

function serverOf(logs: ServedLogs): McpServer {
  const server = new McpServer({ name: 'cloudhsm-logs', version }, { instructions });
  const cursor = z.string().optional().describe('From the last answer, for its next page.');
  for (const [name, tool] of Object.entries(tools)) {
    const pages = new Pages(name);
    const config = {
      description: tool.description,
      inputSchema: z.strictObject({ ...tool.input, cursor }),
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
