import assert from 'node:assert/strict';
import { buildFindingsBadge } from '../../../../../src/answers/explorerModel/findings/findingsModel';
import { shownFindings } from '../../../../fixtures/shownFindings';
import { atOnce } from '../../../../../src/log/collections/slices';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import type { ExplorerModel } from '../../../../../src/answers/explorerModel/explorerModel';
import { seededRandom } from '../../../../../generators/sample/random';
import { connectedLine, connectingLine, clientRecord } from '../../../../fixtures/clientLines';
import { recordWrappings } from '../../../../fixtures/recordWrappings';
import { refusedLogin } from '../../../../fixtures/shippedLogs';
import { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import {
  textOf,
  linesOf,
  sentenceOf,
  emptyExplorer,
  shownTexts,
  exploredCluster,
  eventLinesOf,
} from '../../../../fixtures/exploredCluster';
import { hsmNames, recordLogs, smallCluster } from '../../../../fixtures/cluster/clusterStory';

const hsms = [{ id: hsmNames.first, address: '10.0.1.10' }];
const refusal = 'Incorrect authentication credentials';

function buildExplorer(
  cluster: SimulatedCluster,
  ...logs: readonly (readonly string[])[]
): ExplorerModel {
  const model = emptyExplorer(cluster);
  const clients = logs.map((lines) => ({
    log: atOnce(indexClientLog(lines.join('\n'))),
    name: 'app.log',
  }));
  atOnce(model.setLogs(recordLogs(cluster.events), false, { clients, hsms }));
  atOnce(model.replay());
  return model;
}

function timeOf(cluster: SimulatedCluster, secondsLater = 0): string {
  return new Date(Number(cluster.now / 1000n) + secondsLater * 1000).toISOString();
}

/** Follows a link in the details of the newest client line, and returns the text of those details. */
function followLink(model: ExplorerModel, link: string): string {
  atOnce(model.search('what:client'));
  const parts = model.details(1)!.paragraphs.flat();
  atOnce(model.search(parts.find(({ text }) => text === link)!.search!));
  return textOf(parts);
}

describe('client lines in the explorer', () => {
  it('fold a failure across ten other lines, and no more', () => {
    const cluster = smallCluster();
    const countRows = (others: number): number => {
      const lines = Array.from({ length: others + 2 }, (_, at) =>
        clientRecord({
          time: timeOf(cluster, at * 5),
          ...(at > 0 && at <= others && { level: 'INFO', message: 'Working' }),
        }),
      );
      const model = buildExplorer(cluster, lines);
      atOnce(model.search('what:client'));
      return eventLinesOf(model).length;
    };
    assert.deepEqual([countRows(10), countRows(11)], [10 + 1, 11 + 2]);
  });

  it('are each shown once among the events, by time, in either order @slow', () => {
    const cluster = smallCluster();
    const events = shownTexts(exploredCluster(cluster));
    const random = seededRandom(4);
    const logs = [1, 2].map((process) =>
      Array.from({ length: 70 }, (_, thread) => {
        const parts = { process, thread, time: timeOf(cluster, random.integer(-900, 60)) };
        return random.pick([
          connectingLine('10.0.1.10', parts),
          clientRecord(parts),
          clientRecord({ ...parts, message: `step ${thread}` }),
        ]);
      }),
    );
    for (const order of ['oldest', 'newest'] as const) {
      const model = buildExplorer(cluster, ...logs);
      model.sort(order);
      const times = eventLinesOf(model).flatMap(({ fold, id, fullTime }) =>
        fold === 'none' || id.startsWith('client') ? fullTime : [],
      );
      assert.deepEqual(times, order === 'oldest' ? times.toSorted() : times.toSorted().reverse());
      assert.deepEqual(shownTexts(model).toSorted(), [...events, ...logs.flat()].sort());
      for (const [at, line] of linesOf(model).entries()) {
        if (line.kind === 'event' && line.fold !== 'open') assert.equal(model.lineOf(line.id), at);
      }
      assert.equal(
        model.overview.chart?.events.reduce((sum, count) => sum + count),
        events.length + 140,
      );
    }
  });

  it('appear below a folded row whose newest event is later', () => {
    const cluster = smallCluster();
    const times = [1, 2, 3].map(() => {
      cluster.pass(7);
      cluster.tryPassword('signing_app', cluster.hsms[0]!);
      return timeOf(cluster);
    });
    const lines = eventLinesOf(buildExplorer(cluster, [clientRecord({ time: times[0]! })]));
    assert.match(lines.map(sentenceOf).join('\n'), /^signing_app: Login failed.*3×.*\napp\.log/);
  });

  it('are folded if they are retries, and counted only if they match the search', () => {
    const cluster = smallCluster();
    const lines = Array.from({ length: 40 }, (_, at) =>
      connectingLine(`10.0.${1 + (at % 2)}.10`, { time: timeOf(cluster, at + 1) }),
    );
    const model = buildExplorer(cluster, lines);
    atOnce(model.search(`what:client since:${timeOf(cluster, 11)}`));
    assert.match(model.overview.coverage.count, /^0 of \d+ events, 30 of 40 client lines$/);
    assert.deepEqual(
      eventLinesOf(model).map(({ hsms, repeated }) => `${hsms[0]?.name} ${repeated?.times}`),
      ['10.0.2.10 15×', 'aaaa 15×'],
    );
    const { findings, facets } = model.overview;
    assert.deepEqual(
      facets.find(({ title }) => title === 'HSM')?.values.map(({ count }) => count),
      ['15', '15'],
    );
    assert.match(
      textOf(findings[0]?.content),
      /10\.0\.1\.10 could not be reached: 15 attempts to connect since/,
    );
    atOnce(model.search(findings[0]!.search));
    assert.equal(model.overview.coverage.shown, 15);
  });

  it('count every key and address in the facets, however many there are @slow', () => {
    const cluster = smallCluster();
    const lines = (at: number, later = 0) => {
      const time = timeOf(cluster, later);
      return [
        clientRecord({ time, message: `Key ${at} does not meet the availability requirements` }),
        connectingLine(`10.0.${at >> 8}.${at & 255}`, { time }),
      ];
    };
    const many = Array.from({ length: 1200 }, (_, at) => lines(at)).flat();
    const model = buildExplorer(cluster, lines(1100), [
      ...many,
      ...lines(1100, -9),
      ...lines(1100, -5),
    ]);
    const top = (search: string, name: string) => {
      atOnce(model.search(`what:client ${search}`));
      const { values, more } = model.overview.facets.find(({ title }) => title === name)!;
      return [values[0]?.term, values[0]?.count, more];
    };
    assert.deepEqual(top('', 'Key'), ['key:1100', '4', 1195]);
    assert.deepEqual(top('', 'HSM'), ['hsm:"10.0.4.76"', '4', 1195]);
    assert.deepEqual(top('"Key 1199 "', 'Key'), ['key:1199', '1', 0]);
    assert.deepEqual(top('key:1199', 'Key'), ['key:1199', '1', 1195]);
  });

  it('do not count a normal start as a retry, and say when the retries ended', () => {
    const cluster = smallCluster();
    const start = (minute: number, attempts = 1): readonly string[] =>
      Array.from({ length: attempts + 1 }, (_, at) =>
        (at < attempts ? connectingLine : connectedLine)('10.0.1.10', {
          time: timeOf(cluster, 60 * minute + at),
        }),
      );
    const model = buildExplorer(cluster, [start(1), start(2), start(3, 4), start(4)].flat());
    const [finding] = atOnce(model.search('what:client')).findings;
    assert.match(textOf(finding?.content), /could not be reached: 4 attempts .* It connected /);
    assert.equal(finding?.level, 'low');
    assert.equal(atOnce(model.search(finding.search)).coverage.shown, 4);
    assert.deepEqual(
      atOnce(model.search(`what:client until:${timeOf(cluster, 150)}`)).findings,
      [],
    );
  });

  it('put an ongoing connection failure above an earlier incident, and list all failures in Findings', () => {
    const cluster = smallCluster();
    const client = cluster.connect().logIn('payments_app');
    client.exportKey(client.makeTokenKey(), client.makeTokenKey());
    const attempts = (hsm: string, from: number) =>
      Array.from({ length: 12 }, (_, at) =>
        connectingLine(hsm, { time: timeOf(cluster, from + 10 * at) }),
      );
    const lines = [
      ...attempts('10.0.3.10', 0),
      ...attempts('10.0.4.10', 200),
      ...attempts('10.0.1.10', 900),
    ];
    const model = buildExplorer(cluster, lines);
    atOnce(model.checkRules());
    const { findings } = model.overview;
    const { length } = model.facts.incidents;
    assert.match(
      textOf(findings[0]?.content),
      /^HSM 10\.0\.1\.10 could not be reached: 12 .* Check the route/,
    );
    assert.ok(findings[1]?.incident);
    assert.deepEqual(
      findings.map(({ more }) => more),
      [undefined, undefined, `and ${length} more`],
    );
    const { items } = shownFindings(model).failures;
    assert.deepEqual(
      items.map(({ group }) => group),
      ['now', 'attention', 'attention'],
    );
    for (const { events } of items) {
      assert.equal(events?.label, 'Show 12 entries');
      assert.equal(atOnce(model.search(events.search)).coverage.shown, 12);
      assert.deepEqual(shownFindings(model).failures.items, items);
      assert.equal(buildFindingsBadge(model.facts, model.selection)?.count, String(length + 3));
    }
  });

  it('have their failures listed in Findings even without an audit log', () => {
    const model = buildExplorer(new SimulatedCluster(1), [clientRecord({ message: refusal })]);
    const { notes, failures } = shownFindings(model);
    assert.match(textOf(notes[0]?.content), /^These are the failures in the client logs/);
    assert.deepEqual(
      failures.items.map(({ headline, explanations }) => [headline, explanations[0]?.label]),
      [[refusal, 'What to do']],
    );
    assert.equal(buildFindingsBadge(model.facts, model.selection)?.label, '1 client failure');
  });

  it('have details that say an error once: its meaning, the remedy, then the reference', () => {
    const lines = [clientRecord({ message: refusal }), clientRecord()];
    const { title, paragraphs } = buildExplorer(new SimulatedCluster(1), lines).details(1)!;
    assert.match(title, /^The login failed because/);
    assert.match(
      paragraphs.map(textOf).join('\n'),
      /^Usual cause: .*\nWhat to do: .*\nThe call returned CKR_FUNCTION_FAILED.* on GitHub$/,
    );
  });

  it('rank the cause of a failure above the return code that it produces', () => {
    const call = [clientRecord({ message: refusal }), clientRecord()];
    const { findings } = buildExplorer(new SimulatedCluster(1), [
      clientRecord(),
      ...call,
      ...call,
    ]).overview;
    assert.deepEqual(
      findings.map(({ level, content }) => `${level} ${content[0]?.text}`),
      [`high ${refusal}: `, 'medium CKR_FUNCTION_FAILED: '],
    );
  });

  it('show each response of a tool as printed, below its command', () => {
    const failure = 'HSM Error: Invalid object handle is passed to this operation';
    const lines = [7, 8].flatMap((key) => [
      `Command: deleteKey -k ${key}`,
      `Cfm3DeleteKey returned: 0xa8 : ${failure}`,
      `Node id 1 and err state 0x000000a8 : ${failure}`,
    ]);
    const model = buildExplorer(new SimulatedCluster(1), lines);
    model.sort('oldest');
    assert.deepEqual(
      eventLinesOf(model).map(({ what }) => textOf(what)),
      lines.filter((line) => !line.startsWith('Node')),
    );
    assert.match(textOf(model.overview.findings[0]?.content), /: 2 failures\. /);
  });

  it('count an error and its consequence as one failure, and the same message elsewhere as another', () => {
    const noKey = 'The private key was not found at: pkcs11:object=web';
    const refused = '00AB:error:418000A0:PKCS#11 module:ERR_CKR_error:PIN incorrect:p11_slot.c:1:';
    const model = buildExplorer(new SimulatedCluster(1), [noKey, refused, '$ openssl req', noKey]);
    const values = model.overview.facets.flatMap((facet) => facet.values);
    assert.equal(values.find(({ term }) => term === 'is:failed')?.count, '2');
    const { items } = shownFindings(model).failures;
    assert.equal(items.length, 2);
    for (const { events } of items) {
      assert.equal(events?.label, 'Show 1 entry');
      atOnce(model.search(events.search));
      assert.equal(eventLinesOf(model).length, 1);
    }
  });

  it('mark an entry as failed although its cause names no HSM', () => {
    const model = buildExplorer(new SimulatedCluster(1), [
      'sc_dlopen failed: libssl.so.1: cannot open shared object file',
      'error: Failed to load pkcs11 module',
    ]);
    assert.deepEqual(
      eventLinesOf(model).map(({ isFailed }) => isFailed),
      [true],
    );
  });

  describe('that report one error', () => {
    const logLine = (second: number, text: string) => `2026-03-12 03:12:0${second},250 ${text}`;
    const errors: Readonly<Record<string, readonly [lead: RegExp, ...lines: string[]]>> = {
      'a Java stack trace': [
        /^PKCS11Exception: CKR_PIN_LOCKED/,
        logLine(2, 'ERROR [main] shop.Checkout - no receipt'),
        'java.lang.IllegalStateException: no signature',
        '\tat shop.Checkout.pay(Checkout.java:12)',
        'Caused by: sun.security.pkcs11.wrapper.PKCS11Exception: CKR_PIN_LOCKED',
        '\tat shop.Signer.needle(Signer.java:40)',
        '\t... 12 more',
      ],
      'a stack trace that names no HSM': [
        /^SQLException/,
        logLine(2, 'ERROR [main] shop.Orders - no order'),
        'java.sql.SQLException: closed',
        '\tat shop.Orders.needle(Orders.java:3)',
      ],
      'two Python tracebacks': [
        /^PyKCS11.PyKCS11Error/,
        'Traceback (most recent call last):',
        '  File "/srv/sign.py", line 4, in needle',
        '    session.login(secret)',
        'PyKCS11.PyKCS11Error: CKR_PIN_LOCKED (0x000000A4)',
        'During handling of the above exception, another exception occurred:',
        'Traceback (most recent call last):',
        '  File "/srv/sign.py", line 6, in start',
        '    stop("cannot sign")',
        'RuntimeError: no signer',
      ],
      'a Go panic': [
        /^panic/,
        'panic: pkcs11: 0xA4: CKR_PIN_LOCKED',
        'goroutine 1 [running]:',
        'main.needle()',
        '\t/srv/main.go:31 +0x1a',
      ],
      'a tool’s output': [
        /CKR_PIN_LOCKED/,
        'Could not open the needle',
        'C_Login failed: CKR_PIN_LOCKED',
        'Signing failed',
      ],
    };
    const wrappers = [
      (line: string) => line,
      (line: string) => JSON.stringify({ log: `${line}\n`, time: '2026-03-12T03:12:02.250Z' }),
    ];
    for (const [name, [lead, ...lines]] of Object.entries(errors)) {
      it(`are shown as one row, in their original order: ${name}`, () => {
        // With this many lines, the search matches patterns instead of decoding each line.
        const before = Array<string>(500).fill(logLine(1, 'INFO [main] shop.Host - waiting'));
        const after = logLine(3, 'INFO [main] shop.Host - stopped');
        for (const wrap of wrappers) {
          const model = buildExplorer(
            new SimulatedCluster(1),
            [...before, ...lines, after].map(wrap),
          );
          atOnce(model.search('-waiting'));
          assert.deepEqual(shownTexts(model), [after, lines.join('\n')]);
          atOnce(model.search('needle'));
          const [row, ...others] = eventLinesOf(model);
          assert.match(textOf(row?.what), lead);
          assert.deepEqual([row?.repeated?.times, others], [`${lines.length} lines`, []]);
          assert.equal(model.lineOf(`client 0 ${before.length + 1} 0`), 1);
          assert.ok(atOnce(model.text(9)).endsWith(lines.map((line) => `    ${line}`).join('\n')));
        }
      });
    }

    it('leave out the lines of another container', () => {
      const error = 'red | java.io.IOException: no HSM';
      const frame = 'red | \tat a.B.c(B.java:1)';
      const other = 'tan | \tat d.E.f(E.java:2)';
      const model = buildExplorer(new SimulatedCluster(1), [error, other, frame]);
      assert.deepEqual(shownTexts(model), [other, `${error}\n${frame}`]);
    });
  });

  it('are not read again when a filter is added to a text search', () => {
    const log = atOnce(
      indexClientLog([clientRecord(), connectingLine('10.0.1.10'), 'done'].join('\n')),
    );
    const model = emptyExplorer(new SimulatedCluster(1));
    let isGone = false;
    const guarded = {
      ...log,
      searchedText: (row: number) => (isGone ? assert.fail() : log.searchedText(row)),
    };
    atOnce(model.setLogs([], false, { clients: [{ name: 'app.log', log: guarded }] }));
    const count = (search: string): number => atOnce(model.search(search)).coverage.shown;
    assert.deepEqual(['-4711', '4711'].map(count), [1, 2]);
    isGone = true;
    assert.equal(count('is:failed 4711'), 1);
  });

  it('supply suggestions, each with the number of lines that it finds', () => {
    const message = 'Key 987654 does not meet the availability requirements';
    const model = buildExplorer(smallCluster(), [
      connectingLine('10.0.1.10'),
      connectingLine('10.0.1.10'),
      connectingLine('10.0.2.20'),
      clientRecord({ message }),
    ]);
    for (const [typed, terms] of [
      ['what:cli', ['what:client']],
      ['10.0.', ['hsm:"10.0.1.10"', 'hsm:"10.0.2.20"']],
      ['9876', ['key:987654']],
      [hsmNames.first, [`hsm:${hsmNames.first}`]],
      ['is:f', ['is:failed']],
    ] as const) {
      const { items } = model.suggest(typed, typed.length);
      assert.deepEqual(
        items.map(({ label }) => label),
        terms,
      );
      for (const { insert, detail } of items)
        assert.equal(parseInt(detail), atOnce(model.search(insert)).coverage.shown, insert);
    }
  });

  it('link from an IP address to the events of its HSM', () => {
    const model = buildExplorer(smallCluster(), [connectingLine('10.0.1.10')]);
    assert.match(
      followLink(model, 'Show its events'),
      /10\.0\.1\.10 is now the address of hsm-aaaa/,
    );
    assert.match(model.overview.coverage.count, /^[1-9]\d* of \d+ events, 1 client line$/);
  });

  it('link from a failed call to the history of the key that caused it', () => {
    const cluster = smallCluster();
    const application = cluster.connect().logIn('payments_app');
    const key = application.makeTokenKey();
    application.deleteKey(key);
    const time = timeOf(cluster, 5);
    const message = `Key ${key} does not meet the availability requirements`;
    const model = buildExplorer(cluster, [clientRecord({ time, message }), clientRecord({ time })]);
    assert.equal(model.overview.findings.length, 1);
    assert.match(
      followLink(model, 'Show the life of the key'),
      /It was deleted at \S+ by payments_app/,
    );
    assert.match(
      eventLinesOf(model).map(sentenceOf).join(),
      /does not meet.*Deleted key.*Created key/,
    );
  });

  it('link from a failed login to its audit event, and warn of clock skew', () => {
    const cluster = smallCluster();
    const lines = [100, 170, 400].map((pause) => {
      cluster.pass(pause);
      cluster.tryPassword('signing_app', cluster.hsms[0]!);
      const time = new Date(
        Number(cluster.hsms[0]!.events.at(-1)!.usecs) / 1000 + 3_600_000,
      ).toISOString();
      return clientRecord({ time, message: refusal });
    });
    const model = buildExplorer(cluster, lines);
    assert.match(
      textOf(model.overview.coverage.notes.at(-1)?.content),
      /^app\.log: .* ahead of the HSMs/,
    );
    assert.match(
      followLink(model, 'Show the events around it'),
      /^A refused login of signing_app.*What to do.*Usual cause/,
    );
    assert.match(eventLinesOf(model).map(sentenceOf).join(), /^signing_app: Login failed[^,]*$/);
  });

  it('show a transcript without times, and never its password', () => {
    const model = buildExplorer(new SimulatedCluster(1), [
      'aws-cloudhsm>loginHSM CO admin hunter22',
      'loginHSM success on server 0',
    ]);
    const shown = JSON.stringify([
      model.overview,
      linesOf(model),
      model.details(2),
      atOnce(model.text(9)),
    ]);
    assert.equal(model.overview.coverage.count, '2 client lines');
    assert.match(shown, /admin \*{4}/);
    assert.doesNotMatch(shown, /hunter22/);
  });
});

describe('the details of a row from a JSON record', () => {
  const cluster = smallCluster();
  const timeMs = Date.parse(timeOf(cluster));
  const members = { time: timeMs, reqId: 'r-81', password: 'hunter2' };

  for (const [what, record, line] of [
    ['a message', { ...members, level: 30, msg: 'order accepted' }, /order accepted/],
    [
      'a stack trace',
      { ...members, level: 50, msg: 'No luck', stack: `${refusedLogin}\n\tat a.B.c(B.java:1)` },
      /^\tat a\.B\.c/m,
    ],
  ] as const) {
    it(`show the whole masked record of ${what} in every wrapping, unlike the row`, () => {
      for (const [name, wrap] of Object.entries(recordWrappings)) {
        const model = buildExplorer(cluster, [wrap([{ timeMs, record }])]);
        atOnce(model.search('what:client r-81'));
        const raw = model
          .details(1)!
          .raw.map((parts) => parts.map(({ text }) => text).join(''))
          .join('\n');
        assert.match(raw, line, name);
        assert.match(raw, /"reqId": ?"r-81",\s*"password": ?\W?\*{4}/, name);
        assert.doesNotMatch(JSON.stringify(linesOf(model)), /r-81|hunter2/, name);
      }
    });
  }
});
