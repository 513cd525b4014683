/** Defines the calls of the Traffic tab. None of them stores anything. */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import type { FailureAdviceByCode } from '../../app/shared/contract/failures.ts';
import { ConnectionRefSchema, CountSchema } from '../../app/shared/contract/shapes.ts';
import { TrafficReport } from './contract/report.ts';

export const MAX_CAPTURE_SECONDS = 3_600;
/** The name of a network interface, such as `eth0.100`. It can be neither an option nor shell syntax. */
export const INTERFACE_NAME_PATTERN = /^[A-Za-z0-9][\w.:@-]{0,63}$/;

const PortsSchema = v.array(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)));
const PathSchema = v.pipe(v.string(), v.trim(), v.maxLength(4_096));
/** The caller selects the ID. It identifies the call in `traffic.progress` and `traffic.stopCapture`. */
const runFields = { runId: v.pipe(v.string(), v.maxLength(64)) };

/** The sources that a live connection offers besides its counters. */
export const TrafficSourceInfo = v.object({
  /** The plaintext client ports. The list is empty if only TLS ports are known. */
  ports: PortsSchema,
  /** The SSH host as `[user@]host[:port]`, or null if the connection has none. */
  sshHost: v.nullable(v.string()),
  /** Whether the connection string shows that a server runs on the SSH host. Otherwise that is unknown. */
  isSshHostServer: v.boolean(),
  /** The archive of the connection's backups, or null if none are set up. */
  backupArchive: v.nullable(v.string()),
});
export type TrafficSourceInfo = v.InferOutput<typeof TrafficSourceInfo>;

/** Everything that the user confirms before a live capture. It determines the remote command completely. */
export const LiveCaptureRequest = v.object({
  sshHost: v.string(),
  ports: v.pipe(PortsSchema, v.minLength(1)),
  networkInterface: v.pipe(v.string(), v.regex(INTERFACE_NAME_PATTERN)),
  seconds: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_CAPTURE_SECONDS)),
  sudo: v.boolean(),
});
export type LiveCaptureRequest = v.InferOutput<typeof LiveCaptureRequest>;

export const trafficCommands = {
  'traffic.describeSources': defineCommand('read', ConnectionRefSchema, TrafficSourceInfo),
  /** Queries the counters of every server, if the budget allows. `hasRates` is false after the first call. */
  'traffic.sampleCounters': defineCommand(
    'read',
    ConnectionRefSchema,
    v.object({ report: TrafficReport, hasRates: v.boolean() }),
  ),
  /** @property isUpload Deletes the file after reading it. Only a file in the upload folder can be deleted. */
  'traffic.readCapture': defineCommand(
    'admin',
    v.object({ ...runFields, file: PathSchema, isUpload: v.boolean() }),
    TrafficReport,
  ),
  /** @property lastMs The length of the period that ends with the newest transaction. Null reads all logs. */
  'traffic.readLogs': defineCommand(
    'read',
    v.object({ ...runFields, path: PathSchema, identityFile: PathSchema, lastMs: v.nullable(CountSchema) }),
    TrafficReport,
  ),
  /**
   * Runs tcpdump on the connection's SSH host, and returns the totals when the capture ends. It fails if the host or the
   * ports are not those of the connection.
   */
  'traffic.capture': defineCommand(
    'admin',
    v.object({ ...runFields, connectionId: v.string(), ...LiveCaptureRequest.entries }),
    TrafficReport,
  ),
  /** Ends a live capture early. Its `traffic.capture` call then returns as usual. */
  'traffic.stopCapture': defineCommand('admin', v.object(runFields), v.null()),
};

export const trafficEvents = {
  /** Reports the fraction of a file that has been read, or the recent traffic of a live capture. */
  'traffic.progress': v.object({ ...runFields, fraction: v.optional(v.number()), report: v.optional(TrafficReport) }),
};

export const trafficFailures = {
  CaptureFailed: { layer: 'tunnel', hint: null },
  BadCapture: { layer: 'request', hint: null },
} as const satisfies FailureAdviceByCode;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    traffic: typeof trafficFailures;
  }
}

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof trafficCommands> {}
  interface Events extends Readonly<typeof trafficEvents> {}
}
