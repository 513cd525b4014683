/** The cause rules, on short logs that are written after Apache's sources. `real-failures.test.ts` has real logs. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createSeededRandom, createShuffledCopy, randomIntBelow } from '#core/base/random.ts';
import { createLogAnalysis } from '#features/log-analysis/core/analysis.ts';
import { CAUSE_IDS } from '#features/log-analysis/contract/cause-ids.ts';
import { PHRASES } from '#features/log-analysis/core/patterns.ts';
import type { LogReport } from '#features/log-analysis/contract/report.ts';

/** The second at which a record was written, and its text. Further lines of the text are the stack trace. */
type Entry = readonly [seconds: number | null, text: string];
interface Log {
  readonly name: string;
  readonly myid?: number;
  readonly entries: readonly Entry[];
}

const ORIGIN = Date.UTC(2026, 0, 1);

/** Passes records to the analysis as the scanner does. */
function analyse(...logs: readonly Log[]): LogReport {
  const analysis = createLogAnalysis();
  const inputs = logs.map(({ name, myid, entries }) => {
    const sink = analysis.openSink(name, null);
    let line = 1;
    for (const [index, [seconds, text]] of entries.entries()) {
      const time = seconds === null ? null : ORIGIN + Math.round(seconds * 1000);
      const [message = '', ...trace] = text.split('\n');
      const folded = findPhrases(text).map((phrase) => sink.fold(phrase, time));
      if (folded.includes(false) || index === 0 || index === entries.length - 1)
        sink.add({ line, time, level: 'WARN', context: `[myid:${myid ?? ''}]`, message, trace: trace.join('\n') });
      line += 1 + trace.length;
    }
    return { name, lines: line - 1, unrecognizedLines: 0, layouts: [] };
  });
  return analysis.finish(inputs);
}

const phraseCache = new Map<string, number[]>();
function findPhrases(text: string): number[] {
  const found = phraseCache.get(text) ?? PHRASES.flatMap((phrase, index) => (text.includes(phrase) ? [index] : []));
  phraseCache.set(text, found);
  return found;
}

const listVerdicts = ({ incidents }: LogReport): string[] =>
  incidents.map(({ cause, confidence }) => `${cause} ${confidence}`);
const server = (myid: number, ...entries: Entry[]): Log => ({ name: `zk-${myid}.log`, myid, entries });
const client = (...entries: Entry[]): Log => ({ name: 'app.log', entries });

const START = 'Reading configuration from: /conf/zoo.cfg';
const LOOKING = 'New election. My id =  0, proposed zxid=0x0';
const FOLLOWING = 'FOLLOWING - LEADER ELECTION TOOK - 210';
const LEADING = 'LEADING - LEADER ELECTION TOOK - 210';
const LEADER_TIMEOUT = 'Exception when following the leader\njava.net.SocketTimeoutException: Read timed out';
const LEADER_CLOSED = 'Exception when following the leader\njava.io.EOFException';
const QUORUM_LOST = 'Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]';
const WAITING = 'Notification time out: 400 ms';
const CONNECTED =
  'Session establishment complete on server zk/10.0.0.1:2181, session id = 0x1a, negotiated timeout = 6000';
const EXPIRED = 'Unable to reconnect to ZooKeeper service, session 0x1a has expired';
const fsync = (ms: number): string =>
  `fsync-ing the write ahead log in SyncThread:0 took ${ms}ms which will adversely effect`;
const cannotOpen = (peer: number, reason: string): string =>
  `Cannot open channel to ${peer} at election address zk-${peer}/10.0.0.${peer}:3888\njava.net.${reason}`;
const refused = (peer: number): string => cannotOpen(peer, 'ConnectException: Connection refused');
const closed = (peer: number): string => `Connection broken for id ${peer}, my id = 0\njava.io.EOFException`;
const notHeard = (ms: number): string =>
  `Client session timed out, have not heard from server in ${ms}ms for sessionid 0x1a`;
