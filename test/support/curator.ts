/** Runs Apache Curator's recipes in one Java process, which is started from the source file CuratorClients.java. */

import { startJavaProgram, type JavaProgram } from './java-program.ts';

/** A Java process whose commands each name an action, the client that performs it, and a path. */
export type CuratorProgram = JavaProgram;

export const startCuratorProgram = (connectString: string): CuratorProgram =>
  startJavaProgram('CuratorClients.java', connectString);
