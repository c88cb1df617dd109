/** ANSI escape sequences: colours, and the controls that `grep` and shell prompts emit. */
export const terminalCodes = /\u001b(?:\[[\d;?]{0,16}[A-Za-z]|\([0AB])/g; // eslint-disable-line no-control-regex -- they are such
