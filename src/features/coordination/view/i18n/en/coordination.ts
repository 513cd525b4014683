/** Messages for the Locks and Services views, and for the problems that they report. */

export const lockMessages = {
  title: {
    held: '{n} {n|lock|locks} held',
    others: 'Elections, queues and groups',
    waits: '{held}, {n} {n|client|clients} waiting',
    none: 'No locks, elections or queues found',
    noneRead: 'No locks, elections or queues in the znodes that were read',
    reading: 'Scanning for locks…',
  },
  filter: 'Filter by path, client or host',
  frozen: 'Scan result from {time}, not updated automatically',
  below: 'Scanning {path}',
  searched: 'Scanned the subtree {path}',
  tooLarge: 'The tree is too large to be scanned automatically.',
  scanFailed: 'The scan failed',
  wholeTree: 'Scanned the whole tree',
  allEphemerals:
    'Zooscope checked all ephemeral znodes. If a queue or lock uses persistent znodes, it may be missing from the list.',
  further: 'Scan more paths…',
  back: 'Show common paths only',
  searching: 'Znodes scanned: {nodes}. Matches: {found}.',
  stop: 'Stop',
  failed: 'Cannot load locks',
  where: 'This view lists the locks, elections and queues of Curator, kazoo, Hadoop and other libraries.',
  untold: {
    title: 'The servers do not report all client details',
    text: 'A client’s address, connection state and session expiry time may be unknown.',
  },
  findings: 'Problems',
  column: {
    path: 'Path',
    kind: 'Type',
    holder: 'Holder',
    machine: 'Address',
    heldFor: 'Znode age',
    waiting: 'Waiters',
    longest: 'Longest wait',
  },
  group: { locks: 'Locks', elections: 'Elections', others: 'Queues and groups' },
  kind: {
    lock: 'Lock',
    readWriteLock: 'Read-write lock',
    semaphore: 'Semaphore',
    election: 'Election',
    lease: 'Lease',
    barrier: 'Barrier',
    queue: 'Queue',
    group: 'Group',
    service: 'Service',
    nameTable: 'Name registry',
    sequence: 'ID sequence',
  },
  taken: '{n} of {limit} leases in use',
  readers: '{n} {n|reader|readers}',
  members: '{n} {n|member|members}',
  machines: '{n} {n|host|hosts}',
  gone: '{who} (disconnected)',
  deadlock: '{who} (possible deadlock)',
  free: 'free',
  detail: {
    queue: 'Wait queue',
    items: 'Queue entries',
    members: 'Members',
    holds: '{who} holds the lock (requested {time} ago)',
    connected: 'Session connected to {server}',
    leads: '{who} is the leader (joined {time} ago)',
    member: '{who} (added {time} ago)',
    next: '{who} is next and has been waiting for {time}',
    waits: '{who} has been waiting for {time}',
    noConnection: 'Not connected to any server',
    connectionUnknown: 'Connection state unknown',
    endsIn: 'Session expires in {time}',
    persistent: 'This znode is persistent, so it remains until it is deleted.',
    moreWait: '{n} more {n|waiter|waiters}',
    about: 'Details',
    usually: 'Time between holder changes',
    usual: '{time} on average',
    madeBy: 'Recipe',
    until: 'Expires',
    ifUrgent: 'Force release',
    breakNext:
      '{next} will acquire the lock immediately. If {who} is still running, it will not know that it has lost the lock. Both clients will then act as the lock holder.',
    breakNone:
      'The next client that requests the lock will acquire it. If {who} is still running, it will not know that it has lost the lock. Both clients will then act as the lock holder.',
    breakReader:
      'This releases only the read lock of {who}, and does not notify that client. A writer acquires the lock after the other readers have released it.',
    empty: 'No participants were found.',
    missing: 'The znode no longer exists.',
    break: 'Force release…',
    product: 'Managed by {name}',
    productText:
      'These znodes are managed by a detected application. Open the application’s report for details and suggested fixes.',
    inferred:
      'Zooscope inferred the recipe type, such as lock or queue, from the znode names. The roles and the order shown here may not match how the application uses these znodes.',
  },
  ring: {
    title: 'Possible deadlock',
    holds: 'holds {path}',
    waitsFor: 'waits for {path}',
    toEnd: 'Resolution',
    howToEnd:
      'The wait may end by itself if a waiter times out, or if one thread holds a lock while a different thread of the same session waits for another lock. Confirm the deadlock with a thread dump. Then restart one of the clients to release its locks.',
    showLock: 'Show {name}',
    again: 'Prevention',
    howNotAgain: 'Make all clients acquire the locks in the same order, or acquire them with a timeout.',
  },
  search: {
    title: 'Scan for locks and services',
    path: 'Path',
    cost: 'The scan will visit {n} {n|znode|znodes} without reading {n|its|their} data.',
    costUnknown: 'The server does not report the number of znodes.',
    start: 'Scan',
  },
};

