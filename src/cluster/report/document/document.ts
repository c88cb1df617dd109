/** The report for people, independent of HTML and Markdown. All its strings are untrusted text. */
import type { Frame } from '../../findings/words/incidentFrame';
import type { IncidentChart } from '../../findings/words/incidentChart';
import type { Level } from '../../findings/rules/rule';
import type { Place } from '../../record/recordLog';

export type SectionId =
  | 'incidents'
  | 'routine'
  | 'changes'
  | 'accepted'
  | 'users'
  | 'keys'
  | 'not-tested'
  | 'history'
  | 'controls'
  | 'sources'
  | 'evidence';

export type Inline =
  | string
  | {
      readonly kind: 'strong' | 'alarm' | 'muted' | 'inferred' | 'code' | 'handle' | 'unbroken';
      readonly text: string;
    }
  /** Why a step stands out. It follows the step's sentence, on a line of its own where that is possible. */
  | { readonly kind: 'why'; readonly text: string }
  | { readonly kind: 'level'; readonly level: Level; readonly text: string }
  | { readonly kind: 'link'; readonly target: SectionId; readonly text: string }
  /** The numbers of cited events, ascending. */
  | { readonly kind: 'evidence'; readonly numbers: readonly number[] }
  /** A sparkline: counts over equal parts of the period, and a text alternative. */
  | { readonly kind: 'spark'; readonly counts: readonly number[]; readonly text: string };

export type Text = Inline | readonly Inline[];

export function inlinesOf(text: Text): readonly Inline[] {
  return typeof text === 'string' || 'kind' in text ? [text] : text;
}

export interface Column {
  readonly title: string;
  /** `short`: its cells stay on one line. `number`: and are aligned to the right. */
  readonly form?: 'short' | 'number' | 'evidence';
}

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Text[])[];
}

export interface Story extends Frame {
  readonly kind: 'story';
  readonly number: number;
  readonly headline: string;
  readonly facts: readonly Text[];
  readonly steps: Table;
  readonly chart: (IncidentChart & { readonly ends: readonly string[] }) | undefined;
}

export const stretchKinds = ['verified', 'events', 'silent', 'gap', 'changed', 'restart'] as const;

/** A part of an HSM's bar. Both ends are shares of the period, from 0 to 1. */
export interface Stretch {
  readonly kind: (typeof stretchKinds)[number];
  readonly from: number;
  readonly to: number;
}

/** A table of HSMs whose second column can be drawn as bars. */
export interface Timeline {
  readonly kind: 'timeline';
  readonly table: Table;
  /** One for each row. Later stretches cover earlier ones. */
  readonly bars: readonly (readonly Stretch[])[];
  readonly ends: readonly [first: string, last: string];
  readonly mark: { readonly at: number; readonly text: string } | undefined;
  readonly legend: Readonly<Record<Stretch['kind'], string>>;
}

export type Block =
  | { readonly kind: 'paragraph' | 'note'; readonly text: Text }
  | { readonly kind: 'heading'; readonly text: string }
  | Table
  | Story
  | Timeline;

export interface Section {
  /** The sections of the first page have no id. */
  readonly id?: SectionId;
  readonly title: string;
  readonly aside?: Text;
  readonly blocks: readonly Block[];
}

/** The first page, which stands alone. */
export interface FrontPage {
  readonly scope: readonly (readonly [term: string, text: Text])[];
  readonly verdict: readonly Text[];
  readonly sections: readonly Section[];
  /** What the signature confirms. */
  readonly attestation: string;
  /** What the reviewer fills in. */
  readonly blanks: readonly string[];
}

export interface ReportDocument {
  readonly title: string;
  /** For the head and foot of each page. */
  readonly cluster: string | undefined;
  readonly period: string;
  readonly footer: string;
  readonly front: FrontPage;
  readonly sections: readonly Section[];
  /** The cited events follow the last of these. */
  readonly appendices: readonly Section[];
  /** The refs of the cited events, in the order of their numbers. */
  readonly evidence: readonly Place[];
}
