import * as assert from 'node:assert/strict';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { InventoryModel } from '../../../../../src/answers/explorerModel/inventory/inventoryModel';
import { toPlainText } from '../../../../../src/answers/explorerModel/viewModel';
import { readLogs } from '../../../../../src/answers/loaders/fileReading';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { atOnce } from '../../../../../src/log/collections/slices';
import { sampleLogFolder } from '../../../../../src/sources/sample/sampleFiles';
import { recordLogs, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';
import {
  keyList,
  kmsCall,
  namedListings,
  plainKey,
  userList,
  verboseKey,
} from '../../../../fixtures/listings';
import { shownFindings } from '../../../../fixtures/shownFindings';
import { explorerWithListings, shownInventory } from '../../../../fixtures/shownInventory';
import { runOnDisk } from '../../../cli/fakeIo';
import { offeredSearch } from '../../../../fixtures/pageActions';

type Row = Readonly<Record<string, string | boolean | string[] | null>>;

describe('the Users and Keys views of the sample @slow', () => {
  let model: ExplorerModel;
  before(async () => {
    model = explorerWithListings(await readLogs([sampleLogFolder], new AbortController().signal));
  });

  for (const at of [undefined, '2026-03-20T12:00:00Z']) {
    it(`show the same facts as the state command, as of ${at ?? 'the end'}`, async () => {
      const args = ['state', sampleLogFolder, '--format', 'json', ...(at ? ['--at', at] : [])];
      const state = JSON.parse((await runOnDisk(args)).stdout) as Record<string, Row[]>;
      const search = at === undefined ? '' : `until:${at}`;
      const date = (time: unknown): string =>
        model.facts.format.shortDate(Date.parse(time as string) * 1000);
      const formatHsmCount = (row: Row): string => `${(row.on as string[]).length} of 2 HSMs`;
      const formatBoolean = (value: unknown): string =>
        value === null ? 'Unknown' : value ? 'Yes' : 'No';
      const sortRows = (rows: readonly unknown[][]) => rows.map((row) => row.join('|')).sort();

      const keys = shownInventory(model, 'keys', search).rows;
      assert.ok(keys.length > 4);
      assert.deepEqual(
        sortRows(
          keys.map((key) => [
            /\d{6}/.exec(key.key!),
            key.type,
            key.owner,
            key.made,
            key.madeBy,
            key.on,
          ]),
        ),
        sortRows(
          state.keys!.map((key) => [
            key.handle,
            key.type ?? 'Unknown',
            key.owner ?? key.madeBy,
            date(key.made),
            key.madeBy,
            formatHsmCount(key),
          ]),
        ),
      );
      for (const { label, handle, extractable } of state.keys!.filter(
        (key) => key.label !== null,
      )) {
        const row = keys.find(({ key }) => key === `${label as string} ${handle as string}`);
        assert.equal(row?.extractable, formatBoolean(extractable));
      }
      const users = shownInventory(model, 'users', search).rows;
      assert.deepEqual(
        sortRows(users.map((user) => [user.name, user.made, user.locked, user.on])),
        sortRows(
          state.users!.map((user) => [
            user.name,
            date(user.made),
            user.locked === null ? '–' : formatBoolean(user.locked),
            formatHsmCount(user),
          ]),
        ),
      );
    });
  }

  it('list users and keys in incidents first, whatever the sort order', () => {
    const { lines, terms } = shownInventory(model, 'keys', '', { column: 'key', isDown: true });
    assert.deepEqual(
      lines.map((line) => (line.kind === 'row' ? line.incident?.level : line.text)),
      [
        'In incidents',
        'high',
        'high',
        'medium',
        'medium',
        'medium',
        'Other persistent keys',
        undefined,
      ],
    );
    assert.deepEqual(terms.slice(0, 3), ['key:262155', 'key:262153', 'key:262162']);
    const [first] = shownInventory(model, 'users').cells;
    assert.match(
      toPlainText(first!.usual!.below!),
      /^17 Apr: logged in for the first time in at least 46 days$/,
    );
  });

  it('say what a user usually does, and when a key was last exported', () => {
    const [payments] = shownInventory(model, 'users', 'user:pay*').cells;
    assert.equal(
      toPlainText(payments!.usual!.content),
      'Exports session keys, about 2 each working day',
    );
    assert.equal(toPlainText(payments!.lastLogin!.below!), '68 refused since');
    const exported = shownInventory(model, 'keys', 'release').rows.map((row) => row.exported);
    assert.deepEqual(exported, ['16 Apr 23:44', 'Never']);
  });

  it('find rows by label, owner, handle and the events of a search', () => {
    const findTerms = (kind: 'users' | 'keys', search: string): string =>
      shownInventory(model, kind, search).terms.toSorted().join(' ');
    assert.equal(findTerms('keys', 'rel*-pub'), 'key:262154');
    assert.equal(findTerms('keys', 'user:signing_app -ec'), 'key:262162');
    assert.equal(findTerms('keys', 'key:release-signing,acq*'), 'key:262155 key:262158');
    assert.equal(findTerms('keys', 'key:0x40009'), 'key:262153');
    assert.equal(findTerms('keys', 'opcode:CN_WRAP_KEY by:signing_app'), 'key:262155');
    assert.equal(findTerms('users', 'key:262155'), 'user:signing_app');
    assert.equal(findTerms('users', 'is:failed since:2026-04-17T18:30'), 'user:payments_app');
    const { shown } = shownInventory(model, 'keys', 'nothing until:2026-04-01');
    assert.equal(shown.count, '0 of 7 keys');
    assert.match(offeredSearch(shown.empty!.action)!, /^until:2026-04-0/);
  });

  it('summarise session keys, deleted keys and deleted users below the table', () => {
    const titles = (kind: 'users' | 'keys', search = '') =>
      shownInventory(model, kind, search).shown.groups.map(({ title }) => title);
    assert.match(titles('keys').join(), /^\d deleted keys?,\d+ session keys$/);
    assert.ok(titles('users').includes('1 deleted user'));
    assert.ok(!titles('users', 'until:2026-03-20').includes('1 deleted user'));
    const [deleted] = shownInventory(model, 'keys', 'key:262152').shown.groups;
    assert.match(toPlainText(deleted!.items[0]!), /262152 Deleted on 10 April by payments_app\.$/);
  });
});

describe('the Users and Keys views', () => {
  const cluster = smallCluster();
  const client = cluster.connect().logIn('payments_app');
  const listedKey = client.makeTokenKey();
  const unlistedKey = client.makeTokenKey();
  client.leave();
  cluster.pass(60);
  cluster.connect().logIn('admin').leave();
  const logs = recordLogs(cluster.events);
  const keys = keyList([
    verboseKey(listedKey, 'tls-root', 'payments_app'),
    verboseKey(7, 'old-root', 'signing_app'),
  ]);

  it('suggest adding a list, and hide the columns that only a list fills', () => {
    const model = explorerWithListings(logs);
    const { shown, cells, messages } = shownInventory(model, 'keys');
    assert.deepEqual(
      shown.columns.map(({ id }) => id),
      ['key', 'owner', 'made', 'origin', 'exported', 'on'],
    );
    assert.deepEqual(cells[0]!.owner!.content, [{ text: 'payments_app', look: 'inferred' }]);
    assert.match(messages.join(), /^The log has no labels/);
    assert.equal(shown.command, 'cloudhsm-cli key list --verbose --max-items 16666');
    const users = shownInventory(model, 'users').shown;
    assert.ok(!users.columns.some(({ id }) => id === 'mfa' || id === 'locked'));
    assert.equal(users.command, 'cloudhsm-cli user list');
  });

  it('find a key by its handle in hexadecimal, even if no event names it', () => {
    const model = explorerWithListings(logs, { 'keys.json': keys });
    for (const handle of [unlistedKey, listedKey, 7]) {
      const search = `0x${handle.toString(16).padStart(16, '0')}`;
      assert.deepEqual(shownInventory(model, 'keys', search).terms, [`key:${handle}`]);
    }
  });

  it('find the keys and users that only a list has', () => {
    const users = userList({
      username: 'veteran',
      mfa: [{ strategy: 'token-sign', status: 'enabled' }],
    });
    const model = explorerWithListings(logs, { 'keys.json': keys, 'users.json': users });
    const [old] = shownInventory(model, 'keys', 'old-*').cells;
    assert.deepEqual(old!.key!.content[0], { text: 'old-root', look: 'inferred' });
    assert.equal(toPlainText(old!.on!.content), 'All HSMs');
    assert.deepEqual(shownInventory(model, 'keys', 'tls').cells[0]!.key!.content[0], {
      text: 'tls-root',
    });
    assert.equal(
      shownInventory(model, 'keys', `key:${unlistedKey}`).rows[0]!.key,
      `${unlistedKey} not in the list`,
    );
    assert.equal(shownInventory(model, 'users', 'user:vet*').rows[0]!.mfa, 'On');
  });

  it('say how well a list matches the log, that it is partial, and that its time is assumed', () => {
    const partial = { '/lists/keys.json': keyList([plainKey(listedKey, 'tls-root')], 12) };
    const { messages, shown } = shownInventory(explorerWithListings(logs, partial), 'keys');
    assert.equal(
      messages[0],
      'Labels from keys.json: this list matches 1 of 2 current keys in the log. Its time is assumed to be the end of the log.',
    );
    assert.equal(shown.listings[0]!.action!.label, 'Set its time…');
    assert.match(messages[1]!, /^keys\.json: this list is partial: it has 1 of the 12 keys/);
    const other = { 'other.json': keyList([plainKey(7, 'foreign')]) };
    const unmatched = shownInventory(explorerWithListings(logs, other), 'keys');
    assert.match(unmatched.messages[0]!, /^other\.json: no label is applied/);
    assert.ok(unmatched.shown.listings[0]!.isWarning);
  });

  it('name each added file of KMS events, so that it can be removed', () => {
    const files = Object.fromEntries(
      (['CreateKey', 'DeleteKey'] as const).map((name) => [
        `/lists/${name}.json`,
        JSON.stringify({ Records: [kmsCall(name, 1, 0, 'cluster-2kzrxm4nwde')] }),
      ]),
    );
    const view = new InventoryModel('keys', explorerWithListings(logs, files));
    atOnce(view.build(namedListings(files)));
    const notes = view.buildView(undefined).listings.slice(0, 2);
    assert.deepEqual(
      notes.map(({ content }) => [toPlainText(content), content[1]?.action]),
      [
        [
          'Calls of AWS KMS from CreateKey.json.',
          { kind: 'showListingMenu', file: '/lists/CreateKey.json' },
        ],
        [
          'Calls of AWS KMS from DeleteKey.json.',
          { kind: 'showListingMenu', file: '/lists/DeleteKey.json' },
        ],
      ],
    );
  });

  it('warn of a key that the log does not show on every HSM', () => {
    const logins = (second: number) => ['a', 'b'].map((hsm) => `${second} ${hsm} 1.1 LOGIN bob`);
    const model = explorerWithListings(
      scriptedLogs(
        ...logins(0),
        '1 a 1.1 GENERATE_KEY 8',
        '1.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 8',
        '1.2 b 1.1 INSERT_MASKED_OBJECT_USER 8',
        '2 a 1.1 GENERATE_KEY 9',
        '2.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 9',
        ...logins(60),
      ),
    );
    const [first, second] = shownInventory(model, 'keys', '', {
      column: 'on',
      isDown: false,
    }).cells;
    assert.deepEqual(
      [toPlainText(first!.on!.content), first!.on!.tone],
      ['1 of 2 HSMs', 'warning'],
    );
    assert.equal(first!.on!.title, 'The log does not show it on hsm-bbbbbbbbbbb.');
    assert.deepEqual(
      [toPlainText(second!.on!.content), second!.on!.tone],
      ['2 of 2 HSMs', undefined],
    );
  });

  it('do not warn of a key whose copy may have come just after the other HSM’s log ends', () => {
    const logs = scriptedLogs(
      '0 a 1.1 LOGIN bob',
      '0 b 1.1 LOGIN bob',
      '60 a 1.1 GENERATE_KEY 8',
      '60.1 a 1.1 EXTRACT_MASKED_OBJECT_USER 8',
      '60.1 b 2.1 LOGIN ann',
    );
    const [key] = shownInventory(explorerWithListings(logs), 'keys', '').cells;
    assert.deepEqual([toPlainText(key!.on!.content), key!.on!.tone], ['At least 1', undefined]);
  });

  it('mark a deleter as inferred if only the copy on another HSM prints the name', () => {
    const logs = scriptedLogs(
      '0 a 1.1 LOGIN bob | User id : 4',
      '0 b 2.1 -',
      '100 b 2.1 DESTROY_OBJECT 7',
      '101 a 1.1 DESTROY_OBJECT 7 | User id : 4',
    );
    const [deleted] = shownInventory(explorerWithListings(logs), 'keys').shown.groups;
    assert.match(toPlainText(deleted!.items[0]!), / by bob \(inferred\)\.$/);
  });

  it('show an inferred lockout after five wrong passwords', () => {
    const wrong = [1, 2, 3, 4, 5].map((one) => `${one * 10} a 2.1 LOGIN bob !163`);
    const model = explorerWithListings(scriptedLogs('0 a 1.1 LOGIN bob', ...wrong));
    const { content, tone } = shownInventory(model, 'users').cells[0]!.locked!;
    assert.deepEqual([content, tone], [[{ text: 'Yes', look: 'inferred' }], 'warning']);
  });

  it('mark a key that breaks a label rule once the key list is added', () => {
    const rule = { id: 'own', level: 'high', title: 'Root', table: 'currentKeys' };
    const rules = readRules(JSON.stringify({ rules: [{ ...rule, where: { label: 'tls-*' } }] }));
    const incidentLabels = (listings = {}) => {
      const model = explorerWithListings(logs, listings);
      atOnce(model.checkRules(rules));
      const findingsJson = JSON.stringify(shownFindings(model));
      assert.match(
        findingsJson,
        'keys' in listings ? /Key tls-root .* is \d+ \w+ old/ : /cannot be decided/,
      );
      const { lines } = shownInventory(model, 'keys');
      return lines
        .flatMap((line) => (line.kind === 'row' ? (line.incident?.label ?? []) : []))
        .filter((label) => label.includes('Root'));
    };
    assert.deepEqual(incidentLabels(), []);
    assert.deepEqual(incidentLabels({ keys }), [
      `In an incident (high): Root: key tls-root ${listedKey}`,
    ]);
  });

  it('name a user who disappeared without a logged deletion', () => {
    const model = explorerWithListings(
      scriptedLogs('0 a 1.1 LOGIN bob', '60 a 2.1 LOGIN bob !206'),
    );
    const { shown } = shownInventory(model, 'users');
    assert.match(toPlainText(shown.notes[0]!.content), /^No HSM has bob any more/);
  });

  it('do not claim “Never” if an event cannot be audited', () => {
    const cellsWith = (...more: readonly string[]) => {
      const lines = ['0 a 1.1 LOGIN bob', '1 a 1.1 GENERATE_KEY 7', ...more];
      return shownInventory(explorerWithListings(scriptedLogs(...lines)), 'keys').rows[0]?.exported;
    };
    assert.deepEqual(
      [cellsWith(), cellsWith('2 a 1.1 WRAP_KEY | Public Key Handle : 0')],
      ['Never', 'Not in log'],
    );
  });

  it('offer to read the rest of a partly loaded cluster, and do not claim “Never”', () => {
    const unread = [{ cause: 'unread', from: 0, to: 1 } as const];
    const model = explorerWithListings(logs.map((log) => ({ ...log, leftOut: unread })));
    model.setState({ ...model.facts.state, canFetch: true, unread });
    const { shown, rows } = shownInventory(model, 'keys');
    assert.match(toPlainText(shown.notes[0]!.content), /^Only part of the log is loaded/);
    assert.equal(shown.notes[0]!.action!.kind, 'readRest');
    assert.equal(rows[0]!.exported, 'Not in log');
  });

  it('sort by a column in either direction', () => {
    const model = explorerWithListings(logs);
    const sorted = (isDown: boolean) =>
      shownInventory(model, 'keys', '', { column: 'made', isDown }).terms;
    const terms = [listedKey, unlistedKey].map((handle) => `key:${handle}`);
    assert.deepEqual([sorted(false), sorted(true)], [terms, terms.toReversed()]);
  });

  it('count the session keys of a user, and say that they are gone', () => {
    const working = smallCluster();
    const signer = working.connect().logIn('signing_app');
    for (const key of [signer.makeSessionKey(), signer.makeSessionKey()]) signer.deleteKey(key);
    const { shown } = shownInventory(explorerWithListings(recordLogs(working.events)), 'keys');
    assert.deepEqual(
      shown.groups.map(({ summary }) => summary),
      ['2 by signing_app, none exported · All gone'],
    );
  });

  it('suggest adding the logs of the other HSMs if keys were copied to them', () => {
    const actions = (shownLogs: typeof logs) =>
      shownInventory(explorerWithListings(shownLogs), 'keys').shown.notes.map(
        ({ action }) => action?.kind,
      );
    assert.ok(actions(logs.slice(0, 1)).includes('addLogs'));
    assert.ok(!actions(logs).includes('addLogs'));
  });

  it('say that older keys may be missing, unless the log is whole or a list has them', () => {
    const saysSo = (...args: Parameters<typeof explorerWithListings>): boolean =>
      shownInventory(explorerWithListings(...args), 'keys').messages.some((message) =>
        /^The log begins on .*Older keys are here only if/.test(message),
      );
    const late = scriptedLogs('0 a 1.1 LOGIN bob', '1 a 1.1 GENERATE_KEY 7');
    assert.deepEqual([saysSo(late), saysSo(logs), saysSo(late, { keys })], [true, false, false]);
  });

  it('say why they are empty', () => {
    const emptyMessage = (model: ExplorerModel, search = ''): string =>
      toPlainText(shownInventory(model, 'users', search).shown.empty!.content);
    assert.match(emptyMessage(explorerWithListings([])), /^There are no audit events/);
    assert.match(
      emptyMessage(explorerWithListings(logs), 'until:2020-01-01'),
      /no user at this time/,
    );
    const several = logs.map((log, at) => ({ ...log, cluster: `cluster-${at}` }));
    assert.match(emptyMessage(explorerWithListings(several)), /several clusters/);
  });
});
