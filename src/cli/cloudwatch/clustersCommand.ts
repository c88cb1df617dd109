import * as l10n from '@vscode/l10n';
import { jsonString } from '../../log/export/jsonText';
import { printable, quoted } from '../../log/text/printable';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import type { CliCommand } from '../command';
import { resolveConnection, connectionOptions } from '../connection/connectionOptions';
import { formatOption } from '../options/inputOptions';
import { listExits, printResourceList } from './resourceList';
import { logGroupNameOf } from '../../sources/model/arn';

export const clustersCommand: CliCommand = {
  name: 'clusters',
  options: { format: formatOption('text', 'json'), ...connectionOptions },
  example: '--region us-east-1',
  summary: () => l10n.t('list the log groups of your clusters'),
  about: () =>
    l10n.t(
      'Prints the log group of each cluster in the account and region, one per line. If linked accounts share a name, it prints their ARNs.',
    ),
  exits: listExits,
  validate: ({ operands: [word] }) =>
    word === undefined ? undefined : l10n.t('unexpected argument {0}', quoted(word)),
  run: (args, io) =>
    printResourceList(args, io, {
      key: 'clusters',
      pages: (source) => source.clusters(),
      line: ({ logGroup }) => printable(logGroup),
      json: ({ logGroup, name, arn, retentionDays, storedBytes }) =>
        jsonString({ name, logGroup: logGroupNameOf(logGroup), arn, retentionDays, storedBytes }),
      async none(source) {
        const { region } = await resolveConnection(args);
        const similar = (await source.findSimilarGroups?.(defaultLogGroupPrefix)) ?? [];
        const sentence =
          similar.length === 0
            ? 'No log group begins with {0} in region {1}. Clusters may be in another region or account: check --region and --profile.'
            : 'No log group begins with {0} in region {1}, but these contain it. To read one, use its whole name:';
        return [l10n.t(sentence, defaultLogGroupPrefix, region), ...similar];
      },
    }),
};
