// Path functions that let a test pass on Windows too.

/** Whether Windows allows this relative path. */
export function isPortablePath(file: string): boolean {
  const forbidden = /[<>:"|?*\p{Cc}]|[. ]$|^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/iu;
  return file.split(/[\\/]/).every((name) => /^\.\.?$/.test(name) || !forbidden.test(name));
}

/** Makes the paths in a text relative to the folder, and turns every backslash into a slash. */
export function withRelativePaths(text: string, folder: string): string {
  return text.replaceAll('\\', '/').replaceAll(`${folder.replaceAll('\\', '/')}/`, '');
}
