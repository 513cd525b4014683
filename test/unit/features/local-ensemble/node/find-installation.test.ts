/** Tests the search for Java and for Apache ZooKeeper's jars, using temporary folders. */

import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, relative } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { createApacheLaunchSpec } from '#features/local-ensemble/node/engines.ts';
import { findJava } from '#features/local-ensemble/node/apache/java.ts';
import { findZooKeeperJars } from '#features/local-ensemble/node/apache/zookeeper.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { posixTest, skipWithoutSymlinks } from '#test/support/platform.ts';

let home = '';
beforeEach(() => {
  home = createTemporaryDirectory();
});

function createFile(file: string, text = '', mode = 0o644): string {
  const path = join(home, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  chmodSync(path, mode);
  return path;
}
const createProgram = (file: string, exitCode: number): string =>
  createFile(file, `#!/bin/sh\nexit ${exitCode}\n`, 0o755);
/**
 * Returns a fake platform without default installation paths, so that the search uses only the given environment
 * variables.
 */
const unknownSystem = (env: Record<string, string> = {}) => ({ env: { PATH: '', ...env }, platform: 'plan9' });

posixTest(
  "relative folders are resolved to absolute paths, so that they also work from a server's directory",
  async () => {
    const java = createProgram('bin/java', 0);
    createFile('lib/zookeeper-3.9.5.jar');
    const relativeHome = relative(process.cwd(), home);
    expect(findZooKeeperJars(unknownSystem(), relativeHome).found?.classpath).toBe(join(home, 'lib', '*'));
    expect((await findJava(unknownSystem({ JAVA_HOME: relativeHome }))).found?.file).toBe(java);
  },
);

const withTexts = (...texts: string[]): unknown[] => texts.map((text): unknown => expect.objectContaining({ text }));

describe('finding Java', () => {
  posixTest('prefers JAVA_HOME to PATH, and skips a java that does not run', async () => {
    const javaHomeBinary = createProgram('jdk/bin/java', 0);
    const pathBinary = createProgram('bin/java', 0);
    const env = { JAVA_HOME: join(home, 'jdk'), PATH: ['relative', join(home, 'bin')].join(delimiter) };
    expect(await findJava(unknownSystem(env))).toMatchObject({ found: { file: javaHomeBinary, version: null } });
    createProgram('jdk/bin/java', 1);
    expect(await findJava(unknownSystem(env))).toEqual({
      found: { file: pathBinary, version: null },
      failures: withTexts(`${javaHomeBinary} failed to run`),
    });
  });

  test('lists the locations it tried when it finds nothing', async () => {
    expect(await findJava(unknownSystem())).toEqual({
      found: null,
      failures: withTexts('JAVA_HOME is not set', 'java is not on PATH'),
    });
    expect(await findJava(unknownSystem({ JAVA_HOME: home }))).toEqual({
      found: null,
      failures: withTexts('java is not on PATH', `${join(home, 'bin', 'java')} does not exist or is not executable`),
    });
  });
});

describe('finding the ZooKeeper jars', () => {
  test('puts the conf folder and all of lib on the classpath for a release', () => {
    createFile('zk/lib/zookeeper-3.9.2.jar');
    createFile('zk/conf/logback.xml');
    const folder = join(home, 'zk');
    const expected = { found: { classpath: [join(folder, 'conf'), join(folder, 'lib', '*')].join(delimiter), folder } };
    expect(findZooKeeperJars(unknownSystem({ ZOOKEEPER_HOME: folder }), null)).toMatchObject(expected);
    expect(findZooKeeperJars(unknownSystem(), folder)).toMatchObject(expected);
  });

  test('follows a symbolic link to zkServer.sh on PATH', () => {
    skipWithoutSymlinks();
    createFile('zk/lib/zookeeper-3.9.2.jar');
    createFile('zk/conf/logback.xml');
    const folder = join(home, 'zk');
    createFile('zk/bin/zkServer.sh');
    mkdirSync(join(home, 'path'));
    symlinkSync(join(folder, 'bin', 'zkServer.sh'), join(home, 'path', 'zkServer.sh'));
    expect(findZooKeeperJars(unknownSystem({ PATH: join(home, 'path') }), null)).toMatchObject({ found: { folder } });
  });

  test('builds the classpath for a 3.4 release, a plain folder of jars and the Debian package', () => {
    createFile('old/zookeeper-3.4.14.jar');
    createFile('old/lib/log4j.jar');
    createFile('jars/zookeeper-3.8.4.jar');
    createFile('debian/zookeeper.jar');
    createFile('debian/zookeeper-3.8.0.jar');
    createFile('debian/slf4j-simple.jar');
    const classpath = (name: string): string[] | undefined =>
      findZooKeeperJars(unknownSystem(), join(home, name)).found?.classpath.split(delimiter);
    expect(classpath('old')).toEqual([join(home, 'old', 'zookeeper-3.4.14.jar'), join(home, 'old', 'lib', '*')]);
    expect(classpath('jars')).toEqual([join(home, 'jars', '*')]);
    expect(classpath('debian')?.filter((part) => part !== '/etc/zookeeper/conf')).toEqual([
      join(home, 'debian', 'zookeeper.jar'),
      join(home, 'debian', 'slf4j-simple.jar'),
    ]);
  });

  test('searches only the given folder if there is one', () => {
    createFile('zk/lib/zookeeper-3.9.2.jar');
    const missingFolder = join(home, 'gone');
    expect(findZooKeeperJars(unknownSystem({ ZOOKEEPER_HOME: join(home, 'zk') }), missingFolder)).toEqual({
      found: null,
      failures: withTexts(`${missingFolder} does not exist`),
    });
    expect(findZooKeeperJars(unknownSystem(), home)).toEqual({
      found: null,
      failures: withTexts(`${home} and its lib directory contain no ZooKeeper JAR file`),
    });
  });
});

test("the engine's error names what is missing, where it searched and how to fix it", async () => {
  await expect(createApacheLaunchSpec(unknownSystem(), null)).rejects.toThrow(
    'Apache ZooKeeper was not found: ZOOKEEPER_HOME is not set; zkServer.sh is not on PATH. Specify its directory with --zookeeper or ZOOKEEPER_HOME (on Debian: apt install zookeeper)',
  );
  createFile('zk/lib/zookeeper-3.9.2.jar');
  await expect(createApacheLaunchSpec(unknownSystem(), join(home, 'zk'))).rejects.toThrow(
    'Java was not found: JAVA_HOME is not set; java is not on PATH. Add java to PATH or set JAVA_HOME (on Debian: apt install default-jre-headless)',
  );
});

posixTest('the engine accepts the same JVM variables as zkServer.sh', async () => {
  createFile('zk/lib/zookeeper-3.9.2.jar');
  createProgram('jdk/bin/java', 0);
  const env = { JAVA_HOME: join(home, 'jdk'), ZK_SERVER_HEAP: '64', SERVER_JVMFLAGS: '-Da=b  -Dc=d' };
  const engine = await createApacheLaunchSpec(unknownSystem(env), join(home, 'zk'));
  const args = engine.buildArgs('/zoo.cfg');
  expect(args).toEqual(expect.arrayContaining(['-Xmx64m', '-Da=b', '-Dc=d', join(home, 'zk', 'lib', '*'), '/zoo.cfg']));
  expect(args).toContain('-Duser.timezone=UTC');
});

test.runIf(process.platform === 'linux')(
  'in the C locale, Java gets a UTF-8 locale if the configuration path is not ASCII',
  { tags: 'slow' },
  async () => {
    createFile('zk/lib/zookeeper-3.9.2.jar');
    createFile('jdk/bin/java', '#!/bin/sh\nfor last; do :; done\nprintf %s "$LC_ALL $last"\n', 0o755);
    const localeOfJava = async (locale: Record<string, string>, file: string): Promise<string> => {
      const env = { JAVA_HOME: join(home, 'jdk'), ...locale };
      const engine = await createApacheLaunchSpec({ env, platform: 'linux' }, join(home, 'zk'));
      return spawnSync(engine.command, engine.buildArgs(file), { env, input: 'go\n', encoding: 'utf8' }).stdout;
    };
    expect(await localeOfJava({}, '/ü/zoo.cfg')).toBe('C.UTF-8 /ü/zoo.cfg');
    expect(await localeOfJava({ LC_ALL: 'POSIX', LANG: 'C.UTF-8' }, '/ü/zoo.cfg')).toBe('C.UTF-8 /ü/zoo.cfg');
    expect(await localeOfJava({ LANG: 'de_DE.utf8' }, '/ü/zoo.cfg')).toBe(' /ü/zoo.cfg');
    expect(await localeOfJava({}, '/zoo.cfg')).toBe(' /zoo.cfg');
  },
);

posixTest('the engine reports which variable it ignored and what it uses instead', async () => {
  createFile('zk/lib/zookeeper-3.9.2.jar');
  createFile('zk/bin/zkServer.sh');
  const java = createProgram('bin/java', 0);
  const env = {
    PATH: [join(home, 'bin'), join(home, 'zk', 'bin')].join(delimiter),
    JAVA_HOME: join(home, 'jdk'),
    ZOOKEEPER_HOME: join(home, 'gone'),
  };
  expect((await createApacheLaunchSpec(unknownSystem(env), null)).warnings).toEqual([
    `ignoring ZOOKEEPER_HOME, because ${join(home, 'gone')} does not exist. Using ${join(home, 'zk')} instead`,
    `ignoring JAVA_HOME, because ${join(home, 'jdk', 'bin', 'java')} does not exist or is not executable. Using ${java} instead`,
  ]);
  // ZOOKEEPER_HOME is not consulted when a folder is given.
  expect((await createApacheLaunchSpec(unknownSystem({ ...env, JAVA_HOME: '' }), join(home, 'zk'))).warnings).toEqual(
    [],
  );
});
