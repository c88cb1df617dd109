/** Finds users that existed only briefly, and logins of users that had been deleted. */
import * as l10n from '@vscode/l10n';
import { formatUtc } from '../../../../log/time/moments';
import { copyDelayUsecs } from '../../../record/tables/copies';
import { formatSenders, nameSenders } from '../../activity/actionWording';
import { ActionRow } from '../../activity/tables/actionTable';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, formatDoer, toStep, type Wording } from '../../activity/wording';
import { formatLength, formatName } from '../../../phrases';
import { distinct } from '../../../series';
import type { Detector } from '../detector';

export const shortLivedUsers: Detector<ActionRow> = {
  rules: ['short-lived-user'],
  needs: [],
  *find(context) {
    const { facts, thresholds } = context;
    for (const [at, { name, created, ended, isFirst }] of facts.record.users.entries()) {
      if (at % 1024 === 0) yield;
      if (
        created === undefined ||
        ended === undefined ||
        isFirst ||
        ended.timeUsecs >= facts.toUsecs
      )
        continue;
      const measured = ended.timeUsecs - created.timeUsecs;
      if (measured >= thresholds.shortLife) continue;
      const creation = new ActionRow(facts, created.event, created.timeUsecs);
      const deletion = new ActionRow(facts, ended.event, ended.timeUsecs);
      const subject = context.subjectOf(name);
      yield {
        rule: 'short-lived-user',
        rows: [deletion],
        evidence: [creation],
        beganUsecs: created.timeUsecs,
        measure: { unit: 'µs', measured, limit: thresholds.shortLife },
        repeatKey: typeof subject === 'object' ? subject : (creation.sender ?? ''),
        lowered: [context.isInSetUp(ended.timeUsecs) && 'set-up'],
        describe: () => describeShortLived(name, creation, deletion),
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

function describeShortLived(name: string, creation: ActionRow, deletion: ActionRow): Wording {
  const [user, lifetime] = [
    formatName(name),
    formatLength(deletion.timeUsecs - creation.timeUsecs),
  ];
  const [creator, deleter] = [formatDoer(nameSenders([creation]), true), formatSenders([deletion])];
  return {
    ...describeClause(user, l10n.t('existed for only {0}', lifetime)),
    sentence:
      creation.sender !== undefined && creation.sender === deletion.sender
        ? l10n.t('{0} created {1} and deleted it {2} later.', creator, user, lifetime)
        : l10n.t(
            '{0} created {1}, and {2} deleted it {3} later.',
            creator,
            user,
            deleter,
            lifetime,
          ),
    events: distinct([...creation.events, ...deletion.events]),
    steps: [creation, deletion].map(toStep),
  };
}

export const deletedUserLogins: Detector<LoginRow> = {
  rules: ['deleted-user-login'],
  needs: ['separate HSMs', 'whole log'],
  *find({ facts, history }) {
    for (const [user, logins] of history.logins) {
      const entries = facts.usersNamed(user);
      // Users of different types can share a name.
      if (distinct(entries.map(({ type }) => type)).length > 1) continue;
      const creations = entries.flatMap(({ created }) => created?.timeUsecs ?? []);
      let next = 0;
      for (const { ended } of entries) {
        if (ended === undefined) continue;
        while ((creations[next] ?? Infinity) < ended.timeUsecs) next++;
        const login = logins.loginAfter(ended.timeUsecs + copyDelayUsecs);
        if (
          login === undefined ||
          ended.timeUsecs < facts.completeSinceUsecsAt(login.timeUsecs) ||
          login.timeUsecs + copyDelayUsecs >= (creations[next] ?? Infinity)
        )
          continue;
        const action = l10n.t(
          'logged in {0} after it was deleted',
          formatLength(login.timeUsecs - ended.timeUsecs),
        );
        yield {
          rule: 'deleted-user-login',
          rows: [login],
          describe: () => ({
            ...describeClause(formatName(user), action),
            events: [ended.event, login.event],
          }),
          why: () =>
            l10n.t(
              'The user was deleted at {0} UTC, and no event created it again.',
              formatUtc(ended.timeUsecs),
            ),
        };
      }
      yield;
    }
  },
};
