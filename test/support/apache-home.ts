/**
 * Installs the Apache ZooKeeper release that the tests and benchmarks use, from Maven Central.
 * scripts/install-zookeeper.mjs loads this file too, so it must not import Vitest.
 */

import { createHash } from 'node:crypto';
import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { resolveClasspath, TOOLS_DIRECTORY } from './maven.ts';

const REFERENCE_VERSION = '3.9.7';
/** This replaces the release's logback, which starts slowly and logs at the DEBUG level unless it is configured. */
const SIMPLE_LOGGER = ['org.slf4j:slf4j-api:2.0.13', 'org.slf4j:slf4j-simple:2.0.13'];

/**
 * The libraries that must be added to the classpath, because the server's POM gives them the scope `provided`. `from`
 * and `to` are the first and last minor versions of ZooKeeper that ship each library.
 */
const PROVIDED_LIBRARIES: readonly { readonly artifact: string; readonly from: number; readonly to?: number }[] = [
  { artifact: 'commons-cli:commons-cli', from: 5 },
  { artifact: 'com.fasterxml.jackson.core:jackson-databind', from: 5 },
  { artifact: 'org.eclipse.jetty:jetty-server', from: 5 },
  { artifact: 'org.eclipse.jetty:jetty-servlet', from: 5, to: 9 },
  { artifact: 'org.eclipse.jetty.ee10:jetty-ee10-servlet', from: 10 },
  { artifact: 'io.dropwizard.metrics:metrics-core', from: 6 },
  { artifact: 'org.xerial.snappy:snappy-java', from: 6 },
  { artifact: 'ch.qos.logback:logback-classic', from: 8 },
];

/**
 * Returns the classpath of an Apache release such as `3.9.7`. Only the first call needs Maven and the network. JLine is
 * excluded because it makes zkCli echo its input. The classpath for ZOOKEEPER_HOME also excludes JLine.
 */
export function resolveApacheClasspath(version: string): Promise<string> {
  const minor = Number(version.split('.')[1]);
  const libraries = PROVIDED_LIBRARIES.filter(({ from, to = Infinity }) => from <= minor && minor <= to);
  const artifacts = [`org.apache.zookeeper:zookeeper:${version}`, ...libraries.map(({ artifact }) => artifact)];
  // The POMs of 3.5 to 3.7 include no logging backend.
  if (minor >= 5 && minor <= 7) artifacts.push('org.slf4j:slf4j-simple:1.7.36');
  // The parent POM defines the versions of the libraries. ZooKeeper 3.4 needs none of these libraries, and so needs no
  // parent POM.
  const boms = libraries.length === 0 ? [] : [`org.apache.zookeeper:parent:${version}`];
  return resolveClasspath(artifacts, { boms, exclusions: ['jline:jline'] });
}

const getSelectedVersion = (): string => process.env['ZOOKEEPER_VERSION'] || REFERENCE_VERSION;

/** Returns the folder of the selected release, which may not be installed yet. ZOOKEEPER_VERSION has precedence. */
export function getApacheHome(): string {
  const unpacked = process.env['ZOOKEEPER_VERSION'] ? undefined : process.env['ZOOKEEPER_HOME'];
  return unpacked || getDownloadDirectory();
}

function getDownloadDirectory(): string {
  return join(TOOLS_DIRECTORY, `zookeeper-${getSelectedVersion()}`);
}

/**
 * Checks that `jars` are exactly the files that `checksumFile` lists, in the format of `sha256sum`.
 *
 * @throws Error with the lines that differ.
 */
function verifyChecksums(jars: readonly string[], checksumFile: string): void {
  const expected = readFileSync(checksumFile, 'utf8').split(/\r?\n/).filter(Boolean);
  const actual = jars.map((jar) => `${createHash('sha256').update(readFileSync(jar)).digest('hex')}  ${basename(jar)}`);
  const differences = [
    ...expected.filter((line) => !actual.includes(line)).map((line) => `- ${line}`),
    ...actual.filter((line) => !expected.includes(line)).map((line) => `+ ${line}`),
  ];
  if (differences.length === 0) return;
  const advice = 'Delete them from the local Maven repository and try again.';
  throw new Error(`These jars differ from ${checksumFile}. ${advice}\n${differences.join('\n')}`);
}

/** Downloads the selected release unless it is installed, and returns its folder. */
export async function installApacheHome(): Promise<string> {
  const home = getApacheHome();
  if (existsSync(home) || home !== getDownloadDirectory()) return home;
  const version = getSelectedVersion();
  const jars = [
    ...(await resolveApacheClasspath(version))
      .split(delimiter)
      .filter((jar) => !/^(logback|slf4j)-/.test(basename(jar))),
    ...(await resolveClasspath(SIMPLE_LOGGER)).split(delimiter),
  ];
  if (version === REFERENCE_VERSION) verifyChecksums(jars, join(import.meta.dirname, 'apache-home.sha256'));
  mkdirSync(TOOLS_DIRECTORY, { recursive: true });
  const staging = mkdtempSync(`${home}-`);
  try {
    chmodSync(staging, 0o755);
    for (const jar of jars) cpSync(jar, join(staging, 'lib', basename(jar)));
    renameSync(staging, home);
  } catch (error) {
    rmSync(staging, { recursive: true, force: true });
    // A concurrent run may have installed the release first.
    if (!existsSync(home)) throw error;
  }
  return home;
}