const vote = (peer: number): string =>
  `Notification: my state:LOOKING; n.sid:${peer}, n.state:LOOKING, n.leader:3, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0`;
const elect = (seconds: number, role: string): Entry[] => [
  [seconds - 1, START],
  [seconds, LOOKING],
  [seconds, vote(3)],
  [seconds + 0.2, role],
];
const shift = (log: Log, by: number): Log => ({
  ...log,
  entries: log.entries.map(([seconds, text]) => [(seconds ?? 0) + by, text]),
});

const FRAGMENTS: readonly (readonly [verdict: string | null, text: string])[] = [
  ['slow-fsync medium', fsync(1800)],
  ['server-pause high', 'Detected pause in JVM or host machine (eg GC): pause of approximately 21000 ms'],
  ['dns-failure medium', cannotOpen(2, 'UnknownHostException: zk-2')],
  ['election-port-unreachable low', refused(2)],
  ['election-port-unreachable low', 'cannot open channel to the election address of a member sid=2 seconds=30'],
  ['election-port-unreachable medium', cannotOpen(2, 'NoRouteToHostException: No route to host')],
  [
    'election-port-unreachable medium',
    'Exception while listening\njava.net.BindException: Cannot assign requested address',
  ],
  [
    'wrong-myid high',
    'Invalid config, exiting abnormally\nCaused by: java.lang.IllegalArgumentException: /data/myid file is missing',
  ],
  ['member-list-mismatch medium', 'Invalid server id: 4'],
  [
    'invalid-configuration high',
    'Invalid config, exiting abnormally\nCaused by: java.lang.IllegalArgumentException: dataDir is not set',
  ],
  ['disk-full high', 'Unable to load database on disk\njava.io.IOException: No space left on device'],
  ['out-of-memory high', 'java.lang.OutOfMemoryError: GC overhead limit exceeded'],
  ['jute-maxbuffer high', 'Exception causing close of session 0x1a: Len error 1048600'],
  ['jute-maxbuffer high', 'java.io.IOException: Packet len4194400 is out of range!'],
  [null, `Exception causing close of session 0x0: Len error ${Buffer.from('GET ').readInt32BE()}`],
  [
    null,
    `Len error. A message from /10.0.0.9:5 with advertised length of ${Buffer.from('ruok').readInt32BE()} is either`,
  ],
  ['tls-mismatch medium', `Exception causing close of session 0x0: Len error ${0x16030100}`],
  ['wrong-port medium', `java.io.IOException: Packet len ${Buffer.from('HTTP').readInt32BE()} is out of range!`],
  ['corrupt-data medium', 'Unable to load database on disk\njava.io.IOException: Unreasonable length = -1414812757'],
  ['corrupt-data high', 'Unable to load database on disk\njava.io.IOException: CRC check failed'],
  ['max-client-connections high', 'Too many connections from /10.0.0.9 - max is 60'],
  ['epoch-mismatch high', 'java.io.IOException: The accepted epoch, 4 is less than the current epoch, 5'],
  [
    'epoch-mismatch high',
    'Unable to load database on disk\njava.io.IOException: Found null in /data/version-2/currentEpoch',
  ],
  ['missing-snapshot high', 'java.io.IOException: No snapshot found, but there are log entries. Something is broken!'],
  [null, 'No snapshot found, but there are log entries. This should only be allowed during upgrading.'],
  ['zxid-rollover high', 'zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start'],
  [
    'client-ahead high',
    'Refusing session request for client /10.0.0.9:5 as it has seen zxid 0x9 our last zxid is 0x0 client',
  ],
  ['client-pause medium', notHeard(417_213)],
  ['client-pause medium', 'ZOO_WARN@zookeeper_interest@1570: Exceeded deadline by 31000ms'],
  ['unknown low', notHeard(26_667)],
  ['unknown low', 'Connection dropped: outstanding heartbeat ping not received'],
  ['unknown low', LEADER_TIMEOUT],
  ['address-in-use high', 'Unexpected exception, exiting abnormally\njava.net.BindException: Address already in use'],
  [null, 'Problem starting AdminServer\nCaused by: java.net.BindException: Address already in use'],
  ['too-many-open-files high', 'Error accepting new connection: Too many open files'],
  ['data-dir-permissions high', 'java.io.FileNotFoundException: /data/version-2/log.1 (Permission denied)'],
  [null, 'java.io.FileNotFoundException: /var/log/zookeeper.log (Permission denied)'],
  ['init-limit medium', 'java.lang.InterruptedException: Timeout while waiting for NEWLEADER to be acked by quorum'],
  ['tls-mismatch high', 'javax.net.ssl.SSLException: Unsupported or unrecognized SSL message'],
  [null, 'io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 72756f6b0a'],
  ['tls-certificate high', 'javax.net.ssl.SSLHandshakeException: PKIX path building failed'],
  ['sasl-failure high', 'Client /10.0.0.9:5 failed to SASL authenticate: DIGEST-MD5: digest response format violation'],
  ['client-port-unreachable low', 'Socket error occurred: zk/10.0.0.1:2181: Connection refused'],
  ['digest-mismatch high', 'First digest mismatch on txn: 1,2,3, expected digest is 2,1, actual digest is 4'],
  [null, 'Expiring session 0x1a, timeout of 6000ms exceeded'],
];

