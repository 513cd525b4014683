/**
 * Sends manually encoded requests to a standalone server through a recording proxy. They cover every client opcode,
 * every jute record in both directions, and the error replies.
 */
import {
  RawProtocolClient,
  encodeAuthPacket,
  encodeBuffer,
  encodeBool,
  encodeCreateRequest,
  encodeCreateTtlRequest,
  encodeInt,
  encodeLong,
  encodeMultiRequest,
  OpCode,
  encodePathAndIntFields,
  encodePathAndWatchFlag,
  encodeReconfigRequest,
  encodeSetAclRequest,
  encodeSetDataRequest,
  encodeString,
  encodeStringVector,
} from './raw.mjs';

/** @typedef {import('./recorder.mjs').RecordingProxy} Recorder */

/** The digest ACL id for the credentials `user:pass`. */
const USER_DIGEST = 'user:smGaoVKd/cQkjm7b88GyorAUz20=';
const EMPTY_BODY = Buffer.alloc(0);

/** @param {Recorder} recorder */
export async function runRawRequestScenario(recorder) {
  const a = await recordHandshakes(recorder);
  const b = new RawProtocolClient(recorder);
  await b.connect('second session');
  await recordCreates(a);
  await recordCreateErrors(a);
  await recordReads(a);
  await recordWrites(a);
  await recordAcls(a, b);
  await recordMultis(a);
  await recordOtherRequests(a);
  await recordWatches(a, b);
  await recordReconnect(recorder, a, b);
  await recordSessionEnds(recorder, b);
}

/** @param {Recorder} recorder */
async function recordHandshakes(recorder) {
  const old = new RawProtocolClient(recorder);
  await old.connect(
    'connect without the readOnly byte',
    { readOnly: 'omit' },
    '44 bytes, as clients up to 3.3 send it',
  );
  await old.request("close the old client's session", OpCode.closeSession);
  await old.waitForClose();
  const nullPassword = new RawProtocolClient(recorder);
  await nullPassword.connect('connect with a null password', { password: null });
  await nullPassword.request('close the session made with a null password', OpCode.closeSession);
  const lowTimeout = new RawProtocolClient(recorder);
  await lowTimeout.connect(
    'connect asking for 1 ms',
    { timeoutMs: 1, readOnly: true },
    "readOnly true; the server's least timeout comes back",
  );
  await lowTimeout.request('close the 1 ms session', OpCode.closeSession);
  const expired = new RawProtocolClient(recorder);
  const unknown = { sessionId: 0x1234n, password: Buffer.alloc(16, 7) };
  await expired.connect('connect to an expired session', unknown, 'the answer has timeOut 0; the server then closes');
  await expired.waitForClose();
  const ahead = new RawProtocolClient(recorder);
  const response = await ahead.connect('connect with a zxid ahead of the server', { lastZxid: 1n << 40n });
  if (response === null) recorder.annotateLastEntry('the server closed the connection without an answer');

  const a = new RawProtocolClient(recorder);
  await a.connect('connect with the readOnly byte', undefined, '45 bytes');
  return a;
}

/** @param {RawProtocolClient} a */
async function recordCreates(a) {
  await a.request('create persistent', OpCode.create, encodeCreateRequest('/raw', 'root of this conversation'));
  await a.request('create ephemeral', OpCode.create, encodeCreateRequest('/raw/ephemeral', 'e', 1));
  await a.request('create sequential', OpCode.create, encodeCreateRequest('/raw/sequential-', 's', 2));
  await a.request('create ephemeral sequential', OpCode.create, encodeCreateRequest('/raw/both-', 'b', 3));
  await a.request('create with null data', OpCode.create, encodeCreateRequest('/raw/null', null));
  await a.request('create with empty data', OpCode.create, encodeCreateRequest('/raw/empty', ''));
  await a.request(
    'create with binary data',
    OpCode.create,
    encodeCreateRequest('/raw/binary', Buffer.from([0, 1, 127, 128, 255])),
  );
  await a.request(
    'create with a name outside ASCII',
    OpCode.create,
    encodeCreateRequest('/raw/grüße-データ', 'ÄÖÜ 😀'),
  );
  await a.request('create2 persistent', OpCode.create2, encodeCreateRequest('/raw/create2', 'two'));
  await a.request('create2 ephemeral', OpCode.create2, encodeCreateRequest('/raw/create2-ephemeral', 'two', 1));
  await a.request('create2 sequential', OpCode.create2, encodeCreateRequest('/raw/create2-', 'two', 2));
  await a.request('createContainer', OpCode.createContainer, encodeCreateRequest('/raw/container', 'c', 4));
  await a.request('create a child of the container', OpCode.create, encodeCreateRequest('/raw/container/child', ''));
  await a.request('createTTL', OpCode.createTTL, encodeCreateTtlRequest('/raw/ttl', 't', 5, 86_400_000n));
  await a.request(
    'createTTL sequential',
    OpCode.createTTL,
    encodeCreateTtlRequest('/raw/ttl-', 't', 6, 0xffffffffffn),
    {
      note: 'the longest ttl there is, 2^40 - 1 ms',
    },
  );
  await a.request(
    'create with several ACL entries',
    OpCode.create,
    encodeCreateRequest('/raw/acl', 'guarded', 0, [
      [31, 'digest', USER_DIGEST],
      [1, 'world', 'anyone'],
      [3, 'ip', '127.0.0.0/8'],
    ]),
  );
}

