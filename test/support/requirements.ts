/**
 * Finds the external prerequisites of tests, such as Java, Apache ZooKeeper's jars, Chromium and kazoo. If one is
 * missing, the suite is skipped with a message that says how to install it. With CI=true, a missing prerequisite fails
 * the test instead.
 */

import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, test } from 'vitest';
import { getApacheHome } from './apache-home.ts';
import { findElectron, type ElectronRelease } from './electron.ts';
import { findWine, type WineInstallation } from './find-wine.ts';

export type PrerequisiteName =
  | 'java'
  | 'jcmd'
  | 'maven'
  | 'zookeeper'
  | 'debianZooKeeper'
  | 'chromium'
  | 'firefox'
  | 'webkit'
  | 'weston'
  | 'electron'
  | 'desktop'
  | 'wine'
  | 'kazoo'
  | 'curator'
  | 'codecs'
  | 'openssl'
  | 'promtool'
  | 'protoc'
  | 'sqlite'
  | 'redis'
  | 'tcpdump'
  | 'sudo'
  | 'git'
  | 'shell'
  | 'interactiveShells'
  | 'powershell'
  | 'busybox'
  | 'nginx'
  | 'haproxy'
  | 'systemd'
  | 'sshd'
  | 'proxies'
  | 'kerberos'
  | 'kubectl'
  | 'registry';

export interface JavaPrerequisite {
  readonly command: string;
}

export interface ZooKeeperPrerequisite {
  /** The classpath for `java -cp`, including a logger that writes to the console. */
  readonly classpath: string;
  /** The version from the jar's file name, such as `3.9.7`. */
  readonly version: string;
}

export interface ChromiumPrerequisite {
  readonly executable: string;
}

export interface KazooPrerequisite {
  readonly python: string;
}

export interface OpensslPrerequisite {
  readonly command: string;
}

/** The path of sshd. This prerequisite also guarantees that ssh and ssh-keygen are installed. */
export interface SshdPrerequisite {
  readonly command: string;
}

export interface Prerequisites {
  readonly java: JavaPrerequisite;
  readonly jcmd: JavaPrerequisite;
  /** Maven, which downloads the ZooKeeper releases. */
  readonly maven: object;
  readonly zookeeper: ZooKeeperPrerequisite;
  /** Debian's package, whose layout and log format differ from those of an Apache release. */
  readonly debianZooKeeper: { readonly classpath: string };
  readonly chromium: ChromiumPrerequisite;
  /** The browser's WebDriver server, and the permission to create a network namespace. */
  readonly firefox: { readonly command: string };
  readonly webkit: { readonly command: string };
  readonly weston: { readonly command: string };
  /** An unpacked Electron release for Linux. */
  readonly electron: ElectronRelease;
  /** An X server, a window manager and the tools that drive them. */
  readonly desktop: object;
  readonly wine: WineInstallation;
  readonly kazoo: KazooPrerequisite;
  /** Curator's jars, without those of ZooKeeper. */
  readonly curator: { readonly classpath: string };
  /** The Java libraries for compression and binary formats. */
  readonly codecs: { readonly classpath: string };
  readonly sqlite: object;
  readonly redis: object;
  /** tcpdump, with the permission to capture on Linux's loopback interface. */
  readonly tcpdump: object;
  readonly sudo: object;
  readonly git: object;
  /** The shell tools that the manual's examples use. */
  readonly shell: object;
  /** The shells that completion is tested in, and the `script` of util-linux, which gives them a terminal. */
  readonly interactiveShells: object;
  readonly powershell: object;
  readonly busybox: { readonly command: string };
  readonly haproxy: { readonly command: string };
  readonly nginx: { readonly command: string };
  /** systemd-analyze, which checks generated units. */
  readonly systemd: object;
  readonly openssl: OpensslPrerequisite;
  readonly promtool: { readonly command: string };
  readonly protoc: object;
  readonly sshd: SshdPrerequisite;
  /** microsocks, Tinyproxy, and the permission to create a network namespace. */
  readonly proxies: object;
  /**
   * The tools for Kerberos tests: MIT's KDC and its utilities, the compiled npm package `kerberos`, and libfaketime.
   * libfaketime shifts the clock that a process sees.
   */
  readonly kerberos: { readonly faketime: string };
  readonly kubectl: { readonly command: string };
  /** A reachable npm registry. */
  readonly registry: object;
}

