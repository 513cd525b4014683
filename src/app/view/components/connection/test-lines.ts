/** A connection test as it is read: which servers are worth their lines, and what it comes to. In: the steps. Pure. */

import type { TestStep } from '../../../contract/connections.ts';

/** A server in one line: it can be reached, or fails as another one did. */
export interface BriefServer {
  readonly outcome: 'ok' | 'failed';
  /** Of the failure. */
  readonly code: string | null;
  readonly tookMs: number;
}

export interface TestedServer {
  /** Null for what was tried on one of them, which comes last. */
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

/** @param told codes of failures that stand in full already */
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
  /** The layer where it ends. */
  readonly step: TestStep['step'] | null;
}

/** What fails behind an open port tells more than a server that is down; the later here, the more. */
const LATER_STEPS: readonly TestStep['step'][] = ['session', 'tls', 'auth', 'root'];
/** A port that wants TLS shows it only when a session is asked for. */
const blamedStep = ({ step, failure }: TestStep): TestStep['step'] => (failure?.layer === 'tls' ? 'tls' : step);

/** Of a test that has ended. One server of several that cannot be reached is a warning: the session was opened on another. */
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

/** Those that failed at some layer of their own. */
export const failedServers = (steps: readonly TestStep[]): string[] => [
  ...new Set(steps.flatMap(({ server, outcome }) => (server !== null && outcome === 'failed' ? [server] : []))),
];
