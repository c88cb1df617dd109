import * as l10n from '@vscode/l10n';
import type { Overview, Note } from '../audit/explore/shown';
import type { LogReading } from './logReading';
import { type ReadLogs, type Audience, warning, Wish } from './readableLogs';

/** `restored` came back with its window: it polls, which is free, until someone asks for more. */
export type LiveMode = 'on' | 'restored' | 'paused' | 'off';

/** Whether one tab shows new events. In a pause they are kept, and its rows stay. */
export class LiveSwitch {
  private mode: LiveMode = 'off';
  private isAsked = false;
  private frozen: ReadLogs | undefined;
  private readonly audience: Audience;

  constructor(
    private readonly reading: LogReading,
    isShown: () => boolean,
  ) {
    this.audience = { isAsked: () => this.isAsked, isShown };
  }

  get state(): Overview['live'] {
    const { mode, reading } = this;
    if (reading.source.follow === undefined) return 'unavailable';
    if (!reading.isFollowing) return 'off';
    return mode === 'restored' ? 'on' : mode;
  }

  /** The logs that the tab shows. */
  get logs(): ReadLogs {
    return (this.state === 'paused' ? this.frozen : undefined) ?? this.reading.soFar;
  }

  get notes(): readonly Note[] {
    if (this.state !== 'paused') return [];
    const count = ({ logs }: ReadLogs): number =>
      logs.reduce((sum, { log }) => sum + log.length, 0);
    const text = l10n.t(
      'Paused. Events waiting: {0}.',
      count(this.reading.soFar) - count(this.logs),
    );
    return [warning(text, { id: Wish.live, label: l10n.t('Resume') })];
  }

  /** @param mode left out: as before, to begin again after a failure */
  set(mode = this.mode): void {
    if (mode === 'paused' && this.mode === 'off') return;
    this.frozen = mode === 'paused' ? this.logs : undefined;
    this.mode = mode;
    if (mode !== 'paused') this.isAsked = mode === 'on';
    if (mode === 'off') this.reading.leave(this.audience);
    else this.reading.follow(this.audience);
  }
}