const INSTALL_HINTS: Readonly<Record<PrerequisiteName, string>> = {
  java: 'Java not found (put java on PATH or set JAVA_HOME; on Debian: apt install default-jre-headless)',
  jcmd: 'jcmd not found (put a JDK on PATH; on Debian: apt install default-jdk-headless)',
  maven: 'Maven not found (put mvn on PATH; on Debian: apt install maven)',
  zookeeper:
    'Apache ZooKeeper not found (install Maven and run node scripts/install-zookeeper.mjs, or set ZOOKEEPER_HOME)',
  debianZooKeeper: 'Debian’s ZooKeeper not found (apt install zookeeper)',
  curator: 'Apache Curator not found (on Debian: apt install libcurator-recipes-java libcurator-discovery-java)',
  codecs:
    'Java’s codecs not found (on Debian: apt install libzstd-jni-java liblz4-java libsnappy-java libmsgpack-java libprotobuf-java)',
  chromium: 'Chromium not found (set CHROMIUM_PATH or put chromium or google-chrome on PATH)',
  firefox:
    'Firefox or geckodriver not found, or unshare may not create user namespaces (run scripts/install-prerequisites.sh with micromamba installed)',
  webkit:
    'WebKitWebDriver not found, or unshare may not create user namespaces (on Debian: apt install webkit2gtk-driver)',
  weston: 'Weston not found (on Debian: apt install weston)',
  electron: 'Electron for Linux not found (run scripts/install-electron.sh, or set ELECTRON_OVERRIDE_DIST_PATH)',
  desktop: 'Xvfb, openbox, xdotool, dunst or another desktop program not found (run scripts/install-prerequisites.sh)',
  wine: 'Wine or Node for Windows not found (run scripts/install-prerequisites.sh, or set ZOOSCOPE_WINDOWS_NODE to the folder of node.exe)',
  sqlite: 'sqlite3 not found (on Debian: apt install sqlite3)',
  redis: 'redis-server not found (on Debian: apt install redis-server)',
  tcpdump: 'tcpdump not found, or not permitted to capture (on Debian: apt install tcpdump, and run the tests as root)',
  git: 'git not found (on Debian: apt install git)',
  sudo: 'sudo not found (on Debian: apt install sudo)',
  shell: 'bash, jq, curl or sha256sum not found (on Debian: apt install jq curl)',
  interactiveShells: 'bash, zsh, fish or the script of Linux not found (on Debian: apt install zsh fish bsdutils)',
  powershell: 'pwsh not found (run scripts/install-prerequisites.sh with micromamba installed)',
  busybox: 'BusyBox not found (on Debian: apt install busybox)',
  haproxy: 'HAProxy not found (on Debian: apt install haproxy)',
  nginx: 'nginx not found (on Debian: apt install nginx)',
  systemd: 'systemd-analyze not found (on Debian: apt install systemd)',
  promtool: 'promtool not found (on Debian: apt install prometheus)',
  protoc: 'protoc not found (on Debian: apt install protobuf-compiler)',
  openssl: 'the openssl command not found (put it on PATH; on Debian: apt install openssl)',
  proxies:
    'microsocks or tinyproxy not found, or unshare may not create user namespaces (on Debian: apt install microsocks tinyproxy-bin iproute2)',
  sshd: 'sshd, ssh or ssh-keygen not found (on Debian: apt install openssh-server openssh-client)',
  kerberos:
    'a KDC, libfaketime or the package kerberos not found (on Debian: apt install krb5-kdc krb5-admin-server libkrb5-dev libfaketime g++ make, then npm ci)',
  kubectl: 'kubectl not found (put it on PATH, or set ZOOSCOPE_KUBECTL)',
  registry: 'npm has no registry (npm ping): there is no network, or npm is not on PATH',
  kazoo:
    'kazoo not found (needs /usr/bin/python3 with kazoo, or set KAZOO_PYTHON; on Debian: apt install python3-kazoo)',
};

