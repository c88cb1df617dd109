import * as l10n from '@vscode/l10n';
import type { Suggestion } from '../../log/search/suggestions';
import { printable } from '../../log/text/printable';
import type { ConfigValue } from '../platform/configValue';
import { asJsonMembers } from '../../log/containers/json/parsedJson';

const maxOffered = 50;

/** The setting `cloudhsm.savedSearches`. It is edited by hand, and comes with any workspace. */
export type SearchSetting = Pick<ConfigValue<unknown>, 'value' | 'share'>;

/** Searches that a team keeps by name. */
export class SavedSearches {
  constructor(private readonly setting: SearchSetting) {}

  /** The searches by name. */
  get all(): ReadonlyMap<string, string> {
    const entries = Object.entries(asJsonMembers(this.setting.value) ?? {});
    return new Map(
      entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
    );
  }

  /** Keeps the other entries, also those that are not valid. */
  save(name: string, search: string): Promise<void> {
    return this.setting.share((own) => ({ ...asJsonMembers(own), [name]: search }));
  }

  /** The saved searches whose name contains the typed text. */
  suggestions(typed: string): readonly Suggestion[] {
    const wanted = typed.trim().toLowerCase();
    return [...this.all]
      .filter(([name, search]) => name.toLowerCase().includes(wanted) && search !== typed.trim())
      .slice(0, maxOffered)
      .map(([name, search]) => ({
        label: printable(name, 80),
        detail: l10n.t('saved: {0}', printable(search, 40)),
        insert: search,
        replacesAll: true,
      }));
  }
}
