/** JAAS files that Java accepts, with the user and password of their `Client` section. */

const DIGEST = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const client = (options: string): string => `Client {\n  ${DIGEST}\n  ${options}\n};\n`;
const OLD = `Client { ${DIGEST} username="old" password="old"; };`;
const LIVE = client('username="bob" password="pw";');

/** The system properties that the samples use. */
export const JAAS_SAMPLE_JVM_OPTION = '-Dapp.user=bob';

export const JAAS_SAMPLES: readonly (readonly [title: string, text: string, user: string, password: string])[] = [
  ['options behind //', client('// username="old" password="old";\n username="bob" password="pw";'), 'bob', 'pw'],
  ['options behind one slash', client('username="bob" password="pw"\n/ username="old"\n;'), 'bob', 'pw'],
  ['a section behind //', `// ${OLD}\n${LIVE}`, 'bob', 'pw'],
  ['a section in a block comment', `/*\n${OLD}\n*/${LIVE}`, 'bob', 'pw'],
  ['/* within a line comment', `// see conf/*\n${LIVE}/* end */`, 'bob', 'pw'],
  ['braces and a quote in a comment', client(`// don't use } or "\n username="bob" password="pw";`), 'bob', 'pw'],
  ['a comment before the brace', LIVE.replace('Client', 'Client// ours\n'), 'bob', 'pw'],
  ['comments attached to words', client('username=bob/* x */password=pw// y\n;'), 'bob', 'pw'],
  ['comment signs in a value', client('username="bob" password="a//b/*c*/#";'), 'bob', 'a//b/*c*/#'],
  ['punctuation in a value', client('username="=" password="{a};";'), '=', '{a};'],
  ['an option within a value', client('password="x username=eve" username="bob";'), 'bob', 'x username=eve'],
  ['a repeated option', client('username="old" username="bob" password="pw";'), 'bob', 'pw'],
  ['no space between options', client('username="bob"password="pw";'), 'bob', 'pw'],
  ['escapes', client(String.raw`username="a\\b" password="\t\"\101\477\q";`), 'a\\b', '\t"A\'7q'],
  ['a quote that its line closes', client('username="bob" password="pw\n;'), 'bob', 'pw'],
  ['system properties', client(`username="\${app.user}" password="\${{x}}\${";`), 'bob', `\${{x}}\${`],
  ['a quoted name and quoted keys', `"Client" { ${DIGEST} "username" = "bob" password = "pw"; };`, 'bob', 'pw'],
  ['a second module', client(`debug=true; ${DIGEST.toUpperCase()} username="bob" password="pw";`), 'bob', 'pw'],
  ['other sections', `${OLD.replace('Client', 'KafkaClient')}${LIVE}Server { ${DIGEST}; };`, 'bob', 'pw'],
  ['CR line ends', `// ${OLD}\n${LIVE}`.replaceAll('\n', '\r'), 'bob', 'pw'],
  ['letters beyond ASCII', client('username=张三 password="密码";'), '张三', '密码'],
];
