import { expect, test } from 'vitest';
import { HIDDEN, isSecret, withoutSecrets } from '../../../src/core/values/secrets.ts';

test('names that are written as one word count, and words that only hold such letters do not', () => {
  expect(
    ['dbpassword', 'keystorepass', 'DB_PASS', 'accesskey', 'password2', '数据库密码'].filter((name) => !isSecret(name)),
  ).toEqual([]);
  expect(['bypass', 'passive', 'compass', 'secretary'].filter(isSecret)).toEqual([]);
});

/** What is hidden stands between « and ». */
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
])('%j', (marked) => {
  expect(withoutSecrets(marked.replace(/[«»]/g, ''))).toBe(marked.replace(/«[^»]*»/g, HIDDEN));
});
