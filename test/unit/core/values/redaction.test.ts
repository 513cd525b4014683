/** Tests the placeholders in single values. test/interop/transfer/redaction.test.ts uses the applications' parsers. */

import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { listAllFields } from '#core/values/fields/model.ts';
import { FIELD_PARSERS } from '#core/values/fields/parsers.ts';
import { hasSecretInName, redactName } from '#core/values/redaction/redact-name.ts';
import { redactValue } from '#core/values/redaction/redact-value.ts';
import { keepsSyntax } from '#core/values/redaction/replace-spans.ts';
import { applyTextSplices } from '#core/values/text-splices.ts';
import { ORDINARY_VALUE, PLANTED_SECRET, plantSecrets } from '#test/support/planted-secrets.ts';

function redact(data: string | Uint8Array, path = '/app/config') {
  const { data: redacted, outcome } = redactValue(path, Buffer.from(data), false);
  return { text: Buffer.from(redacted).toString(), outcome };
}

test.each(plantSecrets().values)('$name loses its secrets, and keeps its other settings', ({ data, encoding }) => {
  const text = encoding.decode(Buffer.from(redactValue('/app/config', data, false).data));
  expect(text).not.toMatch(PLANTED_SECRET);
  expect(text).toContain(ORDINARY_VALUE);
});

test.each([
  ['{"password":"a","port":1}', '{"password":"REDACTED","port":1}'],
  ['{"password":123,"token":null,"secret":true}', '{"password":"REDACTED","token":null,"secret":true}'],
  ['{"tokens":["a"],"secrets":{"a":1}}', '{"tokens":["REDACTED"],"secrets":{"REDACTED": "REDACTED"}}'],
  ['{"a":"{\\"password\\":1}"}', '{"a":"{\\"password\\":\\"REDACTED\\"}"}'],
  ['{"password": "a", broken', '{"password": "REDACTED", broken'],
  ['a: 1\npassword: b # note\n', 'a: 1\npassword: REDACTED # note\n'],
  ['a: 1\npassword: &abc\n', 'a: 1\npassword: REDACTED\n'],
  ['a: 1\npassword: #abc\n', 'a: 1\npassword: # REDACTED\n'],
  ['password: &p b\nc: *p\n', 'password: &p REDACTED\nc: *p\n'],
  ['a: [\n  1, # c\n  &p b,\n  2\n]\ntoken: *p\n', 'a: [\n  1, # c\n  &p REDACTED,\n  2\n]\ntoken: REDACTED\n'],
  ['app.yml: |\n  a: &p b\n  password: *p\n', 'app.yml: |\n  a: &p REDACTED\n  password: REDACTED\n'],
  ['a: &p b\n# password: *p\n', 'a: &p REDACTED\n# password: REDACTED\n'],
  ['a: {b: &p {c: d}, e: 1}\ncredentials: *p\n', 'a: {b: &p {c: REDACTED}, e: 1}\ncredentials: REDACTED\n'],
  ['a: &a {b: c}\nd: &d\n  <<: *a\ncredentials: *d\n', 'a: &a {b: REDACTED}\nd: &d\n  <<: *a\ncredentials: REDACTED\n'],
  ['a: &p\n  b: c\n  d:\ncredentials: *p\n', 'a: &p\n  b: REDACTED\n  d:\ncredentials: REDACTED\n'],
  ['A=1\nSIGNING_KEY="b\nc=="\nD=2\n', 'A=1\nSIGNING_KEY="REDACTED"\nD=2\n'],
  ["export DB_PASSWORD='a'\\''b'\nexport C=1\n", "export DB_PASSWORD='REDACTED'\nexport C=1\n"],
  ['a=1\npassword[prod]=b c\n', 'a=1\npassword[prod]=REDACTED\n'],
  ['a=1\npassword=b c\n', 'a=1\npassword=REDACTED\n'],
  ['<a password="b"/>', '<a password="REDACTED"/>'],
  ['redis://app:b@cache:6379/0', 'redis://app:REDACTED@cache:6379/0'],
  ['Server=db;Password=b;User Id=app', 'Server=db;Password=REDACTED;User Id=app'],
  ['redis://app:p@ss@cache/0?owner=a@b', 'redis://app:REDACTED@cache/0?owner=a@b'],
  ['url=jdbc:oracle:thin:scott/b@db:1521:shop', 'url=jdbc:oracle:thin:scott/REDACTED@db:1521:shop'],
  ['{"Authorization":"Bearer a.b-c","port":1}', '{"Authorization":"Bearer REDACTED","port":1}'],
  ['port 1\nrequirepass a\nmasterauth b\n', 'port 1\nrequirepass REDACTED\nmasterauth REDACTED\n'],
  ['spark.app.name  a\nspark.ssl.keyPassword  b\n', 'spark.app.name  a\nspark.ssl.keyPassword  REDACTED\n'],
  ['run --password a --token "b c" --port 1', 'run --password REDACTED --token "REDACTED" --port 1'],
  ['{"args":["--db-password", "a","--port"]}', '{"args":["--db-password", "REDACTED","--port"]}'],
  ['args:\n  - --password\n  - a\n  - b\n', 'args:\n  - --password\n  - REDACTED\n  - b\n'],
  ['[db]\ntoken = """\na\n"""\nport = 1\n', '[db]\ntoken = """REDACTED\n"""\nport = 1\n'],
  ['{"url":"a%3A%2F%2Fapp%3Ab%40host"}', '{"url":"a%3A%2F%2Fapp%3AREDACTED%40host"}'],
  ['a%3Furl%3Db%3Ftoken%3Dc%26port%3D1', 'a%3Furl%3Db%3Ftoken%3DREDACTED%26port%3D1'],
  ['<a><!--password=b--></a>', '<a><!--REDACTED--></a>'],
  ['<a><token><![CDATA[b<c]]></token><d>1</d></a>', '<a><token><![CDATA[REDACTED]]></token><d>1</d></a>'],
])('%j becomes %j', (text, expected) => {
  expect(redact(text)).toEqual({ text: expected, outcome: 'replaced' });
});