export const serviceRegistryMessages = {
  title: {
    all: '{n} {n|service|services}',
    instances: '{services}, {n} {n|instance|instances}',
    none: 'No services found',
    noneRead: 'No services in the znodes that were read',
    reading: 'Scanning for services…',
  },
  filter: 'Filter by service, address or version',
  where: 'Services that register with Curator, Spring Cloud or Dubbo appear here.',
  column: { instance: 'Instance', version: 'Version', share: 'Est. traffic share', since: 'Age', state: 'State' },
  state: {
    alive: 'connected',
    gone: 'disconnected',
    persistent: 'persistent znode',
    unknown: 'unknown',
    off: 'out of service',
  },
  none: 'no instances',
  noProviderUrl: 'no provider URL',
  applicationInstances: '{n} {n|instance|instances} of {applications}',
  consumer: 'consumer',
  partly: 'showing {shown} of {total}',
  failed: 'Cannot load services',
  names: { title: 'Name registry', name: 'Name', addresses: 'Addresses' },
  sequences: {
    title: 'ID sequences',
    newest: 'Latest ID',
    given: 'Created',
    kept: 'Znodes',
    next: 'Next number',
  },
  choice: {
    title: 'Load balancing',
    curator: 'By default, Curator uses round robin among the enabled instances.',
    springCloud: 'By default, Spring Cloud LoadBalancer uses round robin among the instances whose status is UP.',
    dubbo:
      'Dubbo uses the “{rule}” strategy among providers with the same version, group and tag. A consumer or a governance rule can override the strategy.',
    dubboApplication:
      'Dubbo balances the load separately for each interface. Calls go only to the instances that export that interface.',
    unmeasured:
      'Service calls do not pass through ZooKeeper, so the traffic share is estimated from the registration data.',
  },
  register: {
    open: 'Register…',
    title: 'Register service instance on {name}',
    folder: 'Service path',
    needsName: 'Add the service name to the path, for example /services/payment.',
    foreign: 'This service uses a custom registration format. Copy the znode of an existing instance instead.',
    address: 'Address',
    likeCurator: 'Enter a host and port, such as 10.0.3.17:8443.',
    likeDubbo: 'Enter a provider URL, such as dubbo://10.0.3.17:20880?version=1.0.',
    persistent: 'Keep until deregistered',
    persistentHint: 'If this option is off, the znode is ephemeral and is deleted when this connection’s session ends.',
    node: 'Znode',
    value: 'Data',
    afterwards:
      'After you register the instance, clients will start calling its address immediately. Zooscope does not check whether the address is reachable.',
    submit: 'Register',
  },
  detail: {
    state: 'State',
    session: 'Session',
    registered: 'Registered',
    kind: 'Znode type',
    madeBy: 'Framework',
    dynamic: 'ephemeral',
    persistent: 'persistent',
    metadata: 'Metadata',
    hidden: 'hidden',
    show: 'Show',
    takeOut: 'Deregister…',
    afterwards:
      'Deregistering deletes only this znode. A running instance may not detect the deletion. If a Dubbo 3 instance is registered at both the interface level and the application level, consumers can still find it through its other registration.',
  },
};

