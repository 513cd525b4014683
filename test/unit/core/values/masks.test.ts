import { expect, test } from 'vitest';
import { findMaskedSpans, findValueInMask, isMaskedName, maskText } from '#core/values/masks.ts';
import { maskSecretsInText, replaceSpans } from '#core/values/secrets.ts';
import { ORDINARY_VALUES } from '#test/support/ordinary-values.ts';
import { SYNTAXES } from '#test/support/setting-syntaxes.ts';

/** The text that must be masked is between « and ». */
test.each([
  'password=«old»&useSSL=true',
  'Password=«a b»;User Id=sa\n',
  'password=«a&bcd=e»\ndb.password.order-service=«x»\napp.token-service=y',
  '{"url":"x?password\\u003d«abc»\\u0026ssl\\u003dtrue"}',
  'Server=x;Password=«a&b=c»;User Id=sa;Pwd=«{a;b}»;',
  'urls=http://a/?token=«abc»,http://b/x',
  'a: [http://a/?token=«abc», b]\nc: {u: http://a/?token=«abc»}\nd: |\n  password=«a #b»',
  'password=«ab\\\\»\n#token=«a\\»\npassword_curl=«a»\nhost=x',
  '{"url":"x?user=root&password=","label":"Password:","host":"db1"}',
  '{"url":"x?a=1\\u0026password=«abc»\\u0026ssl=true","text":"a=1\\ndb.password=«abc»\\nhost=x"}',
  '<a><password>«[abc»</password><secret>«"a" b»</secret><u v="x?password=" w="1"/></a>',
  'url=jdbc:pg://db/a?user=app&password=«k3Yp»&ssl=true\r\ndb.password=«a&b=c d#e»\r\nmax=20',
  'url=jdbc:pg://db/a?password=«a&b,c»',
  'url=jdbc\\:pg\\://db/a?password\\=«x»&ssl\\=true',
  'url=jdbc:sqlserver://db;password=«x»;encrypt=true',
  '<url>jdbc:pg://db/a?a=1&amp;password=«x»&amp;ssl=true</url><url>a?token=«y»</url>',
  "a: 'http://h?token=«x»'\npassword: '«it''s»'\nsecret: \"«#7f: q»\" # note\npwd: «a#b c»   # note",
  'password=«one\\\n  two»\nmax=20',
  'password=«"a"b c»\ntoken=«[a»\n# secret=«a b»\nmax=20',
  'password=\ntoken=""\nmax=20',
  'db:\n  secret: |\n    «one\n    two»\n  host: a',
  '{"password":"«p\\"w»","tokenTtl":3600,"pw":«12»,"n":1}',
  '{"tokens":«["a]","b"]»,"credentials":«{"a":{"b":1},"c":"d"}»,"n":1}',
  '{"inner":"{\\"password\\":\\"«x\\\\\\"y»\\",\\"n\\":1}"}',
  '{"jaas":"Module required username=\\"a\\" password=\\"«x»\\";"}',
  '{"cache":"redis:\\/\\/app:«x»@cache1"}',
  '{"password":«"cut off»',
  '<password>\n  «x y»\n</password><secret><![CDATA[«a&b»]]></secret>',
  '<property name="password" value="«x&amp;y»"/>',
  'token-uri=https://app:«x»@sso/token?secret=«y»&a=1\ntoken.timeout=5',
  '-----BEGIN RSA PRIVATE KEY-----\n«MIIE\nab==»\n-----END RSA PRIVATE KEY-----',
  'secrets:\n  db: «a b»   # note\n\n# other\n  # old: «x»\n  api:\n    one: "«x»"\n  list:\n  - «y»\nhost: a\n',
  'a:\r\n  tokens: «&t»\r\n  - «x»\r\n  - id: «y»\r\n  host: a\r\n',
  'secrets:\n  pem: |\n    «user: x»\n\n    «# y»\nhost: a',
  'token:\n  ttl: 5\n  value: «x»\ntoken-service:\n  port: 80',
  'password:\nhost: a\nusers:\n- pw: «x»\n  name: a',
  '<a><secrets>\n <!-- note -->\n <db>«x»</db><b value="«y»"/></secrets><host>a</host></a>',
  'export TOKEN=«a,b;c» # note\ntokens[0]=«a b»\nhosts[0]=a\npassword[admin]=«x»',
  '[{"name":"pw","value":«12»},{"name":"token","value":«null»},{"name":"host","value":"a"}]',
  'metadata format version: 1\ndate column: \nprimary key: id\npartition key: day\nsorting key: id\nkey: «x»\n',
  'u?secrets.url=«x&u?password=[a, b]»&a=1',
  'account: a\nprimary key: «x»\n',
  'db:\n  password: «x»\n  # previous: «y»\n  host: a\n  # port: 1\n',
  'secrets:\n  db: «x»\n#  old: «y»\nport: 1\n#redis:\n#  host: a',
  'secrets:\n  db: «x»\n# old: «y»\n  api: «z»\n# last: «w»\n',
  'password: «x»\n#tokens:\n#  - «y»\n#  old: «z»\nport: 1\n#host: a',
  'secrets: «{}»\n  «# db: x»\n',
  'token.enabled=true\nsecrets.rotate=False\nsecrets.url=true\npassword=«true story»\npin.password=«123456»',
  'jwt:\n  publicKey: |\n    «MIIB»\n  privateKey: «x»\n  nonPublicKey: «y»\n  passwordOfPublicKey: «z»',
  'password.length=8\npassword.name=«x»\nsecrets.size=«8»\ntoken.account=«x»\ntokensByName=«a:x,b:y»',
  'token-name:\n  alice: «x»\ntoken-type:\n- «y»\ntoken-size: «[1, 2]»\npassword:\n  length: 8\n  type: «z»',
  'api-keys:\n  real-time: «x»\n  count: «5»\n  by-type: «y»\npasswords:\n  count: «1234»\n  name: «z»',
  'shared: &s «x y» # note\nport: &p 1\ndb:\n  password: «*s»\n  port: *p',
  'a: &a\n  user: «x»\nb: &b |\n  «y»\nc:\n- &c "«z»"\n- d\ncredentials: «*a»\ntokens: «[*b, *c]»',
  'a: {user: &u app, value: &s «x y» , b: [&t "«z»", 1]}\nusername: *u\npassword: «*s»\ntoken: «*t»',
  'a: !!str &s «x»\nb: &t !!binary |\n  «eQ==»\nport: 1\ntokens: «[*s, *t]»',
  'a: &a «x»\nb: &b\n  user: «*a»\nc: &c «[*b]»\nd: &d y\ncredentials: «*c»\nhost: *d',
  'a: {v: &s «{u: "x}", p: [y]}», port: 1}\nb: [&t «[\n  z\n  ]», 2]\ncredentials: «*s»\ntokens: «*t»',
  'a: {\n  v: &s «x», # note\n  port: 1,\n  w: &t «y»}\nb: &u «c,d,»\ntokens: «[*s, *t, *u]»',
  'a: [\n  &s «[\n    x\n    ]»,\n  1\n]\ntokens: «*s»',
  'a: &s\n- b: «x»\n- - «y»\ntokens: «*s»',
  '# one,\na: &s «x,y»\nb: [&t , 1]\ntokens: «[*s, *t]»',
  'a:\n- &s\n  user: «x»\n  ids:\n  - «y»\n- b\n- &t |\n  «z»\n- c\nd:\n  &u\n  e: «f»\ntokens: «[*s, *t, *u]»',
  'd: &d\n  user: «x»\nb: &s\n  <<: *d\n  id: «y»\ncredentials: «*s»',
  'a: [&s «x»\r]\rb: 1\rpassword: «*s»',
  'a: &s-1 x\nb: *s-1\npassword: «*s»',
  'design.key.x=a\nui.assign.keys.y=b\nsign.key.x=«c»\ncodesign.key.x=«d»\noauth.key.x=«e»',
  'token.one-time=«123456»\ntoken.head-count=«x»\ntoken.expire-time=30m\ntoken.size=32',
  'auth: sso:8443\nzk.auth: «app:123456»\nauth: «app:1234x»\ndigest: «app:1234»',
  'secrets:\n  token-type: «x»\n  count: «5»',
  '{"tokenName":«{"a":"x"}»,"tokenType":"u?password=«y»"}',
  'zk:\n  digest: «app:pw1»\n  auth: "«digest:app:pw1»"\nimage:\n  digest: sha256:9f86\n  auth: http://sso\n',
  'storm.zookeeper.auth.payload: "«pw1»"\nauth:\n  scheme: digest\n  payload: «app:pw1»',
  'digest=md5\nacl=digest:app:hash:r\npayload=order:17\nzk.superDigest=«super:x»',
  'addauth digest app:«pw1»',
  'a=1\nkafka.properties[ssl.key.password]=«a, b»\nds[0].password=«c;d e»\nmap[token-uri]=f',
  'db:\n  "[db.password]": «a b» # note\n  "token": «c, d»\n  host: e',
  'db: {user: a, password: «b c», host: d}\nport: 1',
  'db:\r  password: «a b»\r  host: c',
  'env:\n  - "DB_PASSWORD=«a b,c»"\n  - "HOST=d"',
  '{"args":["-Ddb.password=«a b» -Xmx1g","password=«c» user=d","Password=«e»;User Id=f"]}',
  '{"credentials":\n  «{"a":"b"}»,\n"password":\n  "«c»",\n"host":\n  "d"}',
  '- name: DB_PASSWORD # old\n  # note\n  type: string\n  value: «a»\n- name: TOKEN\n  type: none\n- value: b',
  '- name: DB_PASSWORD\n  value: |\n    «a\n\n    b»\n  type: text',
  '[{"name":"db.password","type":"a,b","on":true,"value":"«c»"},{"name":"token","type":"d"},{"value":"e"}]',
  'a=smtp://ann@test.org:«x»@mail\nb=amqp://ann@mq1:5672,ann@mq2',
  'a=s3a://id:«x/y+z»@bucket\nb=http://cdn:8080/vue@3\nc=file://C:/a@b',
  'users:\n  - root@%:«x»\n  - app@:«y»\nrepos:\n  - git@test.org:shop/app',
  'basic.auth.user.info=«app:x»\nhost=a',
  '{"Authorization":["Bearer «x»"]}',
  '<a><Set name = "password">«x»</Set></a>',
  "[db]\npassword = '''«\nx»\n'''\nport = 1",
  '-----BEGIN PGP PRIVATE KEY BLOCK-----\n\n«lQOY»\n-----END PGP PRIVATE KEY BLOCK-----',
  '数据库密码：«x»',
  'db.psw=«a»\nadminpass=«b»\nencryptionkey=«c»\nbypass=d',
  'set DB_PASSWORD=«a,b»\r\nset HOST=c',
  'Authorization: «a1b2c3d4e5f6a7b8c9d0e1»\nauthorization: org.test.SimpleAuthorizer',
  'a=https://«a1b2c3d4e5f6a7b8c9d0e1»@git/shop\nb=https://ann@git/shop',
  'a.authorization=com.shop.oauth2.DefaultProvider\nb.authorization=/etc/v2/authorization-rules.json',
  'Authorization: «sk_live_4eC39HqLyjWDarjtT1zdp7dc»\nauthorization: «eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln»',
  'a=https://svc-orders-production@git/shop\nb=https://«ghp_abcdefghijklmnopqrstuvwxyzABCDEFGHIJ»@git/shop',
  '{"env":["DB_PASSWORD=«a&b=c»"]}',
  `export DB_PASSWORD='«a'\\''b»'\nTOKEN='«c'"'"'d»'\nHOST='e'`,
  'HOST=a\nSIGNING_KEY="«MIIE\nab==»"\nexport TOKEN=\'«b\r\nc»\'\r\nPORT="1"',
  'DB_PASSWORD=«"a»\nHOST="b"\nTOKEN=«"c»\nPORT=1',
  'root:«abc123»@tcp(db:3306)/shop',
  '{"dsn":"app:«p@s:/s»@unix(/run/mysql.sock)/shop","b":"app:«x»@/shop","c":"app@tcp(db:3306)/shop"}',
  'dsn=mysql://root:«abc»@tcp(db:3306)/shop\nmail=mailto:ann@test.org',
  'jwt:\n  pem: |\n    -----BEGIN PRIVATE KEY-----\n    «MIIE\n    ab==»\n    -----END PRIVATE KEY-----\n  ttl: 5',
  'jwt:\n  pem: |\n    -----BEGIN PUBLIC KEY-----\n    MIIB\n    -----END PUBLIC KEY-----',
  '<pem>\r\n\t-----BEGIN EC PRIVATE KEY-----\r\n\t«MIIE»\r\n\t-----END EC PRIVATE KEY-----\r\n</pem>',
  '{"pem":"-----BEGIN PRIVATE KEY-----«\\nMIIE\\n»-----END PRIVATE KEY-----"}',
  'publicKey: |\n  «-----BEGIN PGP PRIVATE KEY BLOCK-----\n  lQOY\n  -----END PGP PRIVATE KEY BLOCK-----»\nttl: 5',
  'Server { a.DigestLoginModule required\n  user_app="«pw1»";\n};',
  'user:\n  client-certificate-data: LS0t\n  client-key-data: «LS0u»\n',
  '[db]\nhost = a\n[secrets]\ndb = «a #b»\n  «more»\n; old = «x»\n; A note\napi: "«y»"\n\n[cache]\nhost = b',
  '- value: «x»\n  name: DB_PASSWORD\n- name: HOST\n  value: a\n- name: TOKEN\n- value: |\n    «y»\n  name: pw',
  '[{"value":"«x»","name":"pw"},{"value":«12»,"name":"pw"},{"value":"a"},{"name":"token"}]',
])('a mask covers exactly the secret in %j', (marked) => {
  const text = marked.replace(/[«»]/g, '');
  expect(replaceSpans(text, findMaskedSpans(text), (secret) => `«${secret}»`)).toBe(marked);
});

