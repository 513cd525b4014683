/** Groups the steps of a connection test by server for display, and computes the overall result. */

import type { ConnectionTestStep } from '../contract/connections.ts';

/**
 * The one-line form of a server's connection test result. It is used if the server is reachable, or if the same error
 * is already shown in full for another server.
 */
export interface ServerConnectionTestSummary {
  readonly outcome: 'ok' | 'failed';
  /** The error code, or null if the server is reachable. */
  readonly code: string | null;
  readonly tookMs: number;
}

export interface ServerConnectionTestSteps {
  /**
   * The server's address. It is null for the group of steps that are not specific to one server, and that group comes
   * last.
   */
  readonly server: string | null;
  readonly entries: readonly ConnectionTestStep[];
  readonly brief: ServerConnectionTestSummary | null;
}

export function groupTestStepsByServer(steps: readonly ConnectionTestStep[]): ServerConnectionTestSteps[] {
  const byServer = Map.groupBy(steps, ({ server }) => server);
  const hasSeveralServers = [...byServer.keys()].filter((server) => server !== null).length > 1;
  const reportedCodes = new Set<string>();
  return [...byServer]
    .sort(([a], [b]) => Number(a === null) - Number(b === null))
    .map(([server, entries]) => {
      const brief = hasSeveralServers && server !== null ? summarizeServer(entries, reportedCodes) : null;
      return { server, entries, brief };
    });
}

/**
 * Returns a one-line summary, or null if the server's steps must be shown in full.
 *
 * @param reportedCodes The error codes that are already shown in full. This function adds to the set.
 */
function summarizeServer(
  entries: readonly ConnectionTestStep[],
  reportedCodes: Set<string>,
): ServerConnectionTestSummary | null {
  if (
    entries.some(
      ({ outcome, certificate }) => outcome === 'running' || outcome === 'warning' || certificate !== undefined,
    )
  )
    return null;
  const failed = entries.find(({ outcome }) => outcome === 'failed');
  const code = failed?.failure?.code ?? null;
  if (failed !== undefined && (code === null || !reportedCodes.has(code))) {
    if (code !== null) reportedCodes.add(code);
    return null;
  }
  return {
    outcome: failed === undefined ? 'ok' : 'failed',
    code,
    tookMs: entries.reduce((sum, { tookMs }) => sum + (tookMs ?? 0), 0),
  };
}

export interface ConnectionTestVerdict {
  readonly outcome: 'ok' | 'warning' | 'failed';
  /** The step at which the test failed, or null if it passed. */
  readonly step: ConnectionTestStep['step'] | null;
}

/**
 * If several steps fail, the one that comes last in this list is reported. For example, a TLS or login failure is more
 * useful to the user than the fact that one server is down.
 */
const STEPS_BY_PRIORITY: readonly ConnectionTestStep['step'][] = ['session', 'tls', 'auth', 'root'];
/**
 * Returns the step under which a failure is reported. A plaintext connection to a TLS port fails only in the `session`
 * step, but every TLS error is reported under the `tls` step.
 */
const getStepToBlame = ({ step, failure }: ConnectionTestStep): ConnectionTestStep['step'] =>
  failure?.layer === 'tls' ? 'tls' : step;

/**
 * Returns the result of a finished test. If one of several servers is unreachable, that is only a warning, because the
 * session was opened on another server.
 */
export function getConnectionTestVerdict(steps: readonly ConnectionTestStep[]): ConnectionTestVerdict {
  const [failed] = steps
    .filter(({ outcome }) => outcome === 'failed')
    .map(getStepToBlame)
    .sort((a, b) => STEPS_BY_PRIORITY.indexOf(b) - STEPS_BY_PRIORITY.indexOf(a));
  const reached = steps.some(({ step, outcome }) => step === 'session' && (outcome === 'ok' || outcome === 'warning'));
  if (failed !== undefined && (!reached || failed === 'auth' || failed === 'root'))
    return { outcome: 'failed', step: failed };
  return {
    outcome: failed !== undefined || steps.some(({ outcome }) => outcome === 'warning') ? 'warning' : 'ok',
    step: null,
  };
}

/** Returns the servers for which at least one step failed. */
export const listFailedServers = (steps: readonly ConnectionTestStep[]): string[] => [
  ...new Set(steps.flatMap(({ server, outcome }) => (server !== null && outcome === 'failed' ? [server] : []))),
];
