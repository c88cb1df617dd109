import * as assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { link, readFile, readdir } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import type { LogRow } from '../../../src/answers/input/namedLog';
import { buildEvidenceFiles } from '../../../src/answers/export/evidenceFiles';
import type { RawSource } from '../../../src/answers/export/rawSource';
import {
  exportSteps,
  type EventList,
  type ExportFormat,
} from '../../../src/answers/export/exportedEvents';
import type { EvidenceSource, EvidenceManifest } from '../../../src/answers/export/manifest';
import { writeFileAtomically, writeFolderAtomically } from '../../../src/vscode/files/atomicFiles';
import { findStreamArn } from '../../../src/vscode/addresses/streamAddress';
import { skip } from '../../host/skips';
import { auditLog, loginOf, someTimeUsecs } from '../auditTexts';
import { FakeSource } from '../fakeSource';
import {
  activateExtension,
  activeEditor,
  closeEditors,
  writeWorkspaceFile,
  writeAndOpen,
  showLine,
} from '../openDocuments';

const text = auditLog(
  loginOf('alice', { sequence: 1 }),
  loginOf('bob', {
    sequence: 2,
    usecs: someTimeUsecs + 1_000_000n,
    response: { code: 163, verdict: 'error', text: 'RET_USER_LOGIN_FAILURE' },
  }),
  loginOf('carol', { sequence: 3, usecs: someTimeUsecs + 2_000_000n }),
);

async function copyWith(command: string): Promise<string> {
  await vscode.env.clipboard.writeText('');
  await vscode.commands.executeCommand(`cloudhsm.${command}`);
  return vscode.env.clipboard.readText();
}

function select(fromLine: number, toLine: number): void {
  activeEditor().selection = new vscode.Selection(fromLine, 0, toLine, 0);
}

function list(name = '/tmp/hsm-aaaaaaaaaaa.log', events?: readonly LogRow[]): EventList {
  const log = AuditLog.of(text);
  return {
    sources: [{ file: name }],
    logs: [{ log, name: 'hsm-aaaaaaaaaaa' }],
    events: events ?? [0, 1, 2].map((row) => ({ log: 0, row })),
  };
}

function exportText(format: ExportFormat, of = list()): string {
  return Buffer.from(atOnce(exportSteps(of, format, () => undefined))).toString();
}

const slicing = { nowMs: () => 0, pause: () => Promise.resolve(), sliceMs: 1 };

describe('copying an event', () => {
  before(activateExtension);
  afterEach(closeEditors);

  it('copies it from the raw text as JSON, as Markdown or as a decoded line', async () => {
    const document = await writeAndOpen('export/cluster-abcdefghijk/copy.hsmaudit', text);
    await showLine(document, 13);
    const json = JSON.parse(await copyWith('copyEventAsJson')) as Record<string, unknown>;
    assert.equal(json.cluster, 'cluster-abcdefghijk');
    assert.ok(JSON.stringify(json).includes('"bob"'), JSON.stringify(json));
    assert.match(await copyWith('copyEventAsMarkdown'), /^\*\*User login\*\*[^]*\| bob \|/);
    assert.match(
      await copyWith('copyEventAsLine'),
      /^2026-\S+ {2}FAILED 163 {2}CN_LOGIN {2}bob {2}user "bob"[^\n]*\n$/,
    );
  });

  it('copies all selected events, from the raw text or the decoded view', async () => {
    const document = await writeAndOpen('export/copy.hsmaudit', text);
    await showLine(document, 0);
    select(2, 15);
    const raw = JSON.parse(await copyWith('copyEventAsJson')) as unknown[];
    assert.equal(raw.length, 2);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    select(2, 4);
    const lines = (await copyWith('copyEventAsLine')).trimEnd().split('\n');
    assert.deepEqual(
      lines.map((line) => /user "(\w+)"/.exec(line)?.[1]),
      ['bob', 'carol'],
    );
  });

  it('copies each event once and in log order, however many selections touch it', async () => {
    const document = await writeAndOpen('export/copy.hsmaudit', text);
    await showLine(document, 0);
    const box = [15, 14, 2, 1].map((line) => new vscode.Selection(line, 0, line, 4));
    activeEditor().selections = box;
    const names = async (): Promise<readonly (string | undefined)[]> =>
      (await copyWith('copyEventAsLine'))
        .trimEnd()
        .split('\n')
        .map((line) => /user "(\w+)"/.exec(line)?.[1]);
    assert.deepEqual(await names(), ['alice', 'bob']);
    await vscode.commands.executeCommand('cloudhsm.openAsText');
    activeEditor().selections = [3, 2, 2].map(
      (line, at) => new vscode.Selection(line, 4 * at, line, 4 * at + 2),
    );
    assert.deepEqual(await names(), ['bob', 'carol']);
  });
});