test.each(FRAGMENTS)('a fragment without timestamps gives %s: %s', (verdict, text) => {
  expect(listVerdicts(analyse({ name: 'pasted', entries: [[null, text]] }))).toEqual(verdict === null ? [] : [verdict]);
});

describe('silence between servers', () => {
  const follower = server(1, ...elect(1, FOLLOWING), [100, LEADER_TIMEOUT], [100, LOOKING], [100.3, FOLLOWING]);
  const isolated = server(
    3,
    ...elect(1, LEADING),
    [100.5, QUORUM_LOST],
    [100.6, LOOKING],
    [101, WAITING],
    [120, WAITING],
  );

  test('is a partition if both sides notice it together, even with different clocks and time zones', () => {
    const addSync = (log: Log, text: string): Log => ({ ...log, entries: log.entries.toSpliced(4, 0, [1.3, text]) });
    const report = analyse(
      shift(addSync(follower, 'Getting a diff from the leader 0x0'), 8 * 3600 + 1.8),
      server(2, ...elect(1, FOLLOWING), [100, LEADER_TIMEOUT], [100, LOOKING], [100.3, LEADING]),
      addSync(isolated, 'Synchronizing with Learner sid: 1 maxCommittedLog=0x0 peerLastZxid=0x0'),
    );
    expect(report.lanes.map(({ clockOffsetMs }) => clockOffsetMs)).toEqual([-28_801_800, 0, 0]);
    expect(report.incidents).toMatchObject([{ cause: 'network-partition', confidence: 'high', servers: ['zk-3'] }]);
  });

  test('is a likely pause if the leader notices it only later', () => {
    const paused = server(3, ...elect(1, LEADING), [130, QUORUM_LOST], [130, LOOKING], [130.2, FOLLOWING]);
    expect(analyse(follower, paused).incidents).toMatchObject([
      { cause: 'server-pause', confidence: 'medium', servers: ['zk-3'] },
    ]);
  });

  test('is not blamed on a wrong myid with which a server is started after the recovery', () => {
    const paused = server(3, ...elect(1, LEADING), [130, QUORUM_LOST], [130, LOOKING], [130.2, FOLLOWING]);
    const restarted = server(7, [140, START], [141, 'My id 7 not in the peer list']);
    expect(listVerdicts(analyse(follower, paused, restarted))).toEqual(['server-pause medium', 'wrong-myid high']);
  });

  test('is a stopped server if the log of the leader continues with a start', () => {
    expect(listVerdicts(analyse(follower, server(3, ...elect(1, LEADING), ...elect(200, FOLLOWING))))).toEqual([
      'server-stopped medium',
    ]);
  });

  test('has no known cause in the log of one side', () => {
    expect(listVerdicts(analyse(follower))).toEqual(['unknown low']);
  });

  test('is not blamed on an fsync that was too short to cause it', () => {
    const slow = { ...follower, entries: [...follower.entries, [100.4, fsync(1200)] as const] };
    expect(listVerdicts(analyse(slow, isolated))).toEqual(['network-partition high']);
  });
});

