/**
 * Runs a Java program of this folder from its source file. The program reads command lines, and replies to each with a
 * line that starts with `= `.
 */

import { spawn } from 'node:child_process';
import { machine } from 'node:os';
import { delimiter } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { getFastStartJvmOptions } from './apache.ts';
import { killChildOnExit } from './process-guard.ts';
import { requirePrerequisites } from './requirements.ts';

export interface JavaProgram {
  /**
   * Sends one command. Calls must not overlap.
   *
   * @returns The space-separated fields of the reply.
   * @throws Error if the process has exited.
   */
  send(...args: string[]): Promise<string[]>;
  kill(): void;
}

/** Starts the program with ZooKeeper, `jars` and Curator on its classpath, in that order. */
export function startJavaProgram(file: string, connectString: string, ...jars: string[]): JavaProgram {
  const { java, zookeeper, curator } = requirePrerequisites('java', 'zookeeper', 'curator');
  const source = fileURLToPath(new URL(file, import.meta.url));
  // Curator comes last, because the manifests of its jars add Debian's ZooKeeper.
  const classpath = [zookeeper.classpath, ...jars, curator.classpath].join(delimiter);
  // Only Debian's own Java looks for Debian's native libraries by default.
  const libraries = `/usr/lib/${machine()}-linux-gnu`;
  const options = [...getFastStartJvmOptions(), `-Djava.library.path=${libraries}${delimiter}${libraries}/jni`];
  const child = spawn(java.command, [...options, '-cp', classpath, source, connectString]);
  killChildOnExit(child);
  let log = '';
  child.stderr.on('data', (chunk: Buffer) => (log = (log + chunk.toString()).slice(-4_000)));
  child.stdin.on('error', (error) => (log += error.message));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async send(...args) {
      child.stdin.write(`${args.join(' ')}\n`);
      for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
        if (line.value.startsWith('= ')) return line.value.trim().split(' ').slice(1);
      }
      throw new Error(`${file} ended: ${log}`);
    },
    kill: () => void child.kill('SIGKILL'),
  };
}
