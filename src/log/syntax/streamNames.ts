/** Looser than the documented alphabet, which AWS's own examples do not follow. */
const clusterId = /cluster-[0-9a-zA-Z]{8,20}/;

/** Finds a cluster id in the name of a log group, stream, file or folder. */
export function findClusterId(name: string | undefined): string | undefined {
  return name === undefined ? undefined : clusterId.exec(name)?.[0];
}

/** The last part of a Windows or POSIX path. It names an HSM whose id is unknown. */
export function lastPathPart(path: string): string {
  // A stream name in an export can be of any length.
  const parts = path.slice(-1024).split(/[/\\]/);
  return parts.findLast((part) => part !== '') ?? '';
}

/** A folder name must be exactly a cluster id: `cluster-staging` is not one. */
const clusterFolder = /^cluster-[0-9a-zA-Z]{11,20}$/;

/** Finds the cluster id in a path, preferring the part nearest the file. */
export function clusterInPath(path: string): string | undefined {
  const [file, ...folders] = path.split(/[/\\]/).reverse();
  return findClusterId(file) ?? folders.find((folder) => clusterFolder.test(folder));
}
