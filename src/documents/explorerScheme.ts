/** The scheme of what is explored and is no file: clusters and folders. A tab shows the end of the path. */
export const explorerScheme = 'cloudhsm';

/** The custom editors in package.json: one for `explorerScheme`, one for files. */
export const explorerViewTypes = ['cloudhsm.explorer', 'cloudhsm.explorer.file'] as const;

/**
 * The command for a click on a tree row. It reads the selection instead of an argument, because VS
 * Code drops a row's arguments while redrawing it.
 */
export const exploreSelected = '_cloudhsm.exploreSelected';