describe('exported events', () => {
  it('are written as raw text, JSON lines or CSV', () => {
    assert.equal(exportText('raw'), text);
    const objects = exportText('ndjson')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as unknown);
    assert.equal(objects.length, 3);
    assert.ok(JSON.stringify(objects[1]).includes('hsm-aaaaaaaaaaa'));
    const csv = exportText('csv').trimEnd().split('\r\n');
    assert.equal(csv.length, 4);
    // Excel needs the BOM for non-ASCII names.
    assert.ok(csv[0]?.startsWith('\ufeffkind,'));
  });

  it('keep the line ends of their log', () => {
    const windows = text.replaceAll('\n', '\r\n');
    const log = AuditLog.of(windows);
    assert.equal(exportText('raw', { ...list(), logs: [{ log, name: undefined }] }), windows);
  });

  it('include only the chosen events, in the order given', () => {
    const of = list(undefined, [
      { log: 0, row: 2 },
      { log: 0, row: 0 },
    ]);
    assert.match(exportText('raw', of), /carol[^]*alice/);
    assert.doesNotMatch(exportText('ndjson', of), /bob/);
  });

  it('replace a file as a whole, and never write into the old one', async () => {
    const uri = await writeWorkspaceFile('export/replaced/whole.csv', 'old');
    // A second name for the old file shows whatever is written into it.
    const old = path.join(path.dirname(uri.fsPath), 'old.csv');
    await link(uri.fsPath, old);
    await writeFileAtomically(uri, new TextEncoder().encode('new'));
    assert.equal(await readFile(uri.fsPath, 'utf8'), 'new');
    assert.equal(await readFile(old, 'utf8'), 'old');
    assert.deepEqual((await readdir(path.dirname(old))).sort(), ['old.csv', 'whole.csv']);
  });

  it('keep the old files and leave no temporary one if writing fails halfway', async () => {
    const old = await writeWorkspaceFile('export/failed/evidence/old.txt', 'old');
    const target = vscode.Uri.joinPath(old, '..');
    const files = new Map(['a', 'a/below-a-file'].map((name) => [name, new Uint8Array(1)]));
    await assert.rejects(writeFolderAtomically(target, files, new AbortController().signal));
    assert.deepEqual(await readdir(path.dirname(target.fsPath)), ['evidence']);
    assert.deepEqual(await readdir(target.fsPath), ['old.txt']);
  });

  it('leave no folder behind if the export is cancelled', async () => {
    const abort = new AbortController();
    const base = await writeWorkspaceFile('export/cancelled.txt', '');
    const target = vscode.Uri.joinPath(base, '../evidence-cancelled');
    const files = new Map([['a', new Uint8Array(1)]]);
    abort.abort();
    await assert.rejects(writeFolderAtomically(target, files, abort.signal), {
      name: 'AbortError',
    });
    assert.ok(!existsSync(target.fsPath));
    assert.ok(!existsSync(`${target.fsPath}.unfinished`));
  });
});