test.each([
  ['yaml', `a: b\nc: "d\\u0041"\ne: 'f''g'\nh: i\n  j\nk: @l@\nm: [n, "o", {p: 'q'}]\nr: |\n  s\nt:\n`],
  ['json', '{"a":12,"b":["c","d\\u0041"],"e":null}'],
  ['properties', 'a=b\nc=d\\u0041\n'],
] as const)('%s is parsed again after each placeholder that could break it', (syntax, text) => {
  const parse = FIELD_PARSERS[syntax];
  const parsed = { text, syntax, fields: listAllFields(parse(text) ?? []) };
  const offsets = Array.from({ length: text.length + 1 }, (_, at) => at);
  const splices = offsets.flatMap((start) =>
    offsets.slice(start + 1).flatMap((end) => ['REDACTED', '"REDACTED"'].map((each) => ({ start, end, text: each }))),
  );

  const unchecked = splices.filter((each) => keepsSyntax(parsed, [each])).map((each) => applyTextSplices(text, [each]));
  expect(unchecked).not.toEqual([]);
  expect(unchecked.filter((each) => parse(each) === null)).toEqual([]);
});

test('a mask that reaches from an XML element into a comment leaves no secret there', () => {
  const { text, outcome } = redact('<a><token><![CDATA[b]]>c</token><!-- <token>hunter2</token> --></a>');
  expect(outcome).toBe('replaced');
  expect(text).not.toContain('hunter2');
});

test.each([
  ['password first', 'password REDACTED'],
  ['host: db\npassword: first #1\n', 'host: db\npassword: REDACTED\n'],
  ['host db\n  port 1\npassword first\n', 'host db\n  port 1\npassword REDACTED\n'],
  [
    'key=-----BEGIN PRIVATE KEY-----\nMIIE\n-----END PRIVATE KEY-----\na=1',
    'key=REDACTED\nREDACTED\n-----END PRIVATE KEY-----\na=1',
  ],
])('in a znode named *.properties, %j becomes %j', (text, expected) => {
  expect(redact(text, '/app/db.properties').text).toBe(expected);
});

test.each(['a%20b password=hunter2', 'dubbo%3A%2F%2Fh%2FS%3Fpassword%3Dmy hunter2%26a%3D1'])(
  'the name %j loses its secret, although it has a space',
  (name) => {
    expect(hasSecretInName(name)).toBe(true);
    expect(redactName(name, 1)).not.toContain('hunter2');
  },
);

test.each([
  '',
  'plain text',
  'password required\nsecret.txt missing\ndb.password is required\nauth.secret true\n',
  'run --password --port 1 --token-file a',
  'url=jdbc:oracle:thin:@db:1521/shop\nauthorization=basic\n',
  '{"token-uri": "https://sso/token", "tokenTtl": 30, "note": "a\\nb"}',
  'jwt:\n  tokenHead: Bearer\n  password-required: true\n',
  'metadata format version: 1\ndate column: \nprimary key: id\n',
  '\0\0\0\x07',
])('%j has no secret, and keeps its bytes', (text) => {
  expect(redact(text)).toEqual({ text, outcome: 'unchanged' });
});

test.each([
  ['hunter2', 'REDACTED'],
  ['{"a": "b"}', '"REDACTED"'],
  ['<a>b</a>', '<REDACTED/>'],
  ['\0\0\0\x07', 'REDACTED'],
  ['true', 'true'],
])('below a secret name, %j becomes %j', (text, expected) => {
  expect(redact(text, '/app/secrets/db').text).toBe(expected);
});

test.each([
  ['binary data', Buffer.from('\x0a\x08password\x12\x07hunter2\0\x01')],
  ['damaged gzip', gzipSync('password=hunter2').subarray(0, -4)],
  ['base64 around damaged gzip', gzipSync('password=hunter2').subarray(0, -4).toString('base64')],
  ['XML that no placeholder leaves valid', '<a><?b password=hunter2?></a>'],
])('%s is emptied', (_name, data) => {
  expect(redact(data)).toEqual({ text: '', outcome: 'emptied' });
});