test.each([
  'password: «first #1»\nhost: a #2\n',
  'db.password «two words»\r\nhost a\r\napi.key[0] «x»',
  'flag\npassword=«one\\\n  two»\nnote=a \\\npassword of b',
  'password: «"a" b»\nsecret="«c»"\ntoken ""\npw\n',
  '# password of the shop\ntoken.enabled true\ntoken-uri http://sso\ntoken.size 32',
  '{"password":"«x»","host":"a"}',
])('in a znode named *.properties, a mask covers what Java reads in %j', (marked) => {
  const text = marked.replace(/[«»]/g, '');
  expect(replaceSpans(text, findMaskedSpans(text, '/app.properties'), (secret) => `«${secret}»`)).toBe(marked);
});

test('in other znodes, a comment of YAML and prose stay readable', () => {
  expect(maskText('password: first #1\nhost: a', '/app.yml')).toBe('password: •••••• #1\nhost: a');
  expect(maskText('token expired', '/status')).toBe('token expired');
});

test('a name that only describes a secret is not masked, unless it is below a secret one', () => {
  const names = ['/config/token-service/app.yml', 'TOKEN_URL', '/secrets/db-url', 'service.token'];
  expect(names.filter(isMaskedName)).toEqual(['/secrets/db-url', 'service.token']);
});

