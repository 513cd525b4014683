/** Tests the capture decoder with generated captures, and with one that tcpdump recorded. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { KeyedError } from '#core/base/keyed-message.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { formatTrafficReport } from '#features/traffic/cli/format-report.ts';
import { TrafficAggregator } from '#features/traffic/core/aggregator.ts';
import { CaptureReader } from '#features/traffic/core/capture/capture-reader.ts';
import { readPath } from '#features/traffic/core/capture/read-path.ts';
import { reportMessages } from '#features/traffic/core/report-messages.ts';
import { readCapture } from '#features/traffic/node/read-capture.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';
import {
  ACK,
  FIN,
  hex,
  RST,
  SYN,
  writeCapture,
  type CaptureFormat,
  type TestSegment,
} from '#test/support/traffic/capture-writer.ts';
import { OPERATION_TOUR } from '#test/support/traffic/operation-tour.ts';
import {
  decodeCapture,
  frame,
  jute,
  reply,
  START_MS,
  stat,
  TestConnection,
} from '#test/support/traffic/test-connection.ts';

const REAL_CAPTURE = join(import.meta.dirname, '../../../vectors/traffic/java-client-3.8.0.pcap');
const SEEDS = Array.from({ length: pickValueForRegularOrSoakRun({ regular: 8, soak: 1_000 }) }, (_, seed) => seed);
const PASSWORD = 'SECRET-password!';
const END_OF_MULTI = jute(-1, true, -1);

const decode = (segments: readonly TestSegment[], format?: CaptureFormat) =>
  decodeCapture(writeCapture(segments, format));
const createPicker = (seed: number) => {
  const random = createSeededRandom(seed);
  return (bound: number): number => randomIntBelow(random, bound);
};
type Picker = ReturnType<typeof createPicker>;

function addReads(connection: TestConnection, count: number, path = '/app/config', firstXid = 100): TestConnection {
  for (let xid = firstXid; xid < firstXid + count; xid++)
    connection.exchange(frame(xid, 4, path, false), reply(xid, 0, 'SECRET', stat(7)));
  return connection;
}
const READ = '4 /app/config = 0 7';
const handshake = (connection: TestConnection): TestConnection =>
  connection.open().exchange(frame(0, 0, 0, 30_000, 0, 0, PASSWORD, false), frame(0, 30_000, 1, 0xab, PASSWORD, false));

/** Returns a request, its reply and the line that is expected for them. Some values contain well-formed requests. */
function createExchange(pick: Picker, xid: number, hasDecoys: boolean): [Buffer, Buffer, string] {
  const path = `/app/${'é'.repeat(pick(3) * 20)}${xid}`;
  const decoys = (hasDecoys ? [1, 2, 3] : []).map((step) => frame(xid + 5000 + step, 4, '/SECRET', false));
  const content = [jute('SECRET'), Buffer.alloc(pick(3000)), jute(...decoys, 'SECRET'), stat(30)][pick(4)] as Buffer;
  const value = jute(content.length, content);
  const acl = jute(2, 31, 'digest', PASSWORD, 1, 'world', 'anyone');
  const multi = jute(13, false, -1, path, 1, 5, false, -1, '/b', value, -1, END_OF_MULTI);
  const failure = jute(-1, false, 0, 0, -1, false, -103, -103, END_OF_MULTI);
  const exchanges: [Buffer, Buffer, string][] = [
    [frame(xid, 4, path, true), reply(xid, 0, value, stat(xid)), `4 ${path} watch = 0 ${xid}`],
    [frame(xid, 3, path, false), reply(xid, -101), `3 ${path} = -101 -1`],
    [frame(xid, 12, path, false), reply(xid, 0, 2, 'a', 'b', stat(1)), `12 ${path} = 0 2`],
    [frame(xid, 5, path, value, -1), reply(xid, 0, stat(1)), `5 ${path} = 0 -1`],
    [frame(xid, 1, path, value, acl, 3), reply(xid, 0, path), `1 ${path}0000000000 = 0 -1`],
    [frame(xid, 14, multi), reply(xid, 0, failure), `14 [13 ${path}] [5 /b] = -103 -1`],
    [frame(xid, 102, '/SECRET-token'), reply(xid, 0, '/SECRET-token'), '102 = 0 -1'],
    [frame(xid, 100, 0, 'digest', `/${PASSWORD}`), reply(xid, 0), '100 = 0 -1'],
    [frame(xid, 101, 0, 9, 2, '/a', '/b', 0, -1), reply(xid, 0), '101 = 0 -1'],
    [frame(xid, 500, path, true, false), reply(xid, 0, 1, 'a', stat(1)), `500 ${path} watch = 0 1`],
  ];
  return exchanges[pick(exchanges.length)] as [Buffer, Buffer, string];
}

