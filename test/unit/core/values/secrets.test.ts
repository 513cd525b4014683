import { expect, test } from 'vitest';
import { SECRET_MASK, isSecretName, maskSecretsInText } from '#core/values/secrets.ts';
import { maskSecretsInLines } from '#core/values/znode-secrets.ts';

test('compound names such as dbpassword count as secrets, but words such as bypass do not', () => {
  expect(
    ['dbpassword', 'keystorepass', 'DB_PASS', 'accesskey', 'password2', '数据库密码'].filter(
      (name) => !isSecretName(name),
    ),
  ).toEqual([]);
  expect(['bypass', 'passive', 'compass', 'secretary'].filter(isSecretName)).toEqual([]);
});

/** The text that must be masked is between « and ». */
test.each([
  'a=1\r\ndb.password = «two words; more»\r\nb=2',
  'password=\nhost=a',
  'password=«{cipher}abc»',
  'db:\n  secret: «|\n    one\n    two»\n  host: a',
  '{"tokens":«["a","b"]»,"credentials":«{"user":"a","pw":"b"}»,"apiKey":«"a\\"b"»,"n":1}',
  '{"inner":"{\\"password\\":«\\"x y\\"»}"}',
  '{"jaas":"Module required username=\\"a\\" password=«\\"x\\"»;"}',
  '{"password":«"cut off»',
  '<password>«x y»</password>\n<host>a</host>',
  '<name>db.password</name>\n<value>«x»</value>',
  '<property name="password" value=«"x"»/>',
  'url=postgres://bob:«x»@db:5432/a',
  'url=jdbc:mysql://db:3306/a?password=«x»',
  '-----BEGIN RSA PRIVATE KEY-----\n«MIIE\nab==»\n-----END RSA PRIVATE KEY-----',
])('masks the secrets in %j', (marked) => {
  expect(maskSecretsInText(marked.replace(/[«»]/g, ''))).toBe(marked.replace(/«[^»]*»/g, SECRET_MASK));
});

test('masking the lines of a value keeps their positions, also within a secret of several lines', () => {
  const lines = ['token: |', '  one', '  two', 'port: 1'];
  expect(maskSecretsInLines('/app', lines)).toEqual(['token: |', '  ••••••', '••••••', 'port: 1']);
  expect(maskSecretsInLines('/app/password', ['a', 'b'])).toEqual(['••••••', '••••••']);
});
