/** Captures the scenarios that need dedicated servers: reconfig, read-only mode, SASL and forbidden requests. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sendFourLetterCommand, findFreePort, LOOPBACK_HOST, startApacheServer, tempWorkDirectory } from './launch.mjs';
import { runJavaClientScenario } from './genuine.mjs';
import { runForbiddenRequestScenario } from './handmade.mjs';
import {
  RawProtocolClient,
  encodeCreateRequest,
  OpCode,
  encodePathAndWatchFlag,
  encodeReconfigRequest,
  encodeSetDataRequest,
  encodeString,
} from './raw.mjs';
import { startRecordingProxy } from './recorder.mjs';

/** Records requests that a client must never send, on a server that is discarded afterwards. */
export async function captureForbiddenRequests() {
  const server = await startApacheServer({ name: 'forbidden' });
  const recorder = await startRecordingProxy(server.port);
  await runForbiddenRequestScenario(recorder);
  await recorder.close();
  await server.kill();
  return recorder.entries;
}

/** Records a DIGEST-MD5 login by Apache's Java client, and a client that skips the required authentication. */
export async function captureSaslTraffic() {
  const jaas = join(tempWorkDirectory, 'jaas.conf');
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  writeFileSync(
    jaas,
    `Server { ${module} user_bob="bobsecret"; };\nClient { ${module} username="bob" password="bobsecret"; };\n`,
  );
  const login = `-Djava.security.auth.login.config=${jaas}`;
  const provider = '-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
  const enforce = ['-Dzookeeper.enforce.auth.enabled=true', '-Dzookeeper.enforce.auth.schemes=sasl'];
  const server = await startApacheServer({ name: 'sasl', options: [login, provider, ...enforce] });
  const recorder = await startRecordingProxy(server.port);
  await runJavaClientScenario(recorder, [login], ['sasl']);
  const raw = new RawProtocolClient(recorder);
  await raw.connect('session without SASL');
  await raw.request('SessionClosedRequireSaslAuth', OpCode.getData, encodePathAndWatchFlag('/'), {
    note: 'the server then closes',
  });
  await raw.waitForClose();
  await recorder.close();
  await server.kill();
  return recorder.entries;
}

/**
 * Starts only one server of a two-server ensemble, so that it has no quorum.
 * @param {string} name
 * @param {'true' | 'false'} localSessions
 */
async function startReadOnlyServer(name, localSessions) {
  const lines = [];
  for (const id of [1, 2]) lines.push(`server.${id}=${LOOPBACK_HOST}:${await findFreePort()}:${await findFreePort()}`);
  return startApacheServer({
    name,
    id: 1,
    serverLines: lines,
    options: ['-Dreadonlymode.enabled=true'],
    config: { tickTime: '500', localSessionsEnabled: localSessions },
  });
}

/**
 * Records the traffic of a server in read-only mode, with and without local sessions. If local sessions are disabled,
 * Apache's read-only server rejects every session.
 */
export async function captureReadOnlyTraffic() {
  const strict = await startReadOnlyServer('read-only-strict', 'false');
  const strictRecorder = await startRecordingProxy(strict.port);
  const rejected = new RawProtocolClient(strictRecorder);
  const note =
    'without localSessionsEnabled the answer is a bare reply header with NotReadOnly, then the server closes';
  await rejected.connect('connect to a read-only server without local sessions', { readOnly: true }, note);
  await rejected.disconnect();
  await strictRecorder.close();
  await strict.kill();

  const server = await startReadOnlyServer('read-only', 'true');
  const recorder = await startRecordingProxy(server.port);
  const refused = new RawProtocolClient(recorder);
  const response = await refused.connect('connect to a read-only server without readOnly');
  if (response === null) recorder.annotateLastEntry('the server closed the connection without an answer');
  else await refused.disconnect();
  const a = new RawProtocolClient(recorder);
  await a.connect('connect to a read-only server', { readOnly: true }, 'the answer says readOnly true');
  await a.request('read-only: getData', OpCode.getData, encodePathAndWatchFlag('/'));
  await a.request('read-only: create NotReadOnly', OpCode.create, encodeCreateRequest('/x'));
  await a.request('read-only: setData NotReadOnly', OpCode.setData, encodeSetDataRequest('/', ''));
  await a.request('read-only: sync NotReadOnly', OpCode.sync, encodeString('/'));
  await a.disconnect();
  await recorder.close();
  await server.kill();
  const renumbered = recorder.entries.map((entry) => ({ ...entry, connection: entry.connection + 1 }));
  return [...strictRecorder.entries, ...renumbered];
}