/** @param {RawProtocolClient} a */
async function recordCreateErrors(a) {
  await a.request('create: NodeExists', OpCode.create, encodeCreateRequest('/raw'));
  await a.request('create: NoNode', OpCode.create, encodeCreateRequest('/missing/child'));
  await a.request('create: NoChildrenForEphemerals', OpCode.create, encodeCreateRequest('/raw/ephemeral/child'));
  await a.request('create: BadArguments for the path', OpCode.create, encodeCreateRequest('no-slash'));
  await a.request('create: BadArguments for a surrogate pair', OpCode.create, encodeCreateRequest('/raw/😀'));
  await a.request('create: BadArguments for the flags', OpCode.create, encodeCreateRequest('/raw/flags', '', 9));
  await a.request('create: InvalidACL, empty', OpCode.create, encodeCreateRequest('/raw/bad', '', 0, []));
  await a.request('create: InvalidACL, null', OpCode.create, encodeCreateRequest('/raw/bad', '', 0, null));
  await a.request(
    'create: InvalidACL, unknown scheme',
    OpCode.create,
    encodeCreateRequest('/raw/bad', '', 0, [[31, 'nothing', 'x']]),
  );
  await a.request('create: BadArguments for TTL flags', OpCode.create, encodeCreateRequest('/raw/bad', '', 5));
  await a.request('createTTL: BadArguments for ttl 0', OpCode.createTTL, encodeCreateTtlRequest('/raw/bad', '', 5, 0n));
  await a.request('create: MarshallingError', OpCode.create, encodeInt(1000), {
    note: 'the body ends before the record does',
  });
}

/** @param {RawProtocolClient} a */
async function recordReads(a) {
  await a.request('exists', OpCode.exists, encodePathAndWatchFlag('/raw'));
  await a.request('exists: ephemeral', OpCode.exists, encodePathAndWatchFlag('/raw/ephemeral'));
  await a.request('exists: container', OpCode.exists, encodePathAndWatchFlag('/raw/container'), {
    note: 'ephemeralOwner is 0',
  });
  await a.request('exists: NoNode', OpCode.exists, encodePathAndWatchFlag('/missing'));
  await a.request('getData', OpCode.getData, encodePathAndWatchFlag('/raw'));
  await a.request('getData: null', OpCode.getData, encodePathAndWatchFlag('/raw/null'));
  await a.request('getData: empty', OpCode.getData, encodePathAndWatchFlag('/raw/empty'));
  await a.request('getData: not ASCII', OpCode.getData, encodePathAndWatchFlag('/raw/grüße-データ'));
  await a.request('getData: NoNode', OpCode.getData, encodePathAndWatchFlag('/missing'));
  await a.request('getData: config', OpCode.getData, encodePathAndWatchFlag('/zookeeper/config'));
  await a.request('getChildren', OpCode.getChildren, encodePathAndWatchFlag('/raw'));
  await a.request('getChildren: none', OpCode.getChildren, encodePathAndWatchFlag('/raw/empty'));
  await a.request('getChildren: NoNode', OpCode.getChildren, encodePathAndWatchFlag('/missing'));
  await a.request('getChildren2', OpCode.getChildren2, encodePathAndWatchFlag('/raw'));
  await a.request('getChildren2: root', OpCode.getChildren2, encodePathAndWatchFlag('/'));
  await a.request('getChildren2: NoNode', OpCode.getChildren2, encodePathAndWatchFlag('/missing'));
  await a.request('getACL', OpCode.getACL, encodeString('/raw/acl'));
  await a.request('getACL: NoNode', OpCode.getACL, encodeString('/missing'));
  await a.request('sync', OpCode.sync, encodeString('/raw'));
  await a.request('ping', OpCode.ping, EMPTY_BODY, { xid: -2 });
  await a.request('getEphemerals', OpCode.getEphemerals, encodeString('/raw'));
  await a.request('getEphemerals: none', OpCode.getEphemerals, encodeString('/elsewhere'));
  await a.request('getAllChildrenNumber', OpCode.getAllChildrenNumber, encodeString('/raw'));
  await a.request('getAllChildrenNumber: NoNode', OpCode.getAllChildrenNumber, encodeString('/missing'));
  await a.request('whoAmI', OpCode.whoAmI);
}

