/**
 * A program for the monitoring cost benchmark, which simulates five servers for the 31 days up to now. It takes a
 * folder and a key as arguments, writes the timeline files there, and prints the memory use and load time.
 */

import { DAY, HOUR, MINUTE } from '../../../src/features/health/core/units.ts';
import { nodeLogFolder } from '../../../src/platform/transfer/log-folder.ts';
import { StoredTimeline } from '../../../src/features/health/service/stored-timeline.ts';
import { simulatedMonitor, SimulatedServers } from './simulated-servers.ts';

const [folder = '', key = ''] = process.argv.slice(2);
const DAYS = 31;
const servers = new SimulatedServers(5);
const { read, clock } = simulatedMonitor(servers, undefined, Date.now() - DAYS * DAY);
const stored = new StoredTimeline(nodeLogFolder(folder), key);

function heapMegabytes(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 1e6;
}

const before = heapMegabytes();
for (let day = 1; day <= DAYS; day++) {
  while (clock.monotonicMs() < day * DAY) {
    const leftMs = DAYS * DAY - clock.monotonicMs();
    for (const server of servers.all) {
      Object.assign(server, {
        perSecond: 700 + 400 * Math.sin((2 * Math.PI * leftMs) / DAY) + 200 * Math.random(),
        latencyMs: 2 + Math.random(),
        nodes: server.nodes + 1,
      });
    }
    // The month ends with a leader whose disk becomes slow, followed by an election.
    if (leftMs < 2 * HOUR)
      Object.assign(servers.at(5), { fsyncMs: (2 * HOUR - leftMs) / 25_000, latencyMs: (2 * HOUR - leftMs) / 40_000 });
    if (leftMs < HOUR / 2 && servers.leader === 5) servers.elect(2);
    // Only the polling rate of the last day determines the memory use, so that day is polled as often as with the
    // Health view open.
    const { evidence, events } = await read(leftMs > DAY ? 2 * MINUTE : 4_000);
    await stored.add(evidence.sample, events);
  }
  if ([1, 10, DAYS - 1, DAYS].includes(day))
    console.log(`day ${day}: ${(heapMegabytes() - before).toFixed(1)} MB more on the heap`);
}
await stored.flush();
const points = Object.values(stored.timeline.span(0, Infinity, Infinity).lines)
  .flat(2)
  .filter((value) => value !== null).length;
const cpu = process.cpuUsage();
await new StoredTimeline(nodeLogFolder(folder), key).load();
console.log(
  `${points} points are kept; read back in ${Math.round(process.cpuUsage(cpu).user / 1000)} ms of processor time`,
);
