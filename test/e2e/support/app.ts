/**
 * The app as a person has it: `zooscope serve` in a process of its own, with a data directory of its own.
 * Needs a build. Must hold: the process and what it started end with the test.
 */

import { expect, vi } from 'vitest';
import { PROFILE_DEFAULTS, type ProfileDraft } from '../../../src/app/contract/connections.ts';
import { createApi, type Api } from '../../../src/app/view/api/api-client.ts';
import { webSocketLink } from '../../../src/app/view/api/websocket-link.ts';
import { canListen, freePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../../support/process-guard.ts';
import { enterWeb, linkOptions } from '../../support/web-page.ts';
import { addressIn, zooscope } from '../hosts-support.ts';

export interface WebApp {
  /** With the token: opens the app in any browser. */
  readonly url: string;
  readonly home: string;
  readonly pid: number;
  /** All that it has printed. */
  printed(): string;
  /** The contract from outside the browser, let in as a page is. */
  api(): Promise<Api>;
  /** SIGKILL; resolves when it has ended. */
  kill(): Promise<void>;
  /** SIGTERM, as Ctrl-C would; resolves with the exit code when it has ended. */
  end(): Promise<number | string>;
  /** Ends it and removes its data. */
  stop(): Promise<void>;
}

/** The ports of apps that have ended. An app on the same port lets `openPage` reuse a page with compiled scripts. */
const releasedPorts: number[] = [];

async function pickPort(): Promise<number> {
  const port = releasedPorts.pop();
  return port !== undefined && (await canListen(port)) ? port : freePort();
}

/**
 * Starts the app.
 *
 * @param connect opened at the start; null: as on a fresh machine, with an embedded server and the sample tree
 * @param profile over the defaults of what is opened
 * @param earlierHome of an app that has ended; `stop` does not remove it
 */
export async function startApp(
  connect: string | null,
  profile: Partial<ProfileDraft> = {},
  earlierHome?: string,
): Promise<WebApp> {
  const home = earlierHome ?? temporaryDirectory();
  const port = await pickPort();
  const run = zooscope(home, ['serve', '--port', String(port), ...(connect === null ? [] : ['--connect', connect])]);
  void run.ended.then(() => releasedPorts.push(port));
  const apis: Api[] = [];
  const end = async (): Promise<number | string> => {
    for (const api of apis.splice(0)) api.close();
    run.child.kill('SIGTERM');
    return run.ended;
  };
  const url = await vi.waitFor(
    () => {
      const address = addressIn(run.out());
      expect(address, run.err()).toBeDefined();
      return address as string;
    },
    { timeout: 60_000, interval: 20 },
  );
  if (connect === null) {
    // It is answered when the servers of a first start are ready.
    const api = await enter(url);
    await api.call('app.info', {});
    api.close();
  }
  if (Object.keys(profile).length > 0) {
    const api = await enter(url);
    const [made] = await api.call('profiles.list', {});
    if (made !== undefined)
      await api.call('profiles.save', {
        ...PROFILE_DEFAULTS,
        auth: [],
        name: made.name,
        connectString: made.connectString,
        id: made.id,
        ...profile,
      });
    api.close();
  }
  return {
    url,
    home,
    pid: run.child.pid ?? 0,
    printed: () => run.out() + run.err(),
    async api() {
      const api = await enter(url);
      apis.push(api);
      return api;
    },
    end,
    async kill() {
      for (const api of apis.splice(0)) api.close();
      run.child.kill('SIGKILL');
      await run.ended;
    },
    async stop() {
      await end();
      if (earlierHome === undefined) removeTemporaryDirectory(home);
    },
  };
}

async function enter(url: string): Promise<Api> {
  const page = await enterWeb(url);
  return createApi(webSocketLink(linkOptions(url, () => page)));
}
