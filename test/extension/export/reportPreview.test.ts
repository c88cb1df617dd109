import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { printButton } from '../../../src/vscode/commands/export/reportPreview';

describe('printing a report', () => {
  it('reveals the file instead of opening a browser only for a non-ASCII path on Windows', () => {
    for (const [path, platform, title] of [
      ['/Users/Jürgen/report.html', 'win32', /^Reveal/],
      ['//büro/share/report.html', 'win32', /^Reveal/],
      ['/Users/Jo Doe/report.html', 'win32', /Browser/],
      ['/Users/Jürgen/report.html', 'darwin', /Browser/],
    ] as const)
      assert.match(printButton(vscode.Uri.file(path), platform).title, title, path);
  });
});
