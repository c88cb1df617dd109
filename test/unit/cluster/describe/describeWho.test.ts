import assert from 'node:assert/strict';
import { describeWho } from '../../../../src/cluster/describe/describeWho';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';

const [first, second] = clusterStory().hsms.map(({ events }) => events);
const written = (events = first ?? []): AuditLog =>
  AuditLog.of(events.map(({ text }) => `${text}\n\n`).join(''));

/** Describes the first event that has this opcode and contains `text`. */
function describing(log: AuditLog, opcode: string, text = '') {
  const row = [...Array(log.length).keys()].find(
    (one) => log.table.opcode(one) === opcode && log.eventText(one).includes(text),
  );
  assert.ok(row !== undefined);
  return { row, title: undefined, sentences: [], event: undefined, ...describeWho(log, row) };
}

describe('who did it, in words', () => {
  it('is marked where it is inferred, and names the event of the login', () => {
    const log = written();
    const { title, sentences, event, row } = describing(log, 'CN_DELETE_USER', 'maintenance');
    assert.equal(title, 'By security_officer (inferred)');
    assert.match(sentences.join(' '), /logged in on the same client connection/);
    assert.equal(event?.name, 'Login');
    const login = log.table.rowAtLine(event.line);
    assert.ok(login < row);
    assert.deepEqual(
      [log.table.opcode(login), log.table.user(login)],
      ['CN_LOGIN', 'security_officer'],
    );
    assert.match(event.place, new RegExp(`, line ${event.line + 1}$`));
  });

  it('is recorded where the event prints it, and a login leads to no other event', () => {
    const { title, sentences, event } = describing(written(), 'CN_LOGIN', 'security_officer');
    assert.equal(title, 'By security_officer');
    assert.match(sentences.join(' '), /itself names this user/);
    assert.equal(event, undefined);
  });

  it('is left out for commands that no user sends', () => {
    for (const opcode of ['CN_INIT_TOKEN', 'CN_BACKUP_BEGIN']) {
      assert.equal(describing(written(), opcode).title, undefined, opcode);
    }
  });

  it('says why nobody can be named', () => {
    assert.match(
      describing(written(), 'CN_CREATE_APPLIANCE_USER').sentences.join(' '),
      /has no login for the command/,
    );
    const both = [...(first ?? []).slice(0, 60), ...(second ?? []).slice(0, 60)];
    const mixed = written(
      both
        .map((event) => ({
          ...event,
          text: event.text
            .replace(/(Session Handle[^:]*:\s*)0x\w+/, '$10x1004001')
            .replace(/(Reboot counter[^:]*:\s*)0x\w+/, '$10x1'),
        }))
        .sort((one, other) => Number(one.usecs - other.usecs)),
    );
    const { title, sentences } = describing(mixed, 'CN_EXTRACT_MASKED_OBJECT_USER');
    assert.equal(title, 'Sender not known');
    assert.match(sentences.join(' '), /cannot be determined: the log mixes several HSMs/);
  });
});