/** @param {RawProtocolClient} a */
async function recordWrites(a) {
  await a.request('setData', OpCode.setData, encodeSetDataRequest('/raw/create2', 'three', 0));
  await a.request('setData: null', OpCode.setData, encodeSetDataRequest('/raw/null', null));
  await a.request('setData: BadVersion', OpCode.setData, encodeSetDataRequest('/raw/create2', 'four', 7));
  await a.request('setData: NoNode', OpCode.setData, encodeSetDataRequest('/missing', ''));
  await a.request('delete: BadVersion', OpCode.delete, encodePathAndIntFields('/raw/create2', 7));
  await a.request('delete: NotEmpty', OpCode.delete, encodePathAndIntFields('/raw', -1));
  await a.request('delete: NoNode', OpCode.delete, encodePathAndIntFields('/missing', -1));
  await a.request('delete: BadArguments', OpCode.delete, encodePathAndIntFields('/zookeeper', -1));
  await a.request('delete', OpCode.delete, encodePathAndIntFields('/raw/create2', 1));
  await a.request('quota: limits', OpCode.create, encodeCreateRequest('/zookeeper/quota/raw', ''));
  await a.request('quota: node', OpCode.create, encodeCreateRequest('/raw/limited', 'x'));
  await a.request('quota: limits parent', OpCode.create, encodeCreateRequest('/zookeeper/quota/raw/limited', ''));
  await a.request(
    'quota: stats',
    OpCode.create,
    encodeCreateRequest('/zookeeper/quota/raw/limited/zookeeper_stats', 'count=1,bytes=1'),
  );
  const limits = 'count=-1,bytes=-1=;byteHardLimit=5;countHardLimit=3';
  await a.request(
    'quota: hard limits',
    OpCode.create,
    encodeCreateRequest('/zookeeper/quota/raw/limited/zookeeper_limits', limits),
  );
  await a.request('setData: QuotaExceeded', OpCode.setData, encodeSetDataRequest('/raw/limited', 'longer than five'));
}

/**
 * @param {RawProtocolClient} a
 * @param {RawProtocolClient} b
 */
async function recordAcls(a, b) {
  await a.request('auth digest', OpCode.auth, encodeAuthPacket('digest', 'user:pass'), { xid: -4 });
  await a.request('whoAmI with a digest id', OpCode.whoAmI);
  await a.request('setACL', OpCode.setACL, encodeSetAclRequest('/raw/acl', [[31, 'auth', '']], 0), {
    note: 'scheme auth stands for the ids of the connection',
  });
  await a.request('setACL: BadVersion', OpCode.setACL, encodeSetAclRequest('/raw/acl', [[31, 'auth', '']], 0));
  await a.request('setACL: NoNode', OpCode.setACL, encodeSetAclRequest('/missing', [[31, 'world', 'anyone']]));
  await a.request('setACL: InvalidACL', OpCode.setACL, encodeSetAclRequest('/raw/acl', []));
  await a.request('getACL as administrator', OpCode.getACL, encodeString('/raw/acl'));
  await a.request(
    'create a readable node',
    OpCode.create,
    encodeCreateRequest('/raw/readable', 'r', 0, [
      [16, 'digest', USER_DIGEST],
      [1, 'world', 'anyone'],
    ]),
  );
  await b.request('getACL masked', OpCode.getACL, encodeString('/raw/readable'), {
    note: 'without ADMIN the digest shows as x',
  });
  await b.request('getData: NoAuth', OpCode.getData, encodePathAndWatchFlag('/raw/acl'));
  await b.request('getChildren: NoAuth', OpCode.getChildren, encodePathAndWatchFlag('/raw/acl'));
  await b.request('setData: NoAuth', OpCode.setData, encodeSetDataRequest('/raw/acl', ''));
  await b.request('setACL: NoAuth', OpCode.setACL, encodeSetAclRequest('/raw/acl', [[31, 'world', 'anyone']]));
  await b.request('create: NoAuth', OpCode.create, encodeCreateRequest('/raw/acl/child'));
  await b.request('getACL: NoAuth', OpCode.getACL, encodeString('/raw/acl'));
  await b.request('exists on a node without READ', OpCode.exists, encodePathAndWatchFlag('/raw/acl'), {
    note: '3.8.0 asks for no permission; 3.8.4 and later do',
  });
}

