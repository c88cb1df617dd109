import * as l10n from '@vscode/l10n';

/** The labels of the Findings view. The extension sends them, because a webview has no translations. */
export function findingsStrings() {
  return {
    incidents: l10n.t('Open incidents'),
    steps: l10n.t('Steps'),
    showEvents: l10n.t('Show events'),
    review: l10n.t('Mark as reviewed…'),
    reviewTicked: l10n.t('Mark {0} as reviewed…', '{0}'),
    tickAll: l10n.t('Tick all that are listed under {0}', '{0}'),
    confirmHelp: l10n.t('Tick those that were planned.'),
    normal: l10n.t('This is normal here…'),
    reopen: l10n.t('Reopen…'),
    copyText: l10n.t('Copy as text'),
    copyLink: l10n.t('Copy link'),
    inferredHelp: l10n.t('Dotted names are inferred'),
    reviewed: l10n.t('Reviewed'),
    changes: l10n.t('Minor changes'),
    excepted: l10n.t('Exceptions'),
    routine: l10n.t('Routine'),
    routineHelp: l10n.t(
      'Check each row: someone who was there from the first day looks routine too.',
    ),
    who: l10n.t('Who'),
    what: l10n.t('Does what'),
    howOften: l10n.t('How often'),
    when: l10n.t('When'),
    perDay: l10n.t('Per day'),
    notTested: l10n.t('Not tested'),
    lookedFor: l10n.t('Looked for'),
    assumed: l10n.t('Assumed'),
    fewer: l10n.t('Show fewer'),
  };
}
