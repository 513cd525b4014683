/** Sends alarms to webhooks and programs. Must hold: an alarm's text is never part of a command line; no error repeats a webhook's path. */

import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import { toBase64 } from '../../base/base64.ts';
import { concatBytes } from '../../base/bytes.ts';
import { encodeUtf8 } from '../../base/text.ts';
import type { Messenger } from '../../services/ports.ts';
import { killChild } from '../processes/windows-command.ts';

const POST_TIMEOUT_MS = 10_000;
const RUN_TIMEOUT_MS = 30_000;
const SAID_MAX = 200;
const RESPONSE_MAX_BYTES = 16_384;

class NotDelivered extends Error {}

async function readBeginning(response: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
      length += chunk.length;
      if (length >= RESPONSE_MAX_BYTES) break;
    }
  } catch {
    // The status has arrived, so the caller judges the delivery by it and by the part of the body that was read.
  }
  return new TextDecoder().decode(concatBytes(chunks).subarray(0, RESPONSE_MAX_BYTES));
}

async function post(address: string, json: string): ReturnType<Messenger['post']> {
  if (!URL.canParse(address)) throw new NotDelivered('the URL is invalid');
  const url = new URL(address);
  const headers: Record<string, string> = { 'content-type': 'application/json' };
  if (url.username + url.password !== '')
    headers['authorization'] = `Basic ${toBase64(encodeUtf8(decodeURIComponent(`${url.username}:${url.password}`)))}`;
  url.username = '';
  url.password = '';
  const response = await fetch(url, {
    method: 'POST',
    headers,
    body: json,
    redirect: 'manual',
    signal: AbortSignal.timeout(POST_TIMEOUT_MS),
  }).catch((error: unknown) => {
    const { cause } = error as { cause?: NodeJS.ErrnoException };
    throw new NotDelivered(
      cause === undefined
        ? `it did not respond within ${POST_TIMEOUT_MS / 1000} s`
        : `it cannot be reached (${cause.code ?? cause.message})`,
    );
  });
  return { status: response.status, body: await readBeginning(response) };
}

/** Runs a program, or with `shell` a line of the shell, to its end. @throws Error unless that is exit code 0, in time */
export function runWithInput(
  program: string,
  shell: boolean,
  input: string,
  env: Readonly<Record<string, string>>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, {
      shell,
      env: { ...process.env, ...env },
      stdio: ['pipe', 'ignore', 'pipe'],
      windowsHide: true,
    });
    let said = '';
    const end = (problem: string | null): void => {
      clearTimeout(timer);
      child.stderr.destroy();
      if (problem === null) resolve();
      else reject(new NotDelivered(problem));
    };
    const timer = setTimeout(() => {
      killChild(child, 'SIGKILL');
      end(`it did not end within ${RUN_TIMEOUT_MS / 1000} s`);
    }, RUN_TIMEOUT_MS);
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-SAID_MAX)));
    child.on('error', ({ code }: NodeJS.ErrnoException) =>
      end(`${program} ${code === 'ENOENT' ? 'does not exist' : `is not executable (${code})`}`),
    );
    child.on('exit', (code) => code === 0 && end(null));
    child.on('close', (code, signal) => end(`it ended with ${code ?? signal}${said === '' ? '' : `: ${said.trim()}`}`));
    // It need not read its input.
    child.stdin.on('error', () => undefined).end(`${input}\n`);
  });
}

/** Rules name only programs that somebody has put into one folder: neither a file that is passed on nor a browser can run others. */
export function nodeMessenger(dataDirectory: string): Messenger {
  return {
    post,
    hmacSha256: (key, message) => createHmac('sha256', key).update(message).digest('base64'),
    run(name, json, env) {
      const file = join(dataDirectory, 'alarm-commands', name);
      const isBatch = process.platform === 'win32' && /\.(bat|cmd)$/i.test(name);
      return runWithInput(isBatch ? `"${file}"` : file, isBatch, json, env);
    },
  };
}
