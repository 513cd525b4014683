/**
 * Writes a server's events as JSON lines. If the reader is slow or disconnected, events are dropped, so that the server
 * is never blocked.
 */

import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { connect } from 'node:net';
import type { Writable } from 'node:stream';
import type { Logger } from '../../core/base/logger.ts';
import { UsageError } from '../../core/model/errors.ts';
import { SERVER_EVENTS_VERSION, type ServerEventSink } from '../../core/model/server-events.ts';
import { createHighResolutionWallClock } from '../../platform/runtime/high-resolution-clock.ts';

const MAX_BUFFERED_BYTES = 4 * 1024 * 1024;

/**
 * Opens the event stream and writes the `started` event.
 *
 * @param target A file to append to, or `tcp:PORT` for a listener on 127.0.0.1.
 * @throws UsageError BadOptions if the target cannot be opened.
 */
export async function openServerEventStream(target: string, server: number, logger: Logger): Promise<ServerEventSink> {
  const out = await openTarget(target).catch((error: Error) => {
    throw new UsageError('BadOptions', `cannot open --events ${target}: ${error.message}`);
  });
  out.on('error', (error) => logger.log('warn', `the event stream was closed: ${error.message}`));
  const now = createHighResolutionWallClock();
  let dropped = 0;
  const emit: ServerEventSink = (event) => {
    if (!out.writable) return;
    if (dropped > 0 || out.writableLength > MAX_BUFFERED_BYTES) dropped++;
    else out.write(`${JSON.stringify({ at: now(), server, ...event })}\n`);
  };
  out.on('drain', () => {
    const count = dropped;
    dropped = 0;
    if (count > 0) emit({ kind: 'dropped', count });
  });
  emit({ kind: 'started', version: SERVER_EVENTS_VERSION });
  return emit;
}

async function openTarget(target: string): Promise<Writable> {
  if (!target.startsWith('tcp:')) {
    const file = createWriteStream(target, { flags: 'a', mode: 0o600 });
    await once(file, 'ready');
    return file;
  }
  const socket = connect({ host: '127.0.0.1', port: Number(target.slice('tcp:'.length)), noDelay: true });
  await once(socket, 'connect');
  return socket.unref();
}
