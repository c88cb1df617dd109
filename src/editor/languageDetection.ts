import * as vscode from 'vscode';
import { looksLikeClientLog } from '../client/looksLikeClientLog';
import { nextTurn } from '../lazy';
import { auditLanguage, clientLanguage } from './languages';

/** Where the built-in languages of `.log` and `.txt` end up. */
const openLanguages: readonly string[] = ['log', 'plaintext'];

/** How much of a file is looked at for an audit log, in characters. */
const headLength = 4096;

/** The same for lines of a client, which may come after many others of its application. */
const clientHeadLength = 1 << 20;

/** What the head of every audit log holds. Without it the decoder need not be loaded to say no. */
const clue = /Opcode|op_code/;

/**
 * Gives audit logs and logs of the client in `.log` and `.txt` files their language, by their content. A language
 * that a person chose, for the file or by `files.associations`, is left alone.
 */
export class LanguageDetection implements vscode.Disposable {
  /** Open documents with the language that they were given: another one after that is the person's choice. */
  private readonly detected = new Map<string, string>();
  /** Files whose language a person chose, which holds for the next time that they are opened too. */
  private readonly chosen = new Set<string>();
  private readonly subscription: vscode.Disposable;

  /**
   * @param enabled the setting that turns detection off, for a file
   * @param report takes every error, for the log: a document may be gone before it has its language
   */
  constructor(
    private readonly enabled: { valueFor(resource: vscode.Uri): boolean },
    report: (error: unknown) => void,
  ) {
    const look = (document: vscode.TextDocument): void => {
      void this.detect(document).catch(report);
    };
    this.subscription = vscode.Disposable.from(
      vscode.workspace.onDidOpenTextDocument(look),
      vscode.workspace.onDidCloseTextDocument((document) => {
        // A change of the language comes as close and open, too, of a document that stays open.
        if (document.isClosed) this.detected.delete(document.uri.toString());
      }),
    );
    vscode.workspace.textDocuments.forEach(look);
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private async detect(document: vscode.TextDocument): Promise<void> {
    const key = document.uri.toString();
    const given = this.detected.get(key);
    if (given !== undefined && document.languageId !== given) this.chosen.add(key);
    if (!openLanguages.includes(document.languageId) || this.chosen.has(key)) return;
    // Of what is open already the rest would count as activation: the first look at settings takes ms.
    await nextTurn();
    const head = (length: number): string =>
      document.getText(new vscode.Range(document.positionAt(0), document.positionAt(length)));
    const text = head(headLength);
    const mayBeAudit = clue.test(text);
    const isClient = looksLikeClientLog(mayBeAudit ? text : head(clientHeadLength));
    if (!isClient && !mayBeAudit) return;
    if (!this.enabled.valueFor(document.uri) || isAssociated(document)) return;
    const isAudit = mayBeAudit && (await isAuditLog(text));
    if (!isAudit && !isClient) return;
    const language = isAudit ? auditLanguage : clientLanguage;
    this.detected.set(key, language);
    await vscode.languages.setTextDocumentLanguage(document, language);
  }
}

async function isAuditLog(head: string): Promise<boolean> {
  const { looksLikeAuditLog } = await import(
    /* webpackChunkName: "language" */ '../audit/text/looksLikeAuditLog.js'
  );
  return looksLikeAuditLog(head);
}

/** Whether a person's `files.associations` names this file. */
function isAssociated(document: vscode.TextDocument): boolean {
  const associations = vscode.workspace
    .getConfiguration('files', document)
    .get<Record<string, string>>('associations', {});
  return Object.keys(associations).some((glob) => {
    const pattern = glob.includes('/') ? glob : `**/${glob}`;
    return vscode.languages.match({ pattern }, document) > 0;
  });
}
