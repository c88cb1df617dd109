/** Whether a container runtime has split a line, so that it continues in the next. */
export function isLineFragment(line: string): boolean {
  if (line.length > 1 << 14 && line.startsWith('{"log":"')) return !line.includes('\\n","stream":');
  return /^\S+\sstd\w{3}\sP\s/.test(line);
}

/** Joins the fragments of a split line; undefined unless all are from one stream. */
export function joinLineFragments(lines: readonly string[]): string | undefined {
  const streams = new Set(
    lines.map((line) => /^\S+\s(std\w{3})\s[PF]\s|"stream":"(\w+)"/.exec(line)?.slice(1).join()),
  );
  if (streams.size > 1 || streams.has(undefined)) return undefined;
  return lines.reduce(
    (all, line) =>
      all.replace(/","stream":"\w+".*\r?$|\r$/, '').replace(/(?<=^\S+\s\w+\s)P/, 'F') +
      line.replace(/^\S+\sstd\w{3}\s[PF]\s|^\{"log":"/, ''),
  );
}
