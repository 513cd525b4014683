/**
 * Sends alerts to webhooks and programs. The text of an alert never becomes part of a command line. Error messages
 * never include the path of a webhook URL.
 */

import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import { getErrorText, KeyedError, prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import { formatProxyUrl, parseProxyUrl } from '#core/model/proxy-url.ts';
import { findProxyVariable } from '#core/model/proxy-variables.ts';
import { healthErrors } from '../core/messages/errors.ts';
import type { AlertSender } from '../service/ports.ts';
import { waitForLoginEnvironment } from '#platform/processes/login-environment.ts';
import { runUserCommand, type UserCommand } from '#platform/processes/user-command.ts';
import { CRYPTO_RUNTIME_LABEL } from '#platform/runtime/crypto-library.ts';
import { getUrlAddress, postJson, type WebProxy } from '#platform/network/post-json.ts';

const POST_TIMEOUT_MS = 10_000;
const RUN_TIMEOUT_MS = 30_000;
const PROXY_FAILURE_STATUSES = [403, 407, 502, 503, 504];

class AlertDeliveryError extends KeyedError {}

interface WebhookProxy extends WebProxy {
  readonly variableName: string;
}

interface WebhookRoute {
  readonly url: URL;
  readonly via: WebhookProxy | null;
}

function describePostError({ code, message }: NodeJS.ErrnoException): MessageText {
  if (/handshake.failure/i.test(message)) return healthErrors.tlsHandshake({ runtime: CRYPTO_RUNTIME_LABEL });
  if (/^UNABLE_TO_|SELF_SIGNED/.test(code ?? '')) return healthErrors.untrustedWebhook({ code: String(code) });
  // Node reports a TLS error during a write as EPROTO, and gives the reason only in the message.
  const tlsReason = /SSL routines:[^:]*:([^:]+)/.exec(message)?.[1];
  return healthErrors.unreachable({ cause: tlsReason ?? code ?? message });
}

async function send(url: URL, json: string, via: WebProxy | null): ReturnType<AlertSender['post']> {
  const signal = AbortSignal.timeout(POST_TIMEOUT_MS);
  return postJson(url, json, via, signal).catch((error: unknown) => {
    if (signal.aborted) throw new AlertDeliveryError(healthErrors.responseTimeout({ seconds: POST_TIMEOUT_MS / 1000 }));
    throw error instanceof KeyedError ? error : new AlertDeliveryError(describePostError(error as Error));
  });
}

async function sendThroughProxy(url: URL, json: string, via: WebhookProxy): ReturnType<AlertSender['post']> {
  const name = via.variableName;
  const proxy = formatProxyUrl({ ...via.proxy, user: null });
  const blameProxy = (cause: MessageText) => new AlertDeliveryError(healthErrors.proxyFailed({ name, proxy, cause }));
  const response = await send(url, json, via).catch((error: unknown) => {
    throw blameProxy(getErrorText(error));
  });

  // Without a tunnel, the proxy reports its own failures in the same way as the webhook.
  const { status } = response;
  if (url.protocol === 'http:' && PROXY_FAILURE_STATUSES.includes(status))
    throw blameProxy(healthErrors.httpStatus({ status }));
  return response;
}

/**
 * Finds out how a webhook is reached, without sending anything.
 *
 * @throws KeyedError if the URL or its proxy is invalid, so that no alert could be delivered.
 */
export async function resolveWebhookRoute(address: string): Promise<WebhookRoute> {
  if (!URL.canParse(address)) throw new AlertDeliveryError(healthErrors.invalidUrl());

  // The proxy may come from the login shell.
  await waitForLoginEnvironment();
  const url = new URL(address);
  const variable = findProxyVariable(process.env, url.protocol === 'https:' ? 'https' : 'http', getUrlAddress(url));
  if (variable === null) return { url, via: null };

  const { name } = variable;
  const parsed = parseProxyUrl(variable.url);
  if (!parsed.ok) throw new AlertDeliveryError(healthErrors.invalidProxy({ name, cause: parsed.problem }));
  return { url, via: { proxy: parsed.proxy, password: parsed.password, variableName: name } };
}

async function post(address: string, json: string): ReturnType<AlertSender['post']> {
  const { url, via } = await resolveWebhookRoute(address);
  return via === null ? send(url, json, null) : sendThroughProxy(url, json, via);
}

/** Runs an alert command with the JSON as its standard input. @throws Error if it times out or fails. */
export async function runAlertCommand(
  command: UserCommand,
  json: string,
  env: Readonly<Record<string, string>>,
): Promise<void> {
  const outcome = await runUserCommand(command, { output: 'tail', env, input: `${json}\n`, timeoutMs: RUN_TIMEOUT_MS });
  if (outcome.kind === 'exited' && outcome.code === 0) return;
  if (outcome.kind === 'stopped')
    throw new AlertDeliveryError(healthErrors.programTimeout({ seconds: RUN_TIMEOUT_MS / 1000 }));
  if (outcome.kind === 'notStarted') {
    const program = String(command);
    const code = String(outcome.error.code);
    throw new AlertDeliveryError(
      code === 'ENOENT'
        ? healthErrors.programMissing({ program })
        : healthErrors.programNotExecutable({ program, code }),
    );
  }
  const exit =
    outcome.kind === 'killed'
      ? healthErrors.programKilled({ signal: outcome.signal })
      : healthErrors.programExited({ code: outcome.code });
  throw new AlertDeliveryError(outcome.stderr === '' ? exit : prefixMessage(exit, outcome.stderr.trim()));
}

/**
 * Creates the object that sends alerts. An alert rule can run only programs from the `alarm-commands` directory. This
 * prevents a shared rules file or a browser client from running arbitrary programs.
 */
export function createNodeJsAlertSender(dataDirectory: string): AlertSender {
  return {
    post,
    hmacSha256: (key, message) => createHmac('sha256', key).update(message).digest('base64'),
    run: (name, json, env) => runAlertCommand([join(dataDirectory, 'alarm-commands', name)], json, env),
  };
}