test('a server that starts late and finishes the election from queued votes is not given a clock offset', () => {
  const { lanes } = analyse(server(1, ...elect(1, FOLLOWING)), server(2, ...elect(9, FOLLOWING)));
  expect(lanes.map(({ clockOffsetMs }) => clockOffsetMs)).toEqual([0, 0]);
});

test('an election port on a loopback address is named from the binding and the refusal', () => {
  const bound = server(2, [0, START], [0, 'My election bind port: zk-2/127.0.1.1:3888'], [1, LOOKING], [40, WAITING]);
  const { incidents } = analyse(server(1, [0, START], [1, LOOKING], [1, refused(2)], [40, refused(2)]), bound);
  expect(incidents).toMatchObject([{ cause: 'election-port-loopback', confidence: 'high', servers: ['zk-2'] }]);
});

test('a peer that was down and came back later is not said to have a blocked port', () => {
  const peer = server(
    2,
    [0, START],
    [0, 'My election bind port: /10.0.0.2:3888'],
    [1, LOOKING],
    ...elect(900, LEADING),
  );
  const report = analyse(server(1, [400, START], [401, LOOKING], [401, refused(2)], [500, refused(2)]), peer);
  expect(listVerdicts(report)).toEqual(['election-port-unreachable low']);
});

test('a quorum that is lost for minutes after two servers stop is an incident, and a shutdown is not', () => {
  const shutdown = server(
    3,
    ...elect(1, LEADING),
    [100, closed(1)],
    [103, closed(2)],
    [104, QUORUM_LOST],
    [104, LOOKING],
    [105, refused(1)],
  );
  expect(listVerdicts(analyse(shutdown))).toEqual([]);
  const { incidents } = analyse({ ...shutdown, entries: [...shutdown.entries, [200, refused(1)]] });
  expect(incidents).toMatchObject([
    { cause: 'server-stopped', impact: 'quorum-lost', servers: ['server 1', 'server 2'] },
  ]);
});

test('a slow first start, a restart of the leader and one slow fsync give only observations', () => {
  const unresolved = cannotOpen(3, 'UnknownHostException: zk-3');
  const start: Entry[] = [
    [0, START],
    [1, LOOKING],
    [1, unresolved],
    [90, unresolved],
    [95, vote(3)],
    [95.2, FOLLOWING],
  ];
  const restart: Entry[] = [
    [500, closed(3)],
    [500, LEADER_CLOSED],
    [500, LOOKING],
    [500, unresolved],
    [500.3, FOLLOWING],
    [560, vote(3)],
  ];
  const report = analyse(server(1, ...start, ...restart, [2000, fsync(1500)]));
  expect(report.incidents).toEqual([]);
  expect(report.observations.map(({ kind }) => kind)).toEqual(['slow-fsync', 'server-stopped', 'server-unreachable']);
});

test('a client is blamed only if it noticed the silence late, and its own errors are not blamed on a server', () => {
  const expire = (ms: number): Log =>
    client([0, CONNECTED], [50, 'java.io.IOException: No space left on device'], [100, notHeard(ms)], [102, EXPIRED]);
  expect(listVerdicts(analyse(expire(15_000)))).toEqual(['client-pause high']);
  expect(listVerdicts(analyse(expire(4002)))).toEqual(['unknown low']);
});

