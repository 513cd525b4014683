import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseConnectionCliOptions, type RawConnectionCliOptions } from '#app/connections/cli/access/access-options.ts';
import { mergeConfigFiles } from '#app/connections/cli/access/config-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'zooscope-config-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string | Uint8Array): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** @param answer What the user types at the terminal. Without it, there is no terminal. */
async function merge(options: RawConnectionCliOptions, answer?: string) {
  const args = parseConnectionCliOptions(options, '');
  if (args?.connection !== null) throw new Error('expected options without a saved connection');
  let printed = '';
  const prompt = () => Promise.resolve(answer ?? null);
  const terminal = {
    isTty: answer !== undefined,
    prompt,
    askHidden: prompt,
    print: (text: string) => void (printed += text),
  };
  return { ...(await mergeConfigFiles(args, { env: {}, terminal })), printed };
}

const profiles = write(
  'application.yml',
  `spring.profiles: dev\nzk.host: \${ZK:a}:1\n---\nspring.profiles: prod\nzk.host: b:1`,
);
const kafkaTls = write(
  'tls.properties',
  'zookeeper.ssl.client.enable=true\nzookeeper.ssl.keystore.location=k.p12\nzookeeper.ssl.keystore.password=a\nzookeeper.ssl.truststore.location=t.jks\nzookeeper.ssl.truststore.password=b',
);

test('one of several ensembles is selected by key or at a prompt, and never by default', async () => {
  expect((await merge({ appConfig: profiles, appConfigKey: 'prod' })).connectString).toBe('b:1');
  expect(await merge({ appConfig: profiles }, '1')).toMatchObject({
    connectString: 'a:1',
    printed: expect.stringContaining('using the default for ZK'),
  });
  for (const answer of [undefined, '', '3'])
    await expect(merge({ appConfig: profiles }, answer)).rejects.toThrow(
      'Select one with --app-config-key: dev/zk.host (a:1, line 2); prod/zk.host (b:1, line 5)',
    );
  await expect(merge({ appConfig: profiles, appConfigKey: 'pro' })).rejects.toThrow("has no ensemble 'pro'");
  const registries = write('dubbo.properties', 'dubbo.registries.eu.address=a:1\ndubbo.registries.us.address=b:1');
  expect((await merge({ appConfig: registries, appConfigKey: 'us' })).connectString).toBe('b:1');
});

test('a candidate is used only if the user names its key or its number', async () => {
  const appConfig = write('values.yaml', 'replicas: 3\nexternalZookeeper:\n  servers: a:2182');
  expect((await merge({ appConfig, appConfigKey: 'externalZookeeper.servers' })).connectString).toBe('a:2182');
  expect((await merge({ appConfig }, '1')).connectString).toBe('a:2182');
  await expect(merge({ appConfig, appConfigKey: 'servers' })).rejects.toThrow("has no ensemble 'servers'");
  for (const answer of [undefined, ''])
    await expect(merge({ appConfig }, answer)).rejects.toMatchObject({
      message: expect.stringContaining('--app-config-key: externalZookeeper.servers (a:2182, line 3)'),
      candidates: [{ key: 'externalZookeeper.servers', line: 3, connectString: 'a:2182' }],
    });
});

test('--client-config needs no confirmation, because it supplies no address', async () => {
  const clientConfig = write('client.properties', 'zookeeper.client.secure=true\nmyZkServers=a:2182');
  expect(await merge({ clientConfig })).toMatchObject({ connectString: null, args: { tls: true } });
});

test('an unresolved password is left to the prompt, and unused security settings are named', async () => {
  const text = `zookeeper.connect=a:1\nzookeeper.ssl.keystore.location=k.p12\nzookeeper.ssl.keystore.password=\${file:/s:k}\nzookeeper.ssl.crl.enable=true`;
  const { secrets, printed } = await merge({ appConfig: write('server.properties', text) });
  expect(secrets).toEqual({});
  expect(printed).toContain(`cannot resolve \${file:/s:k}`);
  expect(printed).toContain('ignoring the security settings zookeeper.ssl.crl.enable');
});

test("an option replaces a file's key store together with its password", async () => {
  const { args, secrets } = await merge({ clientConfig: kafkaTls, cert: 'own.p12' });
  expect(args).toMatchObject({ tls: true, ca: resolve('t.jks'), cert: resolve('own.p12') });
  expect(secrets).toEqual({ trustFile: 'b' });
});

test.each([
  [kafkaTls, 'has no ZooKeeper address. To use its TLS and login settings'],
  [write('unset.properties', `zk.host=\${ZK}`), `depends on \${ZK}. Set that environment variable`],
  [write('other.yml', 'db:\n  password: x'), 'has no ZooKeeper address, TLS settings or login'],
  [write('cut.xml', '<zookeeper>\n<node>'), 'is not valid XML at line 2'],
  [join(folder, 'missing'), 'cannot read'],
])('an unusable --app-config is explained (case %#)', async (appConfig, message) => {
  await expect(merge({ appConfig })).rejects.toThrow(message);
});

test('a damaged value is refused only in the selected ensemble, which the error names', async () => {
  const text = 'spring.profiles: dev\nzk.host: a:1/café\n---\nspring.profiles: prod\nzk.host: b:1';
  const appConfig = write('damaged.yml', Buffer.from(text, 'latin1'));

  expect((await merge({ appConfig, appConfigKey: 'prod' })).connectString).toBe('b:1');
  await expect(merge({ appConfig, appConfigKey: 'dev' })).rejects.toThrow('dev/zk.host: the text is not valid UTF-8');
});

test.each([
  ['zookeeper.ssl.hostnameVerification=false', true],
  ['zookeeper.ssl.endpoint.identification.algorithm=', true],
  ['KAFKA_ZOOKEEPER_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM=""', true],
  ['zookeeper.ssl.hostnameVerification=true', false],
  ['zookeeper.ssl.endpoint.identification.algorithm=HTTPS', false],
  ['zookeeper.ssl.quorum.hostnameVerification=false', false],
  ['ssl.endpoint.identification.algorithm=', false],
  ['listener.name.zookeeper.ssl.endpoint.identification.algorithm=', false],
])('%s turns off the host name check (%s), but only together with a CA file', async (line, isSwitch) => {
  const text = `zookeeper.connect=a:1\n${line}\nzookeeper.client.secure=true\n`;
  const name = line.split('=')[0];

  const withCa = await merge({ clientConfig: write('c.properties', `${text}zookeeper.ssl.trustStore.location=t.jks`) });
  expect(withCa.skipsHostCheck).toBe(isSwitch);
  expect(withCa.printed.includes(`${name} turns off the check of host names`)).toBe(isSwitch);

  const withoutCa = await merge({ clientConfig: write('c.properties', text) });
  expect(withoutCa.skipsHostCheck).toBe(false);
  expect(withoutCa.printed.includes(`${name} is not applied`)).toBe(isSwitch);
});