/** Generates pipelined requests in random segments. The capture begins at a random byte of the first request. */
function createRandomTraffic(pick: Picker, hasDecoys = true): { segments: TestSegment[]; expected: string[] } {
  const connection = new TestConnection(2 ** (31 + pick(2)) - pick(2000));
  const expected: string[] = [];
  const maxSegment = [40, 300, 1460, 65_000][pick(4)] as number;
  const sendInPieces = (side: 0 | 1, bytes: Buffer): void => {
    for (let at = 0; at < bytes.length;) connection.send(side, bytes.subarray(at, (at += 1 + pick(maxSegment))));
  };
  let xid = 1 + pick(1_000_000);
  const [firstRequest, firstReply] = createExchange(pick, xid++, hasDecoys);
  let requests = [firstRequest.subarray(1 + pick(firstRequest.length))];
  let replies = [firstReply.subarray(pick(firstReply.length))];
  for (let left = 1 + pick(25); left > 0; left--) {
    const [request, response, line] = createExchange(pick, xid++, hasDecoys);
    requests.push(request);
    replies.push(response);
    expected.push(line);
    if (left > 1 && pick(3) === 0) continue;
    sendInPieces(0, Buffer.concat(requests));
    sendInPieces(1, Buffer.concat(replies));
    [requests, replies] = [[], []];
  }
  return { segments: connection.segments, expected };
}

/** Repeats, overlaps and swaps segments, but keeps the first of each direction, which defines where the stream starts. */
function disturb(pick: Picker, segments: readonly TestSegment[]): TestSegment[] {
  const firsts = [segments[0], segments.find(({ from }) => from !== segments[0]?.from)] as TestSegment[];
  const result = segments.flatMap((segment) => {
    const cut = pick(segment.payload.length);
    const tail = { ...segment, sequence: segment.sequence + cut, payload: segment.payload.subarray(cut) };
    return [[segment], [segment, segment], [tail, segment], [segment]][pick(4)] as TestSegment[];
  });
  const shuffled = result.map((segment, index) => ({ segment, rank: index + pick(8) })).sort((a, b) => a.rank - b.rank);
  return [...firsts, ...shuffled.map(({ segment }) => segment)];
}

