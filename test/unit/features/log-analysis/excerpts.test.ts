/** Excerpts as people paste them: short, without their context, and sometimes cut off. All of them are invented. */

import { expect, test } from 'vitest';
import type { LogReport } from '#features/log-analysis/contract/report.ts';
import { getDiagnosisStatus } from '#features/log-analysis/core/summary.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import { toPlainSources } from '#test/support/failures/log-forms.ts';

const analyse = (lines: readonly string[]): Promise<LogReport> =>
  analyseLogs(toPlainSources(new Map([['excerpt.log', lines.join('\n')]])));

const formatTime = (seconds: number): string => new Date(Date.UTC(2026, 0, 1) + seconds * 1000).toISOString();
const server = (level: string, text: string): string =>
  `2026-01-01 00:00:00,000 [myid:1] - ${level} [main:Example@1] - ${text}`;
const client = (seconds: number, text: string): string =>
  `${formatTime(seconds)} [main-SendThread(zk:2181)] WARN org.apache.zookeeper.ClientCnxn - ${text}`;
const application = (seconds: number, text: string): string =>
  `${formatTime(seconds)} [worker] ERROR com.example.shop.Orders - ${text}`;
const frame = (name: string): string => `\tat org.apache.zookeeper.${name}(Unknown Source)`;
const connected = (seconds: number): string =>
  client(
    seconds,
    'Session establishment complete on server zk:2181, sessionid = 0x1a, negotiated timeout = 6000',
  ).replace('WARN', 'INFO');
const dropped = (seconds: number): string =>
  client(seconds, 'Unable to read additional data from server sessionid 0x1a, likely server has closed socket');
const failed = (seconds: number, session: string, reason: string): string =>
  client(
    seconds,
    `Session ${session} for server null, unexpected error, closing socket connection\njava.net.${reason}`,
  );
const keeperError = (name: string, code: string): string =>
  `org.apache.zookeeper.KeeperException$${name}Exception: KeeperErrorCode = ${code} for /orders`;

const NO_ROUTE = 'NoRouteToHostException: No route to host';
const REFUSED = 'ConnectException: Connection refused';
const PORT_IN_USE = 'Caused by: java.net.BindException: Address already in use';
const ADMIN_FAILURE =
  'org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer';
const EXPIRED = keeperError('SessionExpired', 'Session expired');

