import type { Suggestion } from '../../log/search/suggestions';
import type { Overview } from '../../answers/explorerModel/viewModel';
import { keepEditingKeys, takeKeys } from '../keyboard';
import { element } from '../rendering';
import { svgIcon, iconButton } from './icon';
import type { ExplorerStrings } from './messages';
import { splitForColours } from '../../log/search/searchColours';

export interface SearchHost {
  readonly strings: ExplorerStrings;
  /** @param caret where to suggest, if the text was typed */
  search(text: string, caret?: number): void;
  suggest(text: string, caret: number): void;
  /** Adds a finished search to the history. */
  remember(text: string): void;
  /** Focuses the view. */
  leave(): void;
  /** Asks for a name to save the search under. */
  save(): void;
}

/** The search box and its suggestions. */
export class SearchLine {
  readonly root: HTMLElement;
  private readonly input = element('input', {
    type: 'text',
    role: 'combobox',
    spellcheck: 'false',
  });
  /** A highlighted copy behind the input's transparent text, since an input has only one colour. */
  private readonly highlighted = element('div', { class: 'below', 'aria-hidden': 'true' });
  private readonly clear: HTMLButtonElement;
  private readonly save: HTMLButtonElement;
  private readonly list = element('div', { class: 'popup', role: 'listbox', id: 'suggestions' });
  private items: readonly Suggestion[] = [];
  /** The start of the text that a suggestion replaces. */
  private from = 0;
  private chosen: number | undefined;
  /** Whether the suggestion was chosen after the last edit, so that the next list keeps the choice. */
  private keepsChoice = false;
  private faults: Overview['faults'] = [];
  /** The text that `faults` refers to. */
  private parsedText = '';
  private sent = '';
  /** Whether the text was edited and has no answer yet. Otherwise a command may replace it. */
  private isTyping = false;

  constructor(private readonly host: SearchHost) {
    const { strings } = host;
    const { input, list } = this;
    input.setAttribute('aria-label', strings.search);
    input.setAttribute('aria-autocomplete', 'list');
    input.setAttribute('aria-expanded', 'false');
    input.setAttribute('aria-controls', 'suggestions');
    list.setAttribute('aria-label', strings.suggestions);
    list.hidden = true;
    const clear = (): void => {
      this.write('');
      input.focus();
    };
    this.clear = iconButton('close', strings.clearSearch, clear);
    this.save = iconButton('save', strings.saveSearch, () => host.save());
    this.root = element(
      'div',
      { class: 'search' },
      svgIcon('search'),
      element('div', { class: 'typed' }, this.highlighted, input),
      this.save,
      this.clear,
      list,
    );
    input.addEventListener('input', () => this.onInput());
    input.addEventListener('scroll', () => this.paint());
    keepEditingKeys(input);
    takeKeys(input, (key, event) => this.handleKey(key, event));
    // Suggest on click, not on focus: VS Code also restores the focus, and the list would cover the tabs.
    input.addEventListener('click', () => this.requestSuggestions());
    input.addEventListener('blur', () => {
      this.close();
      host.remember(input.value);
    });
    list.addEventListener('mousedown', (event) => event.preventDefault());
    this.paint();
  }

  get text(): string {
    return this.input.value;
  }

  /** Shows the active search, unless the user is typing another. */
  show({ search, faults, hint }: Overview): void {
    if (this.input.placeholder !== hint) this.input.placeholder = hint;
    this.isTyping &&= document.activeElement === this.input && this.input.value !== search;
    const isPainted = this.input.value === search && this.faults.length + faults.length === 0;
    this.faults = faults;
    this.parsedText = search;
    if (!this.isTyping) {
      this.input.value = search;
      this.sent = search;
    }
    if (!isPainted) this.paint();
  }

  focus(): void {
    this.input.focus();
    this.input.select();
    this.requestSuggestions();
  }

  /** Appends the start of a term for the user to complete. */
  begin(term: string): void {
    this.isTyping = true;
    const { value } = this.input;
    this.input.value = `${value}${value === '' || value.endsWith(' ') ? '' : ' '}${term}`;
    this.input.focus();
    this.input.setSelectionRange(this.input.value.length, this.input.value.length);
    this.paint();
    this.requestSuggestions();
  }

