/** Checks that Spring Cloud Zookeeper reads the same properties from znodes as Spring Boot reads from their file. */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CONFIG_FORMATS, type ConfigFormat } from '#core/model/config-formats.ts';
import { spawnCliCommand } from '../interop/transfer/support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { CONFIG_SAMPLES, createRandomConfigTree, UNINDENTED_YAML } from '../support/config-samples.ts';
import { resolveClasspath } from '../support/maven.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { compileJavaLauncher, startCommandDrivenJvm, type CommandDrivenJvm } from './support/command-jvm.ts';

type Properties = Record<string, string>;

const folder = createTemporaryDirectory();
let zookeeper: Awaited<ReturnType<typeof startApacheStandalone>>;
let spring: CommandDrivenJvm;

const readFile = async (file: string) => JSON.parse(await spring.run('file', file)) as Properties[];
const readZnodes = async (path: string) => JSON.parse(await spring.run('znodes', path)) as Properties;

/** Returns the last line of the command's JSON output. */
async function zooscope(...args: string[]): Promise<{ warnings?: { kind: string; paths: string[] }[] }> {
  const { code, out, err } = await spawnCliCommand({ home: folder, auth: null }, ...args, '--json').ended;
  expect(code, out + err).toBe(0);
  return JSON.parse(out.trim().split('\n').at(-1) ?? '') as never;
}

/** Returns the file, its znode, and the names of the properties that the import has warned about. */
async function importText(name: string, format: ConfigFormat, text: string, ...options: string[]) {
  const file = join(folder, `${name.replace('/', '-')}.${format}`);
  const path = `/config/${name}`;
  writeFileSync(file, text);
  const { warnings = [] } = await zooscope(
    'import',
    file,
    zookeeper.connectString,
    path,
    '-p',
    '--format',
    format,
    ...options,
  );
  const warned = warnings.find(({ kind }) => kind === 'keptAsTyped')?.paths ?? [];
  return { file, path, warned: warned.map((each) => each.slice(path.length + 1).replaceAll('/', '.')) };
}

beforeAll(async () => {
  const libraries = await resolveClasspath(
    ['org.springframework.cloud:spring-cloud-starter-zookeeper-config:4.3.0', 'org.springframework:spring-web:6.2.7'],
    {
      boms: ['org.springframework.boot:spring-boot-dependencies:3.5.0'],
    },
  );
  const classpath = await compileJavaLauncher(libraries, 'test/products/spring-config/ConfigReader.java');
  zookeeper = await startApacheStandalone({});
  spring = startCommandDrivenJvm('spring-config', classpath, ['ConfigReader', zookeeper.connectString]);
});

afterAll(async () => {
  await spring?.process.stop('SIGKILL');
  await zookeeper?.stopAll();
});

it.each(CONFIG_FORMATS)('an imported %s file differs only in the keys that the import names', async (format) => {
  const { file, path, warned } = await importText(format, format, CONFIG_SAMPLES[format].text);
  const [{ 'typed[true]': _convertedKey, ...fromFile } = {}] = await readFile(file);
  const fromZnodes = await readZnodes(path);
  // Spring garbles UTF-8 in a properties file, but reads it correctly from a znode.
  if (format === 'properties') fromFile['raw'] = '配置';
  const names = new Set([...Object.keys(fromFile), ...Object.keys(fromZnodes)]);
  expect([...names].filter((name) => fromFile[name] !== fromZnodes[name]).sort()).toEqual(warned);
  expect(warned).toHaveLength(CONFIG_SAMPLES[format].converted.length);
});

it('the import names exactly the unquoted scalars that Spring converts', async () => {
  const scalars =
    `0 -0 +1 7 -7 007 089 0o7 0x1F 0b11 1_000 1:30 0:30 1:60 1:30.5 9223372036854775808 0.0 -0.0 0.5 .5 5. 1.0
    1.50 0.001 0.0001 1.0E-4 1e3 1E3 1.0e+3 9999999.5 10000000.0 1.0E7 0.1234567890123456789 1.2.3 .inf -.inf .NaN inf
    true True TRUE tRue yes No off y n null Null nil ~ 2024-01-01 2024-01-01T10:00:00Z 30s _1 =`.split(/\s+/);
  const { file, path, warned } = await importText(
    'scalars',
    'yaml',
    scalars.map((each, n) => `k${n}: ${each}\n`).join(''),
  );
  const [fromFile = {}] = await readFile(file);
  const fromZnodes = await readZnodes(path);
  expect(scalars.filter((_, n) => fromFile[`k${n}`] !== fromZnodes[`k${n}`])).toEqual(
    scalars.filter((_, n) => warned.includes(`k${n}`)),
  );
});

