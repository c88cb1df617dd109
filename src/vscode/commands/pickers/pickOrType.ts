import type * as vscode from 'vscode';
import { plainLabel } from '../../ui/plainLabel';
import { createPick, withFocus } from '../../ui/prompts';

export interface PickOrTypeOptions {
  readonly title: string;
  readonly placeholder: string;
  readonly items: readonly vscode.QuickPickItem[];
  /** Converts typed text to an answer; undefined if it is invalid. */
  readonly parseTyped: (text: string) => string | undefined;
  /** Lists the typed text first, so that Enter accepts it instead of a similar item. */
  readonly typedFirst?: boolean;
  /** Explains why typed text is invalid. */
  readonly describeInvalid: (text: string) => string;
}

/**
 * A quick pick that also accepts typed text. Invalid text keeps it open and shows the reason.
 * @returns the label chosen or typed; undefined on Escape
 */
export function pickOrType(options: PickOrTypeOptions): Promise<string | undefined> {
  const pick = createPick(options.title);
  pick.placeholder = options.placeholder;
  const { items } = options;
  pick.items = items;
  let refusal: vscode.QuickPickItem | undefined;
  return new Promise((resolve) => {
    pick.onDidChangeValue((text) => {
      refusal = undefined;
      const typed = options.parseTyped(text);
      const isNew = typed !== undefined && !options.items.some(({ label }) => label === typed);
      if (!isNew) pick.items = items;
      else if (options.typedFirst === true)
        pick.items = [{ label: typed, alwaysShow: true }, ...items];
      else pick.items = [...items, { label: typed }];
    });
    pick.onDidAccept(() => {
      const [active] = pick.activeItems;
      if (active !== undefined && active === refusal) return;
      const answer = active?.label ?? options.parseTyped(pick.value);
      if (answer === undefined) {
        // Quick picks have no validation message, so use a row that is always shown.
        refusal = { label: plainLabel(options.describeInvalid(pick.value), 400), alwaysShow: true };
        pick.items = [...items, refusal];
        return;
      }
      resolve(answer);
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    void withFocus(() => pick.show());
  });
}