describe('capture formats', () => {
  const ipv6 = (last: number): number[] => [...hex('20010db8 00000000 00010000 000000'), last];

  test.each<CaptureFormat>([
    {},
    { bigEndian: true, nanoseconds: true, vlanTags: 2 },
    { nanoseconds: true, linkType: 113, offload: true },
    { container: 'pcapng', linkType: 276 },
    { container: 'pcapng', bigEndian: true, nanoseconds: true, linkType: 0 },
    { bigEndian: true, linkType: 101 },
  ])('%o gives the requests, their times and the roles over IPv4 and IPv6', (format) => {
    const first = addReads(new TestConnection().send(0, hex('00')), 2).segments;
    const second = addReads(new TestConnection(5, [ipv6(1), 2181], [ipv6(2), 9]), 1).segments;
    const { lines, events, notes, requests } = decode([...first, ...second], format);
    expect([lines, notes]).toEqual([[READ, READ, READ], []]);
    expect(events).toEqual(['open 10.0.0.1 1234 10.0.0.2:45000', 'open 2001:db8::1:0:0:1 2181 [2001:db8::1:0:0:2]:9']);
    expect([Math.round(requests[0]?.timeMs ?? 0), requests[0]?.reply?.latencyMs]).toEqual([START_MS + 1, 1]);
  });

  test('joined captures and sections with other byte orders continue a connection, also under mapped addresses', () => {
    const map = ([address, port]: TestSegment['from']) =>
      [[...hex('00000000 00000000 0000ffff'), ...address], port] as const;
    const segments = addReads(new TestConnection(), 4).segments;
    const formats: CaptureFormat[] = [{ container: 'pcapng' }, { container: 'simpleBlocks', bigEndian: true }, {}];
    const parts = formats.map((format, index) => writeCapture(segments.slice(2 * index, 2 * index + 2), format));
    const mapped = segments.slice(6).map((segment) => ({ ...segment, from: map(segment.from), to: map(segment.to) }));
    const { lines, events, notes } = decodeCapture(Buffer.concat([...parts, writeCapture(mapped)]));
    expect([lines.length, events.length, notes]).toEqual([4, 1, ['noTimestamps']]);
  });

  test('a capture that is cut off or damaged gives the earlier requests and a note', () => {
    const capture = writeCapture(addReads(new TestConnection(), 2).segments);
    const cut = decodeCapture(capture.subarray(0, -5));
    expect([cut.lines, cut.notes]).toEqual([
      [READ, '4 /app/config = none'],
      ['cutOff', 'unanswered'],
    ]);
    const damaged = decodeCapture(Buffer.concat([capture, Buffer.from('17 packets captured\n')]));
    expect([damaged.lines, damaged.notes]).toEqual([[READ, READ], ['damaged']]);
  });

  test('a timestamp whose microseconds exceed a second is not damage', () => {
    const { segments } = addReads(new TestConnection(), 1);
    const capture = writeCapture(segments);
    capture.writeUInt32LE(2_500_000, writeCapture(segments.slice(0, 1)).length + 4);
    const { requests, notes } = decodeCapture(capture);
    expect([requests[0]?.reply?.latencyMs, notes]).toEqual([2_500, []]);
  });

  test('input that is not a capture gets an error that names the cause', () => {
    const capture = writeCapture(addReads(new TestConnection(), 1).segments);
    const text = '12:00:00.000001 IP 10.0.0.1.1234 > 10.0.0.2.2181: Flags [P.]\n';
    const cases: [Buffer, string][] = [
      [hex(''), 'is empty'],
      [Buffer.from(text), 'contains text'],
      [Buffer.from(`\ufeff${text}`, 'utf16le'), 'contains text'],
      [Buffer.from(`\ufeff${capture.toString('latin1')}`, 'utf16le'), 'PowerShell'],
      [Buffer.from(capture.toString('utf8')), 'PowerShell'],
      [Buffer.concat([Buffer.from('tcpdump: listening on lo\n'), capture]), 'standard error'],
      [hex('28b52ffd 00'), 'zstd'],
      [capture.subarray(0, 20), 'inside its file header'],
      [Buffer.alloc(100), 'not a pcap'],
      [Buffer.concat([capture.subarray(0, 24), Buffer.alloc(40, 0xff)]), 'damaged at byte 24'],
      [writeCapture(addReads(new TestConnection(), 1).segments, { linkType: 127 }), 'link type 127'],
    ];
    for (const [input, message] of cases) expect(() => decodeCapture(input)).toThrow(message);
  });
});

