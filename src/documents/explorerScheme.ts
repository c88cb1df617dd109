/** The scheme of what is explored and is no file: clusters and folders. A tab shows the end of the path. */
export const explorerScheme = 'cloudhsm';

/** The editors that package.json declares: one for that scheme, one for files. */
export const explorerViewTypes = ['cloudhsm.explorer', 'cloudhsm.explorer.file'] as const;

/**
 * What a click on a row of the tree runs. It takes the selection, not the row as an argument: VS Code drops the
 * arguments of a row while that is redrawn, and the click would fail.
 */
export const exploreSelected = '_cloudhsm.exploreSelected';