// prettier-ignore
const EXCERPTS: readonly (readonly [subject: string, verdict: string | null, ...lines: string[]])[] = [
  ['a leader whose own name is unresolved', 'dns-failure medium', server('ERROR', "Couldn't bind to zk-0/<unresolved>:2888")],
  ['a rejected host address', 'tls-certificate high', server('ERROR', 'Failed to verify host address: 10.0.0.2')],
  ['a host name that is tried next', null, server('DEBUG', 'Failed to verify host address: 10.0.0.2 attempting to verify host name')],
  ['a standalone server without its AdminServer', 'address-in-use high', ADMIN_FAILURE, frame('server.ZooKeeperServerMain.main'), PORT_IN_USE],
  ['the same without the reason', 'address-in-use medium', server('ERROR', 'Unable to start AdminServer, exiting abnormally')],
  ['a member without its AdminServer', null, ADMIN_FAILURE, frame('server.quorum.QuorumPeer.start'), PORT_IN_USE],
  ['an unknown SASL user', 'sasl-failure high', server('WARN', "User 'shop' not found in list of DIGEST-MD5 authenticateable users.")],
  ['an unknown operation', 'unsupported-request medium', server('WARN', 'Received packet at server of unknown type 19')],
  ['the same on the client', 'unsupported-request medium', keeperError('Unimplemented', 'Unimplemented')],
  ['a thread that cannot start', 'thread-limit high', server('ERROR', 'Thread died'), 'java.lang.OutOfMemoryError: unable to create native thread'],
  ['an error without a rule', 'unknown low', server('ERROR', 'Something new went wrong')],
  ['a harmless error', null, server('ERROR', 'Unexpected Exception:'), 'java.nio.channels.CancelledKeyException'],
  ['an error of a server in service', 'unknown low', server('INFO', 'LEADING - LEADER ELECTION TOOK - 9'), server('ERROR', 'Something new')],
  ['a stack trace without its message', 'client-port-unreachable low', `java.net.${REFUSED}`, frame('ClientCnxnSocketNIO.doTransport')],
  ['a client that never had a route', 'client-port-unreachable low', failed(0, '0x0', NO_ROUTE)],
  ['a client that lost its route', 'network-partition low', failed(0, '0x1a', NO_ROUTE)],
  ['a client that lost its server', 'server-stopped low', failed(0, '0x1a', REFUSED)],
  ['a client that is dropped after each reconnection', 'unknown low', dropped(0), connected(1), dropped(1.01)],
  ['a client during two restarts', null, dropped(0), connected(1), dropped(1.01), connected(3)],
  ['a kazoo client that lost its server', 'server-stopped low', 'Connection dropped: socket connection broken', 'Connection dropped: socket connection error: Connection refused'],
  ['an IP address that is not resolved', 'old-client medium', client(0, 'Unable to canonicalize address 10.0.0.1/<unresolved>:2181')],
  ['a name that is not resolved', 'dns-failure medium', client(0, 'Unable to canonicalize address zk/<unresolved>:2181')],
  ['a denied request', 'acl-denied high', connected(0), application(1, 'Cannot start'), keeperError('NoAuth', 'NoAuth')],
  ['a denied request that is only a warning', 'unknown low', connected(0), client(1, 'Skipping'), keeperError('NoAuth', 'NoAuth')],
  ['a trust store that cannot be loaded', 'tls-certificate high', 'org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create TrustManager'],
  ['a peer at the wildcard address', 'wrong-myid low', server('WARN', 'Cannot open channel to 2 at election address /0.0.0.0:3888'), `java.net.${REFUSED}`],
  ["a member list that Bitnami's script rejects", 'invalid-configuration high', 'zookeeper 08:00:00.00 ERROR ==> Zookeeper server zk should follow the next syntax: host:port:port::id.'],
  ['a Dubbo client that gave up', 'unknown low', 'java.lang.IllegalStateException: zookeeper not connected'],
  ['a failed call', 'unknown low', 'KeeperErrorCode = ConnectionLoss for /orders'],
  ['an expiry after a logged pause', 'client-pause medium', application(0, 'We slept 70000ms instead of 3000ms, this is likely due to a long garbage collecting pause'), application(1, 'Aborting'), EXPIRED],
  ["an application's full heap during a request", 'unknown low', application(0, 'Failed'), 'java.lang.OutOfMemoryError: Java heap space', frame('ZooKeeper.getData')],
  ["an application's own error", null, connected(0), application(1, 'Cannot charge the card'), 'java.io.IOException: declined'],
  ['a lost connection that is retried', null, connected(0), application(1, 'Retrying').replace('ERROR', 'WARN'), keeperError('ConnectionLoss', 'ConnectionLoss'), connected(2)],
  ['a routine message with an unusual reason', 'unknown low', server('WARN', 'Close of session 0x0'), 'java.lang.NullPointerException'],
  ['a warning without a rule', 'unknown low', server('WARN', 'No authentication provider for scheme: x has ip digest')],
  ["Solr's expired session", 'unknown low', '2026-01-01 00:00:00.000 WARN  (zkCallback-1) [   ] o.a.s.c.c.ConnectionManager Our previous ZooKeeper session was expired. Attempting to reconnect'],
  ["Solr's remark about its ACLs", null, '2026-01-01 00:00:00.000 WARN  (main) [   ] o.a.s.c.c.SolrZkClient Using default ZkACLProvider. DefaultZkACLProvider is not secure'],
  ["Kafka's taken broker ID", 'unknown low', '[2026-01-01 00:00:00,000] ERROR Error while creating ephemeral at /brokers/ids/1, node already exists (kafka.zk.KafkaZkClient$CheckedEphemeral)'],
  ["ClickHouse's timeout", 'unknown low', '2026.01.01 00:00:00.111091 [ 5508 ] {} <Error> shop.orders: Code: 999. Coordination::Exception: Operation timeout'],
  ["ClickHouse's routine line", null, '2026.01.01 00:00:00.111091 [ 5508 ] {} <Information> ZooKeeperClient: Connected to ZooKeeper at zk:2181'],
  ["Helix's expired session", 'unknown low', '2026/01/01 00:00:00.000 INFO [ZkClient] [main-EventThread] zkclient 1, zookeeper state changed ( Expired )'],
  ["Helix's failed call", 'unknown low', '2026/01/01 00:00:00.000 ERROR [HelixTaskExecutor] [main] Failed', 'org.apache.helix.zookeeper.zkclient.exception.ZkTimeoutException: Timed out'],
  ["an application's other TLS connections", null, connected(0), ...[1, 2, 3].map((at) => application(at, 'PKIX path building failed'))],
];