/** @param {RawProtocolClient} a */
async function recordMultis(a) {
  await a.request(
    'multi of every kind',
    OpCode.multi,
    encodeMultiRequest([
      [OpCode.create, encodeCreateRequest('/raw/multi', 'm')],
      [OpCode.create2, encodeCreateRequest('/raw/multi/two', 'm')],
      [OpCode.createContainer, encodeCreateRequest('/raw/multi/container', 'm', 4)],
      [OpCode.createTTL, encodeCreateTtlRequest('/raw/multi/ttl', 'm', 5, 86_400_000n)],
      [OpCode.create, encodeCreateRequest('/raw/multi/sequential-', 'm', 2)],
      [OpCode.setData, encodeSetDataRequest('/raw/multi', 'changed', 0)],
      [OpCode.check, encodePathAndIntFields('/raw/multi', 1)],
      [OpCode.delete, encodePathAndIntFields('/raw/multi/two', 0)],
    ]),
  );
  await a.request('multi empty', OpCode.multi, encodeMultiRequest([]), { note: 'consumes a zxid' });
  await a.request(
    'multi failed in the middle',
    OpCode.multi,
    encodeMultiRequest([
      [OpCode.create, encodeCreateRequest('/raw/never', '')],
      [OpCode.check, encodePathAndIntFields('/raw/multi', 99)],
      [OpCode.delete, encodePathAndIntFields('/raw/multi', -1)],
    ]),
    { note: 'the reply header has err 0; results are 0, -103, -2' },
  );
  await a.request(
    'multi failed at once',
    OpCode.multi,
    encodeMultiRequest([
      [OpCode.setData, encodeSetDataRequest('/missing', '')],
      [OpCode.create, encodeCreateRequest('/raw/never', '')],
    ]),
  );
  await a.request(
    'multiRead',
    OpCode.multiRead,
    encodeMultiRequest([
      [OpCode.getData, encodePathAndWatchFlag('/raw')],
      [OpCode.getChildren, encodePathAndWatchFlag('/raw/multi')],
    ]),
  );
  await a.request(
    'multiRead with failures',
    OpCode.multiRead,
    encodeMultiRequest([
      [OpCode.getData, encodePathAndWatchFlag('/missing')],
      [OpCode.getData, encodePathAndWatchFlag('/raw/null')],
      [OpCode.getChildren, encodePathAndWatchFlag('/missing')],
    ]),
  );
}

/** @param {RawProtocolClient} a */
async function recordOtherRequests(a) {
  await a.request('reconfig: ReconfigDisabled', OpCode.reconfig, encodeReconfigRequest(null, '3', null, -1n));
  await a.request('sasl without a configured server', OpCode.sasl, encodeBuffer(Buffer.from('token')));
  await a.request(
    'setWatches of nothing',
    OpCode.setWatches,
    Buffer.concat([encodeLong(0n), encodeStringVector([]), encodeStringVector([]), encodeStringVector([])]),
    {
      xid: -8,
    },
  );
}

/**
 * @param {RawProtocolClient} a The client that sets the watches.
 * @param {RawProtocolClient} b The client that makes the changes.
 */
