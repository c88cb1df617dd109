/** The source of a reference row. `sources.ts` has the title and URL of each. */
export type Source =
  | 'aws-interpreting'
  | 'aws-reference'
  | 'aws-certificates'
  | 'aws-client-docs'
  | 'aws-cloudtrail'
  | 'aws-api-reference'
  | 'aws-metrics'
  | 'aws-limits'
  | 'aws-monitoring-guidance'
  | 'aws-siem-sample'
  | 'aws-workshop'
  | 'azure-tables'
  | 'azure-operation-logging'
  | 'azure-sample'
  | 'cavium-source'
  | 'third-party-capture'
  | 'third-party-assessment'
  | 'public-code'
  | 'aws-client-sample'
  | 'client-log-reports'
  | 'azure-client'
  | 'alibaba-client'
  | 'pkcs11-standard';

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
  /** How the fact is known, and where sources differ. Shown only behind the Source link. */
  readonly provenance?: string;
  /** A documentation page that explains it. */
  readonly link?: string;
  readonly source: Source;
  readonly confidence: Confidence;
}