/** Records a three-server ensemble with local sessions, in which one server is removed and then added again. */
export async function captureReconfigTraffic() {
  const ids = [1, 2, 3];
  /** @type {string[]} */
  const lines = [];
  /** @type {number[]} */
  const ports = [];
  for (const id of ids) {
    const port = await findFreePort();
    ports.push(port);
    lines.push(
      `server.${id}=${LOOPBACK_HOST}:${await findFreePort()}:${await findFreePort()}:participant;${LOOPBACK_HOST}:${port}`,
    );
  }
  const options = ['-Dzookeeper.skipACL=yes', '-Dzookeeper.extendedTypesEnabled=true'];
  const servers = await Promise.all(
    ids.map((id, index) =>
      startApacheServer({
        name: `ensemble-${id}`,
        id,
        port: ports[index] ?? 0,
        serverLines: lines,
        options,
        config: {
          tickTime: '500',
          reconfigEnabled: 'true',
          localSessionsEnabled: 'true',
          clientPort: '',
          clientPortAddress: '',
        },
      }),
    ),
  );
  const modes = await Promise.all(servers.map((server) => sendFourLetterCommand(server.port, 'srvr')));
  const leader = modes.findIndex((text) => text.includes('Mode: leader'));
  const follower = servers.findIndex((_, index) => index !== leader);
  const leaving = ids.find((_, index) => index !== leader && index !== follower) ?? 3;
  const recorder = await startRecordingProxy(servers[follower]?.port ?? 0);
  await runReconfigScenario(recorder, String(leaving), lines[leaving - 1] ?? '', [20_001, 20_011]);
  await recorder.close();
  await Promise.all(servers.map((server) => server.kill()));
  return recorder.entries;
}

/**
 * @param {import('./recorder.mjs').RecordingProxy} recorder
 * @param {string} leaving
 * @param {string} line The configuration line of the leaving server.
 * @param {readonly number[]} unusedPorts Ports on which nothing listens.
 */
async function runReconfigScenario(recorder, leaving, line, unusedPorts) {
  const a = new RawProtocolClient(recorder);
  await a.connect('ensemble: connect', undefined, 'a local session');
  await a.request('ensemble: create EphemeralOnLocalSession', OpCode.create, encodeCreateRequest('/e', '', 1));
  await a.request('ensemble: sync', OpCode.sync, encodeString('/'));
  await a.request('ensemble: getConfig with watch', OpCode.getData, encodePathAndWatchFlag('/zookeeper/config', true));
  await a.request(
    'reconfig: BadArguments',
    OpCode.reconfig,
    encodeReconfigRequest('server.9=nonsense', null, null, -1n),
  );
  await a.request('reconfig: BadVersion', OpCode.reconfig, encodeReconfigRequest(null, leaving, null, 77n));
  const newMembers = unusedPorts.map(
    (port, index) =>
      `server.${index + 8}=${LOOPBACK_HOST}:${port}:${port + 1}:participant;${LOOPBACK_HOST}:${port + 2}`,
  );
  await a.request(
    'reconfig: NewConfigNoQuorum',
    OpCode.reconfig,
    encodeReconfigRequest(null, null, newMembers.join(','), -1n),
  );
  await a.request('reconfig: a server leaves', OpCode.reconfig, encodeReconfigRequest(null, leaving, null, -1n));
  await a.waitForNotifications(1);
  await a.request('ensemble: getConfig after the change', OpCode.getData, encodePathAndWatchFlag('/zookeeper/config'));
  await a.request('reconfig: the server joins', OpCode.reconfig, encodeReconfigRequest(line, null, null, -1n));
  await a.request('ensemble: closeSession', OpCode.closeSession);
  await a.waitForClose();
}
