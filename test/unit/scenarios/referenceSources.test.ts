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
    it('should name every row once', () => {
      const names = rows.map((row) => row.name);
      assert.deepEqual(
        names.filter((each, index) => each === '' || names.indexOf(each) !== index),
        [],
      );
    });

    it('should give no code twice', () => {
      const codes = rows.flatMap(({ code }) => (code === undefined ? [] : [code]));
      assert.equal(new Set(codes).size, codes.length);
    });

    it('should give the source and the confidence of every row', () => {
      for (const row of rows) {
        assert.ok(row.source in factSources, row.name);
        assert.ok(confidences.includes(row.confidence), row.name);
      }
    });

    it('should link to secure pages only', () => {
      for (const { name: row, link } of rows) {
        if (link !== undefined) assert.equal(new URL(link).protocol, 'https:', row);
      }
    });

    it('should be written in whole sentences that are short enough to read at a glance', () => {
      for (const sentence of rows.flatMap(sentencesOf)) {
        assert.match(sentence, /^(?:\(\d\) )?[A-Z].*\.$/);
        assert.ok(sentence.length <= maxSentenceLength, `${sentence.length}: ${sentence}`);
      }
    });

    it('should explain every row in one sentence', () => {
      for (const { meaning } of rows) {
        assert.doesNotMatch(meaning, /\.\s+[A-Z]/);
      }
    });

    it('should say “probably” in every inferred meaning', () => {
      for (const { meaning, confidence } of rows) {
        if (confidence === 'inferred') assert.match(meaning, /\bprobably\b/i);
      }
    });

    it('should keep research notes out of what users read', () => {
      assert.deepEqual(
        rows.flatMap(sentencesOf).filter((sentence) => researchNotes.test(sentence)),
        [],
      );
    });

    it('should cite the source of whatever AWS does not document, and its provenance', () => {
      for (const row of rows) {
        if (row.confidence === 'documented' && row.provenance === undefined) continue;
        const { citations: [citation] = [] } = factSentences(row);
        assert.ok(citation, row.name);
        assert.ok(citation.tooltip.startsWith(factSources[row.source].title), row.name);
        assert.ok(citation.tooltip.endsWith(row.provenance ?? ''), row.name);
      }
    });

    it('should be frozen', () => {
      for (const row of rows) assert.ok(Object.isFrozen(row), row.name);
    });
  });
}

describe('the advice on PKCS #11 codes', () => {
  it('should keep research notes out of what users read', () => {
    assert.deepEqual(
      pkcs11Advice.flatMap(sentencesOf).filter((sentence) => researchNotes.test(sentence)),
      [],
    );
  });
});

describe('a remedy with its cause', () => {
  it('should be short enough to reach an assistant uncut', () => {
    const rows = [...clientMessages, ...pkcs11Advice, ...responses];
    const long = rows.filter((row) => (remedyOf(row)?.length ?? 0) > maxSentenceOfTools);
    assert.deepEqual(
      long.map(({ name }) => name),
      [],
    );
  });
});

describe('the sources of the reference tables', () => {
  it('should have a title and a secure address each', () => {
    for (const { title, url } of Object.values(factSources)) {
      assert.ok(title.length > 0);
      assert.equal(new URL(url).protocol, 'https:');
    }
  });

  it('should each be cited by a row', () => {
    const named = new Set(Object.values(tables).flatMap((rows) => rows.map((row) => row.source)));
    const unnamed = Object.keys(factSources).filter(
      (key) => !named.has(key as keyof typeof factSources),
    );
    assert.deepEqual(unnamed, []);
  });

  it('should have a name for each page of AWS that a hover links to', () => {
    const { metrics: _withoutHovers, ...hovered } = tables;
    const links = [...Object.values(hovered).flat(), ...pkcs11Advice].map(({ link = '' }) => link);
    assert.deepEqual(
      links.filter((link) => link.includes('docs.aws.') && pageName(link) === undefined),
      [],
    );
  });

  it('should be cited with a link into the source that is named', () => {
    // These have pages in several places.
    const places: Partial<Record<FactSourceId, RegExp>> = {
      'aws-reference': /\/cloudhsm-audit-log-reference\.(?:html|md)$/,
      'aws-client-sample': /^https:\/\/github\.com\/aws-samples\//,
      'public-code': /^https:\/\/github\.com\/[^/]+\/[^/]+$/,
      'client-log-reports': /^https:\/\/(?:github\.com|community\.letsencrypt\.org)\//,
    };
    for (const row of [...Object.values(tables).flat(), ...pkcs11Advice]) {
      const own = factSources[row.source];
      for (const { title, url } of factSentences(row).citations ?? []) {
        assert.equal(title, own.title);
        assert.ok(places[row.source]?.test(url) ?? url.startsWith(own.url), `${row.name}: ${url}`);
      }
    }
  });
});
