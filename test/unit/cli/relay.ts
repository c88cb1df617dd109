/** Lets a shell run `cloudhsm-logs` in the tests' process, which has loaded the AWS SDK, at a time that the test chooses. */
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import * as path from 'node:path';
import { createInterface } from 'node:readline';
import type { Outcome } from './fakeIo';

const standIn = `#!/usr/bin/env bash
cat >"$0.stdin"
exec 3<>"/dev/tcp/127.0.0.1/$RELAY"
printf '%s\\t' "$PWD" "$@" >&3 && echo >&3 && read -r code <&3
cat "$0.stdout" && cat "$0.stderr" >&2 && exit "$code"`;

const date = '#!/bin/sh\nif [ "$1" = +%s ]; then echo "$NOW"; else echo "$STAMP"; fi';

export interface RelayedCommand {
  readonly args: readonly string[];
  readonly workingFolder: string;
  readonly input: Buffer;
}

export interface Relay {
  /** The variables of a shell, whose standard input must end. `date` prints this time there. */
  environment(nowMs: number): Readonly<Record<string, string>>;
  close(): void;
}

/** @param folder receives the programs `cloudhsm-logs` and `date` */
export async function startRelay(
  folder: string,
  run: (command: RelayedCommand) => Promise<Outcome>,
): Promise<Relay> {
  const program = path.join(folder, 'cloudhsm-logs');
  await writeFile(program, standIn, { mode: 0o755 });
  await writeFile(path.join(folder, 'date'), date, { mode: 0o755 });
  const serve = async (socket: Socket): Promise<void> => {
    // A killed shell hangs up.
    const lines = createInterface(socket).on('error', () => undefined);
    const [line] = (await once(lines, 'line')) as [string];
    const [workingFolder = '', ...args] = line.split('\t').slice(0, -1);
    const input = await readFile(`${program}.stdin`);
    const { code, stdout, stderr } = await run({ args, workingFolder, input });
    await writeFile(`${program}.stdout`, stdout);
    await writeFile(`${program}.stderr`, stderr);
    socket.on('error', () => undefined).end(`${code}\n`);
  };
  const server = createServer((socket) => void serve(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    environment: (nowMs) => ({
      PATH: `${folder}${path.delimiter}${process.env.PATH}`,
      RELAY: String((server.address() as AddressInfo).port),
      NOW: String(Math.floor(nowMs / 1000)),
      STAMP: new Date(nowMs).toISOString().slice(0, 10),
    }),
    close: () => void server.close(),
  };
}
