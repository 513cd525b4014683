/** Plants each form of a secret in each syntax and layout, and checks every surface that must hide it. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { AccessReportBuilder } from '#app/acl/core/access-report-builder.ts';
import { isSecretZnode, maskHiddenSecrets } from '#app/values/view/hidden-secrets.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { createPatchComparer } from '#core/transfer/values/value-comparers.ts';
import { findMaskedSpans, maskText } from '#core/values/masks.ts';
import { redactValue } from '#core/values/redaction/redact-value.ts';
import { replaceSpans } from '#core/values/secrets.ts';
import { isSecretValue, maskSecretsInLines } from '#core/values/znode-secrets.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import { maskAndTruncateValue } from '#features/lenses/core/kit/fields.ts';
import { listSecretPatterns } from '#features/lenses/service/lens-registry.ts';
import { redactLogText } from '#features/log-analysis/core/redact.ts';
import { SYNTAXES } from '#test/support/setting-syntaxes.ts';
import { createApp } from '../transfer/config-app.ts';
import { MemoryExportFile, runTransferJob } from '../transfer/engine-helpers.ts';

type Znodes = (readonly [path: string, text: string])[];

/** Every secret contains this text, which is also valid Base64. */
const MARK = 'YTpi';

const LAYOUTS: Record<string, (name: string, value: string) => Znodes> = {
  nested: (name, value) => [[name.replaceAll('.', '/'), value]],
  flat: (name, value) => [[name, value]],
  'nested pair': (name, value) => [
    ['env[0]/name', name],
    ['env[0]/value', value],
  ],
  'flat pair': (name, value) => [
    ['env[0].key', name],
    ['env[0].value', value],
  ],
};

/** Returns the znodes of each layout and syntax, below a parent that says which it is. */
function plant(name: string, value: string, skipped: RegExp = /^$/): Znodes {
  const documents = Object.entries(SYNTAXES).map(([syntax, write]) => [syntax, [['app', write(name, value)]]] as const);
  const trees = Object.entries(LAYOUTS).map(([layout, write]) => [layout, write(name, value)] as const);

  return [...documents, ...trees]
    .filter(([parent]) => !skipped.test(parent))
    .flatMap(([parent, znodes]) => znodes.map(([path, text]) => [`${parent} 1/${path}`, text] as const));
}

