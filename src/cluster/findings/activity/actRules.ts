/** Maps an act to the rule that covers it, and says how much it matters. */
import type { RuleId } from '../rules/rule';
import { firstOfEach } from '../../series';
import type { Act, Activity } from './activity';
import type { AuditContext } from './auditContext';
import { mentionId } from './keyWording';
import type { ActionRow } from './tables/actionTable';

export const keyRules = {
  create: 'key-created',
  import: 'key-imported',
  export: 'key-exported',
  share: 'key-shared',
  modify: 'key-modified',
  delete: 'key-deleted',
} as const satisfies Partial<Record<Act['verb'], RuleId>>;

/** The rule for an act on persistent keys, users or the quorum; undefined for any other. */
export function ruleForAct({ verb, object }: Act): RuleId | undefined {
  switch (object) {
    case 'persistent keys':
      return keyRules[verb as keyof typeof keyRules];
    case 'quorum':
      return 'quorum-changed';
    case 'admins':
      return 'admin-changed';
    case 'users':
    case 'own password':
      return 'user-changed';
    case 'session keys':
    case 'cluster':
      return undefined;
  }
}

const harmful: ReadonlySet<Act['verb']> = new Set([
  'export',
  'share',
  'delete',
  'deleteUser',
  'resetPassword',
]);

/** Whether an act takes a persistent key or a user away, or gives it to someone else. */
export function isHarmful(act: Act): boolean {
  return harmful.has(act.verb) && act.object !== 'session keys';
}

/**
 * The `mergeKey` for work on keys or users. Exported, shared or deleted keys are counted together,
 * whoever sent the commands.
 */
export function mergeKeyOf(activity: Activity): string | undefined {
  const { object, kind, subject } = activity;
  if (object === 'cluster') return undefined;
  if (typeof subject === 'symbol') return `${kind} ${subject.toString()}`;
  if (object === 'persistent keys' && isHarmful(activity)) return kind;
  return JSON.stringify([kind, subject]);
}

/** One change often shows in several activities of a subject. An earlier verb in this list describes it better. */
const verbOrder: readonly Act['verb'][] = ['export', 'import', 'create', 'copy', 'login', 'delete'];

/** Sorts acts by how well they describe a change, the best first. */
export function rankAct({ verb, object }: Act): number {
  const position = verbOrder.indexOf(verb);
  // To share or change a persistent key comes between its export and its import.
  if (object === 'persistent keys') return (position < 0 ? 0.5 : position) - verbOrder.length;
  return position < 0 ? verbOrder.length : position;
}

/** Whether the sender created each key so recently that little can depend on it yet. */
export function isOnOwnNewKeys(
  rows: readonly ActionRow[],
  { facts, thresholds }: AuditContext,
): boolean {
  return rows.every(({ key, sender, timeUsecs }) => {
    if (key?.created === undefined || sender === undefined) return false;
    return (
      timeUsecs - key.created.timeUsecs < thresholds.newKeyAge &&
      facts.senders.of(key.created.event) === sender
    );
  });
}

/** Exports of this many keys from earlier logins matter even as a routine. */
export const manyKeys = 3;

/** Keeps the first command on each key. */
export function firstPerKey(rows: readonly ActionRow[]): readonly ActionRow[] {
  return firstOfEach(rows, ({ labelledKeys }) => labelledKeys.map(mentionId)[0]);
}
