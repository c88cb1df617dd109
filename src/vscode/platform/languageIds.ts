import * as vscode from 'vscode';

/** The language of audit logs, as package.json declares it. */
export const auditLanguage = 'cloudhsm-audit';

/** Whether a document is an open audit log. */
export function isAudit({ isClosed, languageId }: vscode.TextDocument): boolean {
  return languageId === auditLanguage && !isClosed;
}

export const clientLanguage = 'cloudhsm-client';

export const jsonName = /\.(?:json|jsonl|ndjson)$/i;

/** The configuration files of Client SDK 5. */
export const clientConfiguration = { language: 'json', pattern: '**/cloudhsm-*.cfg' };

export const decodedLanguage = 'cloudhsm-decoded';

/** The language of Logs Insights queries, `.cwli`. */
export const insightsLanguage = 'cloudhsm-insights';

/** The language of query results. */
export const resultLanguage = 'cloudhsm-result';

/** The language of decoded CloudTrail events. */
export const trailLanguage = 'cloudhsm-trail';

export function isOwnLanguage(languageId: string): boolean {
  return languageId.startsWith('cloudhsm-');
}

/** The documents that are scanned for events. The pattern covers files whose language another extension sets. */
const scannedDocuments: vscode.DocumentSelector = [
  'json',
  'jsonc',
  'jsonl',
  'csv',
  'tsv',
  'markdown',
  'log',
  'plaintext',
  { pattern: '**/*.{json,jsonl,ndjson,csv,CSV,tsv,md,log,LOG,txt}' },
];

/** Characters to scan for events when a document opens. */
export const detectionLength = 1 << 18;

/** Whether a document may hold events, and has none of our languages. */
export function mayHoldEvents(document: vscode.TextDocument): boolean {
  return (
    !isOwnLanguage(document.languageId) && vscode.languages.match(scannedDocuments, document) > 0
  );
}
