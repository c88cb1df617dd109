import type { FactSourceId } from './sources';

/**
 * How reliable a row is:
 * - `documented`: in AWS's documentation or code
 * - `standard`: in a specification that CloudHSM follows
 * - `observed`: seen by a third party on a real cluster
 * - `vendor`: from another provider with the same firmware family
 * - `inferred`: the meaning is deduced from the name, and the text says “probably”
 */
export type Confidence = 'documented' | 'standard' | 'observed' | 'vendor' | 'inferred';

/** Common to all reference rows. `meaning` is one plain sentence, in our own words. */
export interface Fact {
  /** As printed in the log. */
  readonly name: string;
  readonly meaning: string;
  /** A caveat in a sentence or two, such as a limit. */
  readonly note?: string;
  /** How the fact is known, and where sources differ. Shown only as the tooltip of its link. */
  readonly provenance?: string;
  /** A documentation page that explains it. */
  readonly link?: string;
  readonly source: FactSourceId;
  readonly confidence: Confidence;
}
