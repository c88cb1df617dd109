import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import Ajv from 'ajv';
import { formatClientJson } from '../../../../../src/log/client/lines/clientJson';
import { decodeClientLine } from '../../../../../src/log/client/lines/decodeClientLine';
import { clientRecord, connectedLine } from '../../../../fixtures/clientLines';
import { hostileTexts, toOneLine } from '../../../../fixtures/hostileTexts';

const schema = JSON.parse(readFileSync('schemas/client-1.schema.json', 'utf8')) as {
  readonly properties: object;
};
const order = Object.keys(schema.properties);

function json(line: string): Readonly<Record<string, unknown>> {
  return JSON.parse(
    formatClientJson(decodeClientLine(line), { file: 'a.log', line: 3 }),
  ) as Readonly<Record<string, unknown>>;
}

describe('a line of a client log as JSON', () => {
  it('has every member that the line has, and no other', () => {
    assert.deepEqual(json(clientRecord({ time: '2026-03-12T05:12:07.140+02:00' })), {
      v: 1,
      kind: 'client',
      time: '2026-03-12T03:12:07.140Z',
      level: 'ERROR',
      process: 4711,
      thread: 3,
      module: 'cloudhsm_pkcs11::session::C_OpenSession',
      message: 'C_OpenSession failed, returning 0x00000006',
      codes: [{ set: 'pkcs11', code: '0x6', name: 'CKR_FUNCTION_FAILED' }],
      meaning: 'The call failed; the code does not say why.',
      remedy: [
        'Possible causes: (1) The application opens its session without CKF_RW_SESSION.',
        '(2) The load is higher than the cluster’s HSMs can serve.',
        'The error before it in the SDK’s log gives the cause: read /opt/cloudhsm/run/cloudhsm-pkcs11.log, or the application’s output with Client SDK 3.',
        '(1) Open the session with CKF_RW_SESSION, or update the client SDK.',
        '(2) Retry with backoff, as recent SDKs do (on hsm2m.medium, fully from 5.16.2); if it persists, add HSMs.',
      ].join(' '),
      source: { file: 'a.log', line: 3 },
    });
    assert.deepEqual(json('something else'), {
      v: 1,
      kind: 'client',
      message: 'something else',
      source: { file: 'a.log', line: 3 },
    });
  });

  it('matches the published schema and its member order, whatever the log contains', () => {
    const validate = new Ajv({ allErrors: true }).compile(schema);
    const lines = [
      clientRecord(),
      connectedLine('10.0.1.10'),
      '2019-02-03T04:05:06Z liquidSecurity ERR: x: Key: 77 failed to tombstone on node:2',
      'Cfm3Sign returned: 0x777 : HSM Error: Something new',
      'quorum: RET_MXN_AUTH_FAILED',
      ...hostileTexts.map(({ text }) =>
        clientRecord({ module: toOneLine(text), message: toOneLine(text) }),
      ),
    ];
    for (const line of lines) {
      const members = json(line);
      assert.ok(validate(members), JSON.stringify(validate.errors));
      const keys = Object.keys(members);
      assert.deepEqual(
        keys,
        order.filter((key) => keys.includes(key)),
      );
    }
  });
});