describe('connections', () => {
  test('a real capture of the Java client gives every operation, and no value or password', () => {
    const capture = readFileSync(REAL_CAPTURE);
    const { lines, events, notes } = decodeCapture(capture);
    expect([lines, notes]).toEqual([OPERATION_TOUR, []]);
    expect(events.join()).toMatch(/^open 127.0.0.1 .*,new session,session \w+,event 3 \/tour,event 4 \/tour,close$/);
    expect([capture.includes('SECRET'), JSON.stringify([lines, events]).includes('SECRET')]).toEqual([true, false]);
  });

  test('a port that is used again starts a new connection, with or without a captured SYN', () => {
    const first = addReads(handshake(new TestConnection()), 1).close().segments;
    const third = addReads(new TestConnection(900_000), 1).send(1, jute(), RST).segments;
    const { lines, events } = decode([...first, first[4] as TestSegment, ...first, ...third]);
    const session = ['open', 'new session', 'session 1000000ab', 'close'];
    expect(lines).toEqual([READ, READ, READ]);
    expect(events.map((event) => event.replace(/^open .*/, 'open'))).toEqual([...session, ...session, 'open', 'close']);
  });

  test('a segment that is recorded before and after address translation counts once', () => {
    const translate = (end: TestSegment['from']) => (end[1] === 45_000 ? ([[172, 17, 0, 2], 2181] as const) : end);
    const segments = addReads(new TestConnection(), 3).segments.flatMap((segment) => [
      { ...segment, tcpTimestamp: 55 },
      { ...segment, tcpTimestamp: 55, from: translate(segment.from), to: translate(segment.to) },
    ]);
    expect(decode(segments, { linkType: 276 }).lines).toEqual([READ, READ, READ]);
  });

  test('a lost segment costs only its own request, and is reported', () => {
    const { lines, notes, reader } = decode(
      addReads(new TestConnection(), 6).segments.filter((_, index) => index !== 4),
    );
    expect([lines, notes]).toEqual([Array(5).fill(READ), ['lost', 'missedRequests', 'unmatched']]);
    expect(reader.statistics).toMatchObject({ gaps: 1, lostBytes: 28, missedRequests: 1 });
  });

  test('a short snapshot length keeps the counts and errors, and drops only the paths that were cut', () => {
    const connection = addReads(addReads(new TestConnection(), 2, `/${'long'.repeat(20)}`), 1, '/a', 102);
    const { lines, notes } = decode(connection.segments, { snapshotLength: 84 });
    expect([lines, notes]).toEqual([['4 = 0 -1', '4 = 0 -1', '4 /a = 0 -1'], ['truncated']]);
  });

  test('a capture of one direction still counts the requests', () => {
    const { segments } = addReads(new TestConnection(), 3);
    const [requests, replies] = [0, 1].map((side) => decode(segments.filter((_, index) => index % 2 === side)));
    expect([requests?.lines, requests?.notes]).toEqual([Array(3).fill('4 /app/config = none'), ['noReplies']]);
    expect([replies?.lines, replies?.notes]).toEqual([Array(3).fill('0 = none'), ['onlyReplies']]);
  });

  test('requests that all have the same xid are counted without their replies', () => {
    const connection = new TestConnection();
    for (let count = 0; count < 40; count++) connection.send(0, frame(1, 4, '/a', false));
    expect(decode(connection.segments).lines).toEqual(Array(40).fill('4 /a = none'));
  });

  test.each([0, 1])('different segments are counted if the sequence number grows by only %i', (step) => {
    const { segments } = addReads(new TestConnection(), 20);
    const { lines, notes } = decode(segments.map((each, index) => ({ ...each, sequence: (index >> 1) * step })));
    expect([lines, notes]).toEqual([Array(20).fill(READ), []]);
  });

  test('identical segments count once, and a note says so', () => {
    const { segments } = addReads(new TestConnection(), 1);
    const { lines, notes } = decode(Array.from({ length: 20 }, () => segments).flat());
    expect([lines, notes]).toEqual([[READ], ['repeats']]);
  });

  test('an idle client, a single request and a first xid of 0 are recognised', () => {
    expect(decode(new TestConnection().exchange(frame(-2, 11), reply(-2, 0)).segments).events.slice(1)).toEqual([
      'ping',
    ]);
    expect(decode(addReads(new TestConnection(), 1).segments.slice(0, 1)).lines).toEqual(['4 /app/config = none']);
    // This request has the length of a handshake.
    const path = '/'.padEnd(32, 'a');
    expect(decode(addReads(new TestConnection(), 1, path, 0).segments).lines).toEqual([`4 ${path} = 0 7`]);
  });

  test('a malformed or unknown request counts without a path, and the stream recovers from an invalid frame', () => {
    const connection = addReads(new TestConnection(), 1).exchange(frame(1, 4, 'SECRET', false), reply(1, -8));
    connection.exchange(frame(2, 600, '/SECRET'), reply(2, -6)).send(0, Buffer.alloc(30, 0xff));
    const { lines, notes } = decode(addReads(connection, 1).segments);
    expect([lines, notes]).toEqual([[READ, '4 = -8 -1', '600 = -6 -1', READ], ['invalidFrames']]);
  });

  test('other protocols are ignored, unreadable connections are counted, and a port list restricts the servers', () => {
    const open = (port: number): TestConnection => new TestConnection(port, [[10, 0, 0, 1], port]).open();
    const forwarded = jute(1, 0, 0, 36, 1, 5, 9, 5, '/app', 'value', -1, -1);
    const segments = [
      open(1).exchange(Buffer.from('mntr'), Buffer.from('zk_version\t3.8.0\n')).close(),
      open(2)
        .exchange(forwarded, jute(4, 1, 5, -1, -1))
        .exchange(jute(5, 1, 5, 0, -1), jute(5, 1, 5, -1, -1)),
      open(3).exchange(hex('160301 0002 0100'), hex('160303 0002 0200')),
      open(4).send(0, frame(10, 0, 0, 30_000, 0, 0, PASSWORD, true)),
    ].flatMap((connection) => connection.segments);
    expect(decode(segments)).toMatchObject({
      events: [],
      attempts: ['10.0.0.1 fourLetterCommands'],
      notes: ['tls', 'undecoded'],
    });
    const capture = writeCapture(addReads(new TestConnection(), 1).segments);
    const results = [45_000, 1234, 2181].map((port) => decodeCapture(capture, { ports: [port] }).lines);
    expect(results).toEqual([[READ], [], []]);
  });

  test('an HTTP probe of a server is not attributed to ClickHouse', () => {
    const probe = new TestConnection(7).open().send(0, Buffer.from('GET / HTTP/1.1\r\n\r\n')).close();
    expect(decode([...addReads(new TestConnection(), 1).segments, ...probe.segments]).notes).toEqual(['unrecognized']);
  });

  test('pipelined requests are matched when their replies are out of order or missing', () => {
    const connection = addReads(new TestConnection(), 1)
      .send(0, jute(...[1, 2, 3, 4, 5].map((step) => frame(100 + step, 3, `/node${step}`, false))))
      .send(1, jute(...[1, 4, 2, 5].map((step) => reply(100 + step, 0, stat(step)))));
    const { lines, reader } = decode(connection.segments);
    const expected = [1, 2, 3, 4, 5].map((step) => `3 /node${step} = ${step === 3 ? 'none' : `0 ${step}`}`);
    expect([lines, reader.statistics.unansweredRequests]).toEqual([[READ, ...expected], 1]);
  });

  test('more paths than the cache holds are each reported as they were sent', () => {
    const paths = Array.from({ length: 20_000 }, (_, index) => `/${(index % 17_000).toString(36)}/node`);
    const decoded = paths.map((path) => readPath(Buffer.from(path), 0, path.length));
    expect(decoded.join()).toBe(paths.join());
  });

  test(
    'when more clients take turns than the table holds, many stay and every request is matched',
    { tags: 'slow' },
    () => {
      const connections = Array.from({ length: 20_000 }, (_, index) => {
        const connection = new TestConnection(1, [[10, 1, index >> 8, index & 255], 5]);
        for (let turn = 0; turn < 4; turn++) {
          connection.timeMs = START_MS + turn * 20_000 + index;
          addReads(connection, 1, '/app/config', 100 + turn);
        }
        return connection.segments;
      });
      const turns = [0, 2, 4, 6].flatMap((at) => connections.flatMap((segments) => segments.slice(at, at + 2)));
      const { lines, reader } = decode(turns);
      expect([lines.length, new Set(lines)]).toEqual([80_000, new Set([READ])]);
      expect(reader.statistics.connections).toBeLessThan(65_000);
    },
  );

  test('a flood of connections and of segments after gaps stays within the memory limit', { tags: 'slow' }, () => {
    const flood = Array.from({ length: 20_000 }, (_, index) => {
      const connection = addReads(new TestConnection(1, [[10, 1, index >> 8, index & 255], 5]), 3);
      return connection.segments.filter((__, position) => position !== 2);
    });
    const { lines, notes } = decode(flood.flat());
    expect([lines.length, notes.includes('forgotten')]).toEqual([40_000, true]);
  });
});

