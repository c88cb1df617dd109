const pollMs = 100;
const polls = 30;

/**
 * The row that was just clicked. While VS Code redraws a row, the selection lacks it, and no event
 * tells when it is back.
 * @returns undefined if it does not come back
 */
export async function waitForSelectedRow<Row>(view: {
  readonly selection: readonly Row[];
}): Promise<Row | undefined> {
  for (let left = polls; left > 0 && view.selection.length === 0; left--) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  return view.selection[0];
}
