import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { cluster, logGroup, sampleEvents } from '../../../../fixtures/containers/storedEvents';

const [event] = sampleEvents(1, 1);
const { message } = event!;
const stream = 'hsm-abcdefghij2';
const path = `/exports/${logGroup}/${stream}/000000.gz`;

/** Records as the tools write them. */
const records: Readonly<Record<string, object>> = {
  Datadog: {
    host: logGroup,
    attributes: { aws: { awslogs: { logGroup, logStream: stream } } },
    message,
  },
  'the export of Datadog': {
    data: [{ type: 'log', attributes: { attributes: { logStream: stream, logGroup }, message } }],
  },
  Grafana: {
    __log__grafana_internal__: `1:${logGroup}`,
    __logstream__grafana_internal__: stream,
    message,
  },
  'Grafana, with spaces in its names': {
    'Log Grafana Internal': `1:${logGroup}`,
    'Logstream Grafana Internal': stream,
    message,
  },
  Filebeat: { aws: { cloudwatch: { log_group: logGroup, log_stream: stream } }, message },
  'Filebeat on files of S3': { log: { file: { path } }, message },
  Elasticsearch: {
    hits: {
      hits: [{ _source: { '@log_group': logGroup, '@log_stream': stream, event: message } }],
    },
  },
  Logstash: { cloudwatch_logs: { log_group: logGroup, log_stream: stream }, message },
  'Logstash with the original': {
    message,
    event: { original: message },
    logGroup,
    log_stream: stream,
  },
  'Kibana with its fields': {
    _source: { message, logGroup, log_stream: stream },
    fields: { message: [message], 'message.keyword': [message] },
  },
  'Splunk with a forwarded record': {
    result: { _raw: JSON.stringify({ logGroup, logStream: stream, message }) },
  },
  Athena: {
    ResultSet: {
      Rows: [{ Data: [logGroup, stream, message].map((VarCharValue) => ({ VarCharValue })) }],
    },
  },
  'Fluent Bit': { date: 1.5, tag: `${cluster}.${stream}`, log: message },
  Fluentd: { message, metadata: { log_group_name: logGroup, log_stream_name: stream } },
  Splunk: { preview: false, result: { _raw: message, source: `us-east-1:${logGroup}:${stream}` } },
  'Sumo Logic': { _sourceHost: logGroup, _sourceName: stream, _raw: message },
  Loki: {
    data: {
      result: [
        {
          stream: { __aws_log_group: logGroup, __aws_log_stream: stream },
          values: [['1773285127140812000', message]],
        },
      ],
    },
  },
  OpenTelemetry: {
    resource: {
      attributes: [
        { key: 'aws.log.group.names', value: { stringValue: logGroup } },
        { key: 'aws.log.stream.names', value: { stringValue: stream } },
      ],
    },
    scopeLogs: [{ logRecords: [{ body: { stringValue: message } }] }],
  },
  'the tags of Datadog': { message, ddtags: `env:prod,loggroup:${logGroup},logstream:${stream}` },
  'a list of tags': { message, tags: ['env:prod', `loggroup:${logGroup}`, `logstream:${stream}`] },
  'the labels of Loki as text': {
    line: message,
    labels: `{log_group="${logGroup}", log_stream="${stream}"}`,
  },
  'an object of S3': { message, s3: { object: { key: path.slice(1) } } },
  'an ARN': { message, arn: `arn:aws:logs:us-east-1:1:log-group:${logGroup}:log-stream:${stream}` },
  'get-log-record': {
    logRecord: { '@log': `1:${logGroup}`, '@logStream': stream, '@message': message },
  },
};

describe('the origin of an event', () => {
  for (const [tool, record] of Object.entries(records)) {
    it(`is known from a record of ${tool}, whatever the file is called`, () => {
      for (const indent of [0, 2]) {
        const { records: found } = readBytes(JSON.stringify(record, null, indent), undefined, {
          stream: 'hsm-otherother2',
          cluster: 'cluster-otherother2',
        });
        assert.deepEqual(
          found.map((one) => [one.message, one.stream, one.cluster]),
          [[message, stream, cluster]],
        );
      }
    });
  }

  it('is known from a column of any of these names, in any case', () => {
    const cell = `"${message.replaceAll('"', '""')}"`;
    for (const name of [
      'logStream',
      'Log Stream',
      '@logStream',
      'LOG_STREAM',
      'aws.cloudwatch.log_stream',
      'logStreamName',
      '_sourceName',
      '$path',
    ]) {
      const cellValue = name === '$path' ? path : stream;
      for (const [separator, mark] of [
        [',', ''],
        [';', '\ufeff'],
        ['\t', ''],
      ] as const) {
        const rows = [
          ['No', name, 'Event'],
          ['1', cellValue, cell],
        ];
        const { records: found } = readBytes(
          mark + rows.map((row) => row.join(separator)).join('\r\n'),
        );
        assert.deepEqual(
          found.map((one) => [one.message, one.stream]),
          [[message, stream]],
          name,
        );
      }
    }
  });

  it('is not taken from a member beside another event', () => {
    const { records: found } = readBytes(
      JSON.stringify({ a: { x: { message }, logStream: stream }, b: { x: { message } } }),
    );
    assert.deepEqual(
      found.map((one) => one.stream),
      [stream, undefined],
    );
  });

  it('is unknown if a database wrote a null placeholder', () => {
    const [found] = readBytes(JSON.stringify({ message, logStream: 'NULL' })).records;
    assert.equal(found?.stream, undefined);
  });

  it('ignores a container runtime’s “stream”, such as stdout', () => {
    const [found] = readBytes(JSON.stringify({ log: message, stream: 'stdout' })).records;
    assert.equal(found?.stream, undefined);
  });

  it('is the HSM whose id appears within a longer name', () => {
    for (const streamName of [
      `**${stream}**`,
      `\u001b[32m${stream}\u001b[0m`,
      `${stream}\0`,
      `<b>${stream}`,
    ]) {
      const [found] = readBytes(JSON.stringify({ message, logStreamName: streamName })).records;
      assert.equal(found?.stream, stream);
    }
  });

  it('may have a non-ASCII name, and reports damage if its characters are lost', () => {
    const name = 'hsm-Zürich';
    for (const content of [
      JSON.stringify({ message, logStreamName: name }),
      `2026-03-09T09:02:11.215000+00:00 ${name} ${message}\n`,
      `${logGroup} ${name} ${message}\n`,
      `${message}\t1773285127140\t${name}\n`,
      `EVENTS\t37\t1773285127140\t${name}\t${message}\t1773285127140\n`,
    ]) {
      const whole = readBytes(content);
      assert.deepEqual([whole.records[0]?.stream, whole.reading.damaged.length], [name, 0]);
      const { records: found, reading } = readBytes(Buffer.from(content + content, 'latin1'));
      assert.equal(found[0]?.stream, 'hsm-Z\ufffdrich');
      assert.deepEqual(
        reading.damaged.map(({ damage, location }) => [damage, location?.line]),
        [['letters', 1]],
      );
    }
  });
});
