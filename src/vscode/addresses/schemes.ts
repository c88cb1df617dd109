// All URI schemes, and the ids that open the explorer. Loaded during activation: keep it free of imports.

/** Explorers of anything but a single file, such as clusters and folders. */
export const explorerScheme = 'cloudhsm';

/** Fetched streams: `cloudhsm-log:/prod/aws/cloudhsm/cluster-a/hsm-b.hsmaudit`. */
export const streamScheme = 'cloudhsm-log';

/** Decoded views. The query holds the logs and the search. */
export const decodedScheme = 'cloudhsm-decoded';

/** Decoded CloudTrail events. The query holds their source. */
export const trailScheme = 'cloudhsm-trail';

/** "Why Are There No Logs?" reports. The query holds the cluster. */
export const noLogsScheme = 'cloudhsm-no-logs';

/** Logs Insights results. */
export const resultScheme = 'cloudhsm-result';

/** The AWS Toolkit's Live Tail tab, which opens empty and grows by edits. */
export const liveTailScheme = 'aws-cwl-lt';

/** Begins the name of a scratch text's temporary folder. */
export const scratchPrefix = 'cloudhsm-scratch-text-';

// Kept only to restore tabs from version 0.1.0: tails, time ranges of files and search results.
export const tailScheme = 'cloudhsm-tail';
export const rangeScheme = 'cloudhsm-range';
export const searchScheme = 'cloudhsm-search';

/**
 * The custom editors in package.json: one for `explorerScheme`, one for files. The second opens any file by its
 * id. Its selector is short but must not be empty, or VS Code forgets the editor.
 */
export const explorerViewTypes = ['cloudhsm.explorer', 'cloudhsm.explorer.file'] as const;

/**
 * The command for a click on a tree row. It reads the selection instead of an argument, because VS
 * Code drops a row's arguments while redrawing it.
 */
export const exploreSelected = '_cloudhsm.exploreSelected';

export const healthViewType = 'cloudhsm.health';

/** VS Code's scheme, in a remote or browser window, for a file on the user's own computer. */
export const localScheme = 'vscode-local';
