/**
 * Where the questions of ssh come in: it starts our askpass program, which speaks to this socket. Must hold: an answer
 * passes through the socket and the program's output and stands nowhere else; who does not know the secret of this door
 * is not heard.
 */

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { encodeUtf8 } from '../../../core/base/text.ts';
import { buildWin32AskpassEnv, type SshVariant } from './askpass-command.ts';
import type { ScriptFile } from './private-folder.ts';

/** How plain JavaScript is run: process.execPath, and what makes that a plain Node where it is Electron. */
export interface NodeProgram {
  readonly command: string;
  readonly env?: Readonly<Record<string, string>>;
}

export interface AskpassRequest {
  readonly prompt: string;
  /** SSH_ASKPASS_PROMPT. */
  readonly hint: string;
  /** The ssh process that asks; each jump host has its own. */
  readonly pid: number;
}

/** @param signal the question is over: ssh has ended, or what it waited for has happened */
export type OnAsked = (request: AskpassRequest, signal: AbortSignal) => Promise<string | null>;

export interface AskDoor {
  /** For the ssh that may ask. */
  readonly env: Readonly<Record<string, string>>;
  close(): void;
}

const SECRET_BYTES = 32;
const NAME_BYTES = 4;
const REQUEST_CHARACTERS_MAX = 100_000;

const ASKPASS = `'use strict';
const { ZOOSCOPE_ASK_SOCKET: path, ZOOSCOPE_ASK_SECRET: secret, SSH_ASKPASS_PROMPT: hint = '' } = process.env;
const pid = Number(process.env.ZOOSCOPE_ASK_PID ?? process.ppid);
const prompt = process.argv.slice(require.main === module ? 2 : 1).join(' ');
let answer = '';
const socket = require('node:net').connect(path, () => {
  socket.write(JSON.stringify({ secret, hint, pid, prompt }) + '\\n');
});
socket.setEncoding('utf8').on('data', (text) => { answer += text; }).on('error', () => process.exit(1));
socket.on('end', () => (answer.endsWith('\\n') ? process.stdout.write(answer, () => process.exit(0)) : process.exit(1)));
`;

const PROGRAM: ScriptFile = { name: 'askpass.cjs', text: ASKPASS };
/**
 * A POSIX ssh can be given a program, but no arguments. Setting ELECTRON_RUN_AS_NODE here keeps it from a ProxyCommand.
 * The other variables are for Git for Windows, where the shell stays between ssh and Node, and would rewrite
 * arguments that look like paths.
 */
const SCRIPT: ScriptFile = {
  name: 'askpass',
  text: `#!/bin/sh
export ELECTRON_RUN_AS_NODE=1 ZOOSCOPE_ASK_PID=$PPID MSYS2_ARG_CONV_EXCL='*'
exec "$ZOOSCOPE_ASK_NODE" "$ZOOSCOPE_ASK_PROGRAM" "$@"
`,
};

/** What has to stand in the private folder. */
export const ASKPASS_FILES: readonly ScriptFile[] = [SCRIPT, PROGRAM];

/**
 * Opens a door, for one ssh.
 *
 * @param folder holds ASKPASS_FILES
 *
 * @throws the system's error when the socket cannot be made
 */
export async function openAskDoor(
  folder: string,
  node: NodeProgram,
  variant: SshVariant,
  onAsked: OnAsked,
): Promise<AskDoor> {
  const secret = randomBytes(SECRET_BYTES).toString('hex');
  const own = randomBytes(NAME_BYTES).toString('hex');
  const name = process.platform === 'win32' ? `\\\\.\\pipe\\zooscope-${own}` : join(folder, `a${own}`);
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    serve(socket, secret, onAsked);
  });
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(name, resolve));
  server.unref();
  return {
    env: {
      ...(variant === 'win32'
        ? { ...node.env, ...buildWin32AskpassEnv(node.command, process.env) }
        : { SSH_ASKPASS: join(folder, SCRIPT.name) }),
      SSH_ASKPASS_REQUIRE: 'force',
      // Before 8.4 the program is only asked where there is a display, and no terminal.
      DISPLAY: process.env['DISPLAY'] ?? ':0',
      ZOOSCOPE_ASK_NODE: node.command,
      ZOOSCOPE_ASK_PROGRAM: join(folder, PROGRAM.name),
      ZOOSCOPE_ASK_SOCKET: name,
      ZOOSCOPE_ASK_SECRET: secret,
    },
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

function serve(socket: Socket, secret: string, onAsked: OnAsked): void {
  const over = new AbortController();
  let said = '';
  let heard = false;
  socket.setEncoding('utf8');
  socket.on('error', () => undefined);
  socket.once('end', () => socket.destroy());
  socket.once('close', () => over.abort());
  socket.on('data', (text: string) => {
    if (heard) return;
    said += text;
    if (said.length > REQUEST_CHARACTERS_MAX) socket.destroy();
    if (!said.includes('\n')) return;
    heard = true;
    const request = readRequest(said, secret);
    if (request === null) socket.destroy();
    else void onAsked(request, over.signal).then((answer) => socket.end(answer === null ? '' : `${answer}\n`));
  });
}

function readRequest(text: string, secret: string): AskpassRequest | null {
  try {
    const request = JSON.parse(text) as Readonly<Record<string, unknown>>;
    const own = encodeUtf8(secret);
    const given = encodeUtf8(String(request['secret']));
    if (own.length !== given.length || !timingSafeEqual(own, given)) return null;
    return { prompt: String(request['prompt']), hint: String(request['hint']), pid: Number(request['pid']) };
  } catch {
    return null;
  }
}