describe('properties', () => {
  test('any start, segmentation, reordering and chunking gives exactly the requests that were sent', () => {
    for (const seed of SEEDS) {
      const pick = createPicker(seed);
      const { segments, expected } = createRandomTraffic(pick);
      for (const variant of [segments, disturb(pick, segments)]) {
        const capture = writeCapture(variant, { container: seed % 2 === 0 ? 'pcap' : 'pcapng' });
        const { lines, reader } = decodeCapture(capture, { nextChunkSize: () => 1 + pick(pick(2) === 0 ? 20 : 2000) });
        expect([lines, reader.statistics.gaps], `seed ${seed}`).toEqual([expected, 0]);
      }
    }
  });

  test('lost segments never add a request or reveal a value', () => {
    for (const seed of SEEDS) {
      const pick = createPicker(seed);
      // Between two gaps, requests inside a value cannot always be distinguished from real ones.
      const { segments, expected } = createRandomTraffic(pick, false);
      const { lines, events } = decode(segments.filter(() => pick(12) > 0));
      expect(lines.length, `seed ${seed}`).toBeLessThanOrEqual(expected.length);
      expect([...lines, ...events].join(), `seed ${seed}`).not.toContain('SECRET');
    }
  });

  test('corrupt bytes anywhere in a capture give a result or a keyed error', () => {
    for (const seed of SEEDS) {
      const pick = createPicker(seed);
      const capture = writeCapture(createRandomTraffic(pick).segments, {
        container: seed % 2 === 0 ? 'pcap' : 'pcapng',
      });
      for (let count = 1 + pick(30); count > 0; count--) capture[pick(capture.length)] = pick(256);
      try {
        decodeCapture(capture);
      } catch (error) {
        expect(error, `seed ${seed}`).toBeInstanceOf(KeyedError);
      }
    }
  });
});

