import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { type Clock } from '../../sources/clock';
import { HumanError } from '../../sources/humanError';
import { Spool } from '../../sources/spool/spool';
import { nodeSpoolFiles } from '../../sources/spool/spoolFiles';

export interface ScratchSpool {
  readonly spool: Spool;
  /** Removes the folder. */
  readonly remove: () => void;
}

/** Creates a spool in a temporary folder, so that pages that arrive early take no memory. */
export async function scratchSpool(clock: Clock): Promise<ScratchSpool> {
  const folder = await scratchFolder();
  const clear = (): void => rmSync(folder, { recursive: true, force: true });
  // A closed pipe (`| head`) exits the process mid-fetch.
  process.once('exit', clear);
  const files = nodeSpoolFiles;
  return {
    spool: new Spool({ folder, files, clock, limit: () => Infinity, newId: () => randomUUID() }),
    remove() {
      process.off('exit', clear);
      clear();
    },
  };
}

async function scratchFolder(): Promise<string> {
  const parent = tmpdir();
  try {
    return await mkdtemp(path.join(parent, 'cloudhsm-logs-'));
  } catch (cause) {
    const { code } = Object(cause) as { readonly code?: unknown };
    throw new HumanError(
      l10n.t(
        'What is fetched cannot be put into the folder for temporary files, {0} ({1}). Make room there, or set TMPDIR to another folder.',
        parent,
        String(code),
      ),
      undefined,
      { cause },
    );
  }
}
