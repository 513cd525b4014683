/** Starts and stops the servers and windows of a test file. */

import { afterAll, beforeAll } from 'vitest';
import { WindowDriver } from './driver.ts';
import { ImpatientDriver } from './impatient-driver.ts';
import { startModelServers, type ModelServers } from './servers.ts';
import { TargetDriver } from './target-driver.ts';

/** Call this inside a `describe`. The returned list is filled before the first test. */
function setUpWindows<Driver extends Pick<WindowDriver, 'start' | 'stop'>>(
  defaultServer: string,
  count: number,
  create: (servers: ModelServers, index: number) => Driver,
): readonly Driver[] {
  const drivers: Driver[] = [];
  let servers: ModelServers | undefined;
  beforeAll(async () => {
    servers = await startModelServers(defaultServer);
    for (let index = 0; index < count; index++) {
      const driver = create(servers, index);
      drivers.push(driver);
      await driver.start();
    }
  });
  afterAll(async () => {
    await Promise.all(drivers.map((driver) => driver.stop()));
    await servers?.stop();
  });
  return drivers;
}

export const setUpModelWindows = (defaultServer: string, count: number): readonly WindowDriver[] =>
  setUpWindows(defaultServer, count, (servers, index) => new WindowDriver(servers, index, count));

export const setUpImpatientWindows = (defaultServer: string, count: number): readonly ImpatientDriver[] =>
  setUpWindows(defaultServer, count, (servers, index) => new ImpatientDriver(servers, index));

/** Like `setUpModelWindows`, but each window has two ensembles of its own. */
export function setUpTargetWindows(defaultServer: string, count: number): readonly TargetDriver[] {
  const drivers = Array.from({ length: count }, () => new TargetDriver());
  beforeAll(async () => {
    for (const driver of drivers) await driver.start(defaultServer);
  });
  afterAll(() => Promise.all(drivers.map((driver) => driver.stop())));
  return drivers;
}
