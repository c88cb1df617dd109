export interface JsonObject {
  readonly text: string;
  /** UTF-16 code units. */
  readonly start: number;
  /** Whether it is nested in a truncated object. */
  readonly isInside: boolean;
}

/**
 * Finds the top-level JSON objects in a text, ignoring anything between them. For a truncated
 * object, returns the complete objects inside it.
 */
export function objectsIn(text: string): {
  readonly objects: readonly JsonObject[];
  readonly isCut: boolean;
} {
  // The stack of open objects, each with its complete children.
  const open: { readonly start: number; inside: [start: number, end: number][] }[] = [];
  const whole: [start: number, end: number][] = [];
  const tokens = /"[^"\\]*(?:\\.[^"\\]*)*(?:"|$)|[{}]/gs;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const { 0: token, index } = match;
    if (token === '{') open.push({ start: index, inside: [] });
    else if (token === '}') {
      const object = open.pop();
      if (object !== undefined) {
        const place: [number, number] = [object.start, index + 1];
        (open.at(-1)?.inside ?? whole).push(place);
      }
    } else if (open.length === 0) {
      // A quote outside any object does not start a JSON string: resume right after it.
      tokens.lastIndex = index + 1;
    }
  }
  const objectAt =
    (isInside: boolean) =>
    ([start, end]: readonly [number, number]): JsonObject => ({
      text: text.slice(start, end),
      start,
      isInside,
    });
  return {
    objects: [
      ...whole.map(objectAt(false)),
      ...open.flatMap(({ inside }) => inside.map(objectAt(true))),
    ],
    isCut: open.length > 0,
  };
}
