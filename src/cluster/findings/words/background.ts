/** What led up to a finding and is no finding itself: the past of its account and wrapping key. */
import * as l10n from '@vscode/l10n';
import { capitalised } from '../../../log/text/printable';
import type { AuditContext } from '../activity/auditContext';
import type { LoginEvent } from '../activity/tables/factRow';
import { actsOf } from '../detect/finding';
import { formatKeys } from '../activity/keyWords';
import { formatLength, formatName } from '../phrases';
import { firstOfEach } from '../series';
import type { DescribedFinding } from './describedFinding';

/** @param hasReturn whether another step says that the account had been silent */
export function backgroundOf(
  finding: DescribedFinding,
  hasReturn: boolean,
  context: AuditContext,
): readonly string[] {
  const [login] = finding.involvement.logins;
  return [
    login && remaking(login, context),
    login && !hasReturn ? silence(login, context) : undefined,
    ...wrappingKeys(finding, context),
  ].filter((sentence) => sentence !== undefined);
}

function remaking({ user, time }: LoginEvent, context: AuditContext): string | undefined {
  const { facts, thresholds } = context;
  const { made } = facts.userAt(user, time) ?? {};
  const ended = made && facts.deletionOf(user, made.time - 1);
  if (made === undefined || ended === undefined || typeof context.subjectOf(user) === 'object')
    return undefined;
  if (time - made.time > thresholds.retiredAfter) return undefined;
  return l10n.t(
    '{0} had been created again {1} before its login, {2} after it was deleted.',
    formatName(user),
    formatLength(time - made.time),
    formatLength(made.time - ended.time),
  );
}

function silence({ user, time }: LoginEvent, context: AuditContext): string | undefined {
  const { facts, history, thresholds } = context;
  const logins = history.logins.get(user);
  const before = (logins?.tally.indexAt(time) ?? 0) - 1;
  if (logins === undefined || before < 0 || facts.isPart) return undefined;
  const { until = Infinity, known } = logins.loginOf(before);
  const made = facts.userAt(user, time)?.made?.time ?? -Infinity;
  if (time - until < thresholds.retiredAfter || Math.max(made, facts.wholeSince) > known)
    return undefined;
  return l10n.t(
    'Before this login, {0} had been silent for {1}.',
    formatName(user),
    formatLength(time - until),
  );
}

const maxWrappingKeys = 2;

function wrappingKeys(
  { plain }: DescribedFinding,
  { facts, thresholds }: AuditContext,
): readonly string[] {
  const exports = actsOf(plain).filter(({ verb }) => verb === 'export');
  const firsts = firstOfEach(exports, ({ wrappingKey }) => wrappingKey);
  return firsts.slice(0, maxWrappingKeys).flatMap(({ wrappingKey, labelledWrappingKey, time }) => {
    if (wrappingKey === undefined || labelledWrappingKey === undefined) return [];
    const { made, origin } = facts.record.keys.withHandleAt(wrappingKey, time) ?? {};
    if (made === undefined || time - made.time >= thresholds.newKeyAge) return [];
    const key =
      firsts.length === 1
        ? l10n.t('The wrapping key')
        : capitalised(formatKeys([labelledWrappingKey]));
    const age = formatLength(time - made.time);
    return origin === 'imported'
      ? l10n.t(
          '{0} had been imported {1} earlier, so someone outside the cluster may know it.',
          key,
          age,
        )
      : l10n.t('{0} had been created {1} earlier.', key, age);
  });
}
