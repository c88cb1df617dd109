/** The messages between the Findings view and the extension. */
import type {
  ListLengths,
  FindingsViewModel,
} from '../../../answers/explorerModel/findings/findingsViewModel';
import type { findingsStrings } from './findingsStrings';

export type FindingsStrings = Readonly<ReturnType<typeof findingsStrings>>;

export interface ToFindings {
  readonly strings: FindingsStrings;
  readonly findings: FindingsViewModel;
  /** The number of the verdict, if there is one. The page confirms it with `shown`. */
  readonly serial?: number | undefined;
}

export type FromFindings =
  | { readonly type: 'shown'; readonly serial: number }
  | { readonly type: 'lengths'; readonly lengths: ListLengths }
  | { readonly type: 'review'; readonly incidents: readonly string[] }
  | { readonly type: 'normal' | 'copyText' | 'copyLink'; readonly incident: string };

/** The state that survives a reload. */
export interface FindingsState {
  /** What the user has expanded or collapsed, oldest first: incidents by id, sections by name. */
  readonly toggled?: readonly (readonly [key: string, isExpanded: boolean])[];
  readonly lengths?: ListLengths;
  readonly scrollTop?: number;
}
