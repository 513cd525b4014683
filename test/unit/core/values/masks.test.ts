import { expect, test } from 'vitest';
import { findMaskedSpans, isMaskedName } from '#core/values/masks.ts';
import { replaceSpans } from '#core/values/secrets.ts';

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
])('a mask covers exactly the secret in %j', (marked) => {
  const text = marked.replace(/[«»]/g, '');
  expect(replaceSpans(text, findMaskedSpans(text), (secret) => `«${secret}»`)).toBe(marked);
});

test('a name that only describes a secret is not masked, unless it is below a secret one', () => {
  const names = ['/config/token-service/app.yml', 'TOKEN_URL', '/secrets/db-url', 'service.token'];
  expect(names.filter(isMaskedName)).toEqual(['/secrets/db-url', 'service.token']);
});
