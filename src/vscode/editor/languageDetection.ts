import * as vscode from 'vscode';
import { nextTurn } from '../lazy';
import { auditLanguage, clientLanguage } from './languages';
import { onEachDocument } from '../openTexts';

/** The languages that VS Code assigns to `.log` and `.txt` files. */
const openLanguages: readonly string[] = ['log', 'plaintext'];

/** Characters to scan for an audit log. */
const headLength = 4096;

/** Characters to scan for client lines, which may follow a lot of application output. */
const clientHeadLength = 1 << 20;

/** A cheap test that rules out most files without loading the decoder. */
const clue = /Opcode|op_code/;

/** The same for client logs. Other software words some failures alike, so a file must also speak of an HSM. */
const clientClue =
  /[Cc]loud[Hh][Ss][Mm]|HSM|Hsm|\] ThreadId\(|liquidSecurity|LIQUIDSECURITY|Cfm[23]|CKR_|[Cc]avium|pkcs11|PKCS ?#?11|kmsuser|CustomKeyStore|-coverage"|_mgmt_util|Node id \d/;

/**
 * Detects audit logs and client logs in `.log` and `.txt` files and untitled tabs by content, when
 * they open and when a log is pasted. Respects a language chosen by the user, directly or in
 * `files.associations`.
 */
export class LanguageDetection implements vscode.Disposable {
  /** The language assigned to each open document. Any later change is the user's choice. */
  private readonly detected = new Map<string, string>();
  /** Files whose language the user chose. The choice survives reopening. */
  private readonly chosen = new Set<string>();
  private readonly subscription: vscode.Disposable;

  /**
   * @param enabled the per-file setting
   * @param report logs errors, such as a document closing during detection
   */
  constructor(
    private readonly enabled: { valueFor(resource: vscode.Uri): boolean },
    report: (error: unknown) => void,
  ) {
    const look = (document: vscode.TextDocument): void => {
      void this.detect(document).catch(report);
    };
    this.subscription = vscode.Disposable.from(
      onEachDocument((document) => {
        const key = document.uri.toString();
        const given = this.detected.get(key);
        if (given !== undefined && document.languageId !== given) this.chosen.add(key);
        look(document);
      }),
      vscode.workspace.onDidChangeTextDocument((change) => {
        if (mayAddLog(change)) look(change.document);
      }),
      vscode.workspace.onDidCloseTextDocument(({ uri, isClosed, isUntitled }) => {
        // A language change also fires close and open, although the document stays open.
        if (!isClosed) return;
        this.detected.delete(uri.toString());
        // The next new tab gets the same name.
        if (isUntitled) this.chosen.delete(uri.toString());
      }),
    );
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private async detect(document: vscode.TextDocument): Promise<void> {
    const key = document.uri.toString();
    if (!openLanguages.includes(document.languageId) || this.chosen.has(key)) return;
    // Keep the rest out of activation: the first read of the settings takes milliseconds.
    await nextTurn();
    const head = (length: number): string =>
      document.getText(new vscode.Range(document.positionAt(0), document.positionAt(length)));
    const text = head(headLength);
    const mayBeAudit = clue.test(text);
    const clientText = mayBeAudit ? text : head(clientHeadLength);
    if (!mayBeAudit && !clientClue.test(clientText)) return;
    if (!this.enabled.valueFor(document.uri) || isAssociated(document)) return;
    const isAudit = mayBeAudit && (await isAuditLog(text));
    if (!isAudit && !(clientClue.test(clientText) && (await isClientLog(clientText)))) return;
    const language = isAudit ? auditLanguage : clientLanguage;
    this.detected.set(key, language);
    await vscode.languages.setTextDocumentLanguage(document, language);
  }
}

/** Looks only at the inserted text, so typing costs nothing. Output channels and input boxes are documents too. */
function mayAddLog({ document, contentChanges }: vscode.TextDocumentChangeEvent): boolean {
  if (!document.isUntitled && document.uri.scheme !== 'file') return false;
  if (!openLanguages.includes(document.languageId)) return false;
  return contentChanges.some(({ text, rangeOffset }) => {
    const head = text.slice(0, Math.max(0, clientHeadLength - rangeOffset));
    return clue.test(head) || clientClue.test(head);
  });
}

async function isAuditLog(head: string): Promise<boolean> {
  const { looksLikeAuditLog } = await import(
    /* webpackChunkName: "language" */ '../../log/text/looksLikeAuditLog.js'
  );
  return looksLikeAuditLog(head);
}

async function isClientLog(head: string): Promise<boolean> {
  const { looksLikeClientLog } = await import(
    /* webpackChunkName: "client" */ '../../log/client/lines/looksLikeClientLog.js'
  );
  return looksLikeClientLog(head);
}

/** Whether `files.associations` matches this file. */
function isAssociated(document: vscode.TextDocument): boolean {
  const associations = vscode.workspace
    .getConfiguration('files', document)
    .get<Record<string, string>>('associations', {});
  return Object.keys(associations).some((glob) => {
    const pattern = glob.includes('/') ? glob : `**/${glob}`;
    return vscode.languages.match({ pattern }, document) > 0;
  });
}