test("a running client's expiry is blamed on the network if it came on time, and on the server if it came late", () => {
  const app = client([0, CONNECTED], [100, notHeard(4002)], [107, notHeard(6007)], [120, EXPIRED]);
  const expireAt = (seconds: number): Log =>
    server(
      1,
      ...elect(1, LEADING),
      [seconds, 'Expiring session 0x1a, timeout of 6000ms exceeded'],
      [120, 'Invalid session 0x1a for client'],
    );
  expect(listVerdicts(analyse(shift(app, 37), expireAt(102.5)))).toEqual(['network-partition medium']);
  expect(listVerdicts(analyse(shift(app, 37), expireAt(119.9)))).toEqual(['server-pause medium']);
  expect(listVerdicts(analyse(client(...app.entries.map(([, text]): Entry => [null, text]))))).toEqual(['unknown low']);
});

test("the server's expiry is evidence for a client that logs no session ID, unless several sessions fit", () => {
  const app = client(
    [0, 'Zookeeper connection established, state: CONNECTED'],
    [114, 'Connection dropped: socket connection broken'],
    [114.1, 'Session has expired'],
  );
  const analyseWith = (...more: Entry[]): LogReport =>
    analyse(
      app,
      server(
        1,
        ...elect(1, LEADING),
        [107, 'Expiring session 0x1a, timeout of 6000ms exceeded'],
        [114.1, 'Invalid session 0x1a for client'],
        ...more,
      ),
    );
  const citesExpiry = ({ incidents }: LogReport): boolean =>
    incidents.some(({ evidence }) => evidence.some(({ message }) => message.startsWith('Expiring')));
  expect(listVerdicts(analyseWith())).toEqual(['client-pause medium']);
  expect(citesExpiry(analyseWith())).toBe(true);
  expect(analyseWith().observations).toEqual([]);
  expect(citesExpiry(analyseWith([114.2, 'Invalid session 0x1b for client']))).toBe(false);
});

test('logs that end shortly after the loss of the quorum say that they do not show its return', () => {
  const survivor = server(1, ...elect(1, FOLLOWING), [50, closed(3)], [50, LEADER_CLOSED], [55, WAITING]);
  const describeEnd = (...others: Log[]): string | undefined =>
    analyse(survivor, ...others).limitations.find(({ text }) => text.includes('without a leader'))?.text;
  expect(describeEnd(server(3, ...elect(1, LEADING)))).toMatch(/: zk-1\.$/);
  expect(describeEnd(server(2, ...elect(1, FOLLOWING), [50, LOOKING], [56, LEADING]))).toBeUndefined();
});

test('files that had the same name give lanes that are named by myid', () => {
  const names = ['zookeeper.log', 'zookeeper.log (2)', 'zookeeper (1).log'];
  const { lanes } = analyse(...names.map((name, index) => ({ ...server(index + 1, ...elect(1, FOLLOWING)), name })));
  expect(lanes.map(({ name }) => name)).toEqual(['server 1', 'server 2', 'server 3']);
});

test('rotated files with upper-case extensions make one lane, which is named without them', () => {
  const older = { ...server(1, ...elect(1, FOLLOWING)), name: 'ZK.2026-01-01.LOG.GZ' };
  const newer = { name: 'ZK.LOG', entries: [[50, 'Expiring session 0x1a, timeout of 6000ms exceeded']] } as const;
  expect(analyse(older, newer).lanes.map(({ name }) => name)).toEqual(['ZK']);
});

test('rotated files and copies of them make one lane in any order', () => {
  const older = { ...server(1, ...elect(1, FOLLOWING)), name: 'zookeeper.log.2026-01-01.gz' };
  const middle = {
    name: 'zookeeper.log.1',
    entries: [[50, 'Expiring session 0x1a, timeout of 6000ms exceeded']],
  } as const;
  const newer = {
    ...server(1, [100, LEADER_CLOSED], [100, LOOKING], [101, LEADING], [112, fsync(13_000)]),
    name: 'zookeeper.log',
  };
  const logs = [older, middle, newer, { ...newer, name: 'zookeeper.out' }];
  const expected = analyse(...logs);
  expect(expected.lanes).toMatchObject([
    { name: 'server 1', spans: ['looking', 'following', 'looking', 'leading'].map((state) => ({ state })) },
  ]);
  expect(listVerdicts(expected)).toEqual(['slow-fsync high']);
  expect({ ...analyse(...logs.toReversed()), inputs: [] }).toEqual({ ...expected, inputs: [] });
});

