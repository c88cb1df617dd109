import type * as vscode from 'vscode';
import type { Connections } from '../../sources/connections/connections';
import type { FolderOptions } from '../../sources/fetch/streamFolders';
import { storageKey } from '../../sources/model/connection';
import type { StreamName } from '../../sources/model/logGroup';
import { ConfigValue } from '../platform/configValue';
import { lazy } from '../platform/lazy';
import { LoadedExtents, type StreamStore } from './streamStore';

interface CacheHost {
  /** The folder for fetched events. It need not exist. */
  readonly storage: vscode.Uri;
  readonly state: vscode.Memento;
  readonly version: string;
  readonly logError: (error: unknown) => void;
}

/** The window's disk cache, which files events under the settings of their connection. It loads on first use. */
export function openWindowCache(
  { storage, state, version, logError }: CacheHost,
  connections: Connections,
) {
  const sizeLimit = new ConfigValue('storage.limit', 1000);
  const open = lazy(async () => {
    const { openDiskCaches } = await import(
      /* webpackChunkName: "fetch" */ '../../sources/diskCaches.js'
    );
    // The desktop uses another scheme, for which `fsPath` drops the server of a network share.
    const folder = storage.with({ scheme: 'file' }).fsPath;
    return openDiskCaches(folder, () => Math.max(1, sizeLimit.value) * 1_000_000);
  });
  const keyOf = (connection: string): string => storageKey(connections.byName(connection), version);
  /** Call it before any `await`, because the connection may be edited meanwhile. */
  const pinStreamKeys = (connection: string) => {
    const key = keyOf(connection);
    return ({ cluster, name }: StreamName): readonly string[] => [key, cluster.logGroup, name];
  };
  const streamStore: StreamStore = {
    read: async (connection, options) => {
      const key = pinStreamKeys(connection)(options.stream);
      return (await open()).ranges.read({ ...options, key });
    },
    cachePage: (connection, page) => {
      const key = pinStreamKeys(connection)(page.stream);
      return open()
        .then(({ ranges }) => ranges.keep({ ...page, key }))
        .catch((error: unknown): undefined => {
          logError(error);
        });
    },
    extents: new LoadedExtents(state, logError),
  };
  const createFetcher = async (connection: string, options: Omit<FolderOptions, 'alias'>) => {
    const alias = pinStreamKeys(connection);
    return (await open()).ranges.openGroup({ ...options, alias });
  };
  return { open, keyOf, streamStore, createFetcher };
}
