import * as l10n from '@vscode/l10n';
import { jsonString } from '../../log/export/jsonText';
import { printable } from '../../log/text/printable';
import { padToWidth, textWidth } from '../../log/text/textWidth';
import { msToUsecs } from '../../log/time/units';
import type { LogStream } from '../../sources/model/logGroup';
import { styled } from '../terminal/colours';
import type { CliCommand } from '../command';
import type { Io } from '../io';
import { formatLocalIso, validateLocal, localOption } from '../terminal/localTime';
import { connectionOptions } from '../connection/connectionOptions';
import { parseGroupOperand, validateGroups } from '../connection/groupOperands';
import { formatOption } from '../options/inputOptions';
import { listExits, printResourceList } from './resourceList';

export const streamsCommand: CliCommand = {
  name: 'streams',
  operands: 'GROUP',
  options: {
    format: formatOption('text', 'json'),
    local: localOption,
    ...connectionOptions,
  },
  example: 'cluster-production2',
  summary: () => l10n.t('list a cluster’s log streams, one per HSM'),
  about: () =>
    l10n.t(
      'Lists the streams of a log group, most recent first. In a pipe, each line has the name, a tab and the time of the last event, or “-”. That time can lag by an hour or more: use fetch to see whether there are newer events. GROUP is a log group or a cluster id.',
    ),
  exits: listExits,
  validate: (args) => validateGroups(args) ?? validateLocal(args),
  run(args, io) {
    const iso = (ms: number): string => new Date(ms).toISOString();
    const isLocal = args.values.local === true;
    const time = (ms: number): string =>
      isLocal ? (formatLocalIso(msToUsecs(ms), 3) ?? '-') : iso(ms);
    const cells = ({ name, lastEventTime: last }: LogStream): Row => [
      printable(name),
      last === undefined ? '-' : time(last),
    ];
    return printResourceList(args, io, {
      key: 'streams',
      pages: (source) => source.streams(parseGroupOperand(args.operands[0] ?? '')),
      line: (stream) => cells(stream).join('\t'),
      table: (all) => withHeader(all.map(cells), io),
      json: ({ name, lastEventTime: last }) =>
        jsonString({ name, lastEventTime: last === undefined ? undefined : iso(last) }),
      none: () => [
        l10n.t('The log group has no streams yet: each HSM creates one when it starts.'),
      ],
    });
  },
};

type Row = readonly [name: string, time: string];

function withHeader(rows: readonly Row[], io: Io): string {
  const titles: Row = [l10n.t('Log stream'), l10n.t('Last event (can lag)')];
  const width = [titles, ...rows].reduce((most, [name]) => Math.max(most, textWidth(name)), 0);
  const line = ([name, time]: Row): string => `${padToWidth(name, width)}  ${time}`;
  return `${[styled(io, 'bold', line(titles)), ...rows.map(line)].join('\n')}\n`;
}
