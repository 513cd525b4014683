/** Finds Wine, and the Node for Windows that scripts/install-prerequisites.sh provides. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

export interface WineInstallation {
  /** The folder of node.exe. */
  readonly nodeDirectory: string;
  /** The directory that caches an initialized Wine prefix for this Wine version. It may not exist yet. */
  readonly templateDirectory: string;
}

export function findWine(): WineInstallation | undefined {
  if (process.platform !== 'linux' || process.arch !== 'x64') return undefined;
  const tools = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools');
  const nodeDirectory = process.env['ZOOSCOPE_WINDOWS_NODE'] || join(tools, 'node-windows');
  if (!existsSync(join(nodeDirectory, 'node.exe'))) return undefined;
  const { status, stdout } = spawnSync('wine', ['--version'], { encoding: 'utf8' });
  if (status !== 0) return undefined;
  return { nodeDirectory, templateDirectory: join(tools, stdout.trim().replace(/[^\w.]+/g, '-')) };
}
