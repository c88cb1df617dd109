/** A member of an archive, as the archive describes it. Untrusted. */
export interface ArchiveEntry {
  readonly name: string;
  /** Unpacked, in bytes. `chunks` yields no more. */
  readonly size: number;
  /** Folders and devices are `empty`. */
  readonly kind: 'file' | 'link' | 'empty' | 'encrypted' | 'unsupported';
  /** Whether `size` and `chunks` leave out the file's holes. */
  readonly isSparse?: boolean;
  /**
   * Its content; for a link, its target relative to its folder.
   * @throws if it is damaged
   */
  chunks(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}
