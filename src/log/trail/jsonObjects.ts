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
  const objects: JsonObject[] = [];
  // The stack of open objects, each with the number of objects found before it.
  const open: { readonly start: number; readonly before: number }[] = [];
  const tokens = /"[^"\\]*(?:\\.[^"\\]*)*(?:"|$)|[{}]/gs;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const { 0: token, index } = match;
    if (token === '{') open.push({ start: index, before: objects.length });
    else if (token === '}') {
      const object = open.pop();
      if (object === undefined) continue;
      const { start, before } = object;
      objects.length = before; // it replaces the objects inside it
      objects.push({ text: text.slice(start, index + 1), start, isInside: open.length > 0 });
    } else if (open.length === 0) {
      // A quote outside any object does not start a JSON string: resume right after it.
      tokens.lastIndex = index + 1;
    }
  }
  return { objects, isCut: open.length > 0 };
}

/** Undefined if the text is not JSON. */
export function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined; // the caller reads what it can
  }
}
