import * as l10n from '@vscode/l10n';
import { jsonString } from '../../log/export/jsonText';
import { printable, quoted } from '../../log/text/printable';
import { defaultLogGroupPrefix } from '../../sources/connections/connection';
import type { Command } from '../command';
import { connectionOf, connectionOptions } from './connectionOptions';
import { formatOption } from '../inputOptions';
import { listExits, printListing } from './listing';
import { groupName } from '../../sources/cloudwatch/arn';

export const clusters: Command = {
  name: 'clusters',
  options: { format: formatOption('text', 'json'), ...connectionOptions },
  example: '--region us-east-1',
  summary: () => l10n.t('list the log groups of your clusters'),
  about: () =>
    l10n.t(
      'Prints the log group of each cluster in the account and region, one per line. If linked accounts share a name, it prints their ARNs.',
    ),
  exits: listExits,
  validate: ({ words: [word] }) =>
    word === undefined ? undefined : l10n.t('unexpected argument {0}', quoted(word)),
  run: (words, io) =>
    printListing(words, io, {
      key: 'clusters',
      pages: (source) => source.clusters(),
      line: ({ logGroup }) => printable(logGroup),
      json: ({ logGroup, name, arn, retentionDays, storedBytes }) =>
        jsonString({ name, logGroup: groupName(logGroup), arn, retentionDays, storedBytes }),
      async none() {
        const { region } = await connectionOf(words);
        return l10n.t(
          'No log group begins with {0} in region {1}. Clusters may be in another region or account: check --region and --profile.',
          defaultLogGroupPrefix,
          region,
        );
      },
    }),
};
