/** Measures the heap of a running Apache server. Requires the test prerequisite `jcmd`. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { requirePrerequisites } from './requirements.ts';
import type { ServerHandle } from './server-process.ts';

export interface HeapUsage {
  /** The bytes in use after a full garbage collection. G1 counts whole regions for a large array. */
  readonly liveBytes: number;
  /** The size of the heap, which is its maximum on the tight rig. */
  readonly totalBytes: number;
}

/** Collects the server's garbage, which pauses it briefly, and returns what remains. Throws if it is not running. */
export async function measureHeap(server: ServerHandle): Promise<HeapUsage> {
  if (server.pid === undefined) throw new Error(`Server ${server.id} is not running:\n${server.log().slice(-300)}`);
  const { command } = requirePrerequisites('jcmd').jcmd;
  // One call runs both commands, so that the server allocates little between them.
  const args = ['-J-XX:TieredStopAtLevel=1', '-J-XX:+UseSerialGC', String(server.pid), 'GC.run\nGC.heap_info'];
  const { stdout } = await promisify(execFile)(command, args);
  const generations = [...stdout.matchAll(/total (?:reserved \d+K, committed )?(\d+)K, used (\d+)K/g)];
  if (generations.length === 0) throw new Error(`jcmd printed no heap for server ${server.id}:\n${stdout}`);
  const sum = (group: number): number => generations.reduce((total, match) => total + 1_024 * Number(match[group]), 0);
  return { liveBytes: sum(2), totalBytes: sum(1) };
}
