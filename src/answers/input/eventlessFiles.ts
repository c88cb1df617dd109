/** What to tell the user about files without audit events. */
import * as l10n from '@vscode/l10n';
import { headLength } from '../../log/containers/containers';
import { looksLikeClientLog } from '../../log/client/lines/looksLikeClientLog';
import type { EventBatch } from './eventBatch';

/** Whether a batch has lines of a client log. Looks only at the beginning, which is enough for advice. */
export function hasClientText({ log: { content }, rest }: EventBatch): boolean {
  return (
    rest.texts.some(({ text }) => looksLikeClientLog(text)) ||
    looksLikeClientLog(content.slice(0, Math.min(content.length, 1 << 20)))
  );
}

export function eventlessFileMessage(
  file: { readonly bytes: number; readonly hasClientText: boolean },
  isPipe: boolean,
  isGroup: boolean,
): string {
  if (isGroup && file.bytes === 0) return l10n.t('there are no audit events in it.');
  if (isPipe && file.bytes > headLength) {
    return l10n.t(
      'there are no audit events in it. If it is a client log, save it to a file and run “cloudhsm-logs summary” on that: a pipe is recognised by its first 64 KB.',
    );
  }
  return file.hasClientText
    ? l10n.t(
        'there are no audit events in it. It is a client log: “cloudhsm-logs summary” or “state” lists its failures.',
      )
    : l10n.t(
        'there are no audit events in it. Check that it is a CloudHSM audit log. If it is the output of a tool, run “cloudhsm-logs explain - < FILE”.',
      );
}
