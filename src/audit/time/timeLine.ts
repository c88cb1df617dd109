/** No known timestamp format is longer. */
const longest = 48;

const month =
  'jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sept?(?:ember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?';
const word = new RegExp(
  `^(?:[\\d:.,/+-]*(?:T[\\d:.,+-]+)?(?:Z|[ap]m)?|(?:${month})[.,]?|(?:mon|tue|wed|thu|fri|sat|sun),?|(?:UTC|GMT)[\\d:+-]*)$`,
  'i',
);

/** Whether a line is only a timestamp. Consoles and tools put a redundant one above each event. */
export function isTimestampLine(line: string): boolean {
  if (line.length > longest || !/\d:\d\d|\d{10}/.test(line)) return false;
  return line.split(/[\s[\]()]+/).every((one) => word.test(one));
}
