import * as assert from 'node:assert/strict';
import {
  certificateOperations,
  certificateResponses,
} from '../../../src/log/reference/certificateEvents';
import { commandTypes } from '../../../src/log/reference/commandTypes';
import { factSentences } from '../../../src/log/reference/description';
import type { Confidence, Fact } from '../../../src/log/reference/fact';
import { certificateFieldFacts, fieldFacts } from '../../../src/log/reference/fields';
import { logTypes } from '../../../src/log/reference/logTypes';
import { pageName } from '../../../src/log/reference/pageNames';
import { metrics } from '../../../src/log/reference/metrics';
import { trailCalls, trailServiceEvents } from '../../../src/log/reference/trailEvents';
import { opcodes } from '../../../src/log/reference/opcodes';
import { responses } from '../../../src/log/reference/responses';
import { factSources, type FactSourceId } from '../../../src/log/reference/sources';
import { userTypes } from '../../../src/log/reference/userTypes';
import { maxSentenceLength as maxSentenceOfTools } from '../../../src/cli/mcp/pages';
import { remedyOf } from '../../../src/log/client/lines/describeClientLine';
import { clientMessages } from '../../../src/log/client/reference/messages';
import { pkcs11Advice } from '../../../src/log/client/reference/pkcs11Advice';
import { pkcs11Codes } from '../../../src/log/client/reference/pkcs11Codes';

const tables: Record<string, readonly (Fact & { readonly code?: bigint })[]> = {
  opcodes,
  commandTypes,
  logTypes,
  userTypes,
  responses,
  certificateOperations,
  certificateResponses,
  metrics: Object.values(metrics),
  trailCalls,
  trailServiceEvents,
  fields: Object.values(fieldFacts),
  certificateFields: Object.values(certificateFieldFacts),
  clientMessages,
  pkcs11Codes,
};

const confidences: readonly Confidence[] = [
  'documented',
  'standard',
  'observed',
  'vendor',
  'inferred',
];
const maxSentenceLength = 220;

/** The members of a row that hold sentences. */
const prose = ['meaning', 'note', 'keys', 'usualCause', 'whatToDo'];

/** Words that belong in `provenance`. */
const researchNotes =
  /Azure|Microsoft|\bsamples?\b|\bby its (name|text|label)|opcode list|until 20|captured|measured|no source|public (report|source|test|code)|loader|firmware family/i;

function sentencesOf(row: Fact): string[] {
  return Object.entries(row)
    .filter(([key, value]) => prose.includes(key) && value !== undefined)
    .flatMap(([, value]) => String(value).split(/(?<=\.)\s+(?=[A-Z]|\(\d\) )/));
}

for (const [name, rows] of Object.entries(tables)) {
  describe(`the reference table ${name}`, () => {
    it('has a unique name for every row', () => {
      const names = rows.map((row) => row.name);
      assert.deepEqual(
        names.filter((each, index) => each === '' || names.indexOf(each) !== index),
        [],
      );
    });

    it('has no duplicate code', () => {
      const codes = rows.flatMap(({ code }) => (code === undefined ? [] : [code]));
      assert.equal(new Set(codes).size, codes.length);
    });

    it('gives the source and the confidence of every row', () => {
      for (const row of rows) {
        assert.ok(row.source in factSources, row.name);
        assert.ok(confidences.includes(row.confidence), row.name);
      }
    });

    it('links only to HTTPS pages', () => {
      for (const { name: row, link } of rows) {
        if (link !== undefined) assert.equal(new URL(link).protocol, 'https:', row);
      }
    });

    it('is written in whole, short sentences', () => {
      for (const sentence of rows.flatMap(sentencesOf)) {
        assert.match(sentence, /^(?:\(\d\) )?[A-Z].*\.$/);
        assert.ok(sentence.length <= maxSentenceLength, `${sentence.length}: ${sentence}`);
      }
    });

    it('explains every row in one sentence', () => {
      for (const { meaning } of rows) {
        assert.doesNotMatch(meaning, /\.\s+[A-Z]/);
      }
    });

    it('says “probably” in every inferred meaning', () => {
      for (const { meaning, confidence } of rows) {
        if (confidence === 'inferred') assert.match(meaning, /\bprobably\b/i);
      }
    });

    it('keeps research notes out of what users read', () => {
      assert.deepEqual(
        rows.flatMap(sentencesOf).filter((sentence) => researchNotes.test(sentence)),
        [],
      );
    });

    it('cites the source and provenance of whatever AWS does not document', () => {
      for (const row of rows) {
        if (row.confidence === 'documented' && row.provenance === undefined) continue;
        const { citations: [citation] = [] } = factSentences(row);
        assert.ok(citation, row.name);
        assert.ok(citation.tooltip.startsWith(factSources[row.source].title), row.name);
        assert.ok(citation.tooltip.endsWith(row.provenance ?? ''), row.name);
      }
    });

    it('is frozen', () => {
      for (const row of rows) assert.ok(Object.isFrozen(row), row.name);
    });
  });
}

describe('the advice on PKCS #11 codes', () => {
  it('keeps research notes out of what users read', () => {
    assert.deepEqual(
      pkcs11Advice.flatMap(sentencesOf).filter((sentence) => researchNotes.test(sentence)),
      [],
    );
  });
});

describe('a remedy with its cause', () => {
  it('is short enough to reach an assistant without being truncated', () => {
    const rows = [...clientMessages, ...pkcs11Advice, ...responses];
    const long = rows.filter((row) => (remedyOf(row)?.length ?? 0) > maxSentenceOfTools);
    assert.deepEqual(
      long.map(({ name }) => name),
      [],
    );
  });
});

describe('the sources of the reference tables', () => {
  it('each have a title and an HTTPS URL', () => {
    for (const { title, url } of Object.values(factSources)) {
      assert.ok(title.length > 0);
      assert.equal(new URL(url).protocol, 'https:');
    }
  });

  it('are each cited by a row', () => {
    const named = new Set(Object.values(tables).flatMap((rows) => rows.map((row) => row.source)));
    const unnamed = Object.keys(factSources).filter(
      (key) => !named.has(key as keyof typeof factSources),
    );
    assert.deepEqual(unnamed, []);
  });

  it('have a name for each AWS page that a hover links to', () => {
    const { metrics: _withoutHovers, ...hovered } = tables;
    const links = [...Object.values(hovered).flat(), ...pkcs11Advice].map(({ link = '' }) => link);
    assert.deepEqual(
      links.filter((link) => link.includes('docs.aws.') && pageName(link) === undefined),
      [],
    );
  });

  it('are cited with a link that points into the named source', () => {
    // These have pages in several places.
    const urlPatterns: Partial<Record<FactSourceId, RegExp>> = {
      'aws-reference': /\/cloudhsm-audit-log-reference\.(?:html|md)$/,
      'aws-client-sample': /^https:\/\/github\.com\/aws-samples\//,
      'public-code': /^https:\/\/github\.com\/[^/]+\/[^/]+$/,
      'client-log-reports': /^https:\/\/(?:github\.com|community\.letsencrypt\.org)\//,
    };
    for (const row of [...Object.values(tables).flat(), ...pkcs11Advice]) {
      const source = factSources[row.source];
      for (const { title, url } of factSentences(row).citations ?? []) {
        assert.equal(title, source.title);
        assert.ok(
          urlPatterns[row.source]?.test(url) ?? url.startsWith(source.url),
          `${row.name}: ${url}`,
        );
      }
    }
  });
});
