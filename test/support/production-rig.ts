/**
 * The production rig: three Apache servers with default settings and a large tree, behind a slow link. README.md
 * describes it. The dev server and the benchmarks load this file too.
 *
 * Member N is known to its peers and to users as 127.0.0.1N. All members have the same client port, as in a data
 * centre, so Zooscope finds them from one address. A proxy listens there, and forwards across the link to the server
 * itself, on 127.0.1.1N. With an SSH or SOCKS hop, the link is in front of that instead, and these add no delay.
 */

import { apacheLauncher } from './apache.ts';
import { startFaultProxy, type FaultProxy } from './fault-proxy.ts';
import { measureHeap, type HeapUsage } from './java-heap.ts';
import { NetworkLink, type LinkConditions } from './network-link.ts';
import { pickFreePorts } from './ports.ts';
import { startRigBalancer } from './production-rig-balancer.ts';
import { RigFaults } from './production-rig-faults.ts';
import { startRigProxyHop } from './production-rig-proxy.ts';
import { startRigSshHop, type RigSshHop } from './production-rig-ssh.ts';
import { hashDigestCredentials, RIG_USERS, startRigClients, type RigContentOptions } from './production-rig-tree.ts';
import { startServers, type ServerGroupHandle } from './server-group.ts';
import { planTightServers, type TightRigOptions } from './tight-rig.ts';
import { TrafficMeter } from './traffic-meter.ts';

export { RIG_USERS };

export interface ProductionRigOptions extends Partial<LinkConditions>, RigContentOptions {
  /** Settings for zoo.cfg that override those of zoo_sample.cfg. */
  readonly config?: Readonly<Record<string, string>>;
  readonly jvm?: readonly string[];
  /** Whether the user connects through an SSH bastion. */
  readonly ssh?: boolean;
  /** Whether the user connects through a SOCKS5 proxy instead. `userArguments` then includes `--proxy`. */
  readonly proxy?: boolean;
  /** Adds HAProxy. It has another port than the members, so Zooscope cannot find them from its address. */
  readonly balancer?: boolean;
  /** Adds a tree with heavy tails, and gives the servers small heaps. They exit on OutOfMemoryError. */
  readonly tight?: boolean | TightRigOptions;
}

export interface ProductionRig extends AsyncDisposable {
  /** The only address that the user knows: that of server 1, across the link. */
  readonly address: string;
  /** The address of the load balancer across the link, if the options ask for one. */
  readonly balancerAddress: string | undefined;
  /** The command-line options that log in as the user, who can write but has no ADMIN permission. */
  readonly userArguments: readonly string[];
  /** The SSH hop, if the options ask for one. `userArguments` then includes `--ssh`. */
  readonly ssh: RigSshHop | undefined;
  /** The port of each member's AdminServer. Zooscope does not look for it on loopback addresses. */
  readonly adminPort: number;
  readonly link: NetworkLink;
  /** Records the user's requests to the client ports. With a hop, its times do not include the link's delay. */
  readonly traffic: TrafficMeter;
  /** The servers themselves. Their addresses bypass the link, so use them for set-up and for an oracle. */
  readonly ensemble: ServerGroupHandle;
  readonly faults: RigFaults;
  /** Returns the address of a member across the link. It refuses connections while the server is not running. */
  getAddress(id: number): string;
  /** Breaks the link. A `silent` outage drops everything, like a lost VPN. A `refused` one is like a closed tunnel. */
  startOutage(kind?: 'silent' | 'refused'): Promise<void>;
  endOutage(): Promise<void>;
  /** Closes the session that owns this ephemeral znode of a product, as if its process had stopped. */
  endSessionOf(path: string): Promise<void>;
  /** Starts or stops a Solr node that joins or leaves every second. */
  setSolrChurn(isOn: boolean): void;
  /** Returns the live heap of a server. Throws if it is not running. */
  measureHeap(id: number): Promise<HeapUsage>;
  stop(): Promise<void>;
}

const SERVER_IDS = [1, 2, 3];
/** The source address of all the user's connections, for which `maxClientCnxns` applies. */
const BASTION_HOST = '127.0.0.10';
const getPublicHost = (id: number): string => `127.0.0.1${id}`;
const getPrivateHost = (id: number): string => `127.0.1.1${id}`;

/** The settings of zoo_sample.cfg, and Apache's defaults where other tests override them. */
const SAMPLE_CONFIG = {
  tickTime: '2000',
  initLimit: '10',
  syncLimit: '5',
  maxClientCnxns: '60',
  '4lw.commands.whitelist': 'srvr',
  'admin.enableServer': 'true',
};

type Outage = 'silent' | 'refused' | null;

async function applyOutage(proxy: FaultProxy, outage: Outage): Promise<void> {
  if (outage === 'silent') {
    proxy.blackhole();
    await proxy.halfOpen();
  } else if (outage === 'refused') {
    proxy.cut();
    await proxy.refuse();
  } else {
    await proxy.heal();
  }
}

/** The proxies in front of the members. A member's proxies forward only while it runs and the link works. */
class MemberProxies {
  readonly traffic = new TrafficMeter();
  readonly #proxies = new Map<number, FaultProxy[]>();
  readonly #running = new Set<number>();
  #outage: Outage = null;
  #updates = Promise.resolve();

  async open(clientPort: number, adminPort: number, link: NetworkLink | undefined): Promise<void> {
    for (const id of SERVER_IDS) {
      const proxies: FaultProxy[] = [];
      this.#proxies.set(id, proxies);
      for (const port of [clientPort, adminPort]) {
        const upstream = { host: getPrivateHost(id), port, localAddress: BASTION_HOST };
        const meter = port === clientPort ? this.traffic : undefined;
        proxies.push(await startFaultProxy(upstream, { listenOn: { host: getPublicHost(id), port }, link, meter }));
      }
    }
  }

