/** A cluster that logs for 300 days, and a trail's file that begins a day after its log. */
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { once } from '../../../../src/cluster/series';
import { play } from '../../cluster/findings/scenarios/scenario';
import { dailyLogins, ownCluster, trailCall } from '../trailCalls';

const cluster = once(() => play(dailyLogins(300)));

export function cloneCall(day: number, more?: object): object {
  const request = { sourceBackupId: `backup-${day}` };
  return trailCall(
    day,
    'CreateCluster',
    request,
    { cluster: { clusterId: 'cluster-clone' } },
    more,
  );
}

/** Saves the logs and the calls, and returns their files. */
export function saveYear(folder: string, calls: readonly object[]): readonly string[] {
  const ends = [1, 301].map((day) => trailCall(day, 'DescribeClusters', { clusterId: ownCluster }));
  const logs = cluster().hsms.map(({ name, events }) => ({
    file: path.join(folder, `${name}.log`),
    text: events.map(({ text }) => `${text.trimEnd()}\n\n`).join(''),
  }));
  const Records = [...ends, ...calls];
  const all = [
    ...logs,
    { file: path.join(folder, 'trail.json'), text: JSON.stringify({ Records }) },
  ];
  for (const { file, text } of all) writeFileSync(file, text);
  return all.map(({ file }) => file);
}
