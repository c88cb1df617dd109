import * as vscode from 'vscode';

/** A setting of the extension, or of VS Code itself. This is the only reader and writer of settings. */
export class ConfigValue<Value> {
  /**
   * @param key without the section: `connections` for `cloudhsm.connections`
   * @param fallback the declared default
   */
  constructor(
    private readonly key: string,
    private readonly fallback: Value,
    private readonly section = 'cloudhsm',
  ) {}

  readonly onDidChange: vscode.Event<void> = (listener) =>
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (event.affectsConfiguration(`${this.section}.${this.key}`)) listener();
    });

  get value(): Value {
    return vscode.workspace.getConfiguration(this.section).get(this.key, this.fallback);
  }

  /** The value for a file, including its folder's settings. */
  valueFor(resource: vscode.Uri): Value {
    return vscode.workspace.getConfiguration(this.section, resource).get(this.key, this.fallback);
  }

  /** Changes the workspace's own value, or the user's if no folder is open. */
  async share(change: (own: Value | undefined) => Value): Promise<void> {
    const settings = vscode.workspace.getConfiguration(this.section);
    const { workspaceValue, globalValue } = settings.inspect<Value>(this.key) ?? {};
    const { Workspace, Global } = vscode.ConfigurationTarget;
    await (vscode.workspace.workspaceFolders === undefined
      ? settings.update(this.key, change(globalValue), Global)
      : settings.update(this.key, change(workspaceValue), Workspace));
  }

  /** Writes the user's own settings, never the workspace's. */
  async write(value: Value): Promise<void> {
    await vscode.workspace
      .getConfiguration(this.section)
      .update(this.key, value, vscode.ConfigurationTarget.Global);
  }
}
