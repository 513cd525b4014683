import { describe, expect, test } from 'vitest';
import { checkJaas, saslLogin, saslUsers } from '../../../../src/server/config/jaas-file.ts';

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule';

describe('the users of a JAAS file', () => {
  test('are the user_ options of the section', () => {
    const text = `// a comment\nOther { x.y.Z optional a=b; };\nServer {\n ${MODULE} required /* one */ user_bob="b\\"c\\\\d" user_eve=plain other="x";\n};`;
    expect([...(saslUsers(text, 'Server', null) ?? [])]).toEqual([
      ['bob', 'b"c\\d'],
      ['eve', 'plain'],
    ]);
  });

  test('a section that is not there means no SASL, an empty one a SASL without users', () => {
    expect(saslUsers(`Server { ${MODULE} required; };`, 'Client', null)).toBeNull();
    expect(saslUsers(`Server { ${MODULE} required; };`, 'Server', null)?.size).toBe(0);
  });

  test("the property's password takes the place of the file's, for a super that is there", () => {
    expect(saslUsers(`Server { ${MODULE} required user_super="a"; };`, 'Server', 'b')?.get('super')).toBe('b');
    expect(saslUsers(`Server { ${MODULE} required; };`, 'Server', 'b')?.size).toBe(0);
  });

  test.each([
    [
      'Server { com.sun.security.auth.module.Krb5LoginModule required; };',
      'names com.sun.security.auth.module.Krb5LoginModule',
    ],
    [`Server { ${MODULE} needed; };`, 'needed stands where a flag'],
    [`Server { ${MODULE} required user_a "x"; };`, 'where = is needed'],
    [`Server { ${MODULE} required user_a="x; };`, 'quote that is not closed'],
    [`Server { ${MODULE} required`, 'ends in the middle'],
  ])('%s is refused', (text, why) => {
    expect(() => saslUsers(text, 'Server', null)).toThrow(why);
  });

  test("may stand in the options of Kafka's module", () => {
    const text =
      'Server { org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b" user_a="b"; };';
    expect([...(saslUsers(text, 'Server', null) ?? [])]).toEqual([['a', 'b']]);
  });

  test.each([
    [
      `Server {\n ${MODULE} required\n /* two\n lines */ user_a="b"\n\n};\n`,
      'line 4 of the JAAS file: a ; is missing behind "b"',
    ],
    [`Server {\n ${MODULE} required user_a="b";\n}\n`, 'line 3 of the JAAS file: a ; is missing behind }'],
    [`// c\nServer {\n ${MODULE} required;\n}\nClient {\n};`, 'line 4 of the JAAS file: a ; is missing behind }'],
    [
      `Server {\n ${MODULE}\n user_a="b";\n};`,
      'line 3 of the JAAS file: user_a stands where a flag such as required is needed',
    ],
  ])('say in which line a sign is missing: %j', (text, message) => {
    expect(() => checkJaas(text)).toThrow(message);
  });
});

describe('who a server is by a JAAS file', () => {
  test('is username and password of the section', () => {
    expect(saslLogin(`QuorumLearner { ${MODULE} required username="a" password="b c"; };`, 'QuorumLearner')).toEqual({
      user: 'a',
      password: 'b c',
    });
    expect(saslLogin(`QuorumLearner { ${MODULE} required username="a" password="b"; };`, 'Other')).toBeNull();
  });

  test.each([
    [`L { ${MODULE} required username="a"; };`, 'L must have username and password'],
    [
      'L { com.sun.security.auth.module.Krb5LoginModule required; };',
      'names com.sun.security.auth.module.Krb5LoginModule',
    ],
  ])('%s is refused', (text, why) => {
    expect(() => saslLogin(text, 'L')).toThrow(why);
  });
});
