/** Reads the counters of one server, with four-letter commands or from its AdminServer. It needs no session. */

import { parseMemberList } from '#app/ensemble/core/parse-config.ts';
import {
  isWhitelistRefusal,
  parseMntr,
  parseReportNumber,
  parseSrvr,
  type SrvrReport,
} from '#app/ensemble/service/parse-srvr.ts';
import { SERVER_QUERY_TIMEOUT_MS, getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import {
  queryAdminServer,
  queryFourLetterCommand,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { getErrorText, removeMessagePrefix, type MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { isConnectionDropped } from '#core/messages/network.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { ZooError } from '#core/model/errors.ts';
import { ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import {
  listClientConnections,
  UNAVAILABLE_CONNECTION_LIST,
  type ClientConnectionList,
} from '../../sessions/service/list-connections.ts';
import { counterMessages } from '../contract/counter-messages.ts';
import type { ServerSample } from '../core/counters/sample.ts';
import { parseTrafficMetrics } from './parse-metrics.ts';

interface MetricsReply {
  readonly command: ServerSample['metricsCommand'];
  readonly values: ReadonlyMap<string, string>;
  /** The number of probes that had been sent when the server replied. */
  readonly probes: number;
}

export class ServerSampler {
  readonly #address: ServerAddress;
  readonly #server: string;
  #wasOffline = false;
  #hasAdminServer = false;
  /** The number of four-letter commands that the server has replied to. It counts each as a received packet. */
  #probes = 0;

  constructor(address: ServerAddress) {
    this.#address = address;
    this.#server = formatServer(address);
  }

  /**
   * Sends one command at a time, so that it uses only one of the connections that maxClientCnxns allows.
   *
   * @throws CancelledError if the signal is aborted. Other errors are reported in the sample.
   */
  async sample(deps: ServerQueryDeps, signal: CancelSignal | undefined): Promise<ServerSample> {
    const context = this.#createContext(deps);
    const { clock } = deps;

    const srvr = await this.#querySrvr(context, signal);
    const report = parseSrvr(srvr.text);
    const srvrPackets = report?.received == null ? null : report.received - this.#probes;
    const isKeeper = report?.product === 'keeper';
    // The server may have restarted with another whitelist.
    if (this.#wasOffline && report !== null) deps.refused.delete(this.#server);

    const metrics = srvr.isHopeless || isKeeper ? null : await this.#queryMetrics(context, signal);
    const metricsAtMs = clock.monotonicMs();
    const values = metrics?.values ?? new Map<string, string>();

    const list = srvr.isHopeless
      ? UNAVAILABLE_CONNECTION_LIST
      : await listClientConnections(context, this.#address, report, signal);

    if (metrics?.command === 'AdminServer monitor' || list.listSource === 'adminServer') this.#hasAdminServer = true;
    const hasReplied = report !== null || metrics !== null || list.listSource !== null || isWhitelistRefusal(srvr.text);
    this.#wasOffline = !hasReplied;

    return {
      ...parseTrafficMetrics(values),
      server: this.#server,
      atMs: list.listSource === null ? metricsAtMs : (metricsAtMs + clock.monotonicMs()) / 2,
      failure: hasReplied ? null : srvr.failure,
      isKeeper,
      ...readVersionAndRole(report, values),
      // ClickHouse Keeper does not count four-letter commands.
      packets: isKeeper ? report.received : (countPacketsWithoutProbes(metrics) ?? srvrPackets),
      connectionCount: report?.connections ?? parseReportNumber(values.get('num_alive_connections')),
      metricsCommand: metrics?.command ?? null,
      ...toConnectionFields(list),
      refused: [...getRefusedCommands(deps, this.#address)],
    };
  }

  /**
   * Returns the number of servers in the ensemble according to `conf`, or null if the server does not list them.
   *
   * @throws CancelledError if the signal is aborted.
   */
  async countMembers(deps: ServerQueryDeps, signal: CancelSignal | undefined): Promise<number | null> {
    const conf = await queryFourLetterCommand(this.#createContext(deps), this.#address, 'conf', signal);
    return parseMemberList(conf ?? '').length || null;
  }

  /** Returns query functions that count the probes. */
  #createContext(deps: ServerQueryDeps): ServerQueryDeps {
    if (this.#hasAdminServer) getRefusedCommands(deps, this.#address).delete('admin');
    return {
      ...deps,
      ask: async (...request) => {
        const text = await deps.ask(...request);
        if (text !== '') this.#probes++;
        return text;
      },
    };
  }

  /**
   * Sends `srvr`, which servers allow by default. `failure` explains the reply in case no other command succeeds.
   * `isHopeless` means that other commands would only wait for their timeouts, or get the same reply.
   */
  async #querySrvr(
    context: ServerQueryDeps,
    signal: CancelSignal | undefined,
  ): Promise<{ text: string; failure: MessageText; isHopeless: boolean }> {
    const startMs = context.clock.monotonicMs();
    try {
      const text = await context.ask(this.#address, 'srvr', { timeoutMs: SERVER_QUERY_TIMEOUT_MS, signal });
      if (text.includes('not currently serving requests'))
        return { text, failure: serviceMessages.notServing(), isHopeless: true };
      return {
        text,
        failure: text === '' ? counterMessages.noReply() : counterMessages.notZooKeeper(),
        isHopeless: false,
      };
    } catch (error) {
      ignoreZooErrorUnlessCancelled(error);
      const isHopeless = context.clock.monotonicMs() - startMs > SERVER_QUERY_TIMEOUT_MS / 2;
      const wasAccepted =
        error instanceof ZooError && (!error.retrySafe || isConnectionDropped(error.message)) && !isHopeless;
      const failure = wasAccepted ? counterMessages.noReply() : removeMessagePrefix(this.#server, getErrorText(error));
      return { text: '', failure, isHopeless };
    }
  }

  async #queryMetrics(context: ServerQueryDeps, signal: CancelSignal | undefined): Promise<MetricsReply | null> {
    const values = parseMntr((await queryFourLetterCommand(context, this.#address, 'mntr', signal)) ?? '');
    if (values.size > 0) return { command: 'mntr', values, probes: this.#probes };
    const fields = await queryAdminServer(context, this.#address, 'monitor', signal);
    if (fields === null) return null;
    const entries = Object.entries(fields).map(([key, value]) => [key, String(value)] as const);
    return { command: 'AdminServer monitor', values: new Map(entries), probes: this.#probes };
  }
}

/** Prefers the reply to `srvr` to the metrics. */
function readVersionAndRole(
  report: SrvrReport | null,
  metrics: MetricsReply['values'],
): Pick<ServerSample, 'version' | 'role'> {
  return {
    version: report?.version ?? /^[\d.]+/.exec(metrics.get('version') ?? '')?.[0] ?? null,
    role: report?.role ?? metrics.get('server_state') ?? null,
  };
}

function countPacketsWithoutProbes(metrics: MetricsReply | null): number | null {
  if (metrics === null) return null;
  const packets = parseReportNumber(metrics.values.get('packets_received'));
  return packets === null ? null : packets - metrics.probes;
}

function toConnectionFields({
  listSource,
  clients,
  gap,
}: ClientConnectionList): Pick<ServerSample, 'connectionsCommand' | 'connections' | 'isListPartial'> {
  if (listSource === null) return { connectionsCommand: null, connections: null, isListPartial: false };

  return {
    connectionsCommand: listSource === 'adminServer' ? 'AdminServer connections' : listSource,
    connections: clients.flatMap(({ session, address, sinceMs, received }) =>
      session === null || received === null ? [] : [{ session, address, sinceMs, received }],
    ),
    isListPartial: gap !== null,
  };
}
