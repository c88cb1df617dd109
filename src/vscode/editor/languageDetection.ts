import * as vscode from 'vscode';
import { hasEventClue } from '../../sources/files/packedClue';
import { liveTailScheme } from '../addresses/schemes';
import { nextTurn } from '../platform/lazy';
import {
  auditLanguage,
  clientLanguage,
  detectionLength,
  isOwnLanguage,
  jsonName,
  mayHoldEvents,
} from '../platform/languageIds';
import { onEachDocument, rangeBetween } from '../platform/openTexts';
import { LanguageResets } from './languageResets';

/** Characters to scan for client lines, which may follow a lot of application output. */
const clientHeadLength = 1 << 20;

/** A cheap test that rules out most files without loading the decoder. */
const rawClue = /^[^]{0,4096}?(?:Opcode|op_code)/;

/** The same test for client logs. Other software prints similar errors, so the text must also mention an HSM. */
const clientClue = new RegExp(
  [
    '[Cc]loud[Hh][Ss][Mm]',
    'HSM|Hsm',
    // A record of Client SDK 5
    String.raw`\] ThreadId\(`,
    'liquidSecurity|LIQUIDSECURITY',
    'Cfm[23]',
    'CKR_',
    '[Cc]avium',
    'pkcs11|PKCS ?#?11',
    'kmsuser',
    'CustomKeyStore',
    // A key or user that the CloudHSM CLI lists: `"cluster-coverage"`
    '-coverage"',
    '_mgmt_util',
    String.raw`Node id \d`,
  ].join('|'),
);

/** Settings, policies and manifests mention CloudHSM too, but rarely have a time, a level, a message or an error code. */
const recordClue =
  /\d\d:\d\d:\d\d|\b1\d{9}(?:\d{3})*\b|"(?:log|msg|severity|error_code|@?\w{0,16}(?:level(?:name)?|message))\\?" ?:|CKR_/i;

/** Stores the files whose language the user chose, newest last. VS Code restores that with the tab. */
const chosenKey = 'chosenLanguages';
const maxChosen = 200;

interface DetectionHost {
  /** The per-file setting. */
  readonly enabled: { valueFor(resource: vscode.Uri): boolean };
  readonly state: vscode.Memento;
  /** Receives each document that holds events or client lines but keeps its language. */
  readonly onEvents: (uri: vscode.Uri, isClientLog?: boolean) => void;
  /** Logs errors, such as a document closing during detection. */
  readonly logError: (error: unknown) => void;
}

/**
 * Detects audit logs and client logs by content, when they open and when a log is pasted. Respects a
 * language chosen by the user, directly or in `files.associations`, and one assigned by a file's name.
 */
export class LanguageDetection implements vscode.Disposable {
  /** Each open document's language after detection. Earlier changes come from other extensions, not from the user. */
  private readonly languages = new Map<string, string>();
  private readonly resets: LanguageResets;
  /** Resolves once the latest change of language is stored as a choice, or known to be none. */
  private choosing = Promise.resolve();
  private readonly subscription: vscode.Disposable;

