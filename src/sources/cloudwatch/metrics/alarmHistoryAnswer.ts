import type { AlarmHistoryItem } from '@aws-sdk/client-cloudwatch';
import type { AlarmChange } from '../../clusterHealth/alarmTimes';

/** Converts a history item to a state change. Returns nothing for other item types. */
export function alarmChange({
  Timestamp,
  HistoryData = '',
  HistoryItemType,
}: AlarmHistoryItem): readonly AlarmChange[] {
  if (HistoryItemType !== 'StateUpdate' || Timestamp === undefined) return [];
  const { oldState, newState } = told(HistoryData);
  const [from, to] = [oldState?.stateValue, newState?.stateValue];
  return from === undefined || to === undefined ? [] : [{ time: Timestamp.getTime(), from, to }];
}

interface Told {
  readonly oldState?: { readonly stateValue?: string };
  readonly newState?: { readonly stateValue?: string };
}

function told(text: string): Told {
  try {
    return Object(JSON.parse(text)) as Told;
  } catch {
    return {};
  }
}
