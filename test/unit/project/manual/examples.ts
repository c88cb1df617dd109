/** Finds the examples on the pages of the manual. */
import { readdirSync, readFileSync } from 'node:fs';

export const pages = ['README.md', ...readdirSync('docs').map((page) => `docs/${page}`)];

export interface Example {
  /** A command line without its comment, or the whole block of a file. */
  readonly text: string;
  readonly isCommand: boolean;
  /** The output that the page shows. */
  readonly shown?: string | undefined;
  /** Why it is not run. */
  readonly excuse?: string | undefined;
}

/** A block with its output, or a paragraph. */
export interface Passage {
  readonly source: string;
  readonly examples: readonly Example[];
}

export const readPage = (page: string): string =>
  readFileSync(page, 'utf8').replaceAll('\r\n', '\n');

export const linesOf = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd());

const mark = /(?: *<!-- Not run: (?<excuse>.*) -->\n\n)?/;
const block = / *(?<fence>```+|~~~+)(?<language>.*)\n(?<body>[^]*?)^ *\k<fence>\n/;
const output = /(?:(?<=^```sh\n[^`]*```\n)\n```text\n(?<shown>[^`]*)^```\n)?/;
const paragraph = /(?<paragraph>(?:(?! *(?:```|~~~)).+\n)+)/;
const passage = new RegExp(
  `^${mark.source}(?:${block.source}${output.source}|${paragraph.source})`,
  'gm',
);

/** In a sentence, a command of the AWS CLI without a value only names that command. */
const commandInSentence = /^(?:cloudhsm-logs .|aws .* --\S+ \S)/;

export function passagesIn(page: string): readonly Passage[] {
  return Array.from(page.matchAll(passage), ({ 0: source, groups = {} }) => {
    const { excuse, language, body = '', shown, paragraph } = groups;
    if (paragraph === undefined && language !== 'sh')
      return { source, examples: [{ text: body, isCommand: false, excuse }] };
    const commands = paragraph === undefined ? commandsInBlock(body) : commandsInText(paragraph);
    const examples = commands.map((text, at) => ({
      text,
      isCommand: true,
      shown: at === commands.length - 1 ? shown : undefined,
      // The test supplies the files that the other lines would have written.
      excuse: text.includes('cloudhsm-logs ') ? undefined : excuse,
    }));
    return { source, examples };
  }).filter(({ examples }) => examples.length > 0);
}

function commandsInBlock(body: string): readonly string[] {
  return linesOf(body.replaceAll(/\\\n */g, '')).map((line) => line.replace(/ +# .*/, '').trim());
}

function commandsInText(text: string): readonly string[] {
  return Array.from(text.matchAll(/`([^`]+)`/g), ([, code = '']) =>
    code.replaceAll(/\s+/g, ' '),
  ).filter((code) => commandInSentence.test(code));
}
