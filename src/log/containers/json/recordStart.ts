/** Recognises the start of a record in JSON whose brackets cannot be trusted. */

const space = String.raw`\s{0,64}`;

/** The first member of a log event, a subscription's delivery, an HSM's or our own event, or a query's result. */
const logEventMember = 'timestamp|message|ingestionTime|eventId|id|logStreamName';
const deliveryMember = 'messageType|owner|logGroup|awslogs|attemptsMade';
const eventMember = 'object_handle|op_code|v|sequence_number';
const resultMember = '@timestamp|@message|events';
const firstMember = [logEventMember, deliveryMember, eventMember, resultMember].join('|');
const objectStart = String.raw`\{${space}"(?:${firstMember})"${space}:`;

/** How an array that is a single row goes on after its bracket. */
const firstCell = [
  // A time in ms: `1772438400000,`
  String.raw`1\d{12}${space},`,
  // `"hsm-abcdefghijk",`
  String.raw`"(?:hsm|cluster)-[0-9a-zA-Z]{6,20}"${space},`,
  // Logs Insights: `{"field"`
  String.raw`\{${space}"field"`,
].join('|');
export const rowStart = new RegExp(String.raw`\[${space}(?:${firstCell})`, 'y');

const timeLabel = String.raw`Time(?:\\t|[ \t]){0,8}:`;
const arrayStart = String.raw`\[${space}(?:${firstCell}|"${timeLabel})`;

/** An event that is JSON itself, with its quotes escaped: `{\"op_code\"`. */
const certificateStart = String.raw`\{(?:\\[nrt]|[ \t]){0,16}\\"(?:object_handle|op_code)\\"`;
const key = String.raw`"[^"\\\n]{1,64}"[ \t]{0,8}:[ \t]{0,8}`;
/** An event in a string that begins a line, with or without its key. */
const messageStart = String.raw`(?<=\n[ \t]{0,64})(?:${key})?"(?:${timeLabel}|${certificateStart})`;

/** Where to resume after damage. A match and its lookbehind fit in `maxStartLength`. */
export const recordStart = new RegExp([objectStart, arrayStart, messageStart].join('|'), 'g');
export const maxStartLength = 320;
