/** What the stage needs of the outside world. */

/** What is wrong with a line, in both directions. */
export interface LineFault {
  readonly cut: boolean;
  readonly delayMs: number;
  readonly lossPercent: number;
}

/** Where a connection goes on 127.0.0.1, and how its line is at each moment. */
export interface Route {
  readonly port: number;
  readonly fault: () => LineFault;
}

export interface StagePort {
  readonly port: number;
  close(): void;
}

export interface ForwardedPort extends StagePort {
  /** Whether a connection through it is open at both ends, and the server has answered on it. */
  inUse(): boolean;
}

export interface StageNetwork {
  /** Takes the streams of servers. */
  events(onLine: (line: string) => void): Promise<StagePort>;
  /** A SOCKS proxy for one server. @param routeTo null refuses */
  socks(routeTo: (port: number) => Route | null): Promise<StagePort>;
  /** A port for one client that stands for one server's. */
  forward(route: () => Route): Promise<ForwardedPort>;
  /** A fault is another now. */
  changed(): void;
  close(): void;
}

/** Those that take a directory throw UsageError LocalServerFailed. */
export interface StageMachine {
  /** Windows has no signal that pauses a process. */
  readonly canPause: boolean;
  /** The clock by which servers stamp their events. */
  fineClock(): () => number;
  openNetwork(): StageNetwork;
  /** Whose each quorum and election port is. */
  peerPorts(dir: string): Promise<ReadonlyMap<number, number>>;
  /** @returns its id */
  addServer(dir: string, observer: boolean): Promise<number>;
  /** With its data. */
  removeServer(dir: string, id: number): Promise<void>;
}

/** A program of a person's that a script has started. */
export interface Program {
  /** Its exit code or signal; null while it runs. */
  readonly exit: number | string | null;
  /** To it and all that it has started. */
  signal(what: 'kill' | 'stop' | 'pause' | 'resume'): void;
}

/** @param onLine for each line that it prints @throws UsageError when it cannot be started */
export type StartProgram = (
  argv: readonly string[],
  connectString: string,
  onLine: (line: string) => void,
) => Promise<Program>;
