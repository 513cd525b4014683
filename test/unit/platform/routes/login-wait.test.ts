/** Tests what the user sees while kubectl or ssh logs in, and when the wait ends. */

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { onCancel } from '#core/base/signal.ts';
import type { RoutePrompter, RoutePromptRequest } from '#app/shared/service/ports.ts';
import { createTerminalRoutePrompter } from '#app/connections/cli/route-prompts.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import type { DialError } from '#platform/routes/dial.ts';
import { parseKubectlError } from '#platform/routes/kubernetes/kubectl-failures.ts';
import { superviseKubectlLogin } from '#platform/routes/kubernetes/kubectl-login.ts';
import { createKubectlRoute } from '#platform/routes/kubernetes/kubectl-route.ts';
import { LoginWait } from '#platform/routes/login-wait.ts';
import { SshLogin } from '#platform/routes/ssh/login.ts';
import { createSshTemporaryFolder } from '#platform/routes/ssh/private-folder.ts';
import { SshPromptResponder } from '#platform/routes/ssh/prompt-responder.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../support/process-guard.ts';

const DEVICE_CODE = 'Open https://login.example/device and enter ABCD-1234';
const HOUR_MS = 3_600_000;
const POSIX = { skip: process.platform === 'win32' };

let notices: { readonly notice: RoutePromptRequest; readonly cancel: () => void; isOpen: boolean }[];
const ask: RoutePrompter = (notice, signal) =>
  new Promise((resolve) => {
    const entry = { notice, cancel: () => resolve(null), isOpen: true };
    notices.push(entry);
    onCancel(signal, () => {
      entry.isOpen = false;
      resolve(null);
    });
  });
const listOpen = (): string[] =>
  notices.filter(({ isOpen }) => isOpen).map(({ notice }) => `${notice.waitsFor}: ${notice.text}`);

beforeEach(() => void (notices = []));
afterEach(() => void vi.useRealTimers());

describe('a kubectl without a result', () => {
  function supervise(stderr: string, isRunningPlugin: boolean, canAsk: boolean) {
    vi.useFakeTimers();
    const stop = vi.fn<(error: DialError) => void>();
    const logNotice = vi.fn<(notice: RoutePromptRequest) => void>();
    const kubectl = { getStderrTail: () => stderr, isRunningPlugin: () => isRunningPlugin, stop };
    const end = superviseKubectlLogin(kubectl, 'shop', { ask: canAsk ? ask : undefined, logNotice });
    const listErrors = (): string[] => stop.mock.calls.map(([{ failure, message }]) => `${failure.code}: ${message}`);
    return { end, listErrors, logNotice, kubectl };
  }

  test.each([
    ['prints a device code', `W1230 21:22:01.790752 1 gcp.go:120] deprecated\n\u001b[1m${DEVICE_CODE}\n`, DEVICE_CODE],
    ['prints nothing', '', ''],
  ])('waits for the user without a deadline if its plugin %s', async (_what, stderr, text) => {
    const { end, listErrors } = supervise(stderr, true, true);
    await vi.advanceTimersByTimeAsync(HOUR_MS / 6);
    expect([listOpen(), notices.length]).toEqual([[`kubectlPlugin: ${text}`], 1]);
    end();
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect([listOpen(), listErrors()]).toEqual([[], []]);
  });

  test('times out with the message of its plugin if nobody can be prompted', async () => {
    const { listErrors, logNotice } = supervise('session expired\n', true, false);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(logNotice.mock.calls.map(([{ text }]) => text)).toEqual(['session expired']);
    expect(listErrors()).toEqual([expect.stringMatching(/^KubeLogin: .*\(session expired\)/)]);
  });

  test('closes the notice and has a deadline again after its plugin has exited', async () => {
    const { listErrors, kubectl } = supervise(DEVICE_CODE, true, true);
    await vi.advanceTimersByTimeAsync(2_000);
    kubectl.isRunningPlugin = () => false;
    await vi.advanceTimersByTimeAsync(70_000);
    expect([notices.length, listOpen()]).toEqual([1, []]);
    expect(listErrors()).toEqual([expect.stringMatching(/^KubeUnreachable: /)]);
  });

  test.each(['', 'a newer aws is available\n'])('times out without a dialog after only %j', async (stderr) => {
    const { listErrors, logNotice } = supervise(stderr, false, true);
    await vi.advanceTimersByTimeAsync(60_000);
    expect([notices, logNotice.mock.calls.map(([{ waitsFor }]) => waitsFor)]).toEqual([[], ['cluster']]);
    expect(listErrors()).toEqual([expect.stringMatching(/^KubeUnreachable: .*60 seconds/)]);
  });
});

