/** Tools and their versions word one message in several ways. Each row has equivalent words. */
const equivalents = [
  ...['does', 'is', 'could', 'has', 'was', 'are'].map((verb) => [
    `${verb} not`,
    `${verb}n't`,
    `${verb}n’t`,
  ]),
  ['cannot', "can't", 'can’t'],
  ['authorized', 'authorised'],
];

/** A message in each of its spellings, which may mix. */
export function listSpellings(message: string): readonly string[] {
  return equivalents.reduce<readonly string[]>(
    (texts, row) => {
      const own = row.find((words) => message.includes(words));
      if (own === undefined) return texts;
      return texts.flatMap((text) => row.map((words) => text.replaceAll(own, words)));
    },
    [message],
  );
}
