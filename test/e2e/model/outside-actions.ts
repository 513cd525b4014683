/** What happens outside the window: the writes of another client, and faults. */

import { posix } from 'node:path';
import { sendFourLetterCommand } from '../../support/raw-client.ts';
import { ZNODE_NAMES, type ModelActions, type RandomPicker } from './action.ts';
import { CONNECT_TIMEOUT_MS, type WindowDriver } from './driver.ts';

const MAX_ZNODES = 14;
const MAX_DEPTH = 4;

/** Chooses a path, and prefers those in or near an open znode. The znode may not exist. */
function chooseTarget({ model, shown }: WindowDriver, pick: RandomPicker): string {
  const any = pick(model.listSubtree('/'));
  const open = pick(shown.znodes.map(({ path }) => path)) || any;
  const recent = pick(model.visited.slice(-3));
  return pick([any, any, open, open, posix.dirname(open), pick(model.listSubtree(open)), recent]) || any;
}

const createValue = ({ model }: WindowDriver): string => `release-${model.nextSerial()}`;
const isBelowRoot = ({ model }: WindowDriver, path: string): boolean => path !== '/' && model.expected.has(path);

async function createWithParents(driver: WindowDriver, path: string): Promise<void> {
  if (!driver.model.expected.has(posix.dirname(path))) await createWithParents(driver, posix.dirname(path));
  await driver.create(path, createValue(driver));
}

export async function setByOtherClient(driver: WindowDriver, path: string): Promise<void> {
  const data = createValue(driver);
  driver.model.expectSet(path, data);
  await driver.callOtherClient('set_data', path, data);
}

async function deleteSubtree(driver: WindowDriver, path: string): Promise<void> {
  driver.model.expectDelete(path);
  await driver.callOtherClient('delete', path);
}

async function setAcl(driver: WindowDriver, path: string, name = 'open'): Promise<void> {
  driver.model.expected.get(path)!.aversion++;
  await driver.callOtherClient('set_acl', path, name);
}

export const OTHER_CLIENT_ACTIONS: ModelActions = {
  set: {
    weight: 16,
    duringFault: true,
    choose: (driver, pick) => [chooseTarget(driver, pick)],
    canRun: ({ model }, path) => model.expected.has(path),
    run: setByOtherClient,
  },
  create: {
    weight: 11,
    duringFault: true,
    choose(driver, pick) {
      const { expected } = driver.model;
      const target = chooseTarget(driver, pick);
      if (!expected.has(target)) return [target];
      const hasRoom = expected.size < MAX_ZNODES && target.split('/').length <= MAX_DEPTH;
      return [hasRoom ? posix.join(target, pick(ZNODE_NAMES)) : ''];
    },
    canRun: ({ model }, path) => !model.expected.has(path),
    run: createWithParents,
  },
  delete: {
    weight: 4,
    duringFault: true,
    choose: (driver, pick) => [chooseTarget(driver, pick)],
    canRun: isBelowRoot,
    run: deleteSubtree,
  },
  recreate: {
    weight: 3,
    duringFault: true,
    choose: (driver, pick) => [chooseTarget(driver, pick)],
    canRun: isBelowRoot,
    async run(driver, root) {
      const paths = driver.model.listSubtree(root);
      await deleteSubtree(driver, root);
      for (const path of paths) await driver.create(path, createValue(driver));
    },
  },
  setAcl: {
    weight: 3,
    duringFault: true,
    choose: (driver, pick) => [chooseTarget(driver, pick), pick(['open', 'noAdmin', 'noRead', 'private'])],
    canRun: isBelowRoot,
    run: setAcl,
  },
  restoreRead: {
    weight: 4,
    duringFault: true,
    choose: ({ model }, pick) => [pick(model.listSubtree('/').filter((path) => !model.canRead(path)))],
    canRun: isBelowRoot,
    run: setAcl,
  },
};

async function disconnect(driver: WindowDriver): Promise<void> {
  driver.model.fault = 'connection';
  for (const proxy of driver.proxies) await proxy.reset();
  for (const proxy of driver.proxies) proxy.cut();
  await driver.waitUntil('both connections are lost', () => driver.shown.connectedCount === 0);
  await waitForBanners(driver);
}

/** A banner moves the controls below it, so the next click must wait until it has appeared. */
function waitForBanners(driver: WindowDriver): Promise<void> {
  return driver.waitUntil('a banner reports the fault', () => driver.shown.banners.length > 0);
}

/** A fault lasts until the step `recover`, so that other steps happen during it. */
export const FAULT_ACTIONS: ModelActions = {
  disconnect: { weight: 0.6, canRun: () => true, run: disconnect },
  expire: {
    weight: 0.2,
    canRun: () => true,
    async run(driver) {
      const connections = await driver.withApi((api) => api.call('connections.list', {}));
      await disconnect(driver);
      // Keeper never resumes a session.
      if (driver.servers.isKeeper) return;
      await driver.retry(async () => {
        const dump = await sendFourLetterCommand('127.0.0.1', driver.servers.leaderPort, 'dump', 30_000);
        const isAlive = connections.some(({ sessionId }) => dump.includes(`0x${sessionId.toString(16)}`));
        return isAlive ? ['action: the sessions did not expire'] : [];
      }, CONNECT_TIMEOUT_MS);
    },
  },
  loseLink: {
    weight: 0.6,
    canRun: () => true,
    async run(driver) {
      driver.model.fault = 'link';
      await driver.callProbe('setLinkDown', true);
      await waitForBanners(driver);
    },
  },
  recover: {
    weight: 18,
    duringFault: true,
    canRun: ({ model }) => model.fault !== null,
    async run(driver) {
      await driver.callProbe('setLinkDown', false);
      for (const proxy of driver.proxies) await proxy.heal();
      const isBack = (): boolean => driver.shown.connectedCount === 2 && driver.shown.banners.length === 0;
      await driver.waitUntil('the window has reconnected', isBack, CONNECT_TIMEOUT_MS);
      driver.model.fault = null;
    },
  },
};
