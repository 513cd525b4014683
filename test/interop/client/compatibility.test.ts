/** Runs the compatibility suite on one Apache release of each minor version. docs/reference/supported-servers.md has the results. */

import { expect, test } from 'vitest';
import type { Feature } from '#core/model/capabilities.ts';
import { startApacheRelease } from '../../support/apache-maven.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { connectTestClient, waitForCondition } from './support.ts';
import { defineCompatibilityTests } from './compatibility-suite.ts';

const BEFORE_3_9: Feature[] = ['mixedWatchModes'];
const BEFORE_3_7: Feature[] = [...BEFORE_3_9, 'whoAmI', 'hardQuotas'];
const BEFORE_3_6: Feature[] = [
  ...BEFORE_3_7,
  'multiRead',
  'persistentWatches',
  'getEphemerals',
  'getAllChildrenNumber',
];
const BEFORE_3_5: Feature[] = [...BEFORE_3_6, 'create2', 'containers', 'ttl', 'reconfig', 'removeWatches'];

const MISSING_FEATURES: Readonly<Record<string, readonly Feature[]>> = {
  '3.4.14': BEFORE_3_5,
  '3.5.10': BEFORE_3_6,
  '3.6.4': BEFORE_3_7,
  '3.7.2': BEFORE_3_9,
  '3.8.6': BEFORE_3_9,
  '3.9.7': [],
  '3.10.0': [],
};

const findUnknownOperations = (servers: ServerGroupHandle): string[] =>
  servers
    .server(1)
    .log()
    .match(/packet at server of (unknown )?type.*/g) ?? [];

for (const version of pickValueForRegularOrSoakRun({
  regular: ['3.4.14', '3.9.7'],
  soak: Object.keys(MISSING_FEATURES),
})) {
  describeWithPrerequisites(['java', 'maven'], `Apache ZooKeeper ${version}`, () => {
    defineCompatibilityTests({
      version,
      systemPath: '/zookeeper',
      roles: ['standalone'],
      lacks: MISSING_FEATURES[version]!,
      async start() {
        const servers = await startApacheRelease(version, { config: { forceSync: 'no', maxSessionTimeout: '60000' } });
        const listUnknownOperations = () => findUnknownOperations(servers);
        return { connectString: servers.connectString, stopAll: () => servers.stopAll(), listUnknownOperations };
      },
    });
  });
}

describeWithPrerequisites(['java', 'maven'], "the compatibility suite's check for unknown operations", () => {
  test('notices that 3.4 received create2 and closed the connection', async () => {
    await using servers = await startApacheRelease('3.4.14');
    const client = await connectTestClient(servers.connectString, {
      knownServer: { product: 'zookeeper', version: '3.9' },
    });
    const states: string[] = [];
    client.stateChanges.on(({ state }) => states.push(state));
    await expect(client.create('/a', null)).rejects.toMatchObject({ code: 'Unimplemented' });
    await waitForCondition('the connection drops', () => states.includes('connecting'));
    expect(findUnknownOperations(servers)).toHaveLength(1);
  });
});