  setRunning(id: number, running: boolean): void {
    if (running) this.#running.add(id);
    else this.#running.delete(id);
    void this.#update([id]);
  }

  setOutage(outage: Outage): Promise<void> {
    this.#outage = outage;
    return this.#update(SERVER_IDS);
  }

  async close(): Promise<void> {
    const proxies = [...this.#proxies.values()].flat();
    this.#proxies.clear();
    await this.#updates;
    await Promise.all(proxies.map((proxy) => proxy.close()));
  }

  #update(ids: readonly number[]): Promise<void> {
    return (this.#updates = this.#updates.then(async () => {
      await Promise.all(ids.flatMap((id) => (this.#proxies.get(id) ?? []).map((proxy) => this.#apply(id, proxy))));
    }));
  }

  #apply(id: number, proxy: FaultProxy): Promise<void> {
    return applyOutage(proxy, this.#outage ?? (this.#running.has(id) ? null : 'refused'));
  }
}

function explainMissingAddress(error: unknown): never {
  if ((error as NodeJS.ErrnoException).code !== 'EADDRNOTAVAIL') throw error;
  const hosts = [BASTION_HOST, ...SERVER_IDS.flatMap((id) => [getPublicHost(id), getPrivateHost(id)])];
  const command = `for host in ${hosts.join(' ')}; do sudo ifconfig lo0 alias $host; done`;
  throw new Error(`The production rig needs more loopback addresses. On macOS, run: ${command}`, { cause: error });
}

function startRigServers(
  options: ProductionRigOptions,
  { port, adminPort }: { readonly port: number; readonly adminPort: number },
  proxies: MemberProxies,
  seeded: ReturnType<typeof planTightServers> | undefined,
): Promise<ServerGroupHandle> {
  const superDigest = hashDigestCredentials(RIG_USERS.superuser);
  return startServers({
    name: 'the production rig',
    quorum: true,
    prepare: seeded?.prepare,
    config: { ...SAMPLE_CONFIG, 'admin.serverPort': String(adminPort), ...options.config },
    jvm: [`-Dzookeeper.DigestAuthenticationProvider.superDigest=${superDigest}`, ...(options.jvm ?? [])],
    members: SERVER_IDS.map((id) => ({
      kind: 'apache',
      launcher: apacheLauncher,
      jvm: seeded?.jvm ?? [],
      quorumHost: getPublicHost(id),
      clientAddress: { host: getPrivateHost(id), port },
      config: { 'admin.serverAddress': getPrivateHost(id) },
      onRunningChange: (running) => proxies.setRunning(id, running),
    })),
  });
}

/** Starts the rig and fills its tree. The link has a round-trip time of 100 ms unless the options say otherwise. */
export async function startProductionRig(options: ProductionRigOptions = {}): Promise<ProductionRig> {
  const { roundTripMs = 100, bitsPerSecond = Infinity, tight = false } = options;
  const [port, adminPort] = (await pickFreePorts(2)) as [number, number];
  const link = new NetworkLink({ roundTripMs, bitsPerSecond });
  const proxies = new MemberProxies();
  const cleanups = [() => proxies.close()];
  const stop = async (): Promise<void> => {
    for (const cleanUp of cleanups.splice(0).reverse()) await cleanUp();
  };
  try {
    const ssh = options.ssh === true ? await startRigSshHop(link) : undefined;
    const socks = ssh === undefined && options.proxy === true ? await startRigProxyHop(link) : undefined;
    const hop = ssh ?? socks;
    if (hop !== undefined) cleanups.push(() => hop.stop());
    await proxies.open(port, adminPort, hop === undefined ? link : undefined).catch(explainMissingAddress);
    const seeded = tight === false ? undefined : planTightServers(tight === true ? {} : tight);
    const ensemble = await startRigServers(options, { port, adminPort }, proxies, seeded);
    const faults = new RigFaults(ensemble);
    cleanups.push(() => ensemble.stopAll().then(() => faults.close()));
    const front = { link: hop === undefined ? link : undefined, meter: proxies.traffic };
    const balancer = options.balancer ? await startRigBalancer(ensemble.connectString.split(','), front) : undefined;
    if (balancer !== undefined) cleanups.push(() => balancer.stop());
    const clients = await startRigClients(ensemble.connectString, options, seeded?.paths);
    cleanups.push(() => clients.close());
    const getAddress = (id: number): string => `${getPublicHost(id)}:${port}`;
    const setOutage = async (outage: Outage): Promise<void> => {
      if (hop !== undefined) return applyOutage(hop.proxy, outage);
      await Promise.all([proxies.setOutage(outage), balancer && applyOutage(balancer.proxy, outage)]);
    };
    return {
      address: getAddress(1),
      balancerAddress: balancer?.proxy.connectString,
      userArguments: [
        '--auth',
        `digest:${RIG_USERS.operator}`,
        ...(ssh === undefined ? [] : ['--ssh', ssh.destination]),
        ...(socks === undefined ? [] : ['--proxy', socks.url]),
      ],
      ssh,
      adminPort,
      link,
      traffic: proxies.traffic,
      ensemble,
      faults,
      getAddress,
      startOutage: (kind = 'silent') => setOutage(kind),
      endOutage: () => setOutage(null),
      endSessionOf: (path) => clients.endSessionOf(path),
      setSolrChurn: (isOn) => clients.setSolrChurn(isOn),
      measureHeap: (id) => measureHeap(ensemble.server(id)),
      stop,
      [Symbol.asyncDispose]: stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}