async function recordWatches(a, b) {
  await a.request('exists with watch, missing', OpCode.exists, encodePathAndWatchFlag('/raw/w', true));
  await b.request('create fires the exist watch', OpCode.create, encodeCreateRequest('/raw/w', ''));
  await a.waitForNotifications(1);
  await a.request('getData with watch', OpCode.getData, encodePathAndWatchFlag('/raw/w', true));
  await b.request('setData fires the data watch', OpCode.setData, encodeSetDataRequest('/raw/w', '1'));
  await a.waitForNotifications(1);
  await a.request('getChildren2 with watch', OpCode.getChildren2, encodePathAndWatchFlag('/raw/w', true));
  await b.request('create fires the child watch', OpCode.create, encodeCreateRequest('/raw/w/c', ''));
  await a.waitForNotifications(1);
  await a.request('exists with watch, present', OpCode.exists, encodePathAndWatchFlag('/raw/w/c', true));
  await b.request('delete fires the exist watch', OpCode.delete, encodePathAndIntFields('/raw/w/c', -1));
  await a.waitForNotifications(1);
  await a.request('getChildren with watch, empty', OpCode.getChildren, encodePathAndWatchFlag('/raw/empty', true));
  await b.request(
    'delete fires the child watch of the node itself',
    OpCode.delete,
    encodePathAndIntFields('/raw/empty', -1),
  );
  await a.waitForNotifications(1);
  await b.request('create the node again', OpCode.create, encodeCreateRequest('/raw/empty', ''));

  await a.request('addWatch persistent', OpCode.addWatch, encodePathAndIntFields('/raw/w', 0));
  await a.request('addWatch persistent recursive', OpCode.addWatch, encodePathAndIntFields('/raw/r', 1));
  await a.request('addWatch: MarshallingError', OpCode.addWatch, encodePathAndIntFields('/raw/w', 7), {
    note: 'there is no mode 7',
  });
  await b.request('persistent: child created', OpCode.create, encodeCreateRequest('/raw/w/p', ''));
  await a.waitForNotifications(1);
  await b.request('persistent: data changed', OpCode.setData, encodeSetDataRequest('/raw/w', '2'));
  await a.waitForNotifications(1);
  await b.request('persistent: child deleted', OpCode.delete, encodePathAndIntFields('/raw/w/p', -1));
  await a.waitForNotifications(1);
  await b.request('recursive: created', OpCode.create, encodeCreateRequest('/raw/r', ''));
  await a.waitForNotifications(1);
  await b.request('recursive: descendant created', OpCode.create, encodeCreateRequest('/raw/r/d', ''));
  await a.waitForNotifications(1);
  await b.request('recursive: descendant changed', OpCode.setData, encodeSetDataRequest('/raw/r/d', 'x'));
  await a.waitForNotifications(1);
  await b.request('recursive: descendant deleted', OpCode.delete, encodePathAndIntFields('/raw/r/d', -1));
  await a.waitForNotifications(1);

  await a.request('getChildren with watch', OpCode.getChildren, encodePathAndWatchFlag('/raw/w', true));
  await a.request('checkWatches', OpCode.checkWatches, encodePathAndIntFields('/raw/w', 1));
  await a.request('checkWatches: NoWatcher', OpCode.checkWatches, encodePathAndIntFields('/raw/multi', 2));
  await a.request('removeWatches', OpCode.removeWatches, encodePathAndIntFields('/raw/w', 3));
  await a.request('removeWatches: NoWatcher', OpCode.removeWatches, encodePathAndIntFields('/raw/w', 1));
  await a.request('removeWatches recursive', OpCode.removeWatches, encodePathAndIntFields('/raw/r', 3));
}

/**
 * @param {Recorder} recorder
 * @param {RawProtocolClient} a The client whose session moves to a new connection.
 * @param {RawProtocolClient} b The client that makes changes while the first one is disconnected.
 */
