/** The process of the delayed link. Its arguments are the server's port and the round-trip time in milliseconds. */
import { setTimeout as delay } from 'node:timers/promises';
import { startSlowLink } from '../lib/slow-link.mjs';
import { computeQuantile } from '../lib/table.mjs';
import { serveHelper } from './helper-process.mjs';

const LAG_SAMPLE_MS = 10;

const { port, link } = await startSlowLink(Number(process.argv[2]), Number(process.argv[3]));
/** @type {{ roundTrips: number, cpu: NodeJS.CpuUsage, lags: number[] } | null} */
let measurement = null;
/** @type {NodeJS.Timeout | undefined} */
let stallTimer;

/** Records how late this process's timers fire. The link delivers bytes that much too late. */
async function sampleLag() {
  for (const own = measurement; own !== null && own === measurement;) {
    const dueMs = performance.now() + LAG_SAMPLE_MS;
    await delay(LAG_SAMPLE_MS);
    own.lags.push(Math.max(0, performance.now() - dueMs));
  }
}

serveHelper({
  getPort: () => port,
  configure: (/** @type {object} */ conditions) => link.configure(conditions),
  /** @param {number} stallMs @param {number} intervalMs */
  startStalls(stallMs, intervalMs) {
    stallTimer = setInterval(() => link.stall('toServer', stallMs), intervalMs);
  },
  stopStalls: () => clearInterval(stallTimer),
  startMeasuring() {
    measurement = { roundTrips: link.completedRoundTrips, cpu: process.cpuUsage(), lags: [] };
    void sampleLag();
  },
  stopMeasuring() {
    if (measurement === null) throw new Error('No measurement is running.');
    const { roundTrips, cpu, lags } = measurement;
    measurement = null;
    const { user, system } = process.cpuUsage(cpu);
    return {
      roundTrips: link.completedRoundTrips - roundTrips,
      cpuMs: (user + system) / 1000,
      lagMs: computeQuantile(lags, 0.99),
    };
  },
});