const FINDERS: { readonly [Name in PrerequisiteName]: () => Prerequisites[Name] | undefined } = {
  java: findJava,
  jcmd: () => findOnPath('jcmd').map((command) => ({ command }))[0],
  maven: () => (findOnPath('mvn').length > 0 ? {} : undefined),
  zookeeper: findZooKeeper,
  debianZooKeeper: () => findJars(['zookeeper', 'slf4j-simple', 'servlet-api', 'netty-codec']),
  chromium: findChromium,
  firefox: () => (['firefox', 'firefox-esr'].flatMap(findOnPath).length > 0 ? findWebDriver('geckodriver') : undefined),
  webkit: () => findWebDriver('WebKitWebDriver'),
  weston: () => findOnPath('weston').map((command) => ({ command }))[0],
  electron: findElectron,
  desktop: () =>
    'Xvfb openbox xdotool wmctrl xprop xclip dbus-daemon gdbus dunst gnome-keyring-daemon'
      .split(' ')
      .every((name) => findOnPath(name).length > 0)
      ? {}
      : undefined,
  wine: findWine,
  kazoo: findKazoo,
  curator: findCurator,
  codecs: () => findJars(['zstd-jni', 'lz4-java', 'snappy-java', 'msgpack-core', 'protobuf']),
  sqlite: () => (spawnSync('sqlite3', ['--version']).status === 0 ? {} : undefined),
  redis: () => (spawnSync('redis-server', ['--version']).status === 0 ? {} : undefined),
  tcpdump: () => (spawnSync('tcpdump', ['-i', 'lo', '--list-data-link-types']).status === 0 ? {} : undefined),
  git: () => (findOnPath('git').length > 0 ? {} : undefined),
  sudo: () => (findOnPath('sudo').length > 0 ? {} : undefined),
  shell: () => (['bash', 'jq', 'curl', 'sha256sum'].every((name) => findOnPath(name).length > 0) ? {} : undefined),
  interactiveShells: () =>
    process.platform === 'linux' && ['bash', 'zsh', 'fish', 'script'].every((name) => findOnPath(name).length > 0)
      ? {}
      : undefined,
  powershell: () => (findOnPath('pwsh').length > 0 ? {} : undefined),
  busybox: () => findOnPath('busybox').map((command) => ({ command }))[0],
  haproxy: () => [...findOnPath('haproxy'), '/usr/sbin/haproxy'].filter(existsSync).map((command) => ({ command }))[0],
  nginx: () => [...findOnPath('nginx'), '/usr/sbin/nginx'].filter(existsSync).map((command) => ({ command }))[0],
  systemd: () => (findOnPath('systemd-analyze').length > 0 ? {} : undefined),
  openssl: findOpenssl,
  promtool: () => findOnPath('promtool').map((command) => ({ command }))[0],
  protoc: () => findOnPath('protoc').map(() => ({}))[0],
  sshd: findSshd,
  proxies: () =>
    ['microsocks', 'tinyproxy'].every((name) => findOnPath(name).length > 0) && canCreateNetwork() ? {} : undefined,
  kerberos: findKerberos,
  kubectl: findKubectl,
  registry: () =>
    spawnSync('npm', ['ping'], { stdio: 'ignore', shell: process.platform === 'win32' }).status === 0 ? {} : undefined,
};

const cachedPrerequisites = new Map<PrerequisiteName, Prerequisites[PrerequisiteName] | undefined>();
const printedHints = new Set<PrerequisiteName>();

/** Returns the location of a prerequisite, or undefined if it is missing. The result is cached for the process. */
export function findPrerequisite<Name extends PrerequisiteName>(name: Name): Prerequisites[Name] | undefined {
  if (!cachedPrerequisites.has(name)) cachedPrerequisites.set(name, FINDERS[name]());
  return cachedPrerequisites.get(name) as Prerequisites[Name] | undefined;
}

/**
 * Whether all named prerequisites are installed. Prints an installation hint for each missing one, once per process.
 */
export function hasPrerequisites(...names: PrerequisiteName[]): boolean {
  const missing = names.filter((name) => findPrerequisite(name) === undefined);
  for (const name of missing) {
    if (printedHints.has(name)) continue;
    printedHints.add(name);
    process.stderr.write(`skipped: ${INSTALL_HINTS[name]}\n`);
  }
  return missing.length === 0;
}

/**
 * Returns the named prerequisites.
 *
 * @throws Error with an installation hint for the first one that is missing.
 */
export function requirePrerequisites<Name extends PrerequisiteName>(...names: Name[]): Pick<Prerequisites, Name> {
  const prerequisites: Partial<Prerequisites> = {};
  for (const name of names) {
    const prerequisite = findPrerequisite(name);
    if (prerequisite === undefined) throw new Error(INSTALL_HINTS[name]);
    Object.assign(prerequisites, { [name]: prerequisite });
  }
  return prerequisites as Pick<Prerequisites, Name>;
}

/** Whether a missing prerequisite must fail the run instead of skipping tests, which is the case with CI=true. */
export function arePrerequisitesMandatory(): boolean {
  const ci = process.env['CI']?.toLowerCase();
  return ci === 'true' || ci === '1';
}

/**
 * A `describe` for tests that need external prerequisites. If one is missing, the suite is skipped with an installation
 * hint, or fails with CI=true.
 */
export function describeWithPrerequisites(names: readonly PrerequisiteName[], title: string, body: () => void): void {
  if (hasPrerequisites(...names)) {
    describe(title, body);
  } else if (arePrerequisitesMandatory()) {
    describe(title, () => {
      test(`has the prerequisites ${names.join(', ')}`, () => {
        requirePrerequisites(...names);
      });
    });
  } else {
    describe.skip(title, body);
  }
}

