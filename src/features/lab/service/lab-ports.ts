/** The interfaces through which a lab session uses the network, processes and files. */

/** The faults injected into a network link. They apply in both directions. */
export interface LinkFault {
  readonly cut: boolean;
  readonly delayMs: number;
  readonly lossPercent: number;
}

/**
 * The destination of a proxied connection. `port` is a port on 127.0.0.1, and `fault` returns the fault that is
 * currently injected into this link.
 */
export interface LabProxyTarget {
  readonly port: number;
  readonly fault: () => LinkFault;
}

export interface LabListeningPort {
  readonly port: number;
  close(): void;
}

export interface LabForwardedPort extends LabListeningPort {
  /** Returns whether a connection through this port is open at both ends and has received a reply from the server. */
  isInUse(): boolean;
}

export interface LabNetwork {
  /** Opens the port to which the servers send their event streams. */
  listenForEvents(onLine: (line: string) => void): Promise<LabListeningPort>;
  /**
   * Opens a SOCKS proxy for one server's connections to its peers.
   *
   * @param routeTo Returns the target for a requested port, or null to refuse the connection.
   */
  openSocksProxy(routeTo: (port: number) => LabProxyTarget | null): Promise<LabListeningPort>;
  /** Opens a port that forwards one client's connections to one server. */
  openForwardedPort(route: () => LabProxyTarget): Promise<LabForwardedPort>;
  /** Notifies the proxies that a link's fault has changed. */
  notifyFaultsChanged(): void;
  close(): void;
}

/**
 * The operating system services of a lab session. The methods that take a directory throw UsageError
 * (LocalServerFailed).
 */
export interface LabOperatingSystemServices {
  /** Whether processes can be paused. Windows has no signal for that. */
  readonly canPause: boolean;
  /** Returns the same high-resolution clock that the servers use to timestamp their events. */
  createPreciseClock(): () => number;
  openNetwork(): LabNetwork;
  /** Maps each quorum and election port to the id of its server. */
  readPeerPorts(dir: string): Promise<ReadonlyMap<number, number>>;
  /**
   * Adds a server to the configuration files of the local ensemble in `dir`.
   *
   * @returns The id of the new server.
   */
  addServer(dir: string, observer: boolean): Promise<number>;
  /** Removes a server from the configuration files of the local ensemble in `dir`, and deletes the server's data. */
  removeServer(dir: string, id: number): Promise<void>;
}

/** A user's program that a lab script has started. */
export interface LabChildProcess {
  /** The exit code or signal name, or null while the program is running. */
  readonly exit: number | string | null;
  /** Sends a signal to the program and all its child processes. */
  signal(what: 'kill' | 'stop' | 'pause' | 'resume'): void;
}

/**
 * Starts a user's program.
 *
 * @param onLine Called for each line that the program prints.
 * @throws UsageError if the program cannot be started.
 */
export type LabProgramLauncher = (
  argv: readonly string[],
  connectString: string,
  onLine: (line: string) => void,
) => Promise<LabChildProcess>;