describe('evidence', () => {
  const hostile = '/tmp/a b\u202e$(x)|\n.log';

  async function buildEvidence(
    name: string,
    known: Partial<RawSource> = {},
    content = text,
  ): Promise<ReadonlyMap<string, Uint8Array>> {
    const of = {
      ...list(name, [{ log: 0, row: 1 }]),
      logs: [{ log: AuditLog.of(content), name: 'hsm-aaaaaaaaaaa' }],
    };
    const parts: number[] = [];
    const files = await buildEvidenceFiles(
      {
        list: of,
        raw: [
          {
            address: vscode.Uri.file(name).toString(),
            baseName: path.basename(name),
            path: name,
            bytes: new TextEncoder().encode(content),
            arn: 'arn:aws:logs:eu-central-1:123456789012:log-group:x:log-stream:y',
            whole: false,
            ...known,
          },
        ],
        search: 'failed',
        isSelection: false,
        nowMs: Date.UTC(2026, 2, 12),
        version: '1.2.3',
      },
      { slicing, signal: new AbortController().signal, progress: (part) => parts.push(part) },
    );
    assert.equal(parts.at(-1), 1);
    return files;
  }

  it('contains the source bytes, the events and a manifest', async () => {
    const files = await buildEvidence('/tmp/hsm-aaaaaaaaaaa.log');
    const read = (name: string): string => new TextDecoder().decode(files.get(name));
    assert.equal(read('source-1-hsm-aaaaaaaaaaa.log'), text);
    assert.equal(read('events.ndjson').trimEnd().split('\n').length, 1);
    const manifest = JSON.parse(read('manifest.json')) as EvidenceManifest;
    assert.equal(manifest.made, '2026-03-12T00:00:00.000Z');
    assert.deepEqual(manifest.tool, { name: 'CloudHSM Log Explorer', version: '1.2.3' });
    assert.equal(manifest.filter, 'failed');
    const [source] = manifest.sources;
    assert.equal(source?.events, 3);
    assert.equal(source.failures, 1);
    assert.equal(source.first, '2026-03-12T03:12:07.140812Z');
    assert.equal(source.last, '2026-03-12T03:12:09.140812Z');
    assert.equal(source.whole, false);
    assert.equal(source.decodedFromTheseBytes, true);
    assert.match(String(source.arn), /^arn:aws:logs/);
    assert.equal(manifest.decoded.events, 1);
  });

  it('records whether a source is complete, and lists its gaps', async () => {
    const source = async (known: Partial<RawSource>, content?: string): Promise<EvidenceSource> => {
      const files = await buildEvidence('/tmp/a.log', known, content);
      const text = new TextDecoder().decode(files.get('manifest.json'));
      return (JSON.parse(text) as EvidenceManifest).sources[0] ?? assert.fail();
    };
    const events = [1, 2, 5].map((sequence) =>
      loginOf('alice', { sequence, usecs: someTimeUsecs + BigInt(sequence) * 1_000_000n }),
    );
    const gap = { hsm: 'hsm-aaaaaaaaaaa', rebootCounter: '0x107', first: '0x3', last: '0x4' };
    const range = { from: '2026-03-12T03:00:00Z' };
    const part = await source({ complete: true, range }, auditLog(...events));
    assert.equal(part.complete, false);
    assert.deepEqual(
      part.gaps?.map(({ count, after, before, ...numbers }) => [numbers, count, after, before]),
      [[gap, 2, '2026-03-12T03:12:09.140812Z', '2026-03-12T03:12:12.140812Z']],
    );
    const whole = await source({ complete: true, range });
    assert.deepEqual([whole.complete, whole.gaps, whole.whole], [true, undefined, false]);
    const cut = await source({ complete: true });
    assert.deepEqual([cut.complete, cut.gaps?.map(({ first }) => first)], [false, ['0x0']]);
    assert.equal((await source({ complete: false, range })).complete, false);
    const unnumbered = auditLog(...events).replace(/^Sequence No.*\n/gm, '');
    assert.equal('complete' in (await source({ complete: true }, unnumbered)), false);
    const found = await source({ complete: true, excerpt: 'search: failed' }, auditLog(...events));
    assert.deepEqual([found.complete, found.gaps], [true, undefined]);
  });

  it('includes a report that refers to the source files beside it', async () => {
    const files = await buildEvidence('/tmp/hsm-aaaaaaaaaaa.log');
    const report = new TextDecoder().decode(files.get('report.html'));
    assert.match(report, /^<!doctype html>/);
    assert.match(report, /source-1-hsm-aaaaaaaaaaa\.log/);
    const manifest = JSON.parse(
      new TextDecoder().decode(files.get('manifest.json')),
    ) as EvidenceManifest;
    assert.equal(manifest.report?.file, 'report.html');
  });

  for (const name of ['/tmp/hsm-aaaaaaaaaaa.log', hostile]) {
    it(`is verified by sha256sum, whatever the log is called: ${JSON.stringify(name)}`, async function () {
      if (spawnSync('sha256sum', ['--version']).status !== 0)
        skip(this, 'sha256sum is not installed');
      const base = await writeWorkspaceFile('export/evidence.txt', '');
      const target = vscode.Uri.joinPath(base, `../evidence-${name.length}`);
      await writeFolderAtomically(target, await buildEvidence(name), new AbortController().signal);
      const check = () =>
        execFileSync('sha256sum', ['-c', 'SHA256SUMS'], { cwd: target.fsPath, encoding: 'utf8' });
      assert.equal(check().match(/: OK$/gm)?.length, 7);
      assert.doesNotMatch(await readFile(`${target.fsPath}/manifest.json`, 'utf8'), /\u202e/);
      await vscode.workspace.fs.writeFile(
        vscode.Uri.joinPath(target, 'events.ndjson'),
        new TextEncoder().encode('{}'),
      );
      assert.throws(check);
    });
  }

  it('uses the stream’s ARN from AWS, or none if it is not listed or listing fails', async () => {
    const source = new FakeSource([['a'], ['b']], [[{ name: 'hsm-b', arn: 'arn:b' }]]);
    const address = { connection: 'x', logGroup: '/aws/cloudhsm/b', stream: 'hsm-b' };
    assert.equal(await findStreamArn(source, address), 'arn:b');
    assert.equal(await findStreamArn(source, { ...address, stream: 'gone' }), undefined);
    source.failure = new Error('no');
    assert.equal(await findStreamArn(source, address), undefined);
  });
});