  showSuggestions(text: string, from: number, items: readonly Suggestion[]): void {
    if (text !== this.input.value || document.activeElement !== this.input) return;
    // The user may have chosen from the previous list while this one was on its way.
    const kept = this.keepsChoice ? this.items[this.chosen ?? -1]?.label : undefined;
    this.from = from;
    this.items = items;
    this.chosen = undefined;
    this.list.replaceChildren(
      ...items.map(({ label, detail }, index) => {
        const option = element(
          'div',
          { role: 'option', id: `suggestion-${index}`, 'aria-selected': 'false' },
          element('span', {}, label),
          element('small', {}, detail),
        );
        option.addEventListener('click', () => this.accept(index));
        return option;
      }),
    );
    this.list.hidden = items.length === 0;
    this.input.setAttribute('aria-expanded', String(items.length > 0));
    this.input.removeAttribute('aria-activedescendant');
    const index = items.findIndex(({ label }) => label === kept);
    if (index >= 0) this.choose(index);
  }

  private onInput(): void {
    this.keepsChoice = false;
    if (this.input.value === this.sent) this.requestSuggestions();
    else this.send(this.caret);
    this.paint();
  }

  private write(text: string): void {
    this.input.value = text;
    this.paint();
    this.send();
  }

  private send(caret?: number): void {
    if (this.input.value === this.sent) return;
    this.sent = this.input.value;
    this.isTyping = true;
    this.host.search(this.sent, caret);
  }

  private requestSuggestions(): void {
    this.host.suggest(this.input.value, this.caret);
  }

  private get caret(): number {
    return this.input.selectionStart ?? this.input.value.length;
  }

  private accept(index: number): void {
    const item = this.items[index];
    if (item === undefined) return;
    const { selectionStart } = this.input;
    const value = item.replacesAll === true ? '' : this.input.value;
    const before = value.slice(0, this.from) + item.insert;
    this.write(before + value.slice(selectionStart ?? value.length));
    this.input.setSelectionRange(before.length, before.length);
    this.close();
    // After a field name, suggest its values.
    if (item.insert.endsWith(':')) this.requestSuggestions();
  }

  private close(): void {
    this.list.hidden = true;
    this.items = [];
    this.chosen = undefined;
    this.input.setAttribute('aria-expanded', 'false');
    this.input.removeAttribute('aria-activedescendant');
  }

  private choose(index: number): void {
    const options = [...this.list.children];
    this.keepsChoice = true;
    this.chosen = (index + options.length) % options.length;
    options.forEach((option, at) => {
      option.setAttribute('aria-selected', String(at === this.chosen));
    });
    options[this.chosen]?.scrollIntoView({ block: 'nearest' });
    this.input.setAttribute('aria-activedescendant', `suggestion-${this.chosen}`);
  }

  private handleKey(key: string, { shiftKey }: KeyboardEvent): boolean {
    const { chosen, items } = this;
    switch (key) {
      case 'ArrowDown':
        if (items.length > 0) this.choose((chosen ?? -1) + 1);
        else this.host.leave();
        break;
      case 'ArrowUp':
        if (items.length === 0) return false;
        this.choose((chosen ?? 0) - 1);
        break;
      case 'Tab':
        if (chosen === undefined || shiftKey) return false;
        this.accept(chosen);
        break;
      case 'Enter':
        if (chosen !== undefined) this.accept(chosen);
        else {
          this.send();
          this.close();
          this.host.leave();
        }
        break;
      case 'Escape':
        if (items.length > 0) this.close();
        else this.host.leave();
        break;
      default:
        return false;
    }
    return true;
  }

  /** Colours field names and operators, and underlines errors. */
  private paint(): void {
    const { value } = this.input;
    const faults = value === this.parsedText ? this.faults : [];
    const parts = splitForColours(value).map(({ from, to, role }) => {
      const part = element(
        'span',
        role === undefined ? {} : { class: role },
        value.slice(from, to),
      );
      if (faults.some((fault) => fault.from < to && fault.to > from)) part.classList.add('fault');
      return part;
    });
    this.highlighted.replaceChildren(...parts);
    this.highlighted.style.transform = `translateX(${-this.input.scrollLeft}px)`;
    this.clear.hidden = this.save.hidden = value === '';
    this.input.title = faults.map(({ sentence }) => sentence).join('\n');
    this.input.setAttribute('aria-invalid', String(faults.length > 0));
  }
}