  constructor(private readonly host: DetectionHost) {
    this.resets = new LanguageResets(host.logError);
    const inspect = (document: vscode.TextDocument): void => {
      void this.detect(document).then(() => {
        if (!document.isClosed) this.languages.set(document.uri.toString(), document.languageId);
      }, host.logError);
    };
    this.subscription = vscode.Disposable.from(
      this.resets,
      onEachDocument((document) => {
        this.noteLanguage(document);
        inspect(document);
      }),
      vscode.workspace.onDidChangeTextDocument((change) => {
        if (mayAddLog(change)) inspect(change.document);
      }),
      vscode.workspace.onDidCloseTextDocument(({ uri, isClosed, isUntitled }) => {
        // A language change also fires close and open, although the document stays open.
        if (!isClosed) return;
        this.languages.delete(uri.toString());
        // The next new tab gets the same name.
        if (isUntitled) this.setChosen(uri.toString(), false);
      }),
    );
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private get chosen(): readonly string[] {
    return this.host.state.get(chosenKey, []);
  }

  private setChosen(key: string, isChosen: boolean): void {
    if (this.chosen.includes(key) === isChosen) return;
    const all = isChosen ? [...this.chosen, key] : this.chosen.filter((one) => one !== key);
    this.host.state.update(chosenKey, all.slice(-maxChosen)).then(undefined, this.host.logError);
  }

  /** A change to another language is the user's choice unless it is a reset. Going back to ours undoes it. */
  private noteLanguage(document: vscode.TextDocument): void {
    const key = document.uri.toString();
    const before = this.languages.get(key) ?? document.languageId;
    const mayBeChoice =
      before !== document.languageId && (isOwnLanguage(before) || logName.test(document.uri.path));
    if (isOwnLanguage(document.languageId)) this.setChosen(key, false);
    else if (mayBeChoice) this.choosing = this.storeChoice(document).catch(this.host.logError);
  }

  private async storeChoice(document: vscode.TextDocument): Promise<void> {
    if (await this.resets.isUnderWay()) return;
    const isUndone =
      isOwnLanguage(document.languageId) || (document.isUntitled && document.isClosed);
    if (!isUndone && !isAssociated(document)) this.setChosen(document.uri.toString(), true);
  }

  private async detect(document: vscode.TextDocument): Promise<void> {
    if (!mayHoldEvents(document)) return;
    // Keep the rest out of activation: the first read of the settings takes milliseconds.
    await nextTurn();
    await this.choosing;
    const mayChange = mayBeRaw(document) && !this.chosen.includes(document.uri.toString());
    const length = mayChange ? clientHeadLength : detectionLength;
    const text = document.getText(rangeBetween(document, 0, length));
    const mayBeLog = mayChange && (rawClue.test(text) || clientClue.test(text));
    const hasClue = hasEventClue(text);
    const mayBeJsonLog =
      jsonName.test(document.uri.path) && clientClue.test(text) && recordClue.test(text);
    if (!(mayBeLog || hasClue || mayBeJsonLog) || !this.host.enabled.valueFor(document.uri)) return;
    const language =
      mayBeLog && !isAssociated(document) ? await detectLanguage(document, text) : undefined;
    // The AWS Toolkit offers to stop and to clear its Live Tail only in the language that it has set.
    if (language !== undefined && document.uri.scheme === liveTailScheme)
      this.host.onEvents(document.uri, language === clientLanguage);
    else if (language !== undefined && !isAssignedByName(document))
      await vscode.languages.setTextDocumentLanguage(document, language);
    else if (hasClue && (await loadTextKind()).holdsEvents(text)) this.host.onEvents(document.uri);
    else if (mayBeJsonLog && (await loadClientDocument()).isClientDocument(document))
      this.host.onEvents(document.uri, true);
  }
}

/** Any extension may have claimed `.log` or `.txt` for a language of its own. */
const logName = /\.(log|txt)$/i;

function mayBeRaw({ languageId, uri }: vscode.TextDocument): boolean {
  return languageId === 'log' || languageId === 'plaintext' || logName.test(uri.path);
}

/** Looks only at the inserted text, so typing costs nothing. Output channels and input boxes are documents too. */
function mayAddLog({ document, contentChanges }: vscode.TextDocumentChangeEvent): boolean {
  if (!document.isUntitled && !['file', liveTailScheme].includes(document.uri.scheme)) return false;
  return contentChanges.some(({ text, rangeOffset }) => {
    const head = text.slice(0, Math.max(0, clientHeadLength - rangeOffset));
    return rawClue.test(head) || clientClue.test(head) || hasEventClue(head);
  });
}

const loadTextKind = () =>
  import(/* webpackChunkName: "language" */ '../../answers/input/textKind.js');

const loadClientDocument = () => import(/* webpackChunkName: "client" */ './clientDocument.js');

async function detectLanguage(
  document: vscode.TextDocument,
  head: string,
): Promise<string | undefined> {
  const isLogFile = document.languageId === 'log' || /\.log$/i.test(document.uri.path);
  if (rawClue.test(head)) {
    const { isRawLogText, holdsEvents } = await loadTextKind();
    const { isMostlyWritten } = await import(
      /* webpackChunkName: "language" */ '../../log/text/writtenLines.js'
    );
    if (isRawLogText(head) && (isLogFile || !isMostlyWritten(head))) return auditLanguage;
    // The responses in wrapped events read like a client's errors.
    if (holdsEvents(head)) return undefined;
  }
  if (!clientClue.test(head)) return undefined;
  const { hasClientLogForm } = await import(
    /* webpackChunkName: "client" */ '../../log/client/lines/logForm.js'
  );
  return (await hasClientLogForm(head, isLogFile)) ? clientLanguage : undefined;
}

/** Whether the user's `files.associations` matches this file. Its defaults come from extensions. */
function isAssociated(document: vscode.TextDocument): boolean {
  const { globalValue, workspaceValue, workspaceFolderValue } = associationsOf(document) ?? {};
  const globs = Object.keys({ ...globalValue, ...workspaceValue, ...workspaceFolderValue });
  return globs.some((glob) => matchesGlob(document, glob));
}

/** The part of an extension's package.json that assigns languages to files. */
interface LanguageManifest {
  readonly contributes?: {
    readonly languages?: readonly {
      readonly filenames?: readonly string[];
      readonly filenamePatterns?: readonly string[];
    }[];
  };
}

/** Whether an extension knows a file by its name, like `CMakeLists.txt`, and not just by its ending. */
function isAssignedByName(document: vscode.TextDocument): boolean {
  return vscode.extensions.all
    .flatMap(({ packageJSON }) => (packageJSON as LanguageManifest).contributes?.languages ?? [])
    .flatMap(({ filenames, filenamePatterns }) => [filenames ?? [], filenamePatterns ?? []].flat())
    .concat(Object.keys(associationsOf(document)?.defaultValue ?? {}))
    .some((glob) => /(?:^|\/)[^*/][^/]*$/.test(glob) && matchesGlob(document, glob));
}

function associationsOf(document: vscode.TextDocument) {
  return vscode.workspace.getConfiguration('files', document).inspect<object>('associations');
}

function matchesGlob(document: vscode.TextDocument, glob: string): boolean {
  const pattern = glob.includes('/') ? glob : `**/${glob}`;
  return vscode.languages.match({ pattern }, document) > 0;
}
