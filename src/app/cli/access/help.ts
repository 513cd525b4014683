/** Which option helps where the way to a server ended, and when there is no use in waiting. */

import { formatServer } from '../../../core/client/connect-string.ts';
import type { Connection, ConnectionEvents, ServerAddress, Transport, WayFailure } from '../../../core/client/transport.ts';
import type { FailureCode } from '../../../core/model/failure-codes.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { hearRefusals, needsPerson } from '../../service/connections/way.ts';
import { createTrouble, type Trouble } from './trouble.ts';

/** Whoever is there answers sooner, but for a server at the end of its strength. */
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

/** What no patience mends, with the option that does where options were typed; null: weather. */
function misfitOf(failure: WayFailure, reason: string, server: ServerAddress, typed: boolean): string | null {
  if (failure.layer === 'tunnel') return needsPerson(failure) ? reason : null;
  const help = HELP[failure.code];
  return help === undefined ? null : `${formatServer(server)}: ${reason}${typed ? ` (${help})` : ''}`;
}

/** What the ways to the servers of one ensemble tell, above all before the first of them speaks. */
export interface FirstNews {
  /** To be used in the place of the other. */
  readonly transport: Transport;
  /** What is wrong, once the way to every server has ended at a setting; null once one of them speaks. */
  readonly misfit: Promise<string | null>;
  /** Resolves when the first way is through its tunnel, or has ended: until then a person may be answering questions. */
  readonly asked: Promise<void>;
  /** What the ways gave as their reasons last, in one line; null where there is none, and while a server speaks. */
  trouble(): string | null;
}

/**
 * @param servers how many the ensemble has
 * @param typed whether it is reached by options, not by a saved connection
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

/** Connects, and notes what is wrong with the way. */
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
        // A person may be answering questions.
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
      // Whoever has spoken may end without a reason.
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
