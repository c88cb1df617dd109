/** The CloudHSM CLI answers each command with `{ "error_code": 1, "data": … }`, on several lines. */

/** A member's name as the CLI or Python prints it, or inside a JSON string. */
const member = (name: string): string => String.raw`\\?["']${name}\\?["'] ?: ?`;
const [code, data] = [member('error_code'), member('data')];
const space = String.raw`(?:\s|\\n){0,64}`;

/** An answer on one line, with its members in either order. */
const inOneLine = (number: string): string =>
  String.raw`\{${space}(?:${code}${number},${space}${data}|${data}[^{}]{1,1024},${space}${code}${number}${space}\})`;

/** A failed answer on one line. Other JSON has members of these names too, but rarely just these. */
export const failedAnswer = new RegExp(inOneLine(String.raw`[1-9]\d*`));
const errorCode = new RegExp(
  String.raw`(?:^|\s)"error_code" ?: ?(\d+),?\s*$|${inOneLine(String.raw`\d+`)}`,
);
const dataText = new RegExp(
  String.raw`${data}(?:"((?:[^"\\]|\\.)*)|\\"((?:(?!\\").)*)|'((?:[^'\\]|\\.)*))`,
);

/** Whether a line begins with an answer that has its code first, or with the `data` of one. */
export function beginsWithAnswerData(line: string): boolean {
  return /^\s*(?:\{\s*"error_code": ?\d+,\s*)?"data":/.test(line);
}

/** Whether a text begins as the CLI itself prints an answer: indented, and with its code first. */
export function beginsWithPrintedAnswer(text: string): boolean {
  return /^\{\s+"error_code" ?: ?\d+,\s+"data"/.test(text);
}

/** Whether JSON of any number of lines begins as an answer does, with its members in either order. */
export function beginsWithAnswerInAnyOrder(json: string): boolean {
  return /^\s*\{\s*(?:"data".*)?"error_code": ?\d/s.test(json);
}

export function hasErrorCode(line: string): boolean {
  return errorCode.test(line);
}

/** Whether a line has an `error_code` other than 0. */
export function isFailedAnswer(line: string): boolean {
  if (!line.includes('error_code')) return false;
  return Number(errorCode.exec(line)?.[1] ?? 0) !== 0 || failedAnswer.test(line);
}

/** The text of an error, which is the `data` of its answer. */
export function answerText(line: string): string | undefined {
  const [, plain, escaped = plain, text = escaped] = dataText.exec(line) ?? [];
  return text?.replace(/\\(["'\\])/g, '$1');
}
