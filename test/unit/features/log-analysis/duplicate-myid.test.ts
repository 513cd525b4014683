/** Which of two servers with the same myid `zooscope diagnose` blames. */

import { expect, test } from 'vitest';
import { toEnglish } from '#core/base/keyed-message.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import { toPlainSources } from '#test/support/failures/log-forms.ts';
import { readRecording } from '#test/support/failures/recordings.ts';

const formatLine = (second: number, myid: number | '', message: string): string =>
  `2026-01-01 10:0${Math.floor(second / 60)}:${String(second % 60).padStart(2, '0')},000 [myid:${myid}] - INFO  [main:QuorumPeer@1] - ${message}\n`;
const start = (second: number): string => formatLine(second, '', 'Reading configuration from: /conf/zoo.cfg');
const join = (second: number, myid: number): string =>
  start(second) +
  formatLine(second + 1, myid, `New election. My id = ${myid}, proposed zxid=0x0`) +
  formatLine(second + 2, myid, `${myid === 1 ? 'LEADING' : 'FOLLOWING'} - LEADER ELECTION TOOK - 210`);
const failToListen = (second: number, myid: number, reason: string): string =>
  start(second) +
  formatLine(
    second + 1,
    myid,
    `Exception while listening to address zk2/10.0.0.2:3888\njava.net.BindException: ${reason}`,
  ) +
  '\tat org.apache.zookeeper.server.quorum.QuorumCnxManager$Listener.run(QuorumCnxManager.java:1)\n';

const NOT_LOCAL = 'Cannot assign requested address';
const IN_USE = 'Address already in use';

async function diagnose(logs: Iterable<[string, string]>) {
  const { incidents, lanes } = await analyseLogs(toPlainSources(new Map(logs)));
  const incident = incidents.find(({ cause }) => cause === 'wrong-myid');
  return {
    lanes: lanes.map(({ name }) => name).sort(),
    blamed: incident?.servers,
    explanation: toEnglish(incident?.explanation ?? ''),
  };
}

test.each([NOT_LOCAL, IN_USE])(
  'a host that restarts with another myid keeps its lane and is blamed: %s',
  async (reason) => {
    const logs = { 'a.log': join(0, 1), 'b.log': join(0, 2), 'c.log': join(0, 3) + failToListen(120, 2, reason) };
    expect(await diagnose(Object.entries(logs))).toEqual({
      lanes: ['a', 'b', 'c'],
      blamed: ['c'],
      explanation: expect.stringContaining('c ran with myid 2, which belongs to b.'),
    });
  },
);

test('a host whose myid is corrected later keeps its lane', async () => {
  const third = join(0, 3) + failToListen(120, 2, NOT_LOCAL) + join(200, 3);
  const logs = { 'a.log': join(0, 1), 'b.log': join(0, 2), 'c.log': third };
  expect(await diagnose(Object.entries(logs))).toMatchObject({ lanes: ['a', 'b', 'c'], blamed: ['c'] });
});

test.each([
  ['an election address that is not local', ['a', 'b', 'c'], NOT_LOCAL, ['c']],
  ['the names of the files', ['zk1', 'zk2', 'zk3'], IN_USE, ['zk3']],
  ['the names of pods, which count from 0', ['zk-0', 'zk-1', 'zk-2'], IN_USE, ['zk-2']],
  ['the names, if the wrong server took the port first', ['zk1', 'zk3', 'zk2'], IN_USE, ['zk3']],
  ['nothing, so both are named', ['a', 'b', 'c'], IN_USE, ['b', 'c']],
])('after a first start with the wrong myid, the host is identified by %s', async (_, names, reason, blamed) => {
  const texts = [join(0, 1), join(0, 2), failToListen(120, 2, reason)];
  const result = await diagnose(names.map((name, index) => [`${name}.log`, texts[index]!]));
  expect(result).toMatchObject({ lanes: names.toSorted(), blamed });
});

test('two servers in one file keep their lanes if one of them has a twin', async () => {
  const both = join(0, 1) + failToListen(120, 2, NOT_LOCAL) + formatLine(122, 1, 'Notification time out: 400 ms');
  const logs = { 'both.log': both + formatLine(125, 2, 'Notification time out: 400 ms'), 'b.log': join(0, 2) };
  expect((await diagnose(Object.entries(logs))).lanes).toHaveLength(3);
});

test('a server that only reports the conflict is not blamed', async () => {
  const conflict = formatLine(120, 2, 'We got a connection request from a server with our own ID.');
  expect(await diagnose([['zk2.log', join(0, 2) + conflict]])).toMatchObject({ blamed: [] });
});

test.each(['3.4.14', '3.9.7'])('the recording of Apache %s blames only server 3', async (version) => {
  expect(await diagnose(await readRecording(`duplicate-myid_${version}`))).toMatchObject({ blamed: ['server-3'] });
});
