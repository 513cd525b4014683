/**
 * Tests importing connections from files. The sample files of PrettyZoo, ZooInspector and ZooNavigator are modelled on
 * the source code of those tools.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { PROFILE_DEFAULTS, type ConnectionProfile } from '#app/connections/contract/connections.ts';
import { UsageError } from '#core/model/errors.ts';
import type { HomeFolderFiles } from '#app/shared/service/access-ports.ts';
import { selectDraftsToSave, planConnectionImport } from '#features/connection-files/service/import-plan.ts';
import { formatTeamConnectionFile } from '#features/connection-files/service/team-file.ts';

const readSample = (name: string): string =>
  readFileSync(new URL(`../../../../vectors/connection-files/${name}`, import.meta.url), 'utf8');
const SAMPLES = ['prettyZoo.cfg', 'defaultConnectionSettings.cfg', 'compose.yml'];
const createHomeFolder = (folder: string): HomeFolderFiles => ({
  expand: (path) => path.replace(/^~/, folder),
  abbreviate: (path) => path.replace(folder, '~'),
  read: () => Promise.reject(new Error('unused')),
});
const plan = (content: string | Buffer, saved: readonly ConnectionProfile[] = []) =>
  planConnectionImport(Buffer.from(content), saved, createHomeFolder('/home/bob'));
const createProfile = (overrides: Partial<ConnectionProfile>): ConnectionProfile => ({
  ...PROFILE_DEFAULTS,
  name: 'orders',
  id: 'own-id',
  auth: [],
  keptSecrets: [],
  labId: null,
  lastOpenedMs: 1,
  ...overrides,
});

test('a PrettyZoo import reads tunnel targets and older entries, and an invalid entry does not affect the others', () => {
  expect(plan(readSample('prettyZoo.cfg'))).toMatchObject({
    tool: 'PrettyZoo',
    entries: [
      {
        name: '本地开发',
        notes: [],
        draft: {
          connectString: 'localhost:2181',
          environment: 'development',
          readOnly: false,
          sessionTimeoutMs: 30_000,
          auth: [],
        },
      },
      {
        passwords: 2,
        notes: [{ text: expect.stringContaining('/home/ann/.ssh/orders') }],
        draft: {
          connectString: 'zk-1.orders.test:2181',
          environment: 'production',
          readOnly: true,
          sessionTimeoutMs: 20_000,
          connectTimeoutMs: 8_000,
          auth: [{ user: 'ann', secret: 'secret:1' }],
          access: { ssh: { destination: 'ops@bastion.orders.test', port: 2222 } },
          accessSecrets: { ssh: 'secret-2' },
        },
      },
      { name: 'zk.billing.test:2181', state: 'new' },
      { name: 'typo', state: 'unusable', notes: [{ text: expect.stringContaining('218100') }] },
    ],
  });
});

test('a ZooInspector import creates one connection for each remembered connect string', () => {
  const common = { sessionTimeoutMs: 5_000, auth: [{ scheme: 'digest', user: 'ann', secret: 'secret-ä' }] };
  expect(selectDraftsToSave(plan(readSample('defaultConnectionSettings.cfg')).entries, true)).toMatchObject([
    { ...common, connectString: 'zk-1.orders.test:2181,zk-2.orders.test:2181/app' },
    { ...common, connectString: 'localhost:2181' },
  ]);
  expect(plan('hosts = a:2181, b:2181\nauthScheme=\nauthData=').entries).toMatchObject([
    { name: 'a:2181,b:2181', notes: [] },
  ]);
});

test('comments and quotes in manually edited files do not become part of a name', () => {
  expect(plan('hosts="a:2181" # checked\nauthScheme=DIGEST\nauthData=ann:x').entries).toMatchObject([
    { name: 'a:2181', draft: { auth: [{ scheme: 'digest', user: 'ann' }] } },
  ]);
  expect(plan('CONNECTION_A_NAME: # later\nCONNECTION_A_CONN: a:2181').entries).toMatchObject([{ name: 'A' }]);
});

test('a team file may omit settings that have defaults', () => {
  const connections = [{ name: 'a', connectString: 'zk', access: { kerberos: {}, kubernetes: { context: 'shop' } } }];
  const [entry] = plan(JSON.stringify({ format: 'zooscope-connections', version: 1, connections })).entries;
  expect(entry?.draft?.access).toMatchObject({
    tls: null,
    kerberos: { keytab: null },
    kubernetes: { context: 'shop', kubeconfig: null },
  });
});

describe('a ZooNavigator import', () => {
  const pairs = Object.entries({
    NAME: 'Our orders',
    CONN: 'zk-1.orders.test:2181',
    AUTH_A_SCHEME: 'digest',
    AUTH_A_ID: 'ann:secret#=1',
  }).map(([name, value]) => ({ name: `CONNECTION_MY_ZK_${name}`, value }));
  const formatVariables = (pattern: string): string =>
    pairs.map(({ name, value }) => pattern.replace('%n', name).replace('%v', value)).join('');
  const snap = {
    name: 'Our orders',
    'connection-string': 'zk-1.orders.test:2181',
    auth: { a: { scheme: 'digest', id: 'ann:secret#=1' } },
  };

  test.each(
    Object.entries({
      'a Compose file': readSample('compose.yml'),
      'a list of Compose': formatVariables('  - "%n=%v"\n'),
      'an env file': formatVariables('%n=%v\n'),
      'a script': formatVariables("export %n='%v'\n"),
      'docker run': `docker run${formatVariables(' -e %n="%v"')} elkozmon/zoonavigator`,
      'docker run on several lines': `docker run \\\n${formatVariables("  --env '%n=%v' \\\n")}  elkozmon/zoonavigator`,
      'a manifest': formatVariables('- name: %n\n  value: "%v"\n'),
      'a manifest in JSON': JSON.stringify({ spec: { containers: [{ env: pairs }] } }),
      'docker inspect': JSON.stringify([{ Config: { Env: formatVariables('%n=%v\n').split('\n') } }]),
      'its snap': JSON.stringify({ zoonavigator: { connection: { orders: snap } } }),
    }),
  )('reads a connection from %s', (_kind, text) => {
    expect(plan(text)).toMatchObject({
      tool: 'ZooNavigator',
      entries: [
        {
          name: 'Our orders',
          notes: [],
          draft: { connectString: 'zk-1.orders.test:2181', auth: [{ user: 'ann', secret: 'secret#=1' }] },
        },
      ],
    });
  });

  test('omits credentials that would make the server close the session', () => {
    const text = 'CONNECTION_A_CONN=a:2181\nCONNECTION_A_AUTH_1_SCHEME=sasl\nCONNECTION_A_AUTH_1_ID=user@EXAMPLE.COM';
    expect(plan(text).entries).toMatchObject([
      { notes: [{ text: expect.stringContaining('sasl credentials') }], draft: { auth: [] } },
    ]);
  });

  test('does not treat variable references as values, and applies the TLS setting to all connections', () => {
    const text = `CONNECTION_A_CONN=\${ZK}\nCONNECTION_B_CONN=b:2281\nCONNECTION_B_AUTH_1_SCHEME=digest\nCONNECTION_B_AUTH_1_ID=ann:\${PASS}\nZK_CLIENT_SECURE=true`;
    expect(plan(text).entries).toMatchObject([
      { name: 'A', state: 'unusable' },
      {
        passwords: 0,
        notes: [{ key: 'connectionFile.incompleteCredentials' }],
        draft: { access: { tls: { trustFile: null } } },
      },
    ]);
  });
});

test.each(SAMPLES)('%s gives the same result with a byte order mark, CRLF line endings and UTF-16', (name) => {
  const text = `\ufeff\n${readSample(name)}`.replaceAll('\n', '\r\n');
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(plan(Buffer.from(text, encoding))).toEqual(plan(readSample(name)));
});

test.each(SAMPLES)(
  '%s never leaks a password in a message when it is truncated or lacks any one character',
  { tags: 'slow' },
  (name) => {
    const text = readSample(name);
    const collectMessages = (content: string): string => {
      try {
        return plan(content)
          .entries.flatMap(({ notes }) => notes.map(({ text }) => text))
          .join();
      } catch (error) {
        if (error instanceof UsageError) return error.message;
        throw error;
      }
    };
    for (let index = 0; index < text.length; index++)
      expect(
        collectMessages(text.slice(0, index)) + collectMessages(text.slice(0, index) + text.slice(index + 1)),
      ).not.toContain('secret');
  },
);

test('an import skips connections that are already saved, and numbers duplicate names', () => {
  const saved = [createProfile({ connectString: 'localhost:2181' })];
  expect(plan(readSample('prettyZoo.cfg'), saved).entries.slice(0, 2)).toMatchObject([
    { state: 'saved', notes: [{ text: 'already saved as orders' }] },
    { draft: { name: 'orders (2)' } },
  ]);
});

test.each([
  [['a'], ['new', 'saved']],
  [['b'], ['saved', 'new']],
  [
    ['renamed', 'b'],
    ['saved', 'saved'],
  ],
  [
    ['renamed', 'a'],
    ['saved', 'saved'],
  ],
  [['renamed'], ['saved', 'new']],
])(
  'each of the saved connections %j stands for one of two entries with its servers, by name first',
  (names, states) => {
    const createProfiles = (list: readonly string[]) =>
      list.map((name) => createProfile({ name, connectString: 'zk:2181' }));
    const text = formatTeamConnectionFile(createProfiles(['b', 'a']), undefined);
    const entries = new Map(plan(text, createProfiles(names)).entries.map(({ name, state }) => [name, state]));
    expect([entries.get('b'), entries.get('a')]).toEqual(states);
  },
);

test('a team file contains the shared settings, but no secrets, ids or home paths', () => {
  const kerberos = {
    principal: null,
    keytab: '/home/ann/zk.keytab',
    serverPrincipal: 'zk',
    configFile: '/etc/other.conf',
  };
  const kubernetes = { context: 'shop', namespace: 'orders', kubeconfig: null };
  const tls = {
    trustFile: null,
    certificateFile: null,
    keyFile: null,
    accepted: [{ server: 'a:1', fingerprint: 'own-print' }],
  };
  const ownProfile = createProfile({
    group: 'shop',
    environment: 'staging',
    auth: [{ id: 'own-auth', scheme: 'digest', user: 'ann', hasSecret: true }],
    access: { ...createPlainTcpAccessSettings(), tls, kerberos, kubernetes },
  });
  const text = formatTeamConnectionFile([ownProfile], createHomeFolder('/home/ann'));
  expect(text).not.toMatch(/own-|secret|home\/ann/i);
  const edited = text.replace('"accepted": []', `"accepted": ${JSON.stringify(tls.accepted)}`);
  expect(plan(edited).entries).toMatchObject([
    {
      notes: [],
      draft: {
        id: null,
        name: 'orders',
        group: 'shop',
        environment: 'staging',
        auth: [{ id: null, user: 'ann' }],
        access: { tls: { accepted: [] }, kubernetes, kerberos: { ...kerberos, keytab: '/home/bob/zk.keytab' } },
      },
    },
  ]);
});

const PRETTY_ZOO_JSON = '{"servers":[{"alias":"orders","url":"zk1:2181"}]}';

test.each([
  `# Our ensembles\n${PRETTY_ZOO_JSON}`,
  `// Our ensembles\r\n/* Ask the team\r\n first. */\r\n${PRETTY_ZOO_JSON}\r\n`,
  `\`\`\`json\n${PRETTY_ZOO_JSON}\n\`\`\`\n`,
])('JSON with a leading comment or in a Markdown fence is read: %j', (text) => {
  expect(plan(text).entries).toMatchObject([{ name: 'orders', state: 'new' }]);
});

