import type { OpenedLog } from '../../sources/files/openLog';
import type { Io } from '../io';

/**
 * Remembers the logs that a command has not closed. A pipe that is read ahead stays open from one pass to the next, so
 * no pass can close it. Node.js ends the process if it collects an open file, as it may while a pager holds up the output.
 */
export function trackOpenLogs(io: Io): { open: Io['open']; closeAll: () => Promise<unknown> } {
  const logs = new Set<OpenedLog>();
  return {
    async open(file, options) {
      const opened = await io.open(file, options);
      logs.add(opened);
      const close = (): Promise<void> => {
        logs.delete(opened);
        return opened.close();
      };
      return { ...opened, close };
    },
    closeAll: () => Promise.all(Array.from(logs, (opened) => opened.close())),
  };
}
