/** Apache Curator's recipes in one Java process: `CuratorClients.java`, run from its source. */

import { spawn } from 'node:child_process';
import { delimiter } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { guardProcess } from './process-guard.ts';
import { requireParts } from './requirements.ts';

export interface Curator {
  /** One at a time. @returns the words of the answer @throws where the process has ended */
  ask(what: string, client: string, path: string): Promise<string[]>;
  kill(): void;
}

export function startCurator(connectString: string): Curator {
  const { java, zookeeper, curator } = requireParts('java', 'zookeeper', 'curator');
  const source = fileURLToPath(new URL('CuratorClients.java', import.meta.url));
  const child = spawn(java.command, ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', curator.classpath + delimiter + zookeeper.classpath, source, connectString]);
  guardProcess(child);
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log = (log + chunk.toString()).slice(-4_000)));
  child.stdin.on('error', (error) => (log += error.message));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async ask(what, client, path) {
      child.stdin.write(`${what} ${client} ${path}\n`);
      for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
        if (line.value.startsWith('= ')) return line.value.trim().split(' ').slice(1);
      }
      throw new Error(`Curator ended: ${log}`);
    },
    kill: () => void child.kill('SIGKILL'),
  };
}
