import { createWriteStream } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startProcess } from './childProcess';
import { addSourceExtensions } from './sourceExtensions';
import { freePort } from './freePort';
import type { Settings } from './quietSettings';
import type { ServedInstall } from './servedInstall';
import { temporaryFolder } from './temporaryFolder';
import { testEnvironment } from './testEnvironment';
import { waitMs } from './timeouts';

interface ServeOptions {
  /** Initial user settings. The file is not watched, so make later changes through VS Code. */
  readonly settings: Settings;
  /** Absolute paths of extensions to load from their source folders. */
  readonly sourceExtensions?: readonly string[];
  /** Where extensions are installed. Default: an empty temporary folder. */
  readonly extensionsDir?: string;
  /**
   * Lets the page's payload load extensions from source and run tests. This also auto-answers
   * dialogs and hides notifications, so do not use it for UI tests or interactive windows.
   */
  readonly automation?: boolean;
  /** The connection token. Without one, anyone on this machine can connect. */
  readonly token?: string;
  /** Environment overrides for the server and its extension host. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A VS Code server on 127.0.0.1. */
interface ServedVSCode {
  /** `http://127.0.0.1:PORT`, without a trailing slash. */
  readonly origin: string;
  readonly port: number;
  /** Absolute path of the user settings file. */
  readonly settingsFile: string;
  /** Absolute path of the folder with its logs and output channels. */
  readonly logsFolder: string;
  /** Resolves when the server has ended, whatever the reason. */
  readonly ended: Promise<number | string>;
  /** Stops the server with its extension hosts and deletes its data. */
  stop(): Promise<void>;
}

/**
 * Serves VS Code on a free port of 127.0.0.1, with a temporary data folder.
 * @throws Error with the tail of the server's log if it does not respond
 */
export async function serveVSCode(
  install: ServedInstall,
  options: ServeOptions,
): Promise<ServedVSCode> {
  const dataFolder = await temporaryFolder('vscode-served');
  const dataDir = dataFolder.path;
  const extensionsDir = options.extensionsDir ?? path.join(dataDir, 'extensions');
  const settingsFile = path.join(dataDir, 'data', 'User', 'settings.json');
  await mkdir(path.dirname(settingsFile), { recursive: true });
  await writeFile(settingsFile, JSON.stringify(options.settings, undefined, 2));
  await addSourceExtensions(extensionsDir, options.sourceExtensions ?? []);

  const port = await freePort();
  const logFile = path.join(dataDir, 'server.log');
  const server = startProcess(
    install.node,
    [
      install.serverMain,
      ...['--host', '127.0.0.1', '--port', String(port)],
      ...(options.token ? ['--connection-token', options.token] : ['--without-connection-token']),
      ...['--accept-server-license-terms', '--telemetry-level', 'off'],
      ...(options.automation ? ['--enable-smoke-test-driver'] : []),
      ...(process.env[testEnvironment.uncompressed] ? ['--disable-websocket-compression'] : []),
      // Otherwise the extension host runs a login shell to read its environment.
      '--force-disable-user-env',
      ...['--server-data-dir', dataDir],
      ...['--extensions-dir', extensionsDir],
    ],
    {
      // An empty gallery prevents marketplace requests.
      env: { ...serverEnvironment(), EXTENSIONS_GALLERY: '{}', ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  const log = createWriteStream(logFile);
  server.child.stdout?.pipe(log, { end: false });
  server.child.stderr?.pipe(log, { end: false });

  const stop = async (): Promise<void> => {
    await server.stop();
    log.end();
    await dataFolder.remove();
  };
  const origin = `http://127.0.0.1:${port}`;
  try {
    await waitForServer(origin, server.ended);
  } catch (error) {
    const tail = (await readFile(logFile, 'utf8')).slice(-2000);
    await stop();
    throw new Error(`VS Code ${install.version.release} did not start.\n${tail}`, { cause: error });
  }
  const logsFolder = path.join(dataDir, 'data', 'logs');
  return { origin, port, settingsFile, logsFolder, ended: server.ended, stop };
}

async function waitForServer(origin: string, ended: Promise<number | string>): Promise<void> {
  let endReason: unknown;
  ended.then(
    (code) => (endReason = `the server ended with ${code}`),
    (error: unknown) => (endReason = error),
  );
  const deadline = Date.now() + waitMs;
  while (endReason === undefined && Date.now() < deadline) {
    const signal = AbortSignal.timeout(5000);
    const ok = await fetch(`${origin}/version`, { signal }).then(
      (response) => response.ok,
      () => false,
    );
    if (ok) return;
    await sleep(100);
  }
  throw new Error(endReason === undefined ? 'it did not answer in time' : 'it ended', {
    cause: endReason,
  });
}

/** The environment without the variables of an enclosing VS Code. */
function serverEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(VSCODE_|ELECTRON_|NODE_OPTIONS$|npm_)/.test(name),
    ),
  );
}
