import type * as vscode from 'vscode';

/** The language of audit logs, as package.json declares it. */
export const auditLanguage = 'cloudhsm-audit';

/** Whether a document is an audit log, and open. */
export function isAudit({ isClosed, languageId }: vscode.TextDocument): boolean {
  return languageId === auditLanguage && !isClosed;
}

/** The language of logs of the client. */
export const clientLanguage = 'cloudhsm-client';

/** The configuration files of Client SDK 5. */
export const clientConfiguration = { language: 'json', pattern: '**/cloudhsm-*.cfg' };

/** The language of decoded views. */
export const decodedLanguage = 'cloudhsm-decoded';

/** The language of Logs Insights queries, `.cwli`. */
export const insightsLanguage = 'cloudhsm-insights';

/** The language of what queries gave. */
export const resultLanguage = 'cloudhsm-result';

/** The language of decoded CloudTrail events. */
export const trailLanguage = 'cloudhsm-trail';
