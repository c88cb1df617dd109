/** The report for people, independent of HTML and Markdown. All its strings are untrusted text. */
import type { IncidentFooter } from '../../findings/wording/incidentFooter';
import type { IncidentChart } from '../../findings/wording/incidentChart';
import type { Level } from '../../findings/rules/rule';
import type { EventRef } from '../../record/recordLog';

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

export type DocText = Inline | readonly Inline[];

export function inlinesOf(text: DocText): readonly Inline[] {
  return typeof text === 'string' || 'kind' in text ? [text] : text;
}

export interface DocColumn {
  readonly title: string;
  /**
   * `name`: it is as wide as its longest word. `short`: its cells stay on one line. `number`: and are
   * aligned to the right.
   */
  readonly form?: 'name' | 'short' | 'number' | 'evidence';
}

export interface DocTable {
  readonly kind: 'table';
  readonly columns: readonly DocColumn[];
  readonly rows: readonly (readonly DocText[])[];
}

export interface StoryBlock extends IncidentFooter {
  readonly kind: 'story';
  readonly number: number;
  readonly headline: string;
  readonly facts: readonly DocText[];
  readonly steps: DocTable;
  readonly chart: (IncidentChart & { readonly ends: readonly string[] }) | undefined;
}

export const segmentKinds = ['verified', 'events', 'silent', 'gap', 'changed', 'restart'] as const;

/** A part of an HSM's bar. Both ends are shares of the period, from 0 to 1. */
export interface BarSegment {
  readonly kind: (typeof segmentKinds)[number];
  readonly from: number;
  readonly to: number;
}

/** A table of HSMs whose second column can be drawn as bars. */
export interface TimelineBlock {
  readonly kind: 'timeline';
  readonly table: DocTable;
  /** One for each row. Later stretches cover earlier ones. */
  readonly bars: readonly (readonly BarSegment[])[];
  readonly ends: readonly [first: string, last: string];
  readonly mark: { readonly at: number; readonly text: string } | undefined;
  readonly legend: Readonly<Record<BarSegment['kind'], string>>;
}

export type DocBlock =
  | { readonly kind: 'paragraph' | 'note'; readonly text: DocText }
  | { readonly kind: 'heading'; readonly text: string }
  | DocTable
  | StoryBlock
  | TimelineBlock;

export interface DocSection {
  /** The sections of the first page have no id. */
  readonly id?: SectionId;
  readonly title: string;
  readonly aside?: DocText;
  readonly blocks: readonly DocBlock[];
}

/** The first page, which stands alone. */
export interface FrontPage {
  readonly scope: readonly (readonly [term: string, text: DocText])[];
  readonly verdict: readonly DocText[];
  readonly sections: readonly DocSection[];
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
  readonly sections: readonly DocSection[];
  /** The cited events follow the last of these. */
  readonly appendices: readonly DocSection[];
  /** The refs of the cited events, in the order of their numbers. */
  readonly evidence: readonly EventRef[];
}
