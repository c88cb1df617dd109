import * as vscode from 'vscode';
import { isoTime } from '../../audit/time/moments';
import { timeDoubt } from '../../audit/time/timeDoubt';
import { rangePresets, typedRange } from '../../sources/rangeChoice';
import { allTime, type TimeRange } from '../../sources/timeRange';
import { pickOrType } from '../pickOrType';

/**
 * Asks for a preset or typed time range.
 * @param now Unix ms
 * @returns undefined on Escape
 */
export async function pickRange(title: string, now: number): Promise<TimeRange | undefined> {
  const moments = { now, newest: undefined };
  const presets = rangePresets(moments);
  const read = new Map(presets.map(({ label, range }) => [label, range]));
  const answer = await pickOrType({
    title,
    placeholder: vscode.l10n.t('Choose, or type: 2026-03-12 03:00 to 04:00, 2h (UTC, or “local”)'),
    items: presets.map(({ label, range }) => ({
      label,
      ...(range !== allTime && { description: words(range) }),
    })),
    typedFirst: true,
    typed: (text) => {
      const range = typedRange(text, moments);
      if (range === undefined) return undefined;
      read.set(words(range), range);
      return words(range);
    },
    refusal: (text) =>
      timeDoubt(text) ??
      vscode.l10n.t(
        'Type two times, the earlier one first, with “to” between them; or one, also pasted, up to now.',
      ),
  });
  return answer === undefined ? undefined : read.get(answer);
}

function words({ from, to }: TimeRange): string {
  return vscode.l10n.t('{0} to {1}', isoTime(from), isoTime(to));
}