const CASES = EXCERPTS.map(([subject, verdict, ...lines]) => [subject, verdict, lines] as const);

test.each(CASES)('%s gives %s', async (_, verdict, lines) => {
  const { incidents } = await analyse(lines);
  expect(incidents.map(({ cause, confidence }) => `${cause} ${confidence}`)).toEqual(verdict === null ? [] : [verdict]);
});

test('an expiry without other lines leaves a pause of the client open', async () => {
  expect((await analyse([EXPIRED])).incidents[0]?.notRuledOut[0]?.cause).toBe('client-pause');
});

test('moving the data aside is suggested only if a line states the damage', async () => {
  const suggestsRepair = async (reason: string): Promise<boolean | undefined> => {
    const { incidents } = await analyse([server('ERROR', 'Unable to load database on disk'), reason]);
    return incidents[0]?.nextSteps.some(({ key }) => key.endsWith('.resynchronise'));
  };
  expect(await suggestsRepair('java.io.IOException: CRC check failed')).toBe(true);
  expect(await suggestsRepair('java.io.IOException: Input/output error')).toBe(false);
});

const FIPS_NOTICE = server(
  'WARN',
  'SaslServer will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
);
const SASL_CLOSED = [
  server('WARN', 'Client /10.0.0.9:5 failed to SASL authenticate: {}'),
  server('WARN', 'Closing client connection due to SASL authentication failure.'),
];
const FIPS_REFUSAL = server(
  'ERROR',
  'SaslServer failed to initialize (FIPS mode may have blocked DIGEST-MD5). Cannot authenticate client.',
);

test.each([
  ['a login that FIPS mode refused', 'high', true, [FIPS_NOTICE, FIPS_REFUSAL, ...SASL_CLOSED]],
  ['a wrong password', 'high', false, SASL_CLOSED],
])('%s is a SASL failure of %s confidence, which names fips-mode: %s', async (_, confidence, namesFips, lines) => {
  const report = await analyse(lines);
  expect(report.incidents).toMatchObject([{ cause: 'sasl-failure', confidence }]);
  expect(JSON.stringify(report.incidents[0]?.nextSteps).includes('zookeeper.fips-mode')).toBe(namesFips);
  expect(report.unexplainedErrors).toEqual([]);
});

test('the notice about FIPS mode is no incident if no login was refused', async () => {
  const report = await analyse([
    server('INFO', 'binding to port 0.0.0.0/0.0.0.0:2181'),
    ...Array.from({ length: 20 }, () => FIPS_NOTICE),
  ]);
  expect(report).toMatchObject({ incidents: [], unexplainedErrors: [] });
  expect(getDiagnosisStatus(report)).toBe('no-incident');
});
