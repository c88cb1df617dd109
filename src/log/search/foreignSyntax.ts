/** Rewrites searches in the syntax of other tools. The results are only ever offered. */
import * as l10n from '@vscode/l10n';
import { suggestColonSyntax } from './colonSyntax';
import { namedField } from './searchFields';
import { printable } from '../text/printable';

export interface Translation {
  /** Undefined if nothing of it can be used. */
  readonly text: string | undefined;
  /** What was typed, if it is a language of its own. */
  readonly sentence?: string;
}

const insightsQuery = /^\s*(?:fields|filter|stats|parse|display)\s[^]*[@|]|@message\s+like\b/i;
const pipeline =
  /\| *(?:stats|table|head|tail|sort|top|dedup|timechart|where|search|grep|wc|limit|count)\b.*/i;
/** A command after a pipe that only narrows the search, and `-v` if it has that. */
const pipedFilter = / *\| *(?:grep|search|where) +(?:-[iEFw]+ +)*(-[iEFw]*v[iEFw]* +)?/gi;
const jsonPattern = /^\s*\{[\s(]*\$\./;
const regularExpression =
  /(?<!\S)(?:\/[^/\s]+\/i?|%[^%\s]+%)(?!\S)|\.[*+]|(?<!\S)\^\w|\w\$(?!\S)|\\[bdsw|]|\[\w-\w|\w\([^\s()|]*\|/;
const quotedText = /("(?:\\.|[^"\\])*"?)/;

/** An operator at either end, which is taken for a word and found inside others. */
const danglingOperator =
  /^\s*(?:or|OR|and)\s+(?=\S)|(?<=\S)\s+(?:or|OR|and)(?=\s*$|(?<=OR)\s+NOT\s*$)/;

/** Explains a minus or an operator that matches something, but hardly does what was meant. */
export function explainStraySign(text: string): string | undefined {
  const operator = danglingOperator.exec(withoutQuotes(text))?.[0].trim();
  if (operator !== undefined)
    return l10n.t('“{0}” has a term on only one side, so it is searched for as a word.', operator);
  const option = /^(?:grep +)?(-[iEFwv]{1,3}) +\S/.exec(text)?.[1];
  if (option !== undefined)
    return l10n.t('“{0}” excludes the events with these letters. A search has no options.', option);
  return /(?<!\S)-(?!\S)/.test(withoutQuotes(text))
    ? l10n.t('A lone “-” is searched for as text. To exclude a term, leave out the blank after it.')
    : undefined;
}

function withoutQuotes(text: string): string {
  return text
    .split(quotedText)
    .map((part, index) => (index % 2 === 0 ? part : '""'))
    .join('');
}

/** Changes what is not in quotes. */
function outsideQuotes(text: string, change: (part: string) => string): string {
  return text
    .split(quotedText)
    .map((part, index) => (index % 2 === 0 ? change(part) : part))
    .join('');
}

/** @returns undefined if the text has none of the habits that are known here */
export function translateSearch(text: string): Translation | undefined {
  const typed = `“${printable(text, 40)}”`;
  if (insightsQuery.test(text)) {
    const sentence = l10n.t(
      '{0} looks like a Logs Insights query, which a search cannot run.',
      typed,
    );
    return { sentence, text: listLiterals(text) };
  }
  const pipe = pipeline.exec(text);
  if (pipe !== null) {
    const sentence = l10n.t(
      '{0} looks like a command after a pipe. In a search, | means OR.',
      `“${printable(pipe[0], 40)}”`,
    );
    const head = text
      .replace(pipedFilter, (_, invert?: string) => (invert ? ' -' : ' '))
      .replace(pipeline, '')
      .trim();
    return { sentence, text: translateSearch(head)?.text ?? head };
  }
  if (jsonPattern.test(text)) {
    const sentence = l10n.t(
      '{0} looks like a CloudWatch filter pattern, which a search cannot run.',
      typed,
    );
    return { sentence, text: listLiterals(text) };
  }
  if (regularExpression.test(withoutQuotes(text))) {
    const sentence = l10n.t(
      '{0} looks like a regular expression. A search has only * and OR.',
      typed,
    );
    return {
      sentence,
      text: outsideQuotes(text, (part) => part.replace(/\S+/g, simplifyExpression)),
    };
  }
  const whole = danglingOperator.test(withoutQuotes(text))
    ? text.replace(danglingOperator, '')
    : text;
  const plain = outsideQuotes(whole, (part) =>
    habits.reduce((changed, habit) => habit(changed), part),
  );
  const meant = balanceParentheses(suggestColonSyntax(plain) ?? plain);
  return meant === text ? undefined : { text: meant };
}

/** Closes a group that was left open, or removes a parenthesis that closes nothing. */
function balanceParentheses(text: string): string {
  const bare = withoutQuotes(text);
  const open = bare.split('(').length - bare.split(')').length;
  if (open > 0 && /(?<![^\s:(!-])\(/.test(bare)) return `${text}${')'.repeat(open)}`;
  return open === -1 ? text.replace(/\)\s*$/, '') : text;
}

/** The values that a query compares with. */
function listLiterals(query: string): string | undefined {
  const found = query.matchAll(/(not like|like|!=|=~?)\s*(?:"([^"]+)"|'([^']+)'|\/([^/]+)\/)/gi);
  const terms = Array.from(found, ([, sign = '', double, single, expression]) => {
    const value =
      expression === undefined ? `"${double ?? single ?? ''}"` : simplifyExpression(expression);
    return /^(?:not|!)/i.test(sign) ? `-(${value})` : value;
  });
  return terms.length === 0 ? undefined : terms.join(/\sor\s|\|\|/i.test(query) ? ' OR ' : ' ');
}

/** `/^CN_LOG(IN|OUT).*$/` is `CN_LOGIN|CN_LOGOUT`. */
function simplifyExpression(word: string): string {
  const [, head = '', body = ''] = /^(-?(?:[a-z]+:)?)(.*)$/is.exec(word) ?? [];
  const simple = body
    .replace(/^([/%])(.*)\1i?$/, '$2')
    .replace(/\(\?i\)|\\b|\\(?=[|()])|[$^]/g, '')
    .replace(/(?:(?:\\[dsw]|\[[^\]]*\])[*+?]?|\.[*+])+/g, '*')
    .replace(
      /^([^()|]*)\(([^()]*)\)([^()|]*)$/,
      (_, before: string, sides: string, after: string) =>
        sides
          .split('|')
          .map((side) => `${before}${side}${after}`)
          .join('|'),
    );
  return `${head}${simple}`;
}

/** In this order, because each leaves its result to the next. */
const habits: readonly ((text: string) => string)[] = [
  // grep's options, and Splunk's names of the data.
  (text) =>
    text
      .replace(/^(?:grep +)?(?:-[iEFw]+ +)*(-[iEFw]*v[iEFw]* +)?/, (_, invert?: string) =>
        invert ? '-' : '',
      )
      .replace(/(?<!\S)(?:index|source|sourcetype)=\S+ */g, '')
      .replace(/(?<!\S)(earliest|latest)=-?/g, (_, name: string) =>
        name === 'latest' ? 'until:' : 'since:',
      ),
  (text) => text.replace(/(?<!\S)(?:Or|And|Not)(?= )/g, (operator) => operator.toUpperCase()),
  (text) =>
    text.replace(/(?<!\S)([a-z]+) (not )?in ?\(/gi, (typed, name: string, not?: string) =>
      namedField(name) ? `${not ? '-' : ''}${namedField(name) ?? ''}:(` : typed,
    ),
  // Lucene's required terms, and the dashes of word processors.
  (text) =>
    text.replace(/(?<!\S)\+(?=[a-z])/gi, '').replace(/(?<!\S)(?:[–—−]|- +|! +)(?=\w)/g, '-'),
  // CloudWatch's alternatives: `?a ?b`.
  (text) => text.replace(/(?<=\S) +\?(?=\w|$)/g, ' OR ').replace(/^\?(?=\w|$)/, ''),
  // Kibana's and Datadog's names, and a blank before the colon: `user.name:`, `@user:`, `user :`.
  (text) =>
    text
      .replace(/(?<![^\s(-])[\w.]*success[:=](true|false)\b/gi, (_, value: string) =>
        /true/i.test(value) ? 'is:ok' : 'is:failed',
      )
      .replace(/(?<![^\s(-]|User |Key |Session )@?([a-z][\w.]*) *: */gi, (typed, name: string) => {
        const field = [name.replaceAll('_', ''), ...name.split(/[._]/)]
          .map(namedField)
          .find(Boolean);
        return field === undefined || /^[a-z]+: *$/i.test(typed) ? typed : `${field}:`;
      }),
  (text) => text.replace(/(?<![^\s(:])'([^']+)'(?![^\s)])/g, '"$1"'),
  (text) => text.replace(/(?<![^\s(])(?!since|until)([a-z]+:)[-!](?=[a-z])/gi, '-$1'),
  // Lists: `user:a, b` and `a, b`.
  (text) =>
    text.replace(/(?<!\S)[^\s,]+(?:, *[^\s,]+)+/g, (list) =>
      list.replace(/, */g, /^[-!(]*[a-z]+:/i.test(list) ? ',' : ' OR '),
    ),
  // English.
  (text) =>
    text
      .replace(
        /(?<!\S)(?:in the )?(?:last|past) (\d*) ?(m(?!o)|[hdw])[a-z]*(?!\S)/g,
        (_, count: string, unit: string) => `since:${count || '1'}${unit}`,
      )
      .replace(/(?<!\S|since |until )today(?!\S)/, 'since:today')
      .replace(/(?<!\S|since |until )yesterday(?!\S)/, 'since:yesterday until:today'),
  (text) =>
    text
      .replace(
        /(?<!\S)(?:but )?(?:without|except|not(?! +(?:found\b|\w+:|CN_|RET_|ok\b|succe|fail|error\b))) +(?=\w)/g,
        '-',
      )
      .replace(
        /(?<!\S)(by|since|until|before|after) +(?=\w)/g,
        (_, name: string) => `${namedField(name) ?? name}:`,
      ),
];
