/**
 * A long-lived JVM that runs several servers and command-line tools of one product. Sharing the JVM avoids a separate
 * JVM start for each server or tool.
 */

import { delimiter } from 'node:path';
import { compileJava, startJava, type ThirdPartyProductProcess } from './processes.ts';

export interface CommandDrivenJvm {
  readonly process: ThirdPartyProductProcess;
  /**
   * Runs a command of the launcher and returns its result. Rejects with the text of the Java exception if the command
   * fails.
   */
  run(...args: readonly (string | number)[]): Promise<string>;
}

/** Compiles a launcher that uses CommandLoop.java, and returns the classpath to run it with. */
export async function compileJavaLauncher(classpath: string, source: string): Promise<string> {
  const folder = await compileJava(classpath, ['test/products/support/CommandLoop.java', source]);
  return `${folder}${delimiter}${classpath}`;
}

/**
 * Starts a JVM that reads commands from its standard input.
 *
 * @param args The JVM options, followed by the launcher's class name.
 */
export function startCommandDrivenJvm(name: string, classpath: string, args: readonly string[]): CommandDrivenJvm {
  const process = startJava(name, classpath, args);
  let lastId = 0;
  return {
    process,
    async run(...args) {
      const id = ++lastId;
      const reply = new RegExp(`^REPLY ${id} (OK|ERROR) (\\S*);`, 'm');
      process.send([id, ...args].join('\t'));
      await process.waitForLog(reply);
      const [, status, encoded = ''] = reply.exec(process.readLog()) ?? [];
      const result = Buffer.from(encoded, 'base64').toString();
      if (status !== 'OK') throw new Error(`${args.slice(0, 2).join(' ')} failed: ${result}`);
      return result;
    },
  };
}
