import assert from 'node:assert/strict';
import { describeSenderColumn } from '../../../../src/cluster/describe/describeSender';
import { createRawLogContext } from '../../../../src/cluster/describe/hoverContext';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { clusterStory } from '../../../fixtures/cluster/clusterStory';
import { hoverText } from '../../../fixtures/hoverText';

const [first, second] = clusterStory().hsms.map(({ events }) => events);
const logOf = (events = first ?? []): AuditLog =>
  AuditLog.of(events.map(({ text }) => `${text}\n\n`).join(''));

/** Describes the first event that has this opcode and contains `text`. */
function senderHover(log: AuditLog, opcode: string, text = ''): string {
  const row = [...Array(log.length).keys()].find(
    (one) => log.table.opcode(one) === opcode && log.eventText(one).includes(text),
  );
  assert.ok(row !== undefined);
  return hoverText(describeSenderColumn(createRawLogContext(log, row))!);
}

describe('the description of an event’s sender', () => {
  it('marks an inferred sender, and links to the login', () => {
    const log = logOf();
    const text = senderHover(log, 'CN_DELETE_USER', 'maintenance');
    const [, line] =
      /security_officer\*\* \(inferred from \[the login on line (\d+)\]\(#\1\)/.exec(text) ?? [];
    const login = log.table.rowAtLine(Number(line) - 1);
    assert.deepEqual(
      [log.table.opcode(login), log.table.user(login)],
      ['CN_LOGIN', 'security_officer'],
    );
  });

  it('names the user that the event prints, without referring to a login', () => {
    for (const opcode of ['CN_LOGIN', 'CN_LOGOUT'])
      assert.match(
        senderHover(logOf(), opcode, 'security_officer'),
        /Sent by \*\*security_officer\*\*\.\n---\nThe event itself names this user/,
      );
  });

  it('names AWS only for the opcodes that the service sends', () => {
    for (const opcode of ['CN_INIT_TOKEN', 'CN_BACKUP_BEGIN', 'CN_CREATE_APPLIANCE_USER'])
      assert.match(senderHover(logOf(), opcode), /AWS does this itself/, opcode);
    const deletions = logOf(first?.filter(({ text }) => text.includes('CN_DELETE_USER')));
    assert.doesNotMatch(senderHover(deletions, 'CN_DELETE_USER'), /AWS/);
  });

  it('explains that the sender is unknown if the log mixes HSMs', () => {
    const both = [...(first ?? []).slice(0, 60), ...(second ?? []).slice(0, 60)];
    const mixed = logOf(
      both
        .map((event) => ({
          ...event,
          text: event.text
            .replace(/(Session Handle[^:]*:\s*)0x\w+/, '$10x1004001')
            .replace(/(Reboot counter[^:]*:\s*)0x\w+/, '$10x1'),
        }))
        .sort((one, other) => Number(one.usecs - other.usecs)),
    );
    assert.match(senderHover(mixed, 'CN_EXTRACT_MASKED_OBJECT_USER'), /unknown: .* mixes HSMs/);
  });
});
