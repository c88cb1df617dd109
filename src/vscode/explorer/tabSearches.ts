import * as vscode from 'vscode';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import { HumanError } from '../../sources/humanError';
import type { FromPage, ToPage } from '../../webview/explorer/messages';
import type { TabHost } from './tabHost';
import type { PageOutbox } from './pageOutbox';
import { SavedSearches } from './savedSearches';
import { SearchHistory } from './searchHistory';
import type { TabContext } from './tabView';
import { askText } from '../ui/prompts';
import { withTerm, withTime } from '../../log/search/searchEdits';
import { searchOfTime } from '../../log/search/searchText';
import { describePeriod, parseTypedPeriod } from '../../answers/explorerModel/typedPeriod';
import { describeInvalidRange } from '../../sources/model/rangeChoice';

type SearchMessage = Extract<
  FromPage,
  { type: 'search' | 'term' | 'filter' | 'time' | 'range' | 'suggest' | 'remember' }
>;

/** The text of a tab's search. */
interface SearchText {
  readonly get: () => string;
  readonly set: (text: string) => void;
}

/** Serves a tab's search box: edits of the search, suggestions, recent searches and saved ones. */
export class TabSearches {
  /** How many searches the page has sent since it loaded. With that, it can tell an answer that is older than its text. */
  seen = 0;
  private readonly history: SearchHistory;
  private readonly saved: SavedSearches;

  constructor(
    private readonly tab: TabContext,
    { globalState, savedSearches }: TabHost,
    private readonly text: SearchText,
    private readonly outbox: PageOutbox,
  ) {
    this.history = new SearchHistory(globalState);
    this.saved = new SavedSearches(savedSearches);
  }

  receive(message: SearchMessage): void {
    const { model, logError } = this.tab;
    const { text, outbox } = this;
    switch (message.type) {
      case 'search':
        this.seen++;
        text.set(message.text);
        if (message.caret !== undefined)
          outbox.sendWithNext(this.suggestions(message.text, message.caret));
        break;
      case 'term':
        text.set(model.withTerm(message.term, message.not, text.get()));
        break;
      case 'filter':
        text.set(withTerm(text.get(), message.term, message.state));
        break;
      case 'time':
        text.set(model.withTime(message.term, text.get()));
        break;
      case 'range':
        text.set(model.withRange(message.from, message.to, text.get()));
        break;
      case 'suggest':
        outbox.send(this.suggestions(message.text, message.caret));
        break;
      case 'remember':
        this.history.add(message.text).catch(logError);
    }
  }

  private suggestions(text: string, caret: number): ToPage {
    const { from, items: values } = this.tab.model.suggest(text, caret);
    const { scope } = this.tab.model.facts;
    const saved = this.saved
      .suggestions(text)
      .map((one) => ({ ...one, insert: scope?.removeFrom(one.insert) ?? one.insert }));
    const recent = this.history
      .suggestions(text)
      .filter(({ insert }) => !saved.some((one) => one.insert === insert));
    const items = text === '' ? [...saved, ...recent, ...values] : [...values, ...saved, ...recent];
    return { type: 'suggestions', text, from, items };
  }

  /** Asks for a period, which replaces that of the search. */
  async askForTime(): Promise<void> {
    const { model } = this.tab;
    const { format } = model.facts;
    const parse = (text: string) => parseTypedPeriod(text, model.searchClock, format);
    const typed = await askText({
      title: vscode.l10n.t('Show Another Time'),
      placeHolder: '2026-03-12 03:00 to 04:00',
      prompt: vscode.l10n.t(
        'Type a range, a day, or a duration such as 2h. The time zone is {0}.',
        format.zone ?? 'UTC',
      ),
      validateInput: (text) => {
        if (text.trim() === '') return undefined;
        const period = parse(text);
        if (period === undefined) return withoutLinks(describeInvalidRange(text));
        const severity = vscode.InputBoxValidationSeverity.Info;
        return { message: describePeriod(period, format), severity };
      },
    });
    const period = typed === undefined ? undefined : parse(typed);
    if (period !== undefined) this.text.set(withTime(this.text.get(), searchOfTime(period)));
  }

  /** Asks for a name, and saves the search under it. */
  async save(): Promise<void> {
    const { text, faults } = this.tab.model.parse(this.text.get());
    const [fault] = faults;
    if (fault !== undefined)
      throw new HumanError(
        vscode.l10n.t('Correct the search before you save it. {0}', fault.sentence),
      );
    const search = (this.tab.model.facts.scope?.addTo(text) ?? text).trim();
    const { all } = this.saved;
    const isShared = vscode.workspace.workspaceFolders !== undefined;
    const typed = await askText({
      title: vscode.l10n.t('Save This Search'),
      placeHolder: vscode.l10n.t('A name, such as Key exports'),
      prompt: isShared
        ? vscode.l10n.t('It goes in the workspace settings, which your team can share.')
        : vscode.l10n.t('No folder is open, so it goes in your user settings.'),
      validateInput: (name) => {
        const before = all.get(name.trim());
        if (before === undefined || before === search) return undefined;
        const message = withoutLinks(vscode.l10n.t('This replaces {0}', printable(before, 80)));
        return { message, severity: vscode.InputBoxValidationSeverity.Warning };
      },
    });
    const name = typed?.trim() ?? '';
    if (name === '') return;
    await this.saved.save(name, search);
    this.tab.showToast(
      vscode.l10n.t('Saved. The search box now suggests {0}.', printable(name, 80)),
    );
  }
}
