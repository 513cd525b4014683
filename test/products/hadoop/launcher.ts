/** Starts a JVM that runs commands through CommandLoop.java. The HDFS, YARN and HBase tests share it. */

import { mkdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { resolveClasspath } from '../../support/maven.ts';
import { compileJava, startJava, type ThirdPartyProductProcess } from '../support/processes.ts';
import type { ProductZnodeRecorder } from '../support/recorder.ts';

export const HADOOP_VERSION = '3.4.3';
const FOLDER = 'test/products/hadoop';
const OPENED_PACKAGES = ['java.lang', 'java.nio', 'java.util', 'sun.nio.ch', 'jdk.internal.misc'];

export interface HadoopLauncher {
  readonly process: ThirdPartyProductProcess;
  /** The first folder of the classpath. A configuration file in this folder overrides those in the libraries. */
  readonly classes: string;
  /** Runs a command, whose arguments are separated by spaces, and returns its output. Rejects if the command fails. */
  run(command: string): Promise<string>;
  /** Changes the configuration of the daemons and tools that start afterwards. */
  configure(settings: Readonly<Record<string, string | number | boolean>>): Promise<void>;
}

/**
 * Compiles a launcher and starts it in a new JVM.
 *
 * @param mainClass The name of a Java class whose source is in `folder`.
 */
export async function startHadoopLauncher(
  name: string,
  libraries: string,
  folder: string,
  mainClass: string,
): Promise<HadoopLauncher> {
  const classes = await compileJava(libraries, [`${FOLDER}/CommandLoop.java`, `${folder}/${mainClass}.java`]);
  // The HTTP servers of HDFS need these `webapps` folders. The jar files do not contain them, so create empty ones.
  for (const webApp of ['hdfs', 'journal', 'static']) mkdirSync(join(classes, 'webapps', webApp), { recursive: true });
  const process = startJava(name, [classes, FOLDER, libraries].join(delimiter), [
    ...OPENED_PACKAGES.map((each) => `--add-opens=java.base/${each}=ALL-UNNAMED`),
    // Without this, the Netty of HBase 2.5 closes every connection.
    '--sun-misc-unsafe-memory-access=allow',
    '-Djava.net.preferIPv4Stack=true',
    mainClass,
  ]);
  let commandCount = 0;
  const send = (command: string): RegExp => {
    process.send(command);
    return new RegExp(`Result ${++commandCount} (ok|failed) \\[(.*)\\]`);
  };
  const receive = async (result: RegExp): Promise<string> => {
    await process.waitForLog(result);
    const [, status, encoded = ''] = result.exec(process.readLog()) ?? [];
    const output = Buffer.from(encoded, 'base64').toString();
    if (status !== 'ok') throw new Error(`A command of ${name} failed: ${output.slice(0, 1_000)}`);
    return output;
  };
  return {
    process,
    classes,
    run: (command) => receive(send(command)),
    async configure(settings) {
      const results = Object.entries(settings).map(([key, value]) => send(`set ${key} ${value}`));
      for (const result of results) await receive(result);
    },
  };
}

export async function startHadoop(name: string): Promise<HadoopLauncher> {
  const modules = [
    'common',
    'hdfs',
    'hdfs-client',
    'yarn-server-resourcemanager',
    'yarn-server-timelineservice',
    'yarn-client',
  ];
  const libraries = await resolveClasspath(modules.map((each) => `org.apache.hadoop:hadoop-${each}:${HADOOP_VERSION}`));
  return startHadoopLauncher(name, libraries, FOLDER, 'HadoopLauncher');
}

/**
 * Returns the shell commands that the product's report (lens) currently suggests for a finding. A test can then run
 * exactly what a user would copy from the UI.
 */
export async function readSuggestedCommands(recorder: ProductZnodeRecorder, code: string): Promise<string[]> {
  const finding = (await recorder.readLive())?.findings.find((each) => each.code === code);
  if (finding === undefined) throw new Error(`The lens does not report ${code}.`);
  return finding.steps.flatMap(({ command }) => command ?? []);
}

/** Returns the codes of all findings, including those that are only informational. */
export async function readFindingCodes(recorder: ProductZnodeRecorder): Promise<string[]> {
  return (await recorder.readLive())?.findings.map(({ code }) => code) ?? [];
}
