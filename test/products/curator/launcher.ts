/** Starts Recipes.java, which runs Curator's recipes on command. */

import { delimiter, join } from 'node:path';
import { resolveClasspath } from '../../support/maven.ts';
import { compileJava, startJava, type ThirdPartyProductProcess } from '../support/processes.ts';

export const CURATOR_VERSION = '5.9.0';

export interface CuratorProcess extends Pick<ThirdPartyProductProcess, 'stop'> {
  /** Runs one command of Recipes.java as the given client, and returns the comma-separated items of its result. */
  run(command: string, client: string, path: string): Promise<string[]>;
}

/** Compiles the launcher once, and returns a function that starts a process. */
export async function prepareCurator(connectString: string): Promise<(name: string) => CuratorProcess> {
  const libraries = await resolveClasspath([`org.apache.curator:curator-recipes:${CURATOR_VERSION}`], {
    exclusions: ['ch.qos.logback:*'],
  });
  const classes = await compileJava(libraries, [join(import.meta.dirname, 'Recipes.java')]);
  return (name) => {
    const child = startJava(`curator-${name}`, classes + delimiter + libraries, ['Recipes', connectString]);
    let lastId = 0;
    return {
      stop: (signal) => child.stop(signal),
      async run(command, client, path) {
        const reply = new RegExp(`^= ${++lastId} (.*);$`, 'm');
        child.send(`${lastId} ${command} ${client} ${path}`);
        await child.waitForLog(reply);
        return (reply.exec(child.readLog())?.[1] ?? '').split(',').filter((word) => word !== '');
      },
    };
  };
}