describe('readCapture', () => {
  const createReader = (): CaptureReader => new CaptureReader(new TrafficAggregator(), { name: 'input' });
  const capture = writeCapture(addReads(new TestConnection(), 50).segments);

  test('a file reports its progress, and a missing file or a folder is named', async () => {
    const reader = createReader();
    const progress: (number | null)[] = [];
    await readCapture(REAL_CAPTURE, reader, { onProgress: (...sizes) => progress.push(...sizes) });
    const { length } = readFileSync(REAL_CAPTURE);
    expect([reader.statistics.requests, progress]).toEqual([OPERATION_TOUR.length, [length, length]]);
    await expect(readCapture(`${REAL_CAPTURE}.missing`, createReader())).rejects.toThrow('input does not exist');
    await expect(readCapture(import.meta.dirname, createReader())).rejects.toThrow('input is a folder');
  });

  test('gzip is detected, and a stream that lacks its end gives a note', async () => {
    const compressed = gzipSync(capture);
    const whole = createReader();
    const cut = createReader();
    await readCapture(Readable.from([compressed.subarray(0, 1), compressed.subarray(1)]), whole);
    await readCapture(Readable.from([compressed.subarray(0, -100)]), cut);
    expect([whole.statistics.requests, whole.notVisible()]).toEqual([50, []]);
    expect([cut.statistics.requests > 25, cut.notVisible()[0]?.key]).toEqual([true, 'trafficCapture.cutOff']);
  });

  test('cancelling a silent pipe returns what was read', async () => {
    const reader = createReader();
    const pipe = new PassThrough();
    const controller = new AbortController();
    pipe.write(capture);
    await readCapture(pipe, reader, {
      signal: controller.signal,
      onProgress: () => setImmediate(() => controller.abort()),
    });
    expect([reader.statistics.requests, pipe.destroyed]).toEqual([50, true]);
  });
});