function findJava(): JavaPrerequisite | undefined {
  const home = process.env['JAVA_HOME'];
  const candidates = [...(home ? [join(home, 'bin', executableName('java'))] : []), ...findOnPath('java')];
  for (const command of candidates.filter(isExecutable)) {
    // On macOS, /usr/bin/java may be a stub that only offers a download, so run the command to check it.
    if (process.platform !== 'darwin' || spawnSync(command, ['-version'], { stdio: 'ignore' }).status === 0)
      return { command };
  }
  return undefined;
}

function findZooKeeper(): ZooKeeperPrerequisite | undefined {
  const lib = join(getApacheHome(), 'lib');
  const version = readJarVersion(lib);
  if (version === undefined) return undefined;
  // JLine is excluded, because it makes zkCli echo its input.
  const names = readdirSync(lib);
  const jars = names.filter((name) => name.endsWith('.jar') && !name.startsWith('jline'));
  // The app uses the wildcard too, so its servers can share the class archive of the tests.
  const entries = jars.length === names.length ? ['*'] : jars;
  return { classpath: entries.map((name) => join(lib, name)).join(delimiter), version };
}

function readJarVersion(directory: string): string | undefined {
  if (!existsSync(directory)) return undefined;
  for (const file of readdirSync(directory)) {
    const match = /^zookeeper-(\d+\.\d+\.\d+.*)\.jar$/.exec(file);
    if (match) return match[1];
  }
  return undefined;
}

function findChromium(): ChromiumPrerequisite | undefined {
  const configured = process.env['CHROMIUM_PATH'];
  // The headless shell comes first because it needs less CPU than the full browser.
  const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const candidates = [...(configured ? [configured] : []), ...names.flatMap(findOnPath)];
  const executable = candidates.find(isExecutable);
  return executable === undefined ? undefined : { executable };
}

const canCreateNetwork = (): boolean => spawnSync('unshare', ['-rn', 'true']).status === 0;

const findWebDriver = (name: string): { command: string } | undefined =>
  canCreateNetwork() ? findOnPath(name).map((command) => ({ command }))[0] : undefined;

function findKazoo(): KazooPrerequisite | undefined {
  const configured = process.env['KAZOO_PYTHON'];
  const candidates = [...(configured ? [configured] : []), '/usr/bin/python3', ...findOnPath('python3')];
  for (const python of candidates) {
    if (!isExecutable(python)) continue;
    if (spawnSync(python, ['-c', 'import kazoo'], { stdio: 'ignore' }).status === 0) return { python };
  }
  return undefined;
}

function findCurator(): Prerequisites['curator'] | undefined {
  return findJars([
    'curator-client',
    'curator-framework',
    'curator-recipes',
    'curator-x-discovery',
    'guava',
    'jackson-core',
    'jackson-databind',
    'jackson-annotations',
  ]);
}

function findJars(names: readonly string[]): { classpath: string } | undefined {
  const jars = names.map((name) => `/usr/share/java/${name}.jar`);
  return jars.every((jar) => existsSync(jar)) ? { classpath: jars.join(delimiter) } : undefined;
}

function findOpenssl(): OpensslPrerequisite | undefined {
  const [command] = findOnPath('openssl');
  return command === undefined ? undefined : { command };
}

function findSshd(): SshdPrerequisite | undefined {
  // The PATH of an unprivileged user often lacks /usr/sbin.
  const command = [...findOnPath('sshd'), '/usr/sbin/sshd', '/usr/bin/sshd'].find(isExecutable);
  return command === undefined || findOnPath('ssh').length === 0 || findOnPath('ssh-keygen').length === 0
    ? undefined
    : { command };
}

function findKerberos(): Prerequisites['kerberos'] | undefined {
  if (!['/usr/sbin/krb5kdc', '/usr/sbin/kadmin.local'].every(isExecutable)) return undefined;
  const faketime = readdirSync('/usr/lib')
    .map((folder) => `/usr/lib/${folder}/faketime/libfaketimeMT.so.1`)
    .find((file) => existsSync(file));
  const loads =
    spawnSync(process.execPath, ['-e', 'require("kerberos")'], { cwd: import.meta.dirname, stdio: 'ignore' }).status ===
    0;
  return faketime !== undefined && loads ? { faketime } : undefined;
}

function findKubectl(): Prerequisites['kubectl'] | undefined {
  const command = [process.env['ZOOSCOPE_KUBECTL'] ?? '', ...findOnPath('kubectl')].find(isExecutable);
  return command === undefined ? undefined : { command };
}

function findOnPath(name: string): string[] {
  const directories = (process.env['PATH'] ?? '').split(delimiter).filter((directory) => directory !== '');
  return directories.map((directory) => join(directory, executableName(name))).filter(isExecutable);
}

function executableName(name: string): string {
  return process.platform === 'win32' ? `${name}.exe` : name;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
