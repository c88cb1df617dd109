import * as vscode from 'vscode';
import { editJsonBytes } from '../../sources/files/writing/editedJson';
import { decodeFileText } from '../../sources/files/textEncoding';
import { type LoadedRules, type RuleSet, defaultRules } from '../../cluster/findings/rules/rule';
import { RulesError } from '../../cluster/findings/rules/ruleReader';
import { sha256 } from '../../sources/files/sha256';
import { uriExists } from '../files/atomicFiles';
import { findingSource } from './problemSource';
import { HumanError } from '../../sources/humanError';
import type { ConfigValue } from '../platform/configValue';
import { watchFile } from '../files/sourceWatch';
import { sameUri } from '../platform/openTexts';

/** The default of the setting. Only this file may be missing without an error. */
export const defaultRulesFile = 'cloudhsm-rules.json';

/** The rules, levels and exceptions of a team: the file that `cloudhsm-logs audit --rules` takes. */
export class TeamRules implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires when the rules may have changed since they were read. */
  readonly onDidChange = this.changes.event;
  private faults: vscode.DiagnosticCollection | undefined;
  private watch: vscode.Disposable | undefined;
  /** Why `current` last fell back to the bundled rules. */
  fault: string | undefined;

  constructor(private readonly setting: ConfigValue<unknown>) {}

  /** The rules file, which need not exist; undefined if there is no trusted folder to look in. */
  get uri(): vscode.Uri | undefined {
    const { value: path } = this.setting;
    if (typeof path !== 'string' || path === '') return undefined;
    // VS Code ignores this setting in an untrusted folder, so an absolute path is the user's own.
    if (/^(?:[a-z]:)?[\\/]/i.test(path)) return vscode.Uri.file(path);
    const folder = vscode.workspace.isTrusted ? vscode.workspace.workspaceFolders?.[0] : undefined;
    return folder && vscode.Uri.joinPath(folder.uri, path);
  }

  /** Makes a file the user's rules file. */
  use(uri: vscode.Uri): Promise<void> {
    return this.setting.write(uri.fsPath);
  }

  /**
   * Reads the rules from disk.
   * @throws HumanError if the file is unreadable or invalid; Problems shows that too
   */
  async read(): Promise<LoadedRules> {
    const { uri } = this;
    const mayBeMissing = this.setting.value === defaultRulesFile;
    this.watch ??= this.watchFor(uri);
    this.faults?.clear();
    if (uri === undefined) return defaultRules;
    try {
      const bytes = await vscode.workspace.fs.readFile(uri);
      const { readRules } = await import(
        /* webpackMode: "eager" */ '../../cluster/findings/rules/readRules.js'
      );
      return {
        rules: readRules(decodeFileText(bytes)),
        rulesFile: { name: vscode.workspace.asRelativePath(uri), sha256: await sha256(bytes) },
      };
    } catch (error) {
      const isMissing = error instanceof vscode.FileSystemError && error.code === 'FileNotFound';
      if (isMissing && mayBeMissing) return defaultRules;
      const fault = rulesReadError(uri, error);
      this.showFault(uri, fault);
      throw fault;
    }
  }

  /**
   * Changes a rules file on disk, without opening it. Creates a missing one.
   * @throws RulesError, or HumanError if the file cannot be written
   */
  async edit(uri: vscode.Uri, change: (text: string) => string): Promise<void> {
    const bytes = editJsonBytes(await readRulesBytes(uri), change);
    try {
      await vscode.workspace.fs.writeFile(uri, bytes);
    } catch (cause) {
      throw rulesWriteError(uri, cause);
    }
    this.changes.fire();
  }

  /** Like `read`, but falls back to the bundled rules. */
  async current(): Promise<RuleSet> {
    try {
      const { rules } = await this.read();
      this.fault = undefined;
      return rules;
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      this.fault = error.message;
      return defaultRules.rules;
    }
  }

  dispose(): void {
    this.watch?.dispose();
    this.faults?.dispose();
    this.changes.dispose();
  }

  private showFault(uri: vscode.Uri, { message, cause }: HumanError): void {
    const { line, column } = cause instanceof RulesError ? cause : { line: 1, column: 1 };
    const at = new vscode.Position(line - 1, column - 1);
    const problem = new vscode.Diagnostic(new vscode.Range(at, at), message);
    problem.source = findingSource;
    this.faults ??= vscode.languages.createDiagnosticCollection('cloudhsm-rules');
    this.faults.set(uri, [problem]);
  }

  private watchFor(uri: vscode.Uri | undefined): vscode.Disposable {
    const { workspace } = vscode;
    const changed = (): void => {
      this.faults?.clear();
      this.changes.fire();
    };
    const moved = (): void => {
      this.watch?.dispose();
      this.watch = this.watchFor(this.uri);
      changed();
    };
    const pathWatch = vscode.Disposable.from(
      this.setting.onDidChange(moved),
      workspace.onDidGrantWorkspaceTrust(moved),
      workspace.onDidChangeWorkspaceFolders(moved),
    );
    if (uri === undefined) return pathWatch;
    return vscode.Disposable.from(
      pathWatch,
      watchFile(uri, changed, { orDeleted: true }),
      workspace.onDidSaveTextDocument((document) => sameUri(document.uri, uri) && changed()),
    );
  }
}

/** Empty for a missing file. */
export async function readRulesText(uri: vscode.Uri | undefined): Promise<string> {
  return decodeFileText(await readRulesBytes(uri));
}

async function readRulesBytes(uri: vscode.Uri | undefined): Promise<Uint8Array> {
  return uri && (await uriExists(uri)) ? vscode.workspace.fs.readFile(uri) : new Uint8Array(0);
}

export function rulesWriteError(uri: vscode.Uri, cause?: unknown): HumanError {
  return new HumanError(
    vscode.l10n.t('The rules file {0} could not be saved. Check that it is writable.', uri.fsPath),
    undefined,
    { cause },
  );
}

export function rulesReadError(uri: vscode.Uri, cause: unknown): HumanError {
  const name = vscode.workspace.asRelativePath(uri);
  const message =
    cause instanceof RulesError
      ? vscode.l10n.t(
          'Correct line {0} of the rules file {1}: {2}',
          cause.line,
          name,
          cause.message,
        )
      : vscode.l10n.t(
          'The rules file {0} cannot be read ({1}). Check the setting cloudhsm.rulesFile.',
          name,
          cause instanceof vscode.FileSystemError ? cause.code : String(cause),
        );
  return new HumanError(message, undefined, { cause });
}
