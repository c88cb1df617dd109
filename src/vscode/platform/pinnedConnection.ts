import { isDeepStrictEqual } from 'node:util';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import type { Connections } from '../../sources/connections/connections';
import { HumanError, asHumanError } from '../../sources/humanError';
import type { AwsConnection } from '../../sources/model/connection';
import type { LogSource } from '../../sources/model/logSource';

/** A connection with the settings that it had when a log was opened. Events of two accounts or regions must not mix. */
export class PinnedConnection {
  /** Undefined for the sample, and if there was no such connection. */
  readonly settings: AwsConnection | undefined;
  /** The source of those settings, for a caller that can do without. */
  opened: LogSource | undefined;

  /** @param changeNotice says that the settings have changed, and how this kind of tab gets the new ones */
  constructor(
    private readonly name: string,
    private readonly connections: Pick<Connections, 'byName' | 'source'>,
    private readonly changeNotice = l10n.t(
      'The connection "{0}" has changed, so these events are no longer updated. Open the log again to use the new settings.',
      printable(name, 64),
    ),
  ) {
    this.settings = connections.byName(name);
    if (this.settings !== undefined) this.opened = connections.source(name);
  }

  /** @throws HumanError if there has never been such a connection */
  readonly source = (): LogSource => (this.opened ??= this.connections.source(this.name));

  /** @throws HumanError if there is an `obstacle` */
  readonly checkedSource = (): LogSource => {
    const { obstacle } = this;
    if (obstacle !== undefined) throw obstacle;
    return this.source();
  };

  /** Whether the name now stands for other settings. */
  get isOutdated(): boolean {
    const current = this.connections.byName(this.name);
    return current !== undefined && !isDeepStrictEqual(current, this.settings);
  }

  /** Why nothing more may be fetched: the connection was edited or removed. */
  get obstacle(): HumanError | undefined {
    try {
      this.connections.source(this.name);
    } catch (error) {
      return asHumanError(error);
    }
    if (!this.isOutdated) return undefined;
    const summary = { cause: l10n.t('Connection changed') };
    return new HumanError(this.changeNotice, undefined, { summary });
  }
}
