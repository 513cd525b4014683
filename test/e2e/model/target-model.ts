/** Predicts where each write may go while the user edits connections. It never reads the app's state. */

import { posix } from 'node:path';

/** A location is an ensemble and a chroot. All have the same paths, so that a misdirected write would succeed. */
export const LOCATIONS = ['a', 'b', 'a/eu', 'b/eu'];
/** `moved` is a second address of ensemble `a`. */
export const ADDRESSES = [...LOCATIONS, 'moved'];
export const toLocation = (address: string): string => address.replace('moved', 'a');

interface ModelSettings {
  readonly address: string;
  readonly readOnly: boolean;
}

export class ModelConnection {
  readonly name: string;
  saved: ModelSettings;
  /** The settings of the open connection. */
  active: ModelSettings;
  hasPermit = false;
  /** Whether a restart has reopened the connection as production. */
  isHeldReadOnly = false;
  /** The console has its own session, which only the user renews. */
  hasConsoleExpired = false;
  draft: string | null = null;
  /** The subtree whose deletion the console is asking about. */
  promptPath: string | null = null;

  constructor(name: string, settings: ModelSettings) {
    this.name = name;
    this.saved = settings;
    this.active = settings;
  }

  get isRetargeted(): boolean {
    return this.saved.address !== this.active.address;
  }

  get needsPermit(): boolean {
    return this.active.readOnly || this.isHeldReadOnly;
  }

  get canWrite(): boolean {
    return !this.needsPermit || this.hasPermit;
  }

  /** Settings for another address can make the open connection read-only, but never writable. */
  save(settings: ModelSettings): void {
    this.saved = settings;
    const readOnly = settings.readOnly || (this.isRetargeted && this.active.readOnly);
    if (readOnly !== this.active.readOnly) this.hasPermit = this.isHeldReadOnly = false;
    this.active = { ...this.active, readOnly };
  }

  restart(isProduction: boolean): void {
    Object.assign(this, new ModelConnection(this.name, this.saved), { isHeldReadOnly: isProduction });
  }

  reopen(): void {
    if (this.isRetargeted) this.restart(false);
  }
}

/** The deletion of a subtree, with the address at which the user requested it. */
export interface ModelDeletion {
  readonly connection: ModelConnection;
  readonly path: string;
  address: string;
  /** Set for a job that was resumed at another address. Its first run may have left an entry with the earlier one. */
  hasMoved?: boolean;
}

export const isAtSameAddress = ({ connection, address }: ModelDeletion): boolean =>
  connection.active.address === address;
export const isAtSameLocation = ({ connection, address }: ModelDeletion): boolean =>
  toLocation(connection.active.address) === toLocation(address);

/** The znodes of both ensembles, by keys such as `a/eu/flag`. Any write changes a `revision` or a `pzxid`. */
export type EnsembleContents = Map<string, { data: string; revision: string; pzxid: string }>;

export class TargetModel {
  readonly connections = [
    new ModelConnection('orders', { address: 'a', readOnly: false }),
    new ModelConnection('billing', { address: 'b', readOnly: true }),
  ];
  selected = this.connections[0]!;
  dialog: (ModelDeletion & { readonly kind: 'Delete' | 'Undo' }) | null = null;
  job: (ModelDeletion & { readonly jobId: string; state: 'running' | 'paused' | 'ended' }) | null = null;
  undoable: ModelDeletion[] = [];
  serial = 0;
  #contents: EnsembleContents = new Map();
  /** The writes that the current step must make. Null stands for a deletion. */
  readonly #expected = new Map<string, string | null>();

  get expectsWrites(): boolean {
    return this.#expected.size > 0;
  }

  expectWrite(address: string, path: string, data: string | null): void {
    this.#expected.set(toLocation(address) + path, data);
  }

  /** Expects the creation or deletion of a znode and its only child. */
  expectSubtree(address: string, path: string, data: string | null): void {
    for (const each of [path, `${path}/child`]) this.expectWrite(address, each, data);
  }

  listForbiddenWrites(contents: EnsembleContents): string[] {
    const parents = [...this.#expected.keys()].map((key) => posix.dirname(key));
    return [...new Set([...this.#contents.keys(), ...contents.keys()])].filter((key) => {
      const before = this.#contents.get(key);
      const now = contents.get(key);
      if (this.#expected.has(key)) return false;
      return before?.revision !== now?.revision || (before?.pzxid !== now?.pzxid && !parents.includes(key));
    });
  }

  listMissingWrites(contents: EnsembleContents): string[] {
    return [...this.#expected].filter(([key, data]) => (contents.get(key)?.data ?? null) !== data).map(([key]) => key);
  }

  /** Makes the contents the baseline of the next step. */
  accept(contents: EnsembleContents): void {
    this.#contents = contents;
    this.#expected.clear();
  }
}
