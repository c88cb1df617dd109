/** What the buttons and links of the explorer do. */
import type { MsRange } from '../../log/time/units';

/** A time range in which events of one HSM are missing. */
export interface GapRange extends MsRange {
  readonly hsm: string;
}

/** Asks a tab's loader to read more, or to read again. */
export type ReadAction =
  | { readonly kind: 'reload' | 'readMore' | 'readRest' | 'searchUnread' }
  /** Reads only the searched times and streams in full. */
  | { readonly kind: 'readRestOfSearch' }
  /** Reads backwards from an event, Unix ms. */
  | { readonly kind: 'readBefore'; readonly eventMs: number }
  | { readonly kind: 'fetchGaps'; readonly gaps: readonly GapRange[] };

export type ExplorerAction =
  | ReadAction
  | { readonly kind: 'search'; readonly search: string }
  | { readonly kind: 'saveSearch' | 'otherTime' | 'leaveScope' | 'resumeLive' }
  | { readonly kind: 'copyText' | 'openInLog' | 'showGap' }
  | { readonly kind: 'addLogs' | 'writeReport' | 'openRules' | 'noLogs' | 'plainText' }
  | { readonly kind: 'addListing' }
  /** `file` is the path of a list of keys or users. */
  | { readonly kind: 'showListingMenu' | 'setListingTime'; readonly file: string }
  /** Runs the remedy for the loader's error. */
  | { readonly kind: 'remedy' };

type Members = Readonly<Record<string, unknown>>;

const hasNoArguments = (): boolean => true;
const hasFile = ({ file }: Members): boolean => typeof file === 'string';

const argumentChecks: Readonly<Record<ExplorerAction['kind'], (action: Members) => boolean>> = {
  readBefore: ({ eventMs }) => Number.isFinite(eventMs),
  fetchGaps: ({ gaps }) => Array.isArray(gaps) && gaps.every(isGapRange),
  search: ({ search }) => typeof search === 'string',
  showListingMenu: hasFile,
  setListingTime: hasFile,
  addListing: hasNoArguments,
  reload: hasNoArguments,
  readMore: hasNoArguments,
  readRest: hasNoArguments,
  readRestOfSearch: hasNoArguments,
  searchUnread: hasNoArguments,
  saveSearch: hasNoArguments,
  otherTime: hasNoArguments,
  leaveScope: hasNoArguments,
  resumeLive: hasNoArguments,
  copyText: hasNoArguments,
  openInLog: hasNoArguments,
  showGap: hasNoArguments,
  addLogs: hasNoArguments,
  writeReport: hasNoArguments,
  openRules: hasNoArguments,
  noLogs: hasNoArguments,
  plainText: hasNoArguments,
  remedy: hasNoArguments,
};

/** Whether a value that the page sent is a known action with the arguments that it needs. */
export function isExplorerAction(value: unknown): value is ExplorerAction {
  const action = Object(value) as Members;
  return Object.entries(argumentChecks).some(
    ([kind, hasArguments]) => kind === action.kind && hasArguments(action),
  );
}

function isGapRange(value: unknown): boolean {
  const { hsm, from, to } = Object(value) as Members;
  return typeof hsm === 'string' && Number.isFinite(from) && Number.isFinite(to);
}
