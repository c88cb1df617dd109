import * as l10n from '@vscode/l10n';
import {
  citeFact,
  hoverTitle,
  inBold,
  inCode,
  prose,
  type HoverDescription,
} from '../reference/hoverDescription';
import { trailEventByName, trailSource } from '../reference/trailEvents';
import { joinPhrases, type Phrase } from '../text/phrase';
import { printable } from '../text/printable';
import { callerNameOf, formatPerson } from './trailCaller';
import { isCloudHsmEvent, type TrailEvent } from './trailEvent';
import { formatTrailTime, type TrailColumn } from './trailText';

/** Explains a cell in the decoded CloudTrail view. */
export function describeTrail(event: TrailEvent, column: TrailColumn): HoverDescription {
  const { identity, rejection, errorMessage, targets } = event;
  switch (column) {
    case 'time':
      return describeCell(
        hoverTitle(l10n.t('Time'), formatTrailTime(event)),
        listValues([l10n.t('Event ID'), event.id]),
        'When the request was completed, in UTC. CloudTrail shows an event some minutes later.',
      );
    case 'event':
    case 'meaning':
      return describeName(event);
    case 'outcome':
      if (rejection === undefined)
        return describeCell(hoverTitle(l10n.t('Accepted'), 'ok'), acceptedSentence(event));
      return describeCell(
        hoverTitle(l10n.t('Rejected'), rejection),
        listValues([l10n.t('Message'), errorMessage === rejection ? undefined : errorMessage]),
        'A rejected call changes nothing, but CloudTrail records it too.',
      );
    case 'on':
      return describeCell(
        hoverTitle(l10n.t('Resources'), targets.join(' ')),
        listValues(...event.parameters.filter(([, value]) => !targets.includes(value))),
        'The HSMs, backups and clusters that the event names.',
      );
    case 'who':
      return describeCell(
        hoverTitle(l10n.t('Caller'), callerNameOf(event)),
        listValues(
          [l10n.t('Type'), identity.type],
          ['ARN', identity.arn],
          [l10n.t('Account'), identity.account],
          ['MFA', identity.mfa],
          [l10n.t('Federated user'), identity.person?.federatedUser],
          [l10n.t('Source identity'), identity.person?.sourceIdentity],
          [l10n.t('On behalf of'), identity.person?.userId],
          [l10n.t('Identity store'), identity.person?.identityStore],
          [l10n.t('Delegated to account'), identity.person?.delegateAccount],
        ),
        identity.person?.federatedUser === undefined
          ? 'For a role, the name of its session follows the slash.'
          : 'The caller issued the federated user’s credentials, and chose its name.',
      );
    case 'from':
      return describeCell(
        hoverTitle(l10n.t('Source address'), event.address),
        listValues([l10n.t('User agent'), event.agent], [l10n.t('Region'), event.region]),
        'The caller can set the user agent to anything.',
      );
  }
}

function acceptedSentence(event: TrailEvent): Phrase {
  if (event.isServiceEvent) return prose('The service did it by itself.');
  const fact = isCloudHsmEvent(event) ? trailEventByName(event.name, false) : undefined;
  return fact?.readOnly === true
    ? prose('The call was answered; it changes nothing.')
    : prose('What the call began may take minutes, and can still fail.');
}

function describeName(event: TrailEvent): HoverDescription {
  const { name, isServiceEvent, stream } = event;
  const who = callerNameOf(event) ?? (event.identity.person && l10n.t('Someone'));
  const caller = isServiceEvent
    ? prose('This was no API call: the service acted by itself.')
    : who === undefined
      ? []
      : prose('Called by {0}{1}.', inBold(who, 256), formatPerson(event));
  if (!isCloudHsmEvent(event)) {
    const sentences = joinPhrases([caller, prose('Recorded by {0}.', inCode(event.source))]);
    return describeCell(hoverTitle(l10n.t('Event of another service'), name), sentences);
  }
  const fact = trailEventByName(name, isServiceEvent);
  if (fact === undefined) return describeCell(hoverTitle(l10n.t('Unknown event'), name), caller);
  // The meaning describes a call that was accepted.
  const outcome = event.rejection === undefined ? fact.meaning : 'The call was rejected.';
  const command = `aws cloudhsmv2 ${name.replace(/\B[A-Z]/g, '-$&').toLowerCase()}`;
  return {
    title: hoverTitle(l10n.t(fact.short), name),
    paragraphs: [
      joinPhrases([
        prose(outcome),
        caller,
        stream && prose('Log stream: {0}.', inCode(stream.hsm)),
      ]),
    ],
    ...citeFact(fact, [
      prose(fact.note),
      isServiceEvent ? [] : prose('Sent by {0}.', inCode(command)),
    ]),
  };
}

function describeCell(title: Phrase, paragraph: Phrase, meaning = ''): HoverDescription {
  return { title, paragraphs: [paragraph], ...citeFact({ ...trailSource, name: '', meaning }) };
}

function listValues(...values: readonly (readonly [string, string | undefined])[]): Phrase {
  return joinPhrases(
    values.map(([name, value]) =>
      value ? prose('{0}: {1}', printable(name), inCode(value, 1000)) : [],
    ),
    ' · ',
  );
}
