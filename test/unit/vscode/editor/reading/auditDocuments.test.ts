import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { getSingleLogRecord } from '../../../../../src/cluster/subjects/singleLogRecord';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { AuditDocuments } from '../../../../../src/vscode/editor/reading/auditDocuments';
import { auditLogText } from '../../../../bench/fixtures/auditLog';
import { clusterStory } from '../../../../fixtures/cluster/clusterStory';

/** A minimal document that can be edited and closed. */
class FakeDocument {
  readonly uri = { path: '/audit.log' };
  version = 1;
  isClosed = false;
  /** A large one is tested in VS Code itself. */
  readonly lineCount = 1;
  getTextCalls = 0;

  constructor(private text: string) {}

  getText(): string {
    this.getTextCalls++;
    return this.text;
  }

  edit(change: (text: string) => string): void {
    this.text = change(this.text);
    this.version++;
  }

  get document(): vscode.TextDocument {
    return this as unknown as vscode.TextDocument;
  }
}

/** Documents whose reads pause after every step; each pause calls `onPause` with its number. */
function documentsOf(onPause: (pause: number) => void = () => undefined): AuditDocuments {
  let pauses = 0;
  const slicing = {
    nowMs: () => 0,
    sliceMs: 0,
    pause: () => {
      onPause(++pauses);
      return Promise.resolve();
    },
  };
  return new AuditDocuments(undefined, slicing);
}

/** Long enough for several steps. */
const text = auditLogText(8000, 5);

describe('an audit document that is read in slices', () => {
  it('is read only once for several callers', async () => {
    let pauses = 0;
    const fake = new FakeDocument(text);
    const documents = documentsOf((pause) => (pauses = pause));
    const logs = await Promise.all([documents.read(fake.document), documents.read(fake.document)]);
    assert.ok(pauses >= 3);
    assert.equal(logs[0]?.length, 8000);
    assert.equal(logs[1], logs[0]);
    assert.equal(fake.getTextCalls, 1);
    assert.equal(documents.readSync(fake.document), logs[0]);
    assert.equal(await documents.read(fake.document), logs[0]);
  });

  it('can be read synchronously during a sliced read, with the same result', async () => {
    const fake = new FakeDocument(text);
    const syncLogs: AuditLog[] = [];
    const documents = documentsOf((pause) => {
      if (pause === 3) syncLogs.push(documents.readSync(fake.document));
    });
    const log = await documents.read(fake.document);
    assert.equal(syncLogs[0]?.length, 8000);
    assert.equal(log, syncLogs[0]);
  });

  it('reflects an edit made while it is being read', async () => {
    const fake = new FakeDocument(text);
    const documents = documentsOf((pause) => {
      if (pause === 3) fake.edit((old) => old.slice(0, old.indexOf('\n\nTime:', 1000) + 2));
    });
    const log = await documents.read(fake.document);
    assert.equal(log?.text, fake.getText());
    assert.ok(log.length > 0 && log.length < 20);
  });

  it('follows edits that come faster than it is read', async () => {
    const fake = new FakeDocument(text);
    const documents = documentsOf(() => fake.edit((old) => `${old}\n`));
    const log = await documents.read(fake.document);
    assert.equal(log?.text, fake.getText());
    assert.equal(log.length, 8000);
  });

  it('stops being read when it is closed', async () => {
    let pauses = 0;
    const fake = new FakeDocument(text);
    const documents = documentsOf((pause) => {
      pauses = pause;
      fake.isClosed = true;
    });
    assert.equal(await documents.read(fake.document), undefined);
    assert.equal(pauses, 1);
  });

  it('is read again after getting its text failed', async () => {
    const fake = new FakeDocument(text);
    const failing = fake as { getText(): string };
    failing.getText = () => {
      throw new Error('no text');
    };
    const documents = documentsOf();
    await assert.rejects(documents.read(fake.document), /no text/);
    assert.throws(() => documents.readSync(fake.document), /no text/);
    failing.getText = () => text;
    assert.equal(documents.readSync(fake.document).length, 8000);
  });

  it('has a cluster record that reflects its text after an edit', async () => {
    const [first, second] = clusterStory().hsms[0]?.events.reduce(
      ([one, other], event, at) =>
        at < 60 ? [`${one}${event.text}\n\n`, other] : [one, `${other}${event.text}\n\n`],
      ['', ''],
    ) ?? ['', ''];
    const fake = new FakeDocument(first);
    const documents = documentsOf();
    await documents.readRecord(fake.document);
    fake.edit((old) => old.replace('CN_LOGIN', 'CN_LOGOUT') + second);
    const log = await documents.readRecord(fake.document);
    assert.equal(log?.text, fake.getText());
    assert.deepEqual(
      getSingleLogRecord(log).senderAt(0, 70),
      getSingleLogRecord(AuditLog.of(log.text)).senderAt(0, 70),
    );
  });
});
