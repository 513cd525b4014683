/** Groups the steps of a connection test by server for display, and computes the overall result. */

import type { TestStep } from '../../../contract/connections.ts';

/** A one-line result for a server that is reachable, or that fails with an error already shown for another server. */
export interface BriefServer {
  readonly outcome: 'ok' | 'failed';
  /** The error code, or null if the server is reachable. */
  readonly code: string | null;
  readonly tookMs: number;
}

export interface TestedServer {
  /** Null for the steps that are not specific to one server. That group comes last. */
  readonly server: string | null;
  readonly entries: readonly TestStep[];
  readonly brief: BriefServer | null;
}

export function serversOf(steps: readonly TestStep[]): TestedServer[] {
  const byServer = new Map<string | null, TestStep[]>();
  for (const entry of steps) byServer.set(entry.server, [...(byServer.get(entry.server) ?? []), entry]);
  const several = [...byServer.keys()].filter((server) => server !== null).length > 1;
  const told = new Set<string>();
  return [...byServer]
    .sort(([a], [b]) => Number(a === null) - Number(b === null))
    .map(([server, entries]) => {
      const brief = several && server !== null ? briefOf(entries, told) : null;
      return { server, entries, brief };
    });
}

/**
 * Returns a one-line summary, or null if the server's steps must be shown in full.
 *
 * @param reportedCodes The error codes that are already shown in full. This function adds to the set.
 */
function briefOf(entries: readonly TestStep[], told: Set<string>): BriefServer | null {
  if (
    entries.some(
      ({ outcome, certificate }) => outcome === 'running' || outcome === 'warning' || certificate !== undefined,
    )
  )
    return null;
  const failed = entries.find(({ outcome }) => outcome === 'failed');
  const code = failed?.failure?.code ?? null;
  if (failed !== undefined && (code === null || !told.has(code))) {
    if (code !== null) told.add(code);
    return null;
  }
  return {
    outcome: failed === undefined ? 'ok' : 'failed',
    code,
    tookMs: entries.reduce((sum, { tookMs }) => sum + (tookMs ?? 0), 0),
  };
}

export interface TestVerdict {
  readonly tone: 'ok' | 'warning' | 'failed';
  /** The step at which the test failed, or null if it passed. */
  readonly step: TestStep['step'] | null;
}

/**
 * Decides which failure to report, in ascending priority. A failure behind an open port is more informative than a
 * server that is down.
 */
const LATER_STEPS: readonly TestStep['step'][] = ['session', 'tls', 'auth', 'root'];
/** Blames the TLS step for TLS errors. A port that requires TLS reveals this only in the session step. */
const blamedStep = ({ step, failure }: TestStep): TestStep['step'] => (failure?.layer === 'tls' ? 'tls' : step);

/**
 * Returns the result of a finished test. If one of several servers is unreachable, that is only a warning, because the
 * session was opened on another server.
 */
export function verdictOf(steps: readonly TestStep[]): TestVerdict {
  const [failed] = steps
    .filter(({ outcome }) => outcome === 'failed')
    .map(blamedStep)
    .sort((a, b) => LATER_STEPS.indexOf(b) - LATER_STEPS.indexOf(a));
  const reached = steps.some(({ step, outcome }) => step === 'session' && (outcome === 'ok' || outcome === 'warning'));
  if (failed !== undefined && (!reached || failed === 'auth' || failed === 'root'))
    return { tone: 'failed', step: failed };
  return {
    tone: failed !== undefined || steps.some(({ outcome }) => outcome === 'warning') ? 'warning' : 'ok',
    step: null,
  };
}

/** Returns the servers for which at least one step failed. */
export const failedServers = (steps: readonly TestStep[]): string[] => [
  ...new Set(steps.flatMap(({ server, outcome }) => (server !== null && outcome === 'failed' ? [server] : []))),
];
