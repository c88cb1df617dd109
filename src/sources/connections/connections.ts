import { isDeepStrictEqual } from 'node:util';
import * as l10n from '@vscode/l10n';

import { type AwsConnection, sampleConnectionName } from '../model/connection';
import { checkConnections } from './connectionCheck';
import { HumanError } from '../humanError';
import type { LogSource } from '../model/logSource';

/**
 * Stores the connection list, which is edited by hand and may contain anything. The setting has
 * application scope, so a workspace cannot redirect signed requests.
 */
export interface ConnectionSettings {
  readonly value: unknown;
  write(list: readonly unknown[]): Promise<void>;
  /** Also fires for our own writes. */
  onDidChange(listener: () => void): { dispose(): void };
}

export interface SourceFactory {
  sample(): LogSource;
  aws(connection: AwsConnection): LogSource;
}

interface OpenSource {
  readonly connection: AwsConnection;
  readonly source: LogSource;
}

/** The configured connections. Caches one source per connection until its settings change. */
export class Connections {
  private readonly open = new Map<string, OpenSource>();
  private sample: LogSource | undefined;
  /** Serializes edits, so that each reads the result of the previous one. */
  private changes: Promise<void> = Promise.resolve();

  constructor(
    private readonly settings: ConnectionSettings,
    private readonly factory: SourceFactory,
  ) {}

  /** Returns the valid entries in their configured order, without the sample. */
  all(): readonly AwsConnection[] {
    return checkConnections(this.settings.value).connections;
  }

  /** Returns one message per invalid entry. */
  problems(): readonly string[] {
    return checkConnections(this.settings.value).problems;
  }

  byName(name: string): AwsConnection | undefined {
    return this.all().find((connection) => connection.name === name);
  }

  /** Whether there is a connection with these settings, under any name. */
  has(connection: AwsConnection): boolean {
    return this.all().some((one) => isDeepStrictEqual(one, { ...connection, name: one.name }));
  }

  /** @throws HumanError if the connection is invalid or its name is taken */
  add(connection: AwsConnection): Promise<void> {
    return this.change((entries) => {
      const valid = checkConnections(entries).connections;
      const [problem] = checkConnections([...valid, connection]).problems;
      if (problem !== undefined) throw new HumanError(problem, 'editConnection');
      return [...entries, connection];
    });
  }

  /** Preserves invalid entries, which the user may still want to fix. */
  remove(name: string): Promise<void> {
    return this.change((entries) => entries.filter((entry) => !isNamed(entry, name)));
  }

  /** Keeps the connection's other settings, and its place in the list. */
  setRegion(name: string, region: string): Promise<void> {
    return this.change((entries) =>
      entries.map((entry) => (isNamed(entry, name) ? { ...entry, region } : entry)),
    );
  }

  /** The source of a connection or of the sample. Throws `HumanError` for any other name. */
  source(name: string): LogSource {
    if (name === sampleConnectionName) return (this.sample ??= this.factory.sample());
    const connection = this.byName(name);
    if (!connection) {
      this.open.delete(name);
      throw new HumanError(
        l10n.t('There is no connection "{0}". Add it, or open the log from another one.', name),
        'addConnection',
      );
    }
    const known = this.open.get(name);
    if (known && isDeepStrictEqual(known.connection, connection)) return known.source;
    const source = this.factory.aws(connection);
    this.open.set(name, { connection, source });
    return source;
  }

  readonly onDidChange = (listener: () => void) => this.settings.onDidChange(listener);

  private change(edit: (entries: readonly unknown[]) => readonly unknown[]): Promise<void> {
    const changed = this.changes.then(() => {
      const entries = this.settings.value ?? [];
      if (!Array.isArray(entries)) {
        const [problem = ''] = this.problems();
        throw new HumanError(problem, 'editConnection');
      }
      return this.settings.write(edit(entries));
    });
    this.changes = changed.catch(() => undefined); // only the caller sees the error
    return changed;
  }
}

function isNamed(entry: unknown, name: string): entry is object {
  return (Object(entry) as { readonly name?: unknown }).name === name;
}
