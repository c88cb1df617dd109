import * as assert from 'node:assert/strict';
import { formatTerm } from '../../../src/log/search/searchTerms';
import { formatEventMarkdown, formatEventLine } from '../../../src/log/export/markdown';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import { safeFileName } from '../../../src/log/text/printable';
import { buildEvidenceFiles } from '../../../src/answers/export/evidenceFiles';
import {
  exportSteps,
  type EventList,
  type ExportFormat,
} from '../../../src/answers/export/exportedEvents';
import { itKeepsTextInert, type Surface } from '../../fixtures/hostileSurfaces';
import { hostileLog, hostileTexts, unknownLines } from '../../fixtures/hostileTexts';

function list(text = hostileLog): EventList {
  const log = AuditLog.of(text);
  return {
    sources: [{ file: '/tmp/hsm-a.log' }],
    logs: [{ log, name: 'hsm-a' }],
    events: Array.from({ length: log.length }, (_, row) => ({ log: 0, row })),
  };
}

function exportedLines(format: ExportFormat, end: string, log = hostileLog): readonly string[] {
  const text = Buffer.from(atOnce(exportSteps(list(log), format, () => undefined))).toString();
  return text.split(end).filter((line) => line !== '');
}

/** The lines of a CSV export, without the byte order mark. */
function csvLines(log?: string): readonly string[] {
  return exportedLines('csv', '\r\n', log).map((line) => line.replace(/^\ufeffkind/, 'kind'));
}

const surfaces: Readonly<Record<string, Surface>> = {
  'JSON lines': {
    holds: 'all',
    also: (line) => assert.doesNotThrow(() => JSON.parse(line)),
    texts: () => exportedLines('ndjson', '\n'),
  },
  'JSON lines with senders': {
    holds: 'all',
    also: (line) => assert.doesNotThrow(() => JSON.parse(line)),
    texts: () => exportedLines('ndjson-who', '\n'),
  },
  CSV: {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line, /(?:^|,)"?[=+@-](?!\d)/),
    texts: () => csvLines(),
  },
  'JSON lines of unknown lines': {
    holds: 'all',
    also: (line) => assert.doesNotThrow(() => JSON.parse(line)),
    texts: () => exportedLines('ndjson', '\n', unknownLines),
  },
  'CSV of unknown lines': {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line, /(?:^|,)"?[=+@-](?!\d)/),
    texts: () => csvLines(unknownLines),
  },
  'Markdown of unknown lines': {
    holds: 'all',
    also: (line) => assert.doesNotMatch(line.replace(/\\[!-/:-@[-`{-~]/g, ''), /[<`[]/),
    texts: () => {
      const { log } = list(unknownLines).logs[0]!;
      return hostileTexts.flatMap((_, row) =>
        formatEventMarkdown(log.event(row), { stream: 'hsm-a' }).split('\n'),
      );
    },
  },
  'Markdown that is copied': {
    holds: 'all',
    texts: () => {
      const { log } = list().logs[0]!;
      return hostileTexts.flatMap((_, row) => {
        const text = formatEventMarkdown(log.event(row), { stream: 'hsm-a' });
        for (const line of text.split('\n')) {
          const bare = line.replace(/\\[!-/:-@[-`{-~]/g, '');
          assert.match(bare, /^(?:|\*\*[^*|<[`]*\*\*, [^*|<[`]*|\|(?:[^|<[`*]*\|){2})$/);
        }
        return text.split('\n');
      });
    },
  },
  'a line that is copied': {
    holds: 'all',
    longest: 2000,
    texts: () => {
      const { log } = list().logs[0]!;
      const lines = hostileTexts.map((_, row) =>
        formatEventLine(log.event(row), { stream: 'hsm-a' }),
      );
      for (const line of lines) assert.equal(line.split(/ {2,}/).length, 9, line);
      return lines;
    },
  },
  'the manifest of evidence': {
    holds: 'all',
    async texts() {
      const name = hostileTexts.map(({ text }) => text).join('');
      const files = await buildEvidenceFiles(
        {
          list: list(),
          raw: [
            {
              address: name,
              baseName: name,
              path: null,
              bytes: new TextEncoder().encode(hostileLog),
              whole: true,
            },
          ],
          search: hostileTexts.map(({ text }) => formatTerm('user', text)).join(' '),
          isSelection: false,
          nowMs: 0,
          version: '1.2.3',
        },
        {
          slicing: { nowMs: () => 0, pause: () => Promise.resolve(), sliceMs: 1 },
          signal: new AbortController().signal,
          progress: () => undefined,
        },
      );
      const manifest = new TextDecoder().decode(files.get('manifest.json'));
      assert.doesNotThrow(() => JSON.parse(manifest));
      for (const name of files.keys()) assert.match(name, /^[\w.-]{1,120}$/);
      return manifest.split('\n');
    },
  },
  'the name of an exported file': {
    holds: 'all',
    longest: 130,
    also: (name) => assert.match(name, /^[^<>:"/\\|?*]+\.csv$/),
    texts: () =>
      hostileTexts.map(({ text }) => safeFileName(`${text.slice(0, 50)}${text.slice(-20)}.csv`)),
  },
};

describe('hostile text stays plain text', () => itKeepsTextInert(surfaces));
