/** Checks that an action does not harm the tight rig. The limits are stated here, so that src cannot change them. */

import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect } from 'vitest';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { startProductionRig, type ProductionRig } from '../../support/production-rig.ts';
import type { TightRigOptions } from '../../support/tight-rig.ts';
import {
  describeExchange,
  describeTraffic,
  formatMegabytes,
  type TrafficRecording,
} from '../../support/traffic-meter.ts';

/** Each case is just large enough to break a limit if it is read carelessly. */
export const TEST_TREE = {
  largeCollections: 24,
  largeValues: 24,
  leakedLocks: 21_000,
  lockNameLength: 100,
  longNameParents: 4,
};

const MAX_HEAP_GROWTH_BYTES = 16e6;
const MAX_SHARED_REPLY_BYTES = 2e6;
/** Measuring a heap takes half a second, so smaller actions are covered by the next measurement. */
const MIN_MEASURED_TRAFFIC_BYTES = 4e6;
const RETAINED_TRANSACTIONS = 500;
const ROUND_TRIP_MS = 10;
const QUIET_MS = 600;
const QUIET_BYTES = 4_000;
const MAX_QUIET_WAIT_MS = 8_000;

export class HarmMonitor {
  rig!: ProductionRig;
  /** Another client of the user's server. */
  #bystander: ZooKeeper | undefined;
  readonly #bystanderStates: string[] = [];
  readonly #initialHeaps = new Map<number, number>();

  /** Call it inside a `describe`, for whose tests it runs a rig. */
  constructor(tight: TightRigOptions) {
    beforeAll(async () => {
      this.rig = await startProductionRig({ tight, roundTripMs: ROUND_TRIP_MS });
      const client = await this.#connectBystander();
      // The servers still hold the large transactions of the set-up. Freeing those later would hide growth.
      const write = () => client.setData('/jobs', new Uint8Array(), -1);
      await Promise.all(Array.from({ length: RETAINED_TRANSACTIONS }, write));
      for (const { id } of this.rig.ensemble.servers) {
        const { liveBytes, totalBytes } = await this.rig.measureHeap(id);
        expect(liveBytes / totalBytes, 'the used part of the heap').toSatisfy((used) => used > 0.5 && used < 0.7);
        this.#initialHeaps.set(id, liveBytes);
      }
    });
    afterAll(async () => {
      await this.#bystander?.close();
      await this.rig?.stop();
    });
  }

  /** Runs the action and returns its traffic. Harm fails the test, which continues so that one run shows everything. */
  async check(name: string, action: (traffic: TrafficRecording) => Promise<unknown>): Promise<TrafficRecording> {
    using traffic = this.rig.traffic.record();
    try {
      await action(traffic);
    } finally {
      const harm = await this.#findHarm(1, traffic.bytesToClient > MIN_MEASURED_TRAFFIC_BYTES);
      const oversized = traffic.exchanges.filter(
        ({ paths, replyBytes }) => replyBytes > MAX_SHARED_REPLY_BYTES && new Set(paths).size !== 1,
      );
      const problems = [...harm, ...oversized.slice(0, 3).map((each) => `oversized reply: ${describeExchange(each)}`)];
      const description = `${name}: ${problems.join(', ')}\n${describeTraffic(traffic)}\n`;
      if (process.env['ZOOSCOPE_TRAFFIC'] === '1') process.stderr.write(description);
      expect.soft(problems, description).toEqual([]);
      if (harm.length > 0) await this.#recover();
    }
    return traffic;
  }

  /** Compares every server with its state at the start. */
  async checkAllServers(): Promise<void> {
    for (const { id } of this.rig.ensemble.servers) expect(await this.#findHarm(id, true)).toEqual([]);
    expect(await this.#bystander?.exists('/')).not.toBeNull();
  }

  /** Waits until the link carries little more than polls. A view that never rests is left to the checks. */
  async waitUntilQuiet(): Promise<void> {
    for (let waitedMs = 0; waitedMs < MAX_QUIET_WAIT_MS; waitedMs += QUIET_MS) {
      using traffic = this.rig.traffic.record();
      await delay(QUIET_MS);
      if (traffic.bytesToClient < QUIET_BYTES) return;
    }
  }

  async #findHarm(id: number, measuresHeap: boolean): Promise<string[]> {
    const dead = this.rig.ensemble.servers.filter(({ running }) => !running);
    if (dead.length > 0) return dead.map((each) => `server ${each.id} exited: ${each.log().trim().split('\n').at(-1)}`);
    if (this.#bystanderStates.length > 0) return [`another client became ${this.#bystanderStates.join(', ')}`];
    if (!measuresHeap) return [];
    const growth = (await this.rig.measureHeap(id)).liveBytes - this.#initialHeaps.get(id)!;
    if (process.env['ZOOSCOPE_TRAFFIC'] === '1') process.stderr.write(`Heap ${id}: ${formatMegabytes(growth)} more\n`);
    return growth < MAX_HEAP_GROWTH_BYTES ? [] : [`the heap of server ${id} grew by ${formatMegabytes(growth)}`];
  }

  /** Restarts the harmed servers, so that later actions are not blamed. */
  async #recover(): Promise<void> {
    await this.#bystander?.close();
    const harmed = this.rig.ensemble.servers.filter(({ id, running }) => id === 1 || !running);
    await Promise.all(harmed.map((server) => server.restart()));
    await this.#connectBystander();
  }

  async #connectBystander(): Promise<ZooKeeper> {
    this.#bystander = await connect(this.rig.ensemble.server(1).connectString);
    this.#bystanderStates.length = 0;
    this.#bystander.stateChanges.on(({ state }) => void this.#bystanderStates.push(state));
    return this.#bystander;
  }
}
