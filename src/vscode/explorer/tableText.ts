import * as l10n from '@vscode/l10n';
import type { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import { type PageNote, toPlainText } from '../../answers/explorerModel/viewModel';
import { warningNote } from '../../answers/explorerModel/pageNotes';
import type { Search } from '../../log/search/search';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { printable } from '../../log/text/printable';
import type { TabLoading } from './tabLoading';

const maxRows = 100_000;

/** The table as text, below the warnings about it. */
export async function renderTableText(
  model: ExplorerModel,
  loading: TabLoading,
  search: Search,
): Promise<string> {
  await inSlices(model.finishTable(), hostSlicing);
  const { coverage, lines } = model.overview;
  const notes = [...coverage.notes];
  const tooLong = 'The last {0} rows do not fit. Narrow the search in the explorer.';
  if (lines > maxRows) notes.push(warningNote(l10n.t(tooLong, lines - maxRows)));
  const warnings = listWarnings(notes, loading, search);
  const text = await inSlices(model.text(maxRows), hostSlicing);
  return [...warnings, text].join('\n');
}

/** The lines that go with a text which leaves the tab: the warnings among `notes`, and what was not read. */
export function listWarnings(
  notes: readonly PageNote[],
  { loader, error }: TabLoading,
  search: Search,
): readonly string[] {
  const failure = error === undefined ? [] : [warningNote(printable(error.message, 2048))];
  return [...notes, ...loader.notes(search, true), ...failure]
    .filter(({ isWarning }) => isWarning)
    .map(({ content }) => `! ${toPlainText(content)}`);
}
