/** Realistic values in each syntax, with a marked secret wherever `secret()` is called. */

import { deflateSync, gunzipSync, gzipSync, inflateSync } from 'node:zlib';

export type PlantedSyntax = 'json' | 'yaml' | 'properties' | 'xml';

/** Each value also has this ordinary setting, which must survive. */
export const ORDINARY_VALUE = 'db-7.internal';

type Template = (secret: () => string) => string;

export const SECRET_TEMPLATES: Readonly<Record<PlantedSyntax, Template>> = {
  json: (secret) => `{
  "host": "${ORDINARY_VALUE}",
  "password": "${secret()} \\"${secret()}\\\\",
  "pinToken": ${secret().replace(/\D/g, '')},
  "url": "jdbc:mysql://app:${secret()}@db/orders?useSSL=true&password=${secret()}&x=1",
  "apiKeys": ["${secret()}", "${secret()}"],
  "tokens": {"${secret()}": {"owner": "ann"}},
  "env": [{"name": "DB_PASSWORD", "value": "${secret()}"}],
  "embedded": "{\\"clientSecret\\":\\"${secret()}\\",\\"port\\":1}",
  "script": "user=app\\npassword=${secret()} ${secret()}\\n",
  "keystorePass":
    "${secret()}"
}`,
  yaml: (secret) => `spring:
  datasource:
    host: ${ORDINARY_VALUE}
    password: ${secret()} ${secret()}
    url: jdbc:postgresql://db/orders?user=app&password=${secret()}
  redis: {port: 6379, password: "${secret()}"}
  mail:
    # password: ${secret()}
    passwd: '${secret()}''s'
shared: &shared ${secret()}
admin-password: *shared
api-token: &token ${secret()}
copy: *token
secrets: # by service
  billing: ${secret()}
  list:
    - ${secret()}
tls:
  private-key: |
    -----BEGIN PRIVATE KEY-----
    ${secret()}
    -----END PRIVATE KEY-----
  passphrase: "${secret()}
    ${secret()}"
`,
  properties: (secret) => `db.host=${ORDINARY_VALUE}
db.password=${secret()} ${secret()}
#db.password=${secret()}
db.url=jdbc\\:mysql\\://app\\:${secret()}@db/orders
jwt.secret = ${secret()}\\
    ${secret()}
\\u5bc6\\u7801=${secret()}
tokens[0]=${secret()}
zk.digest=app:${secret()}
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="app" password="${secret()}";
`,
  xml: (secret) => `<?xml version="1.0"?>
<configuration>
  <host>${ORDINARY_VALUE}</host>
  <password>${secret()}&amp;${secret()}</password>
  <user name="app" password="${secret()}"/>
  <property><name>fs.s3a.secret.key</name><value>${secret()}</value></property>
  <property name="jdbc.password" value="${secret()}"/>
  <token><![CDATA[${secret()}<${secret()}]]></token>
  <url>jdbc:mysql://db/orders?user=app&amp;password=${secret()}&amp;x=1</url>
  <embedded>&lt;secret&gt;${secret()}&lt;/secret&gt;</embedded>
  <!-- password=${secret()} -->
</configuration>
`,
};

interface Encoding {
  encode(text: string): Buffer;
  decode(data: Buffer): string;
}

function writeJavaString(text: string): Buffer {
  const header = Buffer.from('aced0005740000', 'hex');
  header.writeUInt16BE(text.length, 5);
  return Buffer.concat([header, Buffer.from(text)]);
}

/** None of these uses Zooscope's codecs. */
export const INDEPENDENT_ENCODINGS: Readonly<Record<string, Encoding>> = {
  plain: { encode: (text) => Buffer.from(text), decode: String },
  crlf: { encode: (text) => Buffer.from(text.replaceAll('\n', '\r\n')), decode: String },
  gzip: { encode: (text) => gzipSync(text), decode: (data) => String(gunzipSync(data)) },
  zlib: { encode: (text) => deflateSync(text), decode: (data) => String(inflateSync(data)) },
  base64: { encode: (text) => Buffer.from(btoa(text)), decode: (data) => atob(String(data)) },
  'base64-gzip': {
    encode: (text) => Buffer.from(gzipSync(text).toString('base64')),
    decode: (data) => String(gunzipSync(Buffer.from(String(data), 'base64'))),
  },
  'utf-16': {
    encode: (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    decode: (data) => data.subarray(2).toString('utf16le'),
  },
  java: { encode: writeJavaString, decode: (data) => String(data.subarray(7, 7 + data.readUInt16BE(5))) },
};

/** Matches every planted secret, and the digits of one that is a number. */
export const PLANTED_SECRET = /Zq|7391\d{4}/;

export function plantSecrets() {
  let count = 0;
  const secret = (): string => `Zq${73_910_000 + ++count}Zq`;

  const values = Object.entries(SECRET_TEMPLATES).flatMap(([syntax, template]) =>
    Object.entries(INDEPENDENT_ENCODINGS).map(([name, encoding]) => ({
      name: `${syntax}-${name}`,
      syntax: syntax as PlantedSyntax,
      encoding,
      data: encoding.encode(template(secret)),
    })),
  );
  return { values, count };
}