it.each([
  ['yaml', '---\na: 1\n---\n# prod\nspring.config.activate.on-profile: prod\na: 2\n'],
  ['properties', 'a=1\n# x\n#---\nb=1\n#----\nc=1\n#---\n# x\nd=1\n #---\ne=1\n# x\n!--- \na=2\n'],
] as const)('a %s file has the same documents as in Spring', async (format, text) => {
  const first = await importText(`${format}-1`, format, text, '--document', '1');
  const second = await importText(`${format}-2`, format, text, '--document', '2');
  expect([await readZnodes(first.path), await readZnodes(second.path)]).toEqual(await readFile(first.file));
});

it('an application binds a list of objects from the znodes', async () => {
  await importText('shop', 'yaml', 'servers:\n  - { name: a, ports: [1, 2] }\n  - { name: b, ports: [] }\n');
  expect(JSON.parse(await spring.run('bind', 'shop'))).toEqual([
    { name: 'a', ports: [1, 2] },
    { name: 'b', ports: [] },
  ]);
});

it.each(['flat', 'nested'])('an application binds a trimmed list from %s keys', async (keys) => {
  const first = 'servers: [{ name: a, ports: [1, 2] }, { name: eve }]\n';
  await importText(keys, 'yaml', first, '--keys', keys);
  await importText(keys, 'yaml', `${first}---\nservers: [{ name: b, ports: [3] }]`, '--policy', 'overwrite');
  expect(JSON.parse(await spring.run('bind', keys))).toEqual([{ name: 'b', ports: [3] }]);
});

it.each(['flat', 'nested'])("unindented quotes and brackets have SnakeYAML's values in %s keys", async (keys) => {
  const { file, path } = await importText(`unindented-${keys}`, 'yaml', UNINDENTED_YAML.text, '--keys', keys);
  expect([await readZnodes(path)]).toEqual(await readFile(file));
});

it('Config Toolkit reads flat keys, and a key that is added beside them', async () => {
  await importText('toolkit/db', 'yaml', 'jdbc: { url: db, pool: 5 }', '--keys', 'flat');
  await importText('toolkit/db', 'properties', 'jdbc.user=张三');
  const libraries = await resolveClasspath(['com.dangdang:config-toolkit:3.3.2-RELEASE']);
  const classpath = await compileJavaLauncher(libraries, 'test/products/spring-config/ToolkitReader.java');
  // Config Toolkit adds its connection listener after it starts to connect, and hangs if the server replies first.
  const port = Number(zookeeper.connectString.split(':')[1]);
  const relay = createServer(
    (socket) => void setTimeout(() => pipeline(socket, connect(port, '127.0.0.1'), socket, () => undefined), 3_000),
  );
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void relay.close());
  const address = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
  const toolkit = startCommandDrivenJvm('config-toolkit', classpath, ['ToolkitReader', address]);
  onTestFinished(() => toolkit.process.stop('SIGKILL'));
  expect(await toolkit.run('db')).toBe('{jdbc.pool=5, jdbc.url=db, jdbc.user=张三}');
});

it('Spring reads the same from an export as from its random znodes', async () => {
  const nodes: Record<string, { content: string | null }> = {};
  for (let seed = 0; seed < 40; seed++) {
    const tree = [...createRandomConfigTree(seed, 25)];
    const names = new Set(tree.map(([path]) => path.replaceAll('/', '.')));
    // An export skips a second znode with the same name, and a properties file some names.
    const isExportable = (path: string): boolean => !/(?: |\[\])(?:\/|$)/.test(path);
    if (names.size === tree.length)
      for (const [path, data] of tree.filter(([each]) => isExportable(each)))
        nodes[`/t${seed}/${path}`] = { content: data && Buffer.from(encodeUtf8(data)).toString('base64') };
  }
  writeFileSync(join(folder, 'random.json'), JSON.stringify(nodes));
  await zooscope('import', join(folder, 'random.json'), zookeeper.connectString, '/random');
  const expected = await readZnodes('/random');
  expect(Object.keys(expected).length).toBeGreaterThan(400);
  for (const format of CONFIG_FORMATS) {
    const file = join(folder, `export.${format}`);
    await zooscope('export', zookeeper.connectString, '/random', '-o', file, '--format', format);
    expect(await readFile(file), format).toEqual([expected]);
    await zooscope('diff', file, zookeeper.connectString, '/random', '--format', format, '--strict');
  }
});
