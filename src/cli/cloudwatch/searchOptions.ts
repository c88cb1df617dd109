import * as l10n from '@vscode/l10n';
import { categoryOf } from '../../log/event/category';
import { anyOf } from '../../log/search/searchText';
import { allTimes } from '../../log/search/searchTimes';
import { allOf, asksFor } from '../../log/search/search';
import {
  maxPatternLength,
  queryPattern,
  type SearchQuery,
  withFilter,
} from '../../log/cloudwatchSearch/searchQuery';
import { quoted } from '../../log/text/printable';
import { defaultLogGroupPrefix } from '../../sources/connections/connection';
import { clusterOf } from './groupOperands';
import { parseWhere, validateNoLabels, whereOption } from '../where/whereOption';
import { type CommandArgs, type Option, stringValue, stringValues } from '../command';
import {
  unknownOpcodeMessage,
  invalidOpcodeMessage,
  opcodeName,
  opcodeNames,
} from '../../log/cloudwatchSearch/opcodeInput';

/** The event filters that `search` and `tail` share. */
export const filterOptions: Readonly<Record<string, Option>> = {
  failed: { about: () => l10n.t('only commands that failed') },
  opcode: {
    value: 'NAME',
    about: () => l10n.t('only this opcode: CN_LOGIN, login, 0xd or 13'),
    multiple: true,
    validate: invalidOpcodeMessage,
  },
  category: {
    value: 'NAME',
    about: () => l10n.t('only opcodes of this category: "key export"'),
    multiple: true,
  },
  user: {
    value: 'NAME',
    about: () => l10n.t('only events with this user name, or about this user'),
    multiple: true,
  },
  key: {
    value: 'HANDLE',
    about: () => l10n.t('only events on this key: 262177'),
    multiple: true,
  },
  text: {
    value: 'TEXT',
    about: () => l10n.t('only events that contain this exact text'),
    selects: true,
  },
  where: whereOption,
};

export const searchOptions: Readonly<Record<string, Option>> = {
  ...filterOptions,
  pattern: {
    value: 'TEXT',
    about: () => l10n.t('a CloudWatch Logs filter pattern'),
    selects: true,
  },
};

export function validateFilters(words: CommandArgs): string | undefined {
  const key = stringValues(words, 'key').find((text) => !/^\d{1,19}$/.test(text));
  if (key !== undefined) {
    return l10n.t('--key {0} is not a key handle, which is a number such as 262177', quoted(key));
  }
  const known = categories();
  const category = stringValues(words, 'category').find((name) => !known.includes(name));
  if (category !== undefined) {
    return l10n.t(
      'there is no category {0}: --category is one of {1}',
      quoted(category),
      known.join(', '),
    );
  }
  return validateNoLabels(words);
}

export function validateSearch(words: CommandArgs): string | undefined {
  const mistake = validateFilters(words);
  if (mistake !== undefined) return mistake;
  const { filter, text = '', pattern = '', where } = searchQuery(words);
  if (pattern.length > maxPatternLength) {
    return l10n.t('--pattern takes {0} characters at most', maxPatternLength);
  }
  if (filter || text !== '' || pattern !== '' || where) return undefined;
  return l10n.t(
    'specify something to search for, such as --failed or --user NAME; "fetch" prints all events',
  );
}

/** Values of one option are combined with OR, different options with AND. */
export function searchQuery(words: CommandArgs): SearchQuery {
  const [text, pattern] = [stringValue(words, 'text'), stringValue(words, 'pattern')];
  const where = parseWhere(words, Date.now());
  return {
    ...withFilter(
      allOf(
        words.values.failed === true ? 'is:failed' : '',
        anyOf('what', stringValues(words, 'category')),
        anyOf('opcode', stringValues(words, 'opcode').map(opcodeName)),
        anyOf('user', stringValues(words, 'user')),
        anyOf('key', stringValues(words, 'key')),
      ),
    ),
    ...(text !== undefined && { text }),
    ...(pattern !== undefined && { pattern }),
    // Its time terms are applied through the request's range, by CloudWatch's timestamps.
    ...(where !== undefined && { where: { ...where, time: allTimes } }),
  };
}

/** Notes about a search: unknown opcodes, doubtful terms, and how much CloudWatch can filter. */
export function searchWarnings(words: CommandArgs): readonly string[] {
  const opcodes = stringValues(words, 'opcode').flatMap(
    (word) => unknownOpcodeMessage(opcodeName(word)) ?? [],
  );
  const query = searchQuery(words);
  const { where } = query;
  const notes = [...opcodes, ...clientLogNotes(words, query)];
  if (where === undefined) return notes;
  const pattern = queryPattern(query);
  return [
    ...notes,
    ...where.faults.map(({ sentence }) => sentence),
    ...(asksFor(where, 'by', 'user')
      ? [
          l10n.t(
            'Only events that name the user are found. To find the other commands they sent, run “cloudhsm-logs decode” on the whole log.',
          ),
        ]
      : []),
    pattern === ''
      ? l10n.t('CloudWatch cannot filter this search, so all events in the time range are read.')
      : l10n.t(
          'CloudWatch sends the events with {0}; the rest of the search is done here.',
          pattern,
        ),
  ];
}

/** Only text and patterns match client lines, and a group outside CloudHSM's own may hold those. */
function clientLogNotes({ words }: CommandArgs, { filter, where }: SearchQuery): readonly string[] {
  const { logGroup } = clusterOf(words[0] ?? '');
  if (logGroup.startsWith(defaultLogGroupPrefix) || (!filter && !where)) return [];
  return [
    l10n.t(
      'This filter finds only audit events. For client logs, run “cloudhsm-logs search {0} --text ERROR”, or save the output of “fetch” and run “decode --where” on it.',
      logGroup,
    ),
  ];
}

function categories(): readonly string[] {
  return [...new Set(opcodeNames.flatMap((name) => categoryOf(name) ?? []))];
}