/** The title and explanation of each lock or service problem, keyed by finding code. */
export const coordinationFindingMessages = {
  holderGone: {
    title: '{name} is held by a disconnected client',
    ends: '{who} is not connected to any server. Unless the client reconnects, its session expires in {time}.',
    next: '{who} is not connected to any server. Unless the client reconnects, its session expires in {time}. The next waiter is {next}.',
    unknown:
      '{who} is not connected to any server. Unless the client reconnects, its session expires after the session timeout.',
  },
  lastingNode: {
    title: '{name} contains a persistent znode',
    text: '{node} is not ephemeral, so it remains after its client exits. A script or an import may have created this znode.',
  },
  lastingInstance: {
    title: 'An instance of {name} is registered with a persistent znode',
    text: 'The znode of {who} remains after the instance stops, so the registration does not show whether the instance is running.',
  },
  twoHolders: {
    title: '{name} may have two holders: {who} and {other}',
    text: 'The two clients use different libraries ({madeBy}), which ignore each other’s lock znodes by default.',
  },
  heldLong: {
    title: '{name} has been held much longer than usual',
    text: 'The holder, {who}, requested the lock {held} ago. On average, the holder of this lock changes every {usual}.',
  },
  deadlock: {
    title: 'Possible deadlock: {who} and {other} are waiting for each other',
    more: 'Possible deadlock: {n} clients are waiting for each other',
    text: 'Each session holds a lock that another session is waiting for. The wait may end by itself if one thread holds a lock while a different thread of the same session waits for another lock.',
  },
  emptyFolders: {
    title: '{n} empty {n|znode|znodes} under {path} may be left over from {n|a lock|locks}',
    text: 'The parent znode of a lock remains after the lock is released, unless it is a container znode. By default, the server deletes empty container znodes once a minute.',
  },
  noInstance: {
    title: '{name} has no instances',
    text: 'The service’s znode has no children, so clients cannot discover any instances.',
  },
  noServingInstance: {
    title: 'All instances of {name} are out of service',
    text: 'The instances are registered, but clients skip them because of their status.',
  },
  noProvider: {
    title: '{name} has {n} {n|consumer|consumers} with no matching provider',
    text: 'No enabled provider in this registry has the version, group and protocol that {who} requests.',
    interfaceOnly:
      'Consumer {who} needs a provider URL (interface-level discovery), but the providers are registered only as application instances (application-level discovery).',
  },
  unverifiedProvider: {
    title: 'Cannot determine whether {n|{name} has|{n} interfaces have} a provider',
    text: 'A registered Dubbo application may provide the interface. Zooscope cannot confirm this, because the application’s interface list is not in ZooKeeper or was not read.',
  },
  registeredTwice: {
    title: '{address} is registered {count} times for {name}',
    text: 'This instance may receive more calls than the other instances. If the instance restarted after a crash, its old ephemeral znode disappears when the old session expires.',
  },
  twoLeaders: {
    title: '{name} may have two leaders: {who} and {other}',
    text: 'According to their znode data, both group members are leaders. The two members may lead different shards, or the data of one znode may be out of date.',
  },
  repair: { delete: 'Delete…', open: 'Show details' },
};

export const coordinationMessages = {
  locks: lockMessages,
  services: serviceRegistryMessages,
  finding: coordinationFindingMessages,
  manageInstances: 'Manage instances',
  otherPaths: 'The Locks and Services views can scan any path for locks, elections, queues and service registries.',
  openLocks: 'Open Locks view',
  openServices: 'Open Services view',
  view: {
    locks: { name: 'Locks', show: 'Show locks' },
    services: { name: 'Services', show: 'Show services' },
  },
};
