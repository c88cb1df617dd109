import * as l10n from '@vscode/l10n';
import type { LogSource } from '../../sources/model/logSource';
import { type CommandArgs, stringValue, exitCodes } from '../command';
import { printNote, type Io } from '../io';
import { printHumanError, connectToCloudWatch } from '../connection/connectionOptions';

export function listExits(): readonly [string, string, string] {
  return [
    l10n.t('the list was printed'),
    l10n.t('the list could not be fetched'),
    l10n.t('the arguments are invalid'),
  ];
}

export interface ResourceList<Item> {
  /** The key of the list in the JSON object. */
  readonly key: string;
  readonly pages: (source: LogSource) => AsyncIterable<{ readonly items: readonly Item[] }>;
  /** An item as text, without a newline. */
  readonly line: (item: Item) => string;
  /** The text for a terminal, if it is not just the lines. */
  readonly table?: (items: readonly Item[]) => string;
  readonly json: (item: Item) => string;
  /** The lines of the message for an empty list. */
  readonly none: (source: LogSource) => readonly string[] | Promise<readonly string[]>;
}

/** Prints a list page by page and returns the exit code. JSON and tables are printed whole or not at all. */
export async function printResourceList<Item>(
  args: CommandArgs,
  io: Io,
  { key, pages, line, table, json, none }: ResourceList<Item>,
): Promise<number> {
  try {
    const all: Item[] = [];
    const isJson = stringValue(args, 'format') === 'json';
    const isTable = !isJson && io.isTerminal && table !== undefined;
    const source = await connectToCloudWatch(args, io);
    for await (const { items } of pages(source)) {
      all.push(...items);
      if (!isJson && !isTable) await io.write(items.map((item) => `${line(item)}\n`).join(''));
    }
    if (isJson) await io.write(`{"v":1,"${key}":[${all.map(json).join()}]}\n`);
    if (all.length === 0) printNote(io, ...(await none(source)));
    else if (isTable) await io.write(table(all));
    return exitCodes.done;
  } catch (error) {
    io.markIncomplete?.();
    printHumanError(io, error);
    return exitCodes.found;
  }
}
