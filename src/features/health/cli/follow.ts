/** `zooscope watch`: reads the servers until it is ended, whatever becomes of them. */

import { createServer, type Server } from 'node:http';
import type { Logger } from '../../../core/base/logger.ts';
import type { HealthFinding } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { formatAddress, type HostPort } from '../../../core/model/server-names.ts';
import { metricsPage } from '../core/exports/metrics-page.ts';
import { findingOf, tagProduct, type Evidence } from '../core/rules/breaches.ts';
import { findingText, KEEPER_COMMANDS } from '../core/messages/wording.ts';
import { WHITELIST } from '../../../app/core/cluster/whitelist.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { listenExclusively } from '../../../platform/network/listen-exclusively.ts';
import { nodeMessenger, runWithInput } from '../node/node-messenger.ts';
import { Monitor } from '../service/monitor.ts';
import { environmentOf, messageOf, Outbox, receiversOf, testReceivers, type Receiver } from '../service/outbox.ts';
import { pause } from '../../../core/tasks/cancel.ts';
import type { CheckParts } from './check.ts';
import { FollowOutput } from './follow-output.ts';
import type { MonitoredEnsemble } from './monitored-ensemble.ts';

const EVERY_MS = 5_000;

export interface FollowParts extends CheckParts {
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** One line on standard error. */
  readonly say: (message: string) => void;
}

function allReceivers({ rules, options: { exec }, dataDirectory }: FollowParts): Receiver[] {
  const receivers = receiversOf(rules, nodeMessenger(dataDirectory), nodeClock);
  if (exec === undefined) return receivers;
  return [
    ...receivers,
    {
      id: '--exec',
      name: '--exec',
      send: (message) => runWithInput(exec, true, JSON.stringify(message), environmentOf(message)),
    },
  ];
}

/** @returns the exit code @throws UsageError where there is nobody to send it to */
export async function sendTest(ensemble: string, parts: FollowParts): Promise<number> {
  const receivers = allReceivers(parts);
  if (receivers.length === 0)
    throw new UsageError('InvalidParams', '--test needs --webhook, --exec, or rules that name a webhook or command');
  const failures = await testReceivers(receivers, ensemble, nodeClock.wallMs());
  for (const failure of failures) parts.say(failure);
  parts.say(`the test reached ${receivers.length - failures.length} of ${receivers.length}`);
  return failures.length === 0 ? 0 : 1;
}

/** @returns the exit code @throws CancelledError; UsageError */
export async function follow(ensemble: MonitoredEnsemble, parts: FollowParts): Promise<number> {
  const {
    rules,
    options: { every = EVERY_MS, count = Infinity, listen },
    signal,
  } = parts;
  if (rules.probe !== null && ensemble.readOnly)
    throw new UsageError('InvalidParams', `the probe writes, and ${ensemble.name} is saved as read-only`);
  const monitor = new Monitor(() => ensemble, rules, parts.logger);
  const output = new FollowOutput(parts.stdout, parts.json, ensemble);
  const say = (message: string): void => {
    output.endLine();
    parts.say(message);
  };
  const outbox = new Outbox(
    nodeClock,
    (_receiver, failure) => failure !== null && say(`an alarm was not delivered: ${failure}`),
  );
  const page = listen === undefined ? null : await servePage(listen, monitor, say);
  const said = new Set<string>();
  const saidUnmeasured = new Set<string>();
  try {
    for (let reading = 1; ; reading++) {
      const outcome = await monitor.take(await ensemble.round());
      for (const finding of blindSpots(monitor, outcome.evidence).filter(({ code }) => !said.has(code))) {
        const { title, why, next } = findingText(finding);
        say(`${title}. ${why} ${next}`);
        said.add(finding.code);
      }
      const unmeasured = monitor.unmeasured.filter((rule) => !saidUnmeasured.has(rule));
      if (unmeasured.length > 0)
        say(`no server reports the metrics for these rules, so they cannot fire: ${unmeasured.join(', ')}`);
      for (const rule of unmeasured) saidUnmeasured.add(rule);
      for (const news of outcome.news) outbox.send(allReceivers(parts), messageOf(ensemble.name, news));
      output.print(outcome, monitor.alarms, count !== Infinity);
      if (reading >= count || output.gone) return 0;
      await pause(nodeClock, every, signal);
    }
  } finally {
    output.endLine();
    page?.close().closeAllConnections();
    await Promise.all([monitor.close(), outbox.close()]);
  }
}

/** What keeps alarms from coming, which whoever starts it has to hear at once. */
function blindSpots({ withoutFigures, alarms }: Monitor, { status }: Evidence): HealthFinding[] {
  const { members, servers } = status;
  const setting = status.isKeeper === true ? KEEPER_COMMANDS : WHITELIST;
  return [
    ...(withoutFigures.length > 0 ? [tagProduct(findingOf('words', 'note', withoutFigures, { setting }), status)] : []),
    ...(members !== null && members.length > servers.length
      ? [findingOf('unlisted', 'note', [], { value: servers.length, all: members.length })]
      : []),
    ...alarms.pending.filter(({ code }) => ['probeRefused', 'noPath', 'unchecked'].includes(code)),
  ];
}

/** A scrape asks no server: it gets the last reading. @throws UsageError PortTaken */
export async function servePage(place: HostPort, monitor: Monitor, say: FollowParts['say']): Promise<Server> {
  const server = createServer(({ url = '' }, response) => {
    const { rules, last, alarms } = monitor;
    response.setHeader('content-type', 'text/plain; version=0.0.4; charset=utf-8');
    if (url.split('?')[0] !== '/metrics') response.writeHead(404).end('The figures are at /metrics\n');
    else if (last === null) response.writeHead(503).end('The servers have not been read yet\n');
    else response.end(metricsPage(rules, last, alarms.firing));
  });
  const port = await listenExclusively(server, { host: place.host, port: place.port }).catch((error: unknown) => {
    throw new UsageError(
      'PortTaken',
      `cannot listen on ${formatAddress(place)} (${(error as NodeJS.ErrnoException).code}): give --listen another port or address`,
    );
  });
  say(`figures for Prometheus at http://${formatAddress({ ...place, port })}/metrics`);
  return server;
}