test('floods are counted in full, and hide neither a rare cause nor the one long stall', () => {
  const entries: Entry[] = [];
  for (let second = 0; second < 4000; second += 2) {
    entries.push([second, fsync(second === 2000 ? 30_000 : 1001)]);
    for (let repeat = 0; repeat < 15; repeat++)
      entries.push([second, 'Too many connections from /10.0.0.9 - max is 60']);
    if (second === 3000) entries.push([second, 'java.lang.OutOfMemoryError: Java heap space']);
  }
  const report = analyse(server(1, ...entries));
  expect(listVerdicts(report)).toEqual(['max-client-connections high', 'slow-fsync high', 'out-of-memory high']);
  expect(report.incidents[0]?.evidence).toMatchObject([{ count: 30_000 }]);
  expect(report.limitations.map(({ key }) => key)).toEqual(['logAnalysisLimitation.sampled']);
});

test(
  'random sequences of messages give consistent reports that do not depend on the order of the inputs',
  { tags: 'slow' },
  () => {
    const texts = [
      ...FRAGMENTS.map(([, text]) => text),
      ...PHRASES.slice(0, 30),
      START,
      LOOKING,
      FOLLOWING,
      LEADING,
      QUORUM_LOST,
      CONNECTED,
      EXPIRED,
      vote(1),
      closed(2),
    ];
    for (let seed = 1; seed <= 25; seed++) {
      const random = createSeededRandom(seed);
      const logs = [1, 2, 3].map((myid) => {
        let seconds = 0;
        const isTimed = randomIntBelow(random, 4) > 0;
        const draw = (): Entry => [
          isTimed ? (seconds += randomIntBelow(random, 5) ** 4 / 2) : null,
          texts[randomIntBelow(random, texts.length)] ?? '',
        ];
        return server(myid, ...Array.from({ length: 20 }, draw));
      });
      const report = analyse(...logs);
      expect(JSON.parse(JSON.stringify(report)), `seed ${seed}`).toEqual(report);
      expect(analyse(...createShuffledCopy(random, logs)).incidents, `seed ${seed}`).toEqual(report.incidents);
      for (const { evidence, start, end } of report.incidents)
        expect(evidence.length > 0 && (start ?? 0) <= (end ?? 0), `seed ${seed}`).toBe(true);
    }
  },
);

test('the reference lists every cause', () => {
  const page = readFileSync(new URL('../../../../docs/reference/log-analysis.md', import.meta.url), 'utf8');
  expect(CAUSE_IDS.filter((cause) => !page.includes(`| \`${cause}\` |`))).toEqual([]);
});

test('a follower that never comes back is an incident, unless the other servers were stopped too', () => {
  const analyseStop = (...later: Entry[]): string[] =>
    listVerdicts(
      analyse(
        server(1, ...elect(1, FOLLOWING), [20, closed(2)], ...later),
        server(3, ...elect(1, LEADING), [20, closed(2)], ...later),
      ),
    );
  expect(analyseStop()).toEqual(['server-stopped medium']);
  expect(analyseStop([20.1, 'the server process stopped normally'])).toEqual([]);
});

test('a lost leader is no incident if all servers were shut down', () => {
  const lost: Entry = [20, 'stopped leading or following reason="the connection was closed"'];
  const analyseLoss = (...later: Entry[]): string[] =>
    listVerdicts(
      analyse(
        server(1, ...elect(1, FOLLOWING), lost, ...later),
        server(2, ...elect(1, FOLLOWING), lost, ...later),
        server(3, ...elect(1, LEADING), ...later),
      ),
    );
  expect(analyseLoss()).toHaveLength(1);
  expect(analyseLoss([20.1, 'the server process stopped normally'])).toEqual([]);
});
