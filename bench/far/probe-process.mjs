/** The process of the other client. Its argument is the server's port. */
import { cleanUpProcessesAndFiles, LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';
import { startLatencyProbe } from '../lib/probe-client.mjs';
import { serveHelper } from './helper-process.mjs';

/** A short pause gives a job of a few seconds enough samples for a p99. */
const PAUSE_MS = 5;

process.once('exit', cleanUpProcessesAndFiles);
serveHelper(await startLatencyProbe(LOOPBACK_HOST, Number(process.argv[2]), { pauseMs: PAUSE_MS, isConcurrent: true }));