describe('connection attempts', () => {
  const CONNECT = frame(0, 0, 0, 30_000, 0, 0, PASSWORD, false);
  const create = (port = 2181): TestConnection =>
    new TestConnection(1000, [[10, 0, 0, 1], 1234], [[10, 0, 0, 2], port]);
  const closeAsServer = (connection: TestConnection): TestConnection =>
    connection.send(1, jute(), FIN | ACK).send(0, jute(), FIN | ACK);
  const reset = (connection: TestConnection): TestConnection =>
    connection.send(0, jute(), SYN).send(1, jute(), RST | ACK);

  test.each<[string, TestConnection, string[]]>([
    ['a session', handshake(create(9)).close(), ['connects']],
    ['a closed port', reset(create()), ['connects', 'refused']],
    ["another service's closed port", reset(create(443)), []],
    ['a connection that the server closes immediately', closeAsServer(create().open()), ['connects', 'refused']],
    ['a handshake without a reply', closeAsServer(create(9).open().send(0, CONNECT)), ['connects', 'refused']],
    [
      'an expired session',
      create(9)
        .open()
        .exchange(CONNECT, frame(0, 0, 0, 0, PASSWORD, false)),
      ['connects', 'refused'],
    ],
    ['a TCP probe', create().open().close(), ['connects']],
    [
      'ruok',
      closeAsServer(create(9).open().exchange(Buffer.from('ruok\n'), Buffer.from('imok'))),
      ['fourLetterCommands'],
    ],
    ["memcached's stats", create(11_211).open().send(0, Buffer.from('stats\r\n')).close(), []],
    ['stats on the client port', create().open().send(0, Buffer.from('stats\n')).close(), ['fourLetterCommands']],
    ['a connection that was already open', closeAsServer(addReads(create(), 3)), []],
  ])('counts %s', (_, { segments }, kinds) => {
    expect(decode(segments).attempts).toEqual(kinds.map((kind) => `10.0.0.1 ${kind}`));
  });

  test('reports a storm of refused connections for its host', () => {
    const aggregator = new TrafficAggregator();
    const reader = new CaptureReader(aggregator, { name: 'storm.pcap' });
    reader.push(writeCapture(Array.from({ length: 200 }, () => reset(create()).segments).flat()));
    reader.end();
    const report = aggregator.report({
      kind: 'capture',
      description: reportMessages.captureScope(),
      notVisible: reader.notVisible(),
    });
    expect(report.connectionAttempts).toEqual([
      { host: '10.0.0.1', connects: 200, refused: 200, fourLetterCommands: 0 },
    ]);
    expect(formatTrafficReport(report, 10, [])).toMatch(/CONNECTS +REFUSED .*\n *200 +200 +0 +10\.0\.0\.1\n/);
  });
});
