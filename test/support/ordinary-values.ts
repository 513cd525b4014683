/** Invented values in the shapes that real ensembles hold. Their hosts are only text; never connect to them. */

const DB_PROPERTIES = `# orders database
db.url=jdbc:postgresql://db1.example/orders?user=app&password=k3Yp&ssl=true&connectTimeout=5
db.password=a&b c#d
auth.url=https://sso1.example/login
auth.token-uri=https://sso1.example/token
pool.max=20
`;

/** Returns the replicas of each partition, as Kafka assigns them to three brokers. */
export const assignPartitions = (count: number): Record<string, number[]> =>
  Object.fromEntries(Array.from({ length: count }, (_, id) => [id, [0, 1, 2].map((at) => ((id + at) % 3) + 1)]));

export const ORDINARY_VALUES = {
  '/config/orders/db.properties': DB_PROPERTIES,
  '/config/orders/db-crlf.properties': DB_PROPERTIES.replaceAll('\n', '\r\n'),
  '/config/orders/stored.properties': 'replica=db7\\:3306\ntitle=\\u8ba2\\u5355\\u670d\\u52a1\n',
  '/config/token-service/application.yml': `server:
  port: 8080   # behind the gateway
datasource:
  username: app
  password: "#7f: q"
cache: redis://app:r3d1s@cache1.example:6379/0
admins: [ann, bob, eve]
routes: '{
  "default": "v2"
}'
`,
  '/config/orders/app.json':
    '{"name":"\\u8ba2\\u5355","id":9007199254740993,"db":{"host":"db1","password":"p\\"w"},"tokenTtl":3600,' +
    '"retries":3,"rule":"{\\"weight\\":1.0}","docs":"https:\\/\\/wiki.example\\/orders"}',
  '/config/orders/ds.xml': `<datasource>
  <property name="password" value="x&amp;y"/>
  <timeout>30</timeout>
</datasource>
`,
  '/config/orders/hosts': Array.from({ length: 120 }, (_, index) => `app${index + 1}.example:8080`).join(),
  '/config/orders/assignment': JSON.stringify({ version: 1, partitions: assignPartitions(200) }),
  '/secrets/orders/db': 'Vq7-wint3r!',
  '/config/dev/db.port': '5432',
  '/config/dev/log.level': 'INFO',
};

/** On the production rig, the user cannot read these. */
export const PRIVATE_VALUES = { '/config/prod/db.port': '5432', '/config/prod/log.level': 'INFO' };
