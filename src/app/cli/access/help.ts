/**
 * Observes a command's connection attempts. It detects failures that retrying cannot fix, and suggests the option that
 * would fix them.
 */

import { formatServer } from '../../../core/client/connect-string.ts';
import type { Connection, ConnectionEvents, ServerAddress, Transport, WayFailure } from '../../../core/client/transport.ts';
import type { FailureCode } from '../../../core/model/failure-codes.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { hearRefusals, needsPerson } from '../../service/connections/way.ts';
import { createTrouble, type Trouble } from './trouble.ts';

/**
 * A server that has sent nothing after this time is reported as unresponsive. Only an overloaded server takes longer.
 */
const SILENT_MS = 1_000;

const FILES = 'look at --ca, --cert and --key';
const HELP: Readonly<Partial<Record<FailureCode, string>>> = {
  SpeaksTls: 'say --tls',
  SpeaksPlain: 'leave --tls, --ca, --cert and --key out, or name the port for TLS',
  SpeaksHttp: 'name the port for clients, which is often 2181',
  CertificateUntrusted: '--ca FILE names the authority that signed it',
  CertificateSelfSigned: '--ca FILE takes the certificate itself',
  CertificateName: 'use a name of the certificate in the connect string',
  CertificateExpired: 'the server needs a new certificate',
  CertificateNotYetValid: 'look at the clocks',
  CertificateRefused: '--ca FILE says whom to trust',
  ClientCertificateNeeded: '--cert FILE names yours',
  ClientCertificateRefused: '--cert FILE names another one',
  TlsFile: FILES,
  TlsFilePassword: FILES,
};

/**
 * Describes a failure that retrying cannot fix. If the user passed options instead of a saved connection, the text also
 * names the option that helps. Returns null for a transient failure.
 */
function misfitOf(failure: WayFailure, reason: string, server: ServerAddress, typed: boolean): string | null {
  if (failure.layer === 'tunnel') return needsPerson(failure) ? reason : null;
  const help = HELP[failure.code];
  return help === undefined ? null : `${formatServer(server)}: ${reason}${typed ? ` (${help})` : ''}`;
}

/** Reports why the connection attempts to an ensemble fail, mainly before any of its servers has responded. */
export interface FirstNews {
  /** The observing transport. Use it instead of the original transport. */
  readonly transport: Transport;
  /**
   * Resolves with a description once every server has failed because of a wrong setting, or with null once a server
   * sends data.
   */
  readonly misfit: Promise<string | null>;
  /**
   * Resolves when the first connection attempt has passed its tunnel or has ended. Until then, the user may be
   * answering SSH prompts.
   */
  readonly asked: Promise<void>;
  /**
   * Returns the latest failure reasons as one line. Returns null if there are none, or while a server is responding.
   */
  trouble(): string | null;
}

/**
 * Wraps a transport so that its connection failures can be reported.
 *
 * @param serverCount The number of servers in the ensemble.
 * @param usesOptions Whether the access settings come from options, not from a saved connection.
 */
export function listening(transport: Transport, servers: number, typed: boolean): FirstNews {
  const trouble = createTrouble();
  const heard = hearRefusals(transport, servers, (failure, reason, server) => misfitOf(failure, reason, server, typed));
  let pass: () => void = () => undefined;
  const asked = new Promise<void>((resolve) => (pass = resolve));
  return {
    misfit: heard.refusals.then((all) => (all === null ? null : [...new Set(all)].join('; '))),
    asked,
    trouble: () => trouble.text(),
    transport: {
      connect: (server, events) =>
        noting(heard.transport, trouble, server, {
          onStep(step) {
            if (step.layer !== 'tunnel' || step.waits !== true) pass();
            events.onStep?.(step);
          },
          onOpen() {
            pass();
            events.onOpen();
          },
          onData: (chunk) => events.onData(chunk),
          onClose(reason, failure) {
            pass();
            events.onClose(reason, failure);
          },
        }),
    },
  };
}

/** Connects to a server and records any failure of the connection in `failures`. */
function noting(transport: Transport, trouble: Trouble, server: ServerAddress, events: ConnectionEvents): Connection {
  let speaks = false;
  let opened = false;
  const watch = (): (() => void) =>
    nodeClock.after(SILENT_MS, () =>
      trouble.ended(formatServer(server), opened ? 'connected, and no answer yet' : 'no connection yet', false),
    );
  let unwatch = watch();
  const end = (): void => {
    unwatch();
    if (speaks) trouble.fallsSilent();
    speaks = false;
  };
  const connection = transport.connect(server, {
    ...events,
    onStep(step) {
      if (step.layer === 'tunnel') {
        // Do not run the timer while the user may be answering a prompt.
        unwatch();
        unwatch = step.waits === true ? () => undefined : watch();
      }
      events.onStep?.(step);
    },
    onOpen() {
      opened = true;
      events.onOpen();
    },
    onData(chunk) {
      unwatch();
      if (!speaks) trouble.speaks();
      speaks = true;
      events.onData(chunk);
    },
    onClose(reason, failure) {
      // It is normal for a server that has already sent data to close the connection without a reason.
      const isTrouble = reason !== null || !speaks;
      end();
      if (isTrouble)
        trouble.ended(formatServer(server), reason ?? 'the server closed the connection', failure?.layer === 'tunnel');
      events.onClose(reason, failure);
    },
  });
  return {
    write: (bytes) => connection.write(bytes),
    close() {
      end();
      connection.close();
    },
  };
}
