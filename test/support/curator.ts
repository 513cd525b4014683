/** Runs Apache Curator's recipes in one Java process, which is started from the source file CuratorClients.java. */

import { startJavaProgram, type JavaProgram } from './java-program.ts';

/** A Java process that runs Curator clients. Each command that it receives names an action, a client and a path. */
export type CuratorProgram = JavaProgram;

export const startCuratorProgram = (connectString: string): CuratorProgram =>
  startJavaProgram('CuratorClients.java', connectString);