test('a path such as passwordsByName or publicKey stays masked', () => {
  expect(['/a/passwordsByName', '/a/token-type', '/a/publicKey'].map(isMaskedName)).toEqual([true, true, true]);
});

test.each(['token.type=v4lue', 'token:\n  name: v4lue'])(
  'redaction still removes what the window shows in %j',
  (text) => {
    expect(maskText(text)).toContain('v4lue');
    expect(maskSecretsInText(text)).not.toContain('v4lue');
  },
);

test('redaction keeps the ports of a server whose name ends in auth', () => {
  const text = 'server.1=zk-auth:2888:3888;2181\nserver.2=zk-auth:2888:3888:participant\nto zk-auth:2181:2182';
  expect(maskSecretsInText(text)).toBe(text);
});

test.each([
  ['password', true],
  ['db.password', true],
  ['db.password.order-service', true],
  ['secrets.db', true],
  ['secrets.webhook-url', true],
  ['app.credentials.user', true],
  ['cosmos.primaryKey', true],
  ['api-key', true],
  ['auth.token', true],
  ['password.name', true],
  ['secrets.type', true],
  ['rsa.publicKey', true],
  ['db.host', false],
  ['pool.max', false],
  ['auth.token-uri', false],
  ['tokenTtl', false],
  ['app.token-service', false],
  ['cache.keyPrefix', false],
  ['bypass', false],
])('the setting %s has the same mask in every syntax', (name, isSecret) => {
  const listSyntaxes = (mask: (text: string) => string, isHidden: boolean): string[] =>
    Object.keys(SYNTAXES).filter((syntax) => mask(SYNTAXES[syntax]!(name, 'v4lue')).includes('v4lue') !== isHidden);
  expect(listSyntaxes(maskText, !isSecret)).toEqual([]);
  if (isSecret) expect(listSyntaxes(maskSecretsInText, false)).toEqual([]);
});

