/** Finds clocks that jump, against the other HSMs or back within one log. */
import * as l10n from '@vscode/l10n';
import type { ClockJump, Hsm } from '../../record/tables/hsms';
import { tellClause } from '../activityWords';
import type { AuditContext } from '../auditContext';
import type { Detector, Facts } from '../detector';
import { formatLength, formatName, formatTimes } from '../names';
import { byTime, distinct, lengthOf } from '../series';
import type { FactRow } from '../tables/factTable';
import { absence } from './missing';

/** Without a peer, only the HSM's own log shows it. */
type Jump = Omit<ClockJump, 'peer' | 'logins'> & { readonly peer?: string };
type JumpRow = FactRow & { readonly jump: Jump };

interface Jumps extends Facts<JumpRow> {
  readonly hsm: string;
}

export const jumpingClocks: Detector<Jumps> = {
  rules: ['clock-jumped'],
  needs: ['separate HSMs'],
  isCircumstantial: true,
  *find(context) {
    const { clockJump: limit, occasionPause } = context.thresholds;
    for (const hsm of context.facts.record.hsms) {
      const all: JumpRow[][] = [];
      for (const row of rowsOf(hsm, context)) {
        const last = all.at(-1)?.at(-1);
        // A correction belongs to its jump, however late it comes.
        if (last && (isCorrection(row.jump) || row.time - last.time <= occasionPause))
          all.at(-1)?.push(row);
        else all.push([row]);
      }
      for (const rows of all) {
        const measured = largest(rows);
        yield {
          ...{ rule: 'clock-jumped', hsm: hsm.name, joins: 'hsm', habit: hsm.name, rows },
          size: measured,
          measure: { unit: 'µs', measured, limit },
        };
      }
    }
  },
  tell({ hsm }, rows) {
    const [first, ...later] = rows.map(({ jump }) => jump);
    const [name, length] = [formatName(hsm), formatLength(lengthOf(rows))];
    if (first !== undefined && later.length <= 1 && later.every(isCorrection)) {
      const headline = clauseOf(name, first);
      if (later.length === 0) return tellClause(headline);
      return {
        headline,
        sentence: l10n.t('{0}. The clocks agreed again {1} later.', headline, length),
      };
    }
    const [most, count] = [formatLength(largest(rows)), formatTimes(rows.length)];
    const peer = rows.find(({ jump }) => !jump.isCertain)?.jump.peer;
    if (peer !== undefined)
      return tellClause(
        l10n.t(
          'The difference between the clocks of {0} and {1} changed by up to {2}, {3} in {4}',
          name,
          formatName(peer),
          most,
          count,
          length,
        ),
      );
    return tellClause(
      rows.every(({ jump }) => jump.size < 0)
        ? l10n.t('The clock of {0} went back by up to {1}, {2} in {3}', name, most, count, length)
        : l10n.t('The clock of {0} jumped by up to {1}, {2} in {3}', name, most, count, length),
    );
  },
  why({ hsm, rows: [first] }) {
    if (first?.jump.peer === undefined) return undefined;
    const [name, peer] = [formatName(hsm), formatName(first.jump.peer)];
    return [
      l10n.t('From then on, {0} and {1} give different times for the same logins.', name, peer),
      !first.jump.isCertain && l10n.t('The logs do not show which clock is wrong.'),
      l10n.t('Findings go by the clock of {0}; events keep their printed times.', peer),
    ]
      .filter(Boolean)
      .join(' ');
  },
};

function rowsOf({ name, jumps, turns }: Hsm, { facts, thresholds }: AuditContext): JumpRow[] {
  const setbacks = turns.flatMap(({ what, place, time, before }): Jump[] =>
    what === 'setback' && before !== undefined && !jumps.some((jump) => jump.place === place)
      ? [{ place, before: before.place, size: time - before.time, ahead: NaN, isCertain: true }]
      : [],
  );
  return [...jumps.filter(({ logins }) => logins >= thresholds.clockLogins), ...setbacks]
    .filter(({ size }) => Math.abs(size) >= thresholds.clockJump)
    .map((jump: Jump): JumpRow => {
      const { place, before, peer, isCertain } = jump;
      const time = facts.timeOf(place);
      const hsms = distinct([name, isCertain ? undefined : peer]);
      return {
        ...absence({ time, last: time, hsm: name, hsms }, [before, place]),
        event: place,
        sure: peer === undefined ? 'recorded' : 'inferred',
        jump,
      };
    })
    .filter(({ time }) => time < facts.to)
    .sort(byTime);
}

function isCorrection({ ahead }: Jump): boolean {
  return ahead === 0;
}

/** In µs. */
function largest(rows: readonly JumpRow[]): number {
  return rows.reduce((most, { jump }) => Math.max(most, Math.abs(jump.size)), 0);
}

function clauseOf(name: string, jump: Jump): string {
  const { size, before, isCertain } = jump;
  const [length, peer] = [formatLength(Math.abs(size)), formatName(jump.peer ?? '')];
  if (isCertain && before !== undefined)
    return size < 0
      ? l10n.t('The clock of {0} went back by {1}', name, length)
      : l10n.t('The clock of {0} jumped ahead by {1}', name, length);
  const [ahead, behind] = size > 0 ? [name, peer] : [peer, name];
  if (before !== undefined)
    return l10n.t(
      'The clock of {0} jumped ahead by {1}, or that of {2} went back',
      ahead,
      length,
      behind,
    );
  return size < 0
    ? l10n.t('The clock of {0} was {1} behind that of {2} from the start', name, length, peer)
    : l10n.t('The clock of {0} was {1} ahead of that of {2} from the start', name, length, peer);
}