async function recordReconnect(recorder, a, b) {
  const before = /** @type {{ body: Buffer }} */ (
    await a.request('stat before the reconnect', OpCode.exists, encodePathAndWatchFlag('/raw/multi'))
  );
  const lastSeenZxid = before.body.readBigInt64BE(8);
  await a.disconnect();
  await b.request('meanwhile: data changed', OpCode.setData, encodeSetDataRequest('/raw/multi', 'meanwhile'));
  await b.request('meanwhile: child created', OpCode.create, encodeCreateRequest('/raw/multi/meanwhile', ''));
  await b.request('meanwhile: deleted', OpCode.delete, encodePathAndIntFields('/raw/w', -1));
  const reconnected = new RawProtocolClient(recorder);
  const identity = { sessionId: a.sessionId, password: a.password, lastZxid: lastSeenZxid };
  await reconnected.connect('reconnect to a living session', identity, 'session id and password come back');
  await reconnected.request(
    'setWatches with catch-up',
    OpCode.setWatches,
    Buffer.concat([
      encodeLong(lastSeenZxid),
      encodeStringVector(['/raw/multi', '/raw/w', '/raw/empty']),
      encodeStringVector(['/raw/multi/meanwhile', '/raw/none']),
      encodeStringVector(['/raw/multi', '/raw/container']),
    ]),
    { xid: -8, note: 'the missed events come before the reply' },
  );
  await reconnected.request(
    'setWatches2',
    OpCode.setWatches2,
    Buffer.concat([
      encodeLong(lastSeenZxid),
      encodeStringVector(['/raw/empty']),
      encodeStringVector([]),
      encodeStringVector([]),
      encodeStringVector(['/raw/multi']),
      encodeStringVector(['/raw']),
    ]),
  );
  reconnected.notifications.length = 0;
  await b.request('event after setWatches2', OpCode.setData, encodeSetDataRequest('/raw/multi', 'again'));
  await reconnected.waitForNotifications(1);
  await reconnected.request('getEphemerals after the reconnect', OpCode.getEphemerals, encodeString('/'));
  await reconnected.disconnect();
}

/**
 * @param {Recorder} recorder
 * @param {RawProtocolClient} b
 */
async function recordSessionEnds(recorder, b) {
  const refused = new RawProtocolClient(recorder);
  await refused.connect('session for an unknown auth scheme');
  await refused.request('auth digest with an empty credential', OpCode.auth, encodeAuthPacket('digest', ''), {
    xid: -4,
    note: 'accepted',
  });
  await refused.request('auth: AuthFailed', OpCode.auth, encodeAuthPacket('nothing', 'x'), {
    xid: -4,
    note: 'an unknown scheme; the server then closes',
  });
  await refused.waitForClose();
  const unknown = new RawProtocolClient(recorder);
  await unknown.connect('session for an unknown opcode');
  await unknown.request('unknown opcode', 9999, EMPTY_BODY, { note: 'err -6, zxid -1, then the server closes' });
  await unknown.waitForClose();
  await b.request('closeSession', OpCode.closeSession, EMPTY_BODY, { note: 'the server then closes' });
  await b.waitForClose();
}

/**
 * Sends requests that a client must never send. The server must be discarded afterwards.
 * @param {Recorder} recorder
 */
export async function runForbiddenRequestScenario(recorder) {
  const a = new RawProtocolClient(recorder);
  await a.connect('session for what clients must not send');
  await a.request('createSession sent by a client', OpCode.createSession, encodeInt(12_000), {
    note: 'answered with a second ConnectResponse, without a reply header',
  });
  await a.request('deleteContainer sent by a client', OpCode.deleteContainer, encodeString('/nothing'));
  await a.request(
    'create through op 1 with container flags',
    OpCode.create,
    encodeCreateRequest('/as-container', '', 4),
  );
  await a.request(
    'create through op 1 with TTL flags: Unimplemented',
    OpCode.create,
    encodeCreateRequest('/as-ttl', '', 5),
    {
      note: 'extendedTypesEnabled is off here',
    },
  );
  await a.request('createTTL: Unimplemented', OpCode.createTTL, encodeCreateTtlRequest('/ttl', '', 5, 1000n), {
    note: 'extendedTypesEnabled is off here',
  });
  recorder.label(
    'check outside a multi',
    '3.8.0 never answers, and cannot load its log afterwards; 3.8.5 and later: err -6, then close',
  );
  a.send(Buffer.concat([encodeInt(1000), encodeInt(OpCode.check), encodePathAndIntFields('/', -1)]));
  await recorder.waitUntilIdle(300);
  const negative = new RawProtocolClient(recorder);
  await negative.connect('session for a body that is not jute');
  await negative.request('multiRead: MarshallingError', OpCode.multiRead, EMPTY_BODY, { note: 'no body at all' });
  await negative.request(
    'getData: MarshallingError',
    OpCode.getData,
    Buffer.concat([encodeInt(-2), encodeBool(false)]),
    {
      note: 'string length -2',
    },
  );
  await negative.disconnect();
}