test.each([
  [
    'ERROR: session expired\nE1230 21:22:01.790752 1 memcache.go:265] "Unhandled Error"\nERROR: session expired\nUnable to connect to the server: getting credentials: exec: executable corp failed with exit code 1\n',
    'KubeDenied: the login plugin of kubectl failed (ERROR: session expired).',
  ],
  [
    'Unable to connect to the server: getting credentials: exec: executable aws not found\n\nIt looks like you are trying to use a client-go credential plugin that is not installed.\n',
    'KubeDenied: aws, the login plugin of kubectl, was not found.',
  ],
  [
    'expired\nE1230 21:22:01.790752 1 memcache.go:265] "Unhandled Error" err=<\n\tno API group list\n\t\n >\n\trun corp login\nUnable to connect to the server: getting credentials: exec: executable corp failed\n',
    'failed (expired run corp login).',
  ],
  [
    'Error from server (Forbidden): pods is forbidden: User "anna" cannot watch resource "pods" in API group "" in the namespace "orders"\n',
    'PodUnreachable: the service has no pods.',
  ],
  ['error: timed out waiting for the condition\n', 'PodUnreachable: the service has no pods.'],
])('the output %j of kubectl is explained', (stderr, expected) => {
  const { failure, message } = parseKubectlError(stderr);
  expect(`${failure.code}: ${message}`).toContain(expected);
});

describe('a silent ssh', POSIX, () => {
  const KEYS_EXCHANGED = 'debug1: SSH2_MSG_NEWKEYS received\n';
  const STARTED = `${KEYS_EXCHANGED}debug1: SSH2_MSG_SERVICE_ACCEPT received\n`;
  const SIGNING = `${STARTED}debug1: Server accepts key: anna ED25519 SHA256:abc agent\n`;
  const PROXY = 'debug1: Executing proxy command: exec tsh proxy ssh bastion:22\n';
  const JUMP = "debug1: Executing proxy command: exec ssh -v -W '[bastion]:22' jump\n";

  async function startLogin(output: string, canAsk: boolean, onFinished: (fn: () => void) => void) {
    const answers = new SshPromptResponder('bastion');
    answers.add({ promptUser: canAsk ? ask : undefined, keepSecret: undefined, secret: undefined });
    const folder = createSshTemporaryFolder([], []);
    const ssh = { program: 'false', configFile: null };
    const deps = { ssh, node: { command: process.execPath }, folder, answers, hasJumpHost: output.includes('proxy') };
    const stop = vi.fn<() => void>();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const login = await SshLogin.open({ ...deps, to: { destination: 'bastion', port: null } }, stop);
    onFinished(() => {
      login.close();
      folder.close();
    });
    login.read(output);
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    return { login, stop };
  }

  test.for([
    ['the keys of the agent', KEYS_EXCHANGED, 'sshAgent: '],
    ['a signature of the agent', SIGNING, 'sshAgent: '],
    ['an approval in a browser', `${STARTED}${DEVICE_CODE}\n`, `sshHost: ${DEVICE_CODE}`],
    ['a login to its ProxyCommand', `${PROXY}${DEVICE_CODE}\n`, `sshProxy: ${DEVICE_CODE}`],
    ['an approval on its jump host', `${JUMP}${STARTED}`, 'sshHost: '],
  ] as const)('shows that it waits for %s, without a deadline', async ([, output, expected], { onTestFinished }) => {
    const { login, stop } = await startLogin(output, true, onTestFinished);
    expect(listOpen()).toEqual([expected]);
    login.read('Authenticated to bastion ([127.0.0.1]:22) using "publickey".\n');
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    expect([listOpen(), stop.mock.calls]).toEqual([[], []]);
  });

  test('is stopped if the user cancels the notice', async ({ onTestFinished }) => {
    const { login, stop } = await startLogin(SIGNING, true, onTestFinished);
    notices[0]?.cancel();
    await vi.advanceTimersByTimeAsync(0);
    expect([stop.mock.calls.length, login.getFailure(null).failure.code]).toEqual([1, 'LoginCancelled']);
  });

  test.for([
    ['nobody can be prompted', SIGNING, false, 'the SSH agent did not respond within 60 seconds'],
    ['the authentication has not started', '', true, 'the login did not finish within 60 seconds'],
    ['nobody can log in to its ProxyCommand', PROXY, false, 'the login did not finish within 60 seconds'],
    ['its jump host does not respond', JUMP, true, 'did not respond'],
    ['the host stops behind a ProxyCommand', `${PROXY}debug1: Remote protocol version 2.0\n`, true, 'did not respond'],
  ] as const)('times out if %s', async ([, output, canAsk, expected], { onTestFinished }) => {
    const { login, stop } = await startLogin(output, canAsk, onTestFinished);
    expect([stop.mock.calls.length > 0, notices]).toEqual([true, []]);
    expect(login.getFailure(null).message).toContain(expected);
  });
});

