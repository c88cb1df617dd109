/** Anything with a slash-separated path, such as a URI. */
interface Addressed {
  readonly path: string;
}

/** The last path segment, which is the tab's title. */
export function baseName({ path }: Addressed): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The base name without its extension: `logins` for `logins.cwli`. */
export function bareName(address: Addressed): string {
  return baseName(address).replace(/\.\w+$/, '');
}

/** Base names, each with as many parent folders as it takes to be unique. */
export function distinctNames(addresses: readonly Addressed[]): readonly string[] {
  const parts = addresses.map(({ path }) => path.split('/').filter((part) => part !== ''));
  const nameOf = (one: readonly string[], length: number): string => one.slice(-length).join('/');
  return parts.map((own) => {
    let length = 1;
    const isShared = (other: readonly string[]): boolean =>
      other.join('/') !== own.join('/') && nameOf(other, length) === nameOf(own, length);
    while (length < own.length && parts.some(isShared)) length++;
    return nameOf(own, length);
  });
}
