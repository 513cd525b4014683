/**
 * Parses the replies to `srvr` and `mntr` (ServerStats, MonitorCommand) from all server versions. The average latency
 * is an integer before 3.6 and a decimal since then. ClickHouse Keeper's replies (FourLetterCommand.cpp) have the same
 * layout.
 */

import type { ServerStatus } from '../contract/cluster.ts';
import { parseHexId } from '#core/model/zxid.ts';

export type ReportedServerRole = NonNullable<ServerStatus['role']>;

export interface SrvrReport {
  readonly product: 'zookeeper' | 'keeper';
  /**
   * The version without its build suffix, such as `3.8.0`, or `v24.1.1.2048` for ClickHouse Keeper. The `v` is retained
   * so that a Keeper version is never mistaken for a ZooKeeper release.
   */
  readonly version: string | null;
  readonly role: ReportedServerRole | null;
  readonly zxid: bigint | null;
  readonly latencyMs: { readonly min: number; readonly avg: number; readonly max: number } | null;
  readonly received: number | null;
  readonly sent: number | null;
  readonly connections: number | null;
  readonly outstanding: number | null;
  readonly nodeCount: number | null;
}

const ROLES: readonly ReportedServerRole[] = ['leader', 'follower', 'observer', 'standalone', 'read-only'];

/**
 * Parses a reply to `srvr`.
 *
 * @returns null if the reply is not a report, because the command was refused or the server is not serving requests.
 */
export function parseSrvr(text: string): SrvrReport | null {
  const [, name, version] = /^(Zookeeper|ClickHouse Keeper) version: v?([^\s,-]+)/m.exec(text) ?? [];
  if (version === undefined) return null;
  const isKeeper = name === 'ClickHouse Keeper';
  const mode = /^Mode: (\S+)/m.exec(text)?.[1];
  const zxid = /^Zxid: (\S+)/m.exec(text)?.[1];
  // Allow a space before the colon, because old ClickHouse Keeper releases print `Sent : 2`.
  const count = (label: string): number | null =>
    parseReportNumber(new RegExp(`^${label} ?: (\\d+)`, 'm').exec(text)?.[1]);
  return {
    product: isKeeper ? 'keeper' : 'zookeeper',
    version: isKeeper ? `v${version}` : version,
    role: ROLES.find((role) => role === mode) ?? null,
    zxid: zxid === undefined ? null : parseZxid(zxid),
    latencyMs: parseLatency(text),
    received: count('Received'),
    sent: count('Sent'),
    connections: count('Connections'),
    outstanding: count('Outstanding'),
    nodeCount: count('Node count'),
  };
}

/** Old Keeper releases print the zxid in decimal. All other servers print it in hexadecimal, with `0x`. */
function parseZxid(text: string): bigint | null {
  return /^\d{1,19}$/.test(text) ? BigInt.asIntN(64, BigInt(text)) : parseHexId(text);
}

function parseLatency(text: string): SrvrReport['latencyMs'] {
  const match = /^Latency min\/avg\/max: (-?[\d.,]+)\/(-?[\d.,]+)\/(-?[\d.,]+)/m.exec(text);
  const [min, avg, max] = [match?.[1], match?.[2], match?.[3]].map(parseReportNumber);
  if (min === undefined || avg === undefined || max === undefined) return null;
  return min === null || avg === null || max === null ? null : { min, avg, max };
}

/**
 * Parses the proposal sizes at the end of a leader's `srvr` reply, and returns them under the keys that `mntr` uses.
 */
export function parseProposalSizes(text: string): [string, string][] {
  const [, last, max] = /^Proposal sizes last\/min\/max: (\d+)\/\d+\/(\d+)/m.exec(text) ?? [];
  return last === undefined || max === undefined
    ? []
    : [
        ['last_proposal_size', last],
        ['max_proposal_size', max],
      ];
}

/**
 * Parses a reply to `mntr` into a map whose keys have no `zk_` prefix. The map is empty if the reply is not a report.
 */
export function parseMntr(text: string): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const line of text.split('\n')) {
    // A key may contain spaces, because some keys contain a znode's name. On Windows, a line ends with CR.
    const match = /^zk_([^\t]+)\t(.*)$/s.exec(line);
    if (match !== null) values.set(match[1] as string, (match[2] as string).trim());
  }
  return values;
}

/**
 * Parses a number from a `srvr` or `mntr` report. A decimal comma is accepted, because servers in some locales print
 * one.
 */
export function parseReportNumber(text: string | undefined): number | null {
  if (text === undefined) return null;
  const value = Number(text.replace(',', '.'));
  return Number.isFinite(value) ? value : null;
}

/** Whether a reply says that the four-letter command is not allowed by `4lw.commands.whitelist`. */
export function isWhitelistRefusal(text: string): boolean {
  return text.includes('is not executed because it is not in the whitelist');
}

/** A ZooKeeper or Keeper server without a leader sends this reply to every command. */
export const isNotServingReply = (text: string): boolean => text.includes('not currently serving requests');