function createTree(znodes: Znodes) {
  const parents = znodes.flatMap(([path]) => Array.from(path.matchAll(/\//g), ({ index }) => path.slice(0, index)));
  return createApp(new Map([...parents.map((path) => [path, ''] as const), ...znodes])).at();
}

async function exportRedacted(znodes: Znodes): Promise<Znodes> {
  const to = new MemoryExportFile();
  const redaction = { isSecretZnode: () => false };
  await runTransferJob({ kind: 'export', from: createTree(znodes), to, redaction });

  const lines = decodeUtf8(to.bytes).match(/.+/g)!;
  return lines
    .map((line) => JSON.parse(line) as Record<string, string>)
    .map(({ path = '', text = '' }) => [path, text]);
}

async function patch(before: Znodes, after: Znodes): Promise<Znodes> {
  const compareValues = createPatchComparer({ patch: true, ignoredFields: [], isSecretPath: () => false });
  const a = createTree(before);
  const b = createTree(after);
  const { items } = await runTransferJob({ kind: 'compare', a, b, compareValues });
  return items.map(({ path, settings, lines }) => [path, JSON.stringify({ settings, lines })]);
}

const listLeaks = (shown: Znodes): Znodes => shown.filter(([, text]) => text.includes(MARK));

const maskInWindow = (path: string, text: string): string =>
  maskHiddenSecrets(text, { isWholeValue: isSecretZnode(undefined, path), path });

/** Returns what each surface shows of each znode. */
async function showEverywhere(znodes: Znodes): Promise<Znodes> {
  const each = (show: (path: string, text: string) => string): Znodes =>
    znodes.map(([path, text]) => [path, show(`/app/${path}`, text)]);
  const changed: Znodes = znodes.map(([path, text]) => [path, text.replace(MARK, 'YTpj')]);

  const surfaces = {
    window: each(maskInWindow),
    console: each((path, text) => maskSecretsInLines(path, text.split('\n')).join('\n')),
    redaction: await exportRedacted(znodes),
    'patch of new znodes': await patch([], znodes),
    patch: await patch(changed, znodes),
  };
  const planted = listLeaks(znodes).map(([path]) => path);
  for (const shown of Object.values(surfaces))
    expect(shown.map(([path]) => path)).toEqual(expect.arrayContaining(planted));

  return Object.entries(surfaces).flatMap(([name, shown]) =>
    shown.map(([path, text]) => [`${name}: ${path}`, text] as const),
  );
}

/** A login is a single value, and never a list. */
const LISTS = /list/;

describe('a secret is hidden on every surface, in every syntax and layout', () => {
  test.each<[string, string, RegExp?]>([
    ['db.password', MARK],
    ['db.pw', MARK],
    ['ldap.bindpw', MARK],
    ['remember-me.key', `shop-${MARK}`, /INI/],
    ['fs.azure.account.key.shop', MARK, LISTS],
    ['zk.digest', `app:${MARK}`, LISTS],
    ['basic.auth.user.info', `app:${MARK}`, LISTS],
    ['redis.auth', MARK, LISTS],
    ['props.aes-key-value', MARK, LISTS],
    ['pagerduty.routing_key', `0a1b2c3d4e5f6a7b8c9d${MARK}`, LISTS],
    ['headers.Authorization', `Bearer ${MARK}`],
    ['headers.Authorization', `Basic ${MARK}`],
    ['filter', `AddRequestHeader=Authorization, Basic ${MARK}`],
    ['header', `Basic ${MARK}Yw==`],
    ['header', `Bearer ${MARK}.1234`],
    ['session', `eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.${MARK}`],
    ['authority.users', `root@localhost:${MARK}`],
    ['authority.users', `my-app@%:${MARK}`],
    ['dsn', `app:${MARK}@tcp(db:3306)/shop`],
    ['alerts.url', `https://hooks.slack.com/services/T01/B02/${MARK}`],
    ['alerts.url', `https://open.feishu.cn/open-apis/bot/v2/hook/${MARK}`],
    ['alerts.url', `https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=${MARK}`],
    ['sql', `CREATE USER ann IDENTIFIED WITH plaintext_password BY '${MARK}'`, /^Spring$/],
    ['sql', `ENGINE = MySQL('db:3306', 'shop', 't', 'root', '${MARK}')`, /^Spring$/],
    ['command', `mysqladmin ping -uroot -p${MARK}`],
    ['group.key', MARK, /environment|shell|Compose|Kubernetes/],
    ['headers.Authorization', MARK, LISTS],
    ['filter', `AddRequestHeader=X-Api-Key, ${MARK}`],
    ['filter', `SetRequestHeader=Authorization, ${MARK}`],
    ['mail.authCode', MARK, LISTS],
    ['client.authValue', MARK, LISTS],
    ['encrypt.key.value1', MARK, LISTS],
    ['tls.privkey', MARK],
    ['api-keys.ann', MARK],
    ['jwt.key.current', MARK],
    ['sms.secretid', MARK],
    ['hash.pepper', MARK, LISTS],
    ['oss.sk', `0a1b2c3d4e5f6a7b8c9d${MARK}`, LISTS],
    ['kerberos.crypto', `0a1b2c3d4e5f6a7b8c9d${MARK}`, LISTS],
    ['oss.id', `LTAI5t0a1b2c3d4e5f${MARK}`],
    ['db.login', `ENC(${MARK})`],
    ['ann', `{noop}${MARK}`],
    ['redis.address', `redis://${MARK}@cache:6379`],
    ['rabbitmq.addresses', `mq-1:5672,app:${MARK}@mq-2:5672`],
    ['rabbitmq.primary', `app:${MARK}@mq:5672`],
    ['db.url', `postgres://u:${MARK}/ab@h/db`],
    ['db.url', `postgres://app:a!/${MARK}%20@db:5432/shop`],
    ['db.url', `postgres://app:12/${MARK}@db/shop`],
    ['redis.url', `redis://:/${MARK}@cache`],
    ['snmp.community', MARK, LISTS],
    ['snmp.readCommunityString', MARK, LISTS],
  ])('%s = %s', async (name, value, skipped) => {
    const znodes = plant(name, value, skipped);
    expect(listLeaks(znodes).length).toBeGreaterThan(20);
    expect(listLeaks(await showEverywhere(znodes))).toEqual([]);
    expect(redactLogText(`INFO Read ${name}=${value}`)).not.toContain(MARK);
  });

  test.each([
    ['access/uuid/1', `ATTACH USER ann IDENTIFIED WITH plaintext_password BY '${MARK}';\n`],
    ['access/uuid/1', `ATTACH USER ann IDENTIFIED WITH sha256_hash BY '${MARK}' SALT '${MARK}';\n`],
    [
      'ddl/query-1',
      `version: 5\nquery: CREATE TABLE t ENGINE = MySQL(\\'db:3306\\', \\'root\\', \\'a\\\\\\' ${MARK}\\')\n`,
    ],
    ['rules', `- !AUTHORITY\n  users:\n  - root@localhost:1234\n  # The application\n  - app@db.test:${MARK}\n`],
    ['rules', `{"users": ["root@localhost:1", "app@db.test:${MARK}"]}`],
    ['users[0]', `root@localhost:${MARK}`],
    ['api-key[0]', MARK],
    ['passwords.yml', `ann: ${MARK}\nbob: b\n`],
    ['password-prod.yml', `ann: ${MARK}\nbob: b\n`],
    ['tokens.json', `{"ann": "${MARK}"}`],
    ['satoken.yml', MARK],
    ['dbpassword.yml', `mysql: ${MARK}\n`],
    ['accesstoken.json', `{"ann": "${MARK}"}`],
    ['secret-db.properties', `a=${MARK}\n`],
    ['db-password-eu.yml', `shop: ${MARK}\n`],
    ['password-order-service.yml', `db: ${MARK}\n`],
    ['.netrc', `machine git.test\n  login ann\n  password ${MARK}\n`],
    ['secrets/satoken.yml', `name: ${MARK}\nport: 1\n`],
    ['secret-admin.yaml', `kind: Secret\ndata:\n  db: ${MARK}\n`],
    ['solr/security.json', `{"solr": "${MARK}"}`],
    ['config/users/ann', `{"version":1,"config":{"SCRAM-SHA-256":"${MARK}"}}`],
    ['config/users/ann', `{"version":1,"${MARK}`],
    ['app.yml', `clients:\n  - name: ann\n    key: ${MARK}\n`],
    ['app.yml', `match:\n  - key: 0a1b2c3d4e5f6a7b8c9d${MARK}\n    value: a\n`],
    ['app.yml', `a:\n  key: ${MARK}\nb:\n  value: c\n`],
    ['app.json', `{"a": {"key": "${MARK}"}, "value": "b"}`],
    ['app.properties', `a.key=${MARK}\nb.value=c\n`],
    ['app.properties', `db.password=\${DB_PASSWORD:${MARK}}\n`],
    ['app.yml', `a: <your-key>\nb: <other-key>\n${'c: d\n'.repeat(300)}salt: ${MARK}\n`],
    ['users.properties', `ann=${MARK},ROLE_USER\n`],
    ['setup', `sqlcmd -U sa -P ${MARK}\nmc alias set s3 http://s3:9000 ann ${MARK}\n`],
    ['env[0]/value', MARK],
    ['app.yml', `encrypt:\n  key: ${MARK}\n  value: a\n`],
    ['app.xml', `<aes key="${MARK}" value="a"/>`],
    ['snmpd.conf', `rocommunity ${MARK} 10.0.0.0/8\n`],
    ['app.yml', `rabbitmq:\n  addresses:\n    - mq-1\n    - app:${MARK}@mq-2\n`],
    ['rabbitmq/addresses', `app:${MARK}@mq-1,mq-2`],
    ['app.yml', `rabbitmq:\n  addresses: mq-1, app:${MARK}@mq-2\n`],
    ['app.json', `{"hosts": ["app:${MARK}@mq"]}`],
    ['app.properties', `mq.address=app\\:${MARK}@mq\n`],
    ['sa-token.yml', `sa-token:\n  jwt-secret-key: ${MARK}\n`],
    ['app.yml', `a: 1\ntokenRetryDelay: ${MARK}\npassword: '@${MARK}.a@'\n`],
    ['slapd.conf', `rootdn cn=admin\nrootpw ${MARK}\n`],
    ['nginx.conf', `location / {\n  proxy_set_header X-Api-Key ${MARK};\n}\n`],
  ])('%s with %j', async (path, text) => {
    expect(listLeaks(await showEverywhere([[path, text]]))).toEqual([]);
  });

  test('the password among the arguments of a command, where each is a znode', async () => {
    const toList = (name: string, items: string[]): Znodes => items.map((item, at) => [`${name}[${at}]`, item]);
    const znodes = [
      ...toList('args', ['--db-password', MARK, '--host', 'db-1']),
      ...toList('test', ['CMD', 'mysql', '-uroot', `-p${MARK}`, 'shop']),
    ];

    const exported = await exportRedacted(znodes);
    expect(exported.filter(([, text]) => text === 'REDACTED').map(([path]) => path)).toEqual(['args[1]', 'test[3]']);
    expect(listLeaks(await patch([], znodes))).toEqual([]);
  });

  test.each(['/', '.'])('the data of a Kubernetes Secret, where each key is a znode, joined by %s', async (joint) => {
    const toObject = (name: string, kind: string, value: string): Znodes => [
      [[name, 'data', 'db'].join(joint), value],
      [[name, 'kind'].join(joint), kind],
    ];
    const znodes = [...toObject('a', 'Secret', MARK), ...toObject('b', 'ConfigMap', 'db-1')];

    const exported = await exportRedacted(znodes);
    expect(exported.filter(([, text]) => text === 'REDACTED').map(([path]) => path)).toEqual([znodes[0]![0]]);
    expect(listLeaks(await patch([], znodes))).toEqual([]);
  });

  test.each([
    `env:\n  - name: redis.auth\n    value: ${MARK}\nport: 2181`,
    `<name>fs.azure.account.key.shop</name>\n<value>${MARK}</value>\n<port>2181</port>`,
    `app:\n  tokens:\n    ann: ${MARK}\n    old:\n      - ${MARK}\n  port: 2181`,
  ])('a log with the name on an earlier line: %j', (text) => {
    expect(redactLogText(text)).not.toContain(MARK);
    expect(redactLogText(text)).toContain('2181');
  });

  test("a lens's field", () => {
    expect(maskAndTruncateValue('redis.auth', MARK)).toBe('••••••');
    expect(maskAndTruncateValue('mail.auth', 'basic')).toBe('basic');
  });
});

describe('an ordinary setting keeps its value', () => {
  test.each([
    ['db.host', 'db-1'],
    ['rabbit.routing-key', 'order.created'],
    ['table.sharding-key', 'user_id'],
    ['ssh.jump', 'deploy@bastion:2222'],
    ['image.digest', 'sha256:9f86'],
    ['mail.auth', 'basic'],
    ['ssl.client-auth', 'need'],
    ['jwt.tokenHead', 'Bearer'],
    ['jwt.token-validity-in-seconds', '1800'],
    ['db.password', `\${DB_PASSWORD}`],
    ['db.password-file', '/etc/db/password'],
    ['tls.secretName', 'shop-tls'],
    ['docs.title', 'Basic RabbitMQ'],
    ['canal.dataSourceKey', 'orders'],
    ['hadoop.security.authorization', 'simple'],
    ['languages.sk', 'Slovak'],
    ['filter', 'AddRequestHeader=X-Zone, east'],
    ['db.password', '$(DB_PASSWORD)'],
    ['auth.tokenRetryDelay', '500'],
    ['db.password', `\${{ secrets.DB_PASSWORD }}`],
    ['mail.password', '@mail.password@'],
    ['links.community', 'https://forum.test'],
    ['alerts.address', 'mailto:ann@test.org'],
    ['docs.url', 'http://wiki:8080/users/ann@test.org/home'],
    ['docs.url', `http://wiki:\${PORT}/users/ann@test.org`],
    ['db.url', 'jdbc:oracle:thin:@db:1521:shop'],
    ['app.image', 'nginx:1.27@sha256:1234'],
  ])('%s = %s, in every syntax and layout', async (name, value) => {
    const znodes = plant(name, value, LISTS);
    const exported = new Map(await exportRedacted(znodes));
    expect(znodes.filter(([path, text]) => exported.get(path) !== text)).toEqual([]);
  });

  test.each<Znodes[number]>([
    ['shop.condition-router', 'configVersion: v3.0\nscope: application\nkey: shop-cart2\nconditions:\n  - a => b\n'],
    ['rule', 'force: false\nkey: shop-cart\ntags:\n  - name: gray\n    match:\n      - key: env\n'],
    ['app.json', '[{"key": "db.host", "value": "db-1"}, {"value": 1, "key": "s3.port"}]'],
    ['app.json', '{"selectors": [{"operator": "In", "key": "zone"}]}'],
    ['app.yml', 'labels:\n- operator: Exists\n  key: k8s-app\nenv:\n  secretKeyRef:\n    name: db\n    key: pw\n'],
    ['app.properties', 'a.key=db.host\na.value=db-1\nrules[0].key=zone\n'],
    ['app.xml', '<a><parameter key="env" value="gray"/><entry key="host">db-1</entry></a>'],
    ['app.yml', 'token-uri: https://sso\n# db:\n#   host: a\n'],
    ['satoken.yml', 'sa-token:\n  timeout: 30\n  is-share: true\n'],
    ['sa-token.yml', 'sa-token:\n  timeout: 30\n  token-name: satoken\nport: 8080\n'],
    ['ci.yml', `steps:\n  - run: make TOKEN=\${{ secrets.X }} all\n`],
    ['t/metadata', 'metadata format version: 1\nprimary key: id\n'],
    ['t/metadata', 'metadata format version: 1\ndate column: \nprimary key: id, day\npartition key: toYYYYMM(day)\n'],
    ['password-policy.yml', 'min-length: 8\nhistory: 5\n'],
    ['token-service-prod.yml', 'port: 8080\n'],
    ['app.properties', 'key.converter=json\napi-key.header=X-Api-Key\njwt.key.type=RSA\nAPI_KEY_HEADER=X-Api-Key\n'],
    ['config/users/cache.ttl', '600'],
    ['config/users/data', '{"pool": 5}'],
    ['services/auth', '{"host": "sso", "port": 8443}'],
    ['counter/value', '17'],
    ['app.yml', 'headers:\n  Authorization: Bearer {{.login.token}}\n'],
    ['app.yml', 'user: ann\npassword: "{{ db_password }}"\n'],
    ['redis.conf', '# Clients issue AUTH <PASSWORD> before any command.\n#\nport 6379\n'],
    ['db/password', 'REDACTED'],
    ['app.yml', 'password: REDACTED\nurl: redis://app:REDACTED@cache\n'],
    ['app.json', '{"tokens": ["REDACTED"], "secrets": {"REDACTED": "REDACTED"}}'],
  ])('%s with %j, on every surface', async (path, text) => {
    expect(maskSecretsInLines(`/app/${path}`, text.split('\n')).join('\n')).toBe(text);
    expect(JSON.stringify(await patch([], [[path, text]]))).not.toContain('••••••');
    expect(maskInWindow(`/app/${path}`, text)).toBe(text);
    expect(await exportRedacted([[path, text]])).toContainEqual([path, text]);
  });

  test('a znode named key is readable only if its siblings or its list show an identifier', async () => {
    const readable: Znodes = [
      ['pair/key', 'db.host'],
      ['pair/value', 'db-1'],
      ['rule/configVersion', 'v3.0'],
      ['rule/key', 'shop-cart'],
      ['selectors[0]/key', 'zone'],
    ];
    const exported = await exportRedacted([...readable, ['remember-me/key', 'shop-cart'], ['clients[0]/key', 'zone']]);
    expect(exported).toEqual(
      expect.arrayContaining([...readable, ['remember-me/key', 'REDACTED'], ['clients[0]/key', 'REDACTED']]),
    );
  });

  test('a patch shows a key whose word is also part of a password', async () => {
    const [shown] = await patch(
      [['app', 'password=redis-2026\n']],
      [['app', 'password=redis-2026\nredis.host=a\n']],
    ).then((all) => all.filter(([path]) => path === 'app'));
    expect(shown?.[1]).toContain('"key":"redis.host"');
  });
});

test.each([
  "query: ENGINE = MySQL(\\'db:3306\\', \\'«root»\\', \\'«a b»\\') COMMENT \\'c\\'",
  "SELECT * FROM remote('ch:9000', shop.t, '«ann»', '«it''s»') WHERE a = 'b'",
  'users:\n  - root@localhost:«1234»\njumps:\n  - deploy@bastion:2222',
  'users: [root@localhost:«a», app@%:«b»]',
  'url: https://hooks.slack.com/services/«T01/B02/c3»\ndocs: https://git.test/hooks/setup',
  'a: Bearer token\nb: Basic authentication\nc: Bearer «a1b2c3»',
  'password: «a»\n# old: «b»\n# username: c\n# other: d',
  'password: «a»\n# max-active: 20',
  'kind: Secret\ndata:\n  db: «a»\n---\nkind: ConfigMap\ndata:\n  db: b',
  'a: redis-cli -a «b» ping\nc: curl -u ann:«d» http://e\nf: mysql -p shop',
])('a mask covers exactly the secret in %j', (marked) => {
  const text = marked.replace(/[«»]/g, '');
  expect(replaceSpans(text, findMaskedSpans(text), (secret) => `«${secret}»`)).toBe(marked);
});

test('a value that the detector lacks, or that is binary, counts as a secret where it would decide', () => {
  const paths = ['/config/users/cache.ttl', '/zk/digest', '/env[0]/value', '/db/host'];
  expect(paths.map((path) => isSecretValue(path))).toEqual([true, true, true, false]);
  expect(redactValue('/config/users/ann', Uint8Array.of(1, 200, 0, 3, 9), false).outcome).toBe('emptied');
  expect(maskText('app:pw1', '/zk/digest')).toBe('••••••');
});

test('the detector knows each path that a built-in lens marks as secret', () => {
  const paths = BUILT_IN_LENSES.flatMap(listSecretPatterns).map(
    (pattern) => `/root/${pattern.replace(/\{([^,}]*)[^}]*\}/g, '$1').replace(/\*+/g, 'a')}`,
  );
  expect(paths.length).toBeGreaterThan(5);
  expect(paths.filter((path) => !isSecretValue(path))).toEqual([]);
});

test('the access report notes the secrets that names and the paths of lenses show', () => {
  const secrets = ['/a/config/users/ann', '/a/custom', '/a/digest', '/a/password', '/a/security.json'];
  const isSecretZnode = (path: string): boolean => path === '/a/custom';
  const builder = new AccessReportBuilder({
    path: '/a',
    parent: null,
    isPartial: false,
    isSystem: false,
    isSecretZnode,
  });
  const entry = { path: '', kind: 'persistent', aclMasked: false, ttlMs: null, stat: null, changed: false } as const;

  for (const path of ['/a', '/a/env[0]/value', '/a/satoken.yml', ...secrets])
    builder.add(path, { ...entry, acl: OPEN_ACL, data: encodeUtf8('a') });
  expect(builder.finish().notes.readableSecrets.paths).toEqual(secrets);
});
