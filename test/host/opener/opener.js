// @ts-check
'use strict';

const vscode = require('vscode');

/** Shows the sidebar and the explorer of the sample cluster. */
module.exports.activate = () => vscode.commands.executeCommand('cloudhsm.showSample');
