/** Finds users that existed only briefly, and logins of users that had been deleted. */
import * as l10n from '@vscode/l10n';
import { formatUtc } from '../../../../log/time/moments';
import { copyDelay } from '../../../record/tables/copies';
import { formatSenders, sendersOf } from '../../activity/actionWords';
import { ActionRow } from '../../activity/tables/actionTable';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, formatDoer, toStep, type Wording } from '../../activity/wording';
import { formatLength, formatName } from '../../phrases';
import { distinct } from '../../series';
import type { Detector } from '../detector';

export const shortLivedUsers: Detector<ActionRow> = {
  rules: ['short-lived-user'],
  needs: [],
  *find(context) {
    const { facts, thresholds } = context;
    for (const [at, { name, made, ended, isFirst }] of facts.record.users.entries()) {
      if (at % 1024 === 0) yield;
      if (made === undefined || ended === undefined || isFirst || ended.time >= facts.to) continue;
      const measured = ended.time - made.time;
      if (measured >= thresholds.shortLife) continue;
      const creation = new ActionRow(facts, made.event, made.time);
      const deletion = new ActionRow(facts, ended.event, ended.time);
      const subject = context.subjectOf(name);
      yield {
        rule: 'short-lived-user',
        rows: [deletion],
        evidence: [creation],
        began: made.time,
        measure: { unit: 'µs', measured, limit: thresholds.shortLife },
        repeatKey: typeof subject === 'object' ? subject : (creation.sender ?? ''),
        lowered: [context.isSetUp(ended.time) && 'set-up'],
        describe: () => describeLife(name, creation, deletion),
        why: () =>
          l10n.t(
            '{0} was deleted {1} later. A temporary account can hide who did something.',
            formatName(name),
            formatLength(measured),
          ),
      };
    }
  },
};

function describeLife(name: string, creation: ActionRow, deletion: ActionRow): Wording {
  const [user, life] = [formatName(name), formatLength(deletion.time - creation.time)];
  const [creator, deleter] = [formatDoer(sendersOf([creation]), true), formatSenders([deletion])];
  return {
    ...describeClause(user, l10n.t('existed for only {0}', life)),
    sentence:
      creation.sender !== undefined && creation.sender === deletion.sender
        ? l10n.t('{0} created {1} and deleted it {2} later.', creator, user, life)
        : l10n.t('{0} created {1}, and {2} deleted it {3} later.', creator, user, deleter, life),
    events: distinct([...creation.events, ...deletion.events]),
    steps: [creation, deletion].map(toStep),
  };
}

export const deletedUserLogins: Detector<LoginRow> = {
  rules: ['deleted-user-login'],
  needs: ['separate HSMs', 'whole log'],
  *find({ facts, history }) {
    for (const [user, logins] of history.logins) {
      const lives = facts.usersNamed(user);
      // Users of different types can share a name.
      if (distinct(lives.map(({ type }) => type)).length > 1) continue;
      const creations = lives.flatMap(({ made }) => made?.time ?? []);
      let next = 0;
      for (const { ended } of lives) {
        if (ended === undefined || ended.time < facts.wholeSince) continue;
        while ((creations[next] ?? Infinity) < ended.time) next++;
        const login = logins.loginAfter(ended.time + copyDelay);
        if (login === undefined || login.time + copyDelay >= (creations[next] ?? Infinity))
          continue;
        const did = l10n.t(
          'logged in {0} after it was deleted',
          formatLength(login.time - ended.time),
        );
        yield {
          rule: 'deleted-user-login',
          rows: [login],
          describe: () => ({
            ...describeClause(formatName(user), did),
            events: [ended.event, login.event],
          }),
          why: () =>
            l10n.t(
              'The user was deleted at {0} UTC, and no event created it again.',
              formatUtc(ended.time),
            ),
        };
      }
      yield;
    }
  },
};