test('a terminal prints only the new lines of a notice, but the whole notice of a later login', async () => {
  const print = vi.fn<(text: string) => void>();
  const terminal = { isTty: true, print } as unknown as Terminal;
  const channels = { ask: createTerminalRoutePrompter(terminal), logNotice: undefined };
  for (const texts of [['a', 'a\nb'], ['a\nb']]) {
    const wait = new LoginWait({ ...channels, through: 'bastion', onTimeout: vi.fn(), onCancelled: vi.fn() });
    for (const text of texts) wait.show('sshHost', text);
    wait.end();
    await Promise.resolve();
  }
  const title = '\nzooscope: waiting for the login to be accepted by bastion\n';
  expect(print.mock.calls.flat()).toEqual([`${title}  a\n`, '\n  b\n', `${title}  a\n  b\n`]);
});

// These come last, because fake timers would take over the timers of the processes that are still ending.
describe('a route to three pods whose plugin needs a login', POSIX, () => {
  function dialAll(onFinished: (fn: () => void) => void, hosts = ['zk-0', 'zk-1', 'zk-2']) {
    const folder = createTemporaryDirectory();
    const token = join(folder, 'token');
    const script = `#!/bin/sh
[ "$1" = config ] && exec echo '{"current-context":"shop","contexts":[{"name":"shop"}]}'
[ "$2" = pod/frozen ] && exec sleep 60
([ -e '${token}' ] || echo "code $$" | tee -a '${token}.logins' >&2; until [ -e '${token}' ]; do sleep 0.1; done)
echo 'error: unable to forward port because pod is not running' >&2; exit 1`;
    writeFileSync(join(folder, 'kubectl'), script, { mode: 0o755 });
    vi.stubEnv('ZOOSCOPE_KUBECTL', join(folder, 'kubectl'));
    const route = createKubectlRoute({ context: null, namespace: null, kubeconfig: null }, { ask });
    onFinished(() => {
      route.close();
      removeTemporaryDirectory(folder);
    });
    const dial = async (host: string): Promise<string> => {
      const [error] = await once(route.dial({ host, port: 2181 }, vi.fn()), 'error');
      return (error as DialError).failure.code;
    };
    return { token, dial, results: Promise.all(hosts.map(dial)) };
  }
  const waitForNotice = () => vi.waitFor(() => expect(notices).not.toEqual([]), { timeout: 20_000 });

  test(
    'starts one plugin, and reaches every pod after the login',
    { tags: 'slow', timeout: 30_000 },
    async ({ onTestFinished }) => {
      const { token, results } = dialAll(onTestFinished);
      await waitForNotice();
      writeFileSync(token, '');
      expect(await results).toEqual(Array(3).fill('PodUnreachable'));
      expect([notices.length, listOpen()]).toEqual([1, []]);
      expect(readFileSync(`${token}.logins`, 'utf8')).toMatch(/^code \d+\n$/);
    },
  );

  test('does not wait for a pod that never responds', { timeout: 30_000 }, async ({ onTestFinished }) => {
    const { token, dial } = dialAll(onTestFinished, []);
    writeFileSync(token, '');
    void dial('frozen.zk-hs.shop');
    expect(await dial('zk-1')).toBe('PodUnreachable');
  });

  test('starts no other login after the user has cancelled', { timeout: 30_000 }, async ({ onTestFinished }) => {
    const { dial, results } = dialAll(onTestFinished);
    await waitForNotice();
    notices[0]?.cancel();
    expect([...(await results), await dial('zk-3')]).toEqual(Array(4).fill('KubeLogin'));
    expect(notices).toHaveLength(1);
  });
});
