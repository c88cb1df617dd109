import * as l10n from '@vscode/l10n';
import type { Description } from '../../log/reference/description';
import { freezeRows } from '../../log/reference/table';

/** What Problems in VS Code reports beside the checks. The command `check` never prints these codes. */
export const editorRemarks = freezeRows([
  {
    code: 'excerpt',
    meaning: 'The text may be an excerpt, so it is not checked for gaps, order or other text.',
    remedy: 'To run every check, choose the quick fix “Check as a whole log”.',
  },
  {
    code: 'partly-loaded',
    meaning: 'The tab has only a part of its stream.',
    remedy: 'To check the whole stream, fetch the rest of it.',
  },
  {
    code: 'other-text',
    meaning: 'Some text is outside any event, or the events are in a table or in JSON.',
    remedy:
      'Look for a damaged event in that text. To check a table or JSON, run “cloudhsm-logs check”.',
  },
  {
    code: 'not-understood',
    meaning: 'An event has no readable command, or the log ends with text in another encoding.',
    remedy: 'Export the log again, because that part could hide a command.',
  },
] as const);

export type EditorRemarkCode = (typeof editorRemarks)[number]['code'];

/** Explains a remark, or returns undefined if no remark has this code. */
export function describeEditorRemark(code: string): Description | undefined {
  const one = editorRemarks.find((remark) => remark.code === code.toLowerCase());
  if (one === undefined) return undefined;
  return {
    title: l10n.t('Problem {0} in VS Code', one.code),
    sentences: [l10n.t(one.meaning)],
    facts: [[l10n.t('What to do'), l10n.t(one.remedy)]],
    link: undefined,
  };
}
