import type { PrefixForm } from './linePrefix';
import { isoTime, prefixPattern } from './prefixPattern';

/**
 * AWS Toolkit for VS Code: a time and a tab before an event's first line, 29 spaces and a tab
 * before the others. Its live tail prints only the time of day.
 * Source: aws/aws-toolkit-vscode, packages/core/src/awsService/cloudWatchLogs.
 */
export const toolkitPrefix: PrefixForm = {
  name: 'toolkit',
  pattern: prefixPattern(`(?:${isoTime}|(?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d)\\t[ \\t]{0,8}`),
};
