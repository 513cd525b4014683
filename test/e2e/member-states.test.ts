/**
 * Crosses the states of a member with the addresses that the user knows, and with connecting before or during the
 * fault. Every place must say what the rig did, as far as the replies show it, and must then recover by itself.
 */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { listSoakOnlyCases } from '../support/soak.ts';
import { spawnCli } from './cli-process.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotOnFailure, openAppPage, type AppPage } from './support/browser.ts';
import { openProfileInWindow, openTabInWindow } from './support/window-reuse.ts';
import { getStatusLine, retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

const ROUTES = ['one', 'all', 'balancer'] as const;
type Route = (typeof ROUTES)[number];
const WAIT_MS = 45_000;

/** What every place says. */
interface Expectation {
  readonly sentence: RegExp;
  /** A text in the output of each command. */
  readonly printed: RegExp;
  readonly checkExitCode: number;
  /** Whether the Overview leads with the summary of an outage. */
  readonly isOutage?: boolean;
}

interface Fault {
  readonly name: string;
  readonly start: (rig: ProductionRig) => Promise<void>;
  /** The member's state in the status bar. */
  readonly label: RegExp;
  /** What would contradict the fault. */
  readonly never: RegExp;
  /** With all addresses, or with one from which the members were found before the fault. */
  readonly all: Expectation;
  readonly one: Expectation;
  readonly balancer: Expectation;
}

const NOT_JOINED = /running but has not joined the quorum/;
const NO_QUORUM = /1 of 3 servers running\. No quorum/;
const READ_ONLY = /in read-only mode/;
const HANGS = /not respond/;
const BLAMES_ENSEMBLE = /has no leader|, no leader|No quorum|election is in progress|3 of 3 (servers )?online/;
const CLAIMS_SERVICE = /\d (servers )?online|ensemble is serving|voters are synced|TLS/;
const fails = (sentence: RegExp, printed = sentence): Expectation => ({ sentence, printed, checkExitCode: 3 });
const outage = (sentence: RegExp, printed = sentence): Expectation => ({ ...fails(sentence, printed), isOutage: true });
const UNREACHABLE = {
  sentence: /reachable from here|server is not responding/,
  printed: /reachable|down|not respond/,
  checkExitCode: 4,
};

const FAULTS: readonly Fault[] = [
  {
    name: 'never finishes syncing',
    start: (rig) => rig.faults.stallSync(1),
    label: /Not in the quorum|has not joined/,
    never: BLAMES_ENSEMBLE,
    all: fails(/2 of 3 servers online\. 127\.0\.0\.11 is running but has not joined/, NOT_JOINED),
    one: outage(NOT_JOINED),
    balancer: fails(/server behind \S+ is running but has not joined the quorum/),
  },
  {
    name: 'is the only survivor',
    start: (rig) => rig.faults.loseQuorum(1),
    label: /Not in the quorum|has not joined/,
    never: CLAIMS_SERVICE,
    all: outage(NO_QUORUM, /no leader/),
    one: outage(NOT_JOINED),
    balancer: outage(NOT_JOINED),
  },
  {
    name: 'is in read-only mode',
    start: (rig) => rig.faults.enterReadOnlyMode(1),
    label: /read-only/i,
    never: CLAIMS_SERVICE,
    all: outage(NO_QUORUM, READ_ONLY),
    one: outage(READ_ONLY),
    balancer: outage(READ_ONLY),
  },
  {
    name: 'refuses connections',
    start: (rig) => rig.ensemble.server(1).kill(),
    label: /Down|127\.0\.0\.11\sNot reachable/,
    never: BLAMES_ENSEMBLE,
    all: fails(/2 of 3 servers online\. 127\.0\.0\.11 is down/, /127\.0\.0\.11:\d+ .*down/),
    one: UNREACHABLE,
    // The balancer skips that server, so no reply can show it.
    balancer: { sentence: /At least 2 of 3/, printed: /not confirmed|at least 2|unknown which/, checkExitCode: 0 },
  },
  ...listSoakOnlyCases<Fault>(
    {
      name: 'does not respond',
      start: (rig) => rig.ensemble.server(1).pause(),
      label: /not responding/i,
      never: BLAMES_ENSEMBLE,
      all: fails(/2 of 3 servers online\. 127\.0\.0\.11 is not responding/, HANGS),
      one: UNREACHABLE,
      balancer: fails(/server behind \S+ .*not respond/),
    },
    {
      name: 'is hidden by a broken link',
      start: (rig) => rig.startOutage('refused'),
      label: /reachable|Down/,
      never: BLAMES_ENSEMBLE,
      all: UNREACHABLE,
      one: UNREACHABLE,
      balancer: UNREACHABLE,
    },
  ),
];

interface WindowConnection {
  readonly route: Route;
  readonly profileId: string;
  readonly connectionId: string;
}

let rig: ProductionRig;
let app: WebAppProcess;
let api: BackendApiClient;
let opened: AppPage;
let page: Page;

const getAddress = (route: Route): string =>
  ({ one: rig.address, all: [1, 2, 3].map((id) => rig.getAddress(id)).join(), balancer: rig.balancerAddress! })[route];

async function connectByEachRoute(label: string): Promise<WindowConnection[]> {
  const connections: WindowConnection[] = [];
  for (const route of ROUTES) {
    const draft = {
      ...PROFILE_DEFAULTS,
      id: null,
      auth: [],
      name: `${route} ${label}`,
      connectString: getAddress(route),
    };
    const { id: profileId } = await api.call('profiles.save', draft);
    await openProfileInWindow(page, profileId);
    const { connectionId } = (await api.call('connections.list', {})).find((each) => each.profileId === profileId)!;
    connections.push({ route, profileId, connectionId });
  }
  return connections;
}

async function expectWindow(
  connection: WindowConnection,
  expected: Expectation,
  { label, never }: Fault,
  isNew: boolean,
) {
  const lacksSession = isNew && (expected.isOutage === true || expected === UNREACHABLE);
  await openProfileInWindow(page, connection.profileId);
  for (const tab of ['Cluster', 'Health', ...(lacksSession ? ['/'] : []), 'Overview']) {
    await openTabInWindow(page, connection.connectionId, tab.toLowerCase());
    const isConnectionPage = tab === '/' || (tab === 'Overview' && isNew && expected === UNREACHABLE);
    const view = isConnectionPage
      ? page.locator('section.unreached')
      : page.getByRole('region', { name: tab, exact: true });
    const place = `${tab}, by ${connection.route}, connected ${isNew ? 'during' : 'before'} the fault`;
    await retryUntilPasses(async () => {
      expect(await view.locator(isConnectionPage ? 'h2' : '.sentence').innerText(), place).toMatch(expected.sentence);
      expect(await getStatusLine(page).innerText(), place).toMatch(label);
      const text = await view.innerText();
      // Health also shows the history of earlier faults.
      if (tab !== 'Health') expect(text, place).not.toMatch(never);
      if (tab === 'Overview' || tab === '/')
        expect(text.includes('Safest next step'), place).toBe(expected.isOutage === true);
    }, WAIT_MS);
  }
}

async function expectChecksWithoutSession({ profileId, connectionId }: WindowConnection, { printed }: Expectation) {
  await openProfileInWindow(page, profileId);
  await openTabInWindow(page, connectionId, 'health');
  const health = page.getByRole('region', { name: 'Health', exact: true });
  await health.getByRole('tab', { name: 'Checks' }).click();
  await health.getByRole('button', { name: 'Run checks' }).click();
  await health.getByRole('tabpanel', { name: 'Checks' }).getByText(printed).first().waitFor();
  await openTabInWindow(page, connectionId, 'backups');
  await page.getByRole('region', { name: 'Backups', exact: true }).waitFor();
  await openTabInWindow(page, connectionId, 'overview');
}

async function expectCommands(route: Route, fault: Fault): Promise<void> {
  const { printed, checkExitCode, isOutage } = fault[route];
  // A balancer can pass the first attempts to a paused server.
  const timeout = ['--timeout', isOutage === true || fault[route] === UNREACHABLE ? '1' : '150'];
  const check = ['check', '--fail-on', 'error', '--skip', 'sequences,growth,version'];
  for (const command of [check, ['monitor', '--count', '1'], ['cluster', 'status']]) {
    const run = spawnCli(app.home, [...command, getAddress(route), ...timeout]);
    const exitCode = await run.ended;
    const place = `${command[0]}, by ${route}:\n${run.out()}${run.err()}`;
    expect.soft(run.out(), place).toMatch(printed);
    expect.soft(run.out(), place).not.toMatch(fault.never);
    if (command === check) expect.soft(exitCode, place).toBe(checkExitCode);
  }
}

async function expectHealthy(connections: readonly WindowConnection[]): Promise<void> {
  // Showing a connection polls its servers, so all tabs must first recover without that.
  await retryUntilPasses(async () => {
    const tabs = await page.locator('[data-connection-tab]').allInnerTexts();
    expect(tabs.length).toBeGreaterThanOrEqual(connections.length);
    expect(tabs.join()).not.toMatch(/quorum|leader|Read-only|Unreachable|[12]\/3/);
  }, WAIT_MS);
  for (const { route, profileId } of connections) {
    await openProfileInWindow(page, profileId);
    await retryUntilPasses(async () => {
      const text = await page.getByRole('region', { name: 'Overview', exact: true }).innerText();
      expect(text, route).toMatch(
        route === 'balancer' ? /At least 2 of 3 servers online\. The other/ : /3 of 3 servers online/,
      );
      expect(await getStatusLine(page).innerText(), route).toMatch(/\bConnected\b/);
      expect(text, route).not.toContain('Safest next step');
    }, WAIT_MS);
  }
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium', 'haproxy'], 'on the production rig', () => {
  let earlier: WindowConnection[];
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    // HAProxy skips a paused server once its backlog is full, which would end that fault halfway through the test.
    const config = { clientPortListenBacklog: '4000' };
    rig = await startProductionRig({ config, balancer: true, products: false, dataZnodes: 10, writer: false });
    app = await startWebApp(rig.address);
    api = await app.api();
    opened = await openAppPage(app.url, { width: 1366, height: 768 });
    page = opened.page;
    await waitUntilConnected(page);
    earlier = await connectByEachRoute('before');
    await expectHealthy(earlier);
  }, 180_000);
  afterAll(async () => {
    await opened?.close();
    await app?.stop();
    await rig?.stop();
  });

  test.each(FAULTS)(
    'all places agree when a member $name, and the window recovers',
    { timeout: 300_000 },
    async (fault) => {
      let later: WindowConnection[];
      try {
        await fault.start(rig);
        for (const each of earlier)
          await expectWindow(each, fault[each.route === 'one' ? 'all' : each.route], fault, false);
        const commands = Promise.all(ROUTES.map((route) => expectCommands(route, fault)));
        later = await connectByEachRoute(String(FAULTS.indexOf(fault)));
        for (const each of later) await expectWindow(each, fault[each.route], fault, true);
        if (fault.all.isOutage) await expectChecksWithoutSession(later[1]!, fault.all);
        await commands;
      } finally {
        await rig.endOutage();
        await rig.faults.heal();
      }
      await expectHealthy([...earlier, ...later]);
      for (const { connectionId } of later) await api.call('connections.close', { connectionId });
      expect(opened.complaints).toEqual([]);
    },
  );
});
