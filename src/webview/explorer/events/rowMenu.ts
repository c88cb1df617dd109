import type { EventLineView } from '../../../answers/explorerModel/viewModel';
import { type FromPage, rowFields, type RowItem } from '../messages';

export interface RowMenuHost {
  readonly send: (message: FromPage) => void;
  readonly showEvents: (search: string, event: string) => void;
  /** Copies the selected rows. */
  readonly copy: () => void;
}

/** A row's context menu. VS Code draws it, from the `webview/context` items of package.json. */
export class RowMenu {
  private line: EventLineView | undefined;
  private terms: readonly string[] = [];

  constructor(private readonly host: RowMenuHost) {}

  /**
   * Remembers the row, and returns the `data-vscode-context` that chooses the menu's items.
   * @param clicked the text of the link under the pointer: of two users or keys, that one is meant
   */
  open(line: EventLineView | undefined, clicked: string | undefined): string {
    const parts = [...(line?.who ?? []), ...(line?.what ?? [])];
    this.line = line;
    this.terms = [...parts.filter(({ text }) => text === clicked), ...parts]
      .flatMap(({ term }) => term ?? [])
      .concat(line?.terms ?? []);
    const items = [
      ...rowFields.filter((field) => this.termOf(field) !== undefined),
      ...(line === undefined ? [] : ['around']),
      // A client line has no terms, and gets no link: its id is valid only on this machine.
      ...(line?.terms === undefined ? [] : ['link']),
    ];
    return JSON.stringify({
      webviewSection: 'cloudhsmRow',
      preventDefaultContextMenuItems: true,
      cloudhsmItems: items.join(' '),
    });
  }

  run(item: RowItem): void {
    const { host, line } = this;
    switch (item.kind) {
      case 'only':
      case 'not': {
        const term = this.termOf(item.field);
        if (term !== undefined) host.send({ type: 'filter', term, state: item.kind });
        break;
      }
      case 'around':
        if (line !== undefined) host.showEvents(line.around, line.id);
        break;
      case 'copy':
        host.copy();
        break;
      case 'copyLink':
        if (line !== undefined) host.send({ type: 'copyLink', event: line.id });
    }
  }

  private termOf(field: string): string | undefined {
    return this.terms.find((term) => term.startsWith(`${field}:`));
  }
}