test.each([
  ['jwt.tokenHead', ['YAML list', 'properties list']],
  ['token.expire-time', ['nested JSON', 'YAML list', 'properties list']],
])('the setting %s is masked only as a list, or within a JSON object that is masked whole', (name, expected) => {
  const masked = Object.keys(SYNTAXES).filter((syntax) => !maskText(SYNTAXES[syntax]!(name, '3600')).includes('3600'));
  expect(masked).toEqual(expected);
});

test('ordinary values have masks only on their passwords', () => {
  const masked = Object.values(ORDINARY_VALUES).flatMap((text) =>
    findMaskedSpans(text).map(({ start, end }) => text.slice(start, end)),
  );
  expect([...new Set(masked)]).toEqual(['k3Yp', 'a&b c#d', '#7f: q', 'r3d1s', 'p\\"w', 'x&amp;y']);
});

test.each([
  '{"credentials":{"user":"app","password":"«old 1,}»"}}',
  '{"credentials": {\n  "user": "«app»",\n  "password": "x"\n}}',
  '{"credentials":"{\\"user\\":\\"app\\",\\"password\\":\\"«old1»\\"}"}',
  '{"tokens":["a","«bb»"]}',
  'secrets: {db: «a b», api: c}\nhost: a',
  'password=«{cipher}a:b}»',
  'password=«[abc]»',
  'password=«x» user=app host=db1',
  '[db]\npassword = «s3cret» ; rotated in May\nhost = a',
  '[db]\npassword = «s3cret»  # rotated',
  'host=a\npassword=«xy»;user=app',
  'password=«correct horse battery»',
  'password="«x user=app»"',
])('a double-click selects one value in %j', (marked) => {
  const text = marked.replace(/[«»]/g, '');
  const start = marked.indexOf('«');
  expect(findValueInMask(text, findMaskedSpans(text)[0]!, start + 1)).toEqual({ start, end: marked.indexOf('»') - 1 });
});