test('an error in JSON below a comment names the line of the file', () => {
  expect(() => plan('# one\n# two\n{"servers":[] "x"}')).toThrow('line 3');
});

test.each([
  ['NaN', 'line 2 has NaN or Infinity'],
  ['-Infinity', 'line 2 has NaN or Infinity'],
  ['\u00a01', 'line 2 has a no-break space'],
  ['None', 'invalid JSON at line 2'],
])('the JSON value %j is refused with its line', (value, message) => {
  expect(() => plan(`{"servers":\n[{"timeout":${value}}]}`)).toThrow(message);
});

test('the variables of JSON with comments and trailing commas are read', () => {
  const text = `// Our tools
{
  "containerEnv": {
    // Production
    "CONNECTION_PROD_NAME": "orders",
    "CONNECTION_PROD_CONN": "zk1:2181",
  },
}`;
  expect(plan(text).entries).toMatchObject([{ name: 'orders', state: 'new', draft: { connectString: 'zk1:2181' } }]);
});

test('a section below a comment is not taken for JSON', () => {
  expect(plan('# ZooInspector\n[connection]\nhosts=zk1:2181').entries).toMatchObject([{ state: 'new' }]);
});

test.each(
  [
    ['tickTime=2000', 'no connections were found'],
    ['{"servers":[]}', 'the PrettyZoo file contains no connections'],
    ['{"format":"zooscope-connections","version": 3}', 'Update Zooscope'],
    [`hosts=${'a:1 '.repeat(1_001)}`, 'limit of 1000 connections'],
    [' '.repeat(2 ** 21 + 1), 'limit of 2097152 bytes'],
  ].map(([text = '', message]) => ({ text, message })),
)('an invalid file is rejected with: $message', ({ text, message }) => {
  expect(() => plan(text)).toThrow(message);
});
