/**
 * Tests the Services view on znode trees recorded from Dubbo and Spring Cloud. The view must agree with the behaviour
 * of the real clients, and with the Dubbo lens.
 */
// @module-tag slow

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { DetectedRecipe } from '#features/coordination/contract.ts';
import { toLockJson, formatLocksTable } from '#features/coordination/cli/format-locks.ts';
import { dubboLens } from '#features/lenses/core/dubbo/lens.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { findAllRecipesInMemory } from '#features/coordination/service/recipe-finder.ts';
import {
  estimateInstanceCallShare,
  getServiceInstanceState,
  getServiceInstanceVersion,
} from '#features/coordination/view/services/service-rows.ts';
import {
  createEphemeralZnodeFixture,
  createPersistentZnodeFixture,
  loadProductRecording,
  PRODUCT_RECORDINGS_FOLDER,
  createFixtureLensSource,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import { buildDubboUrlPath } from '#test/support/products/trees.ts';
import {
  TEST_RECIPE_SEARCH_CONTEXT,
  formatFindingLines,
  findRecipesInTree,
  createMemoryTreeFromFixture,
} from './finder-helpers.ts';
import { MAX_RECIPE_SEARCH_REQUESTS } from '#features/coordination/service/find-below.ts';

type Counts = Readonly<Record<string, number>>;
interface DubboOutcome {
  /** For each consumer, the number of calls that each provider handled. */
  readonly calls: Readonly<Record<string, Counts>>;
  readonly ports: Counts;
}

const ORDERS = '/dubbo/com.shop.OrderService';
const search = (scene: TreeFixture) => findRecipesInTree(createMemoryTreeFromFixture(scene));
const listRecordings = (prefix: string): string[] =>
  readdirSync(PRODUCT_RECORDINGS_FOLDER).flatMap((file) =>
    file.startsWith(prefix) ? [file.replace('.jsonl', '')] : [],
  );
const findService = async (scene: TreeFixture, path: string): Promise<DetectedRecipe> =>
  (await search(scene)).found.find((item) => item.path === path)!;

describe.each(listRecordings('dubbo-'))('the recording %s', (name) => {
  const { scene, says, expected } = loadProductRecording<DubboOutcome>(name);

  test('Services reports exactly the consumers whose calls failed, unless its confidence is unknown', async () => {
    const { findings } = await search(scene);
    const reportedConsumers = findings
      .filter(({ code }) => code === 'noProvider')
      .flatMap(({ paths }) => paths.map((path) => /application%3D(\w+)/.exec(path)?.[1]));
    const failed = Object.keys(says.calls).filter((consumer) => says.calls[consumer]?.['noProvider'] !== undefined);
    expect(reportedConsumers.sort()).toEqual(name === 'dubbo-unexported-local' ? [] : failed.sort());
    if (name === 'dubbo-unexported-local') expect(findings).toMatchObject([{ confidence: 'unknown' }]);
  });

  test('Services and the lens report the same problems with the same confidence', async () => {
    const lens = await readLensReport(
      new LensReader(createFixtureLensSource(scene), LENS_READ_BUDGETS.first),
      dubboLens,
      expected!.root,
    );
    const lensCodes: Readonly<Record<string, string>> = {
      lastingInstance: 'static',
      registeredTwice: 'twice',
      unverifiedProvider: 'unverified',
    };
    const inServices = (await search(scene)).findings
      .filter(({ severity, confidence }) => severity !== 'info' || confidence === 'unknown')
      .map(
        ({ code, facts, severity, confidence }) => `${lensCodes[code] ?? facts['reason']} ${severity} ${confidence}`,
      );
    // Exclude the findings about disabled providers from the comparison. The Services view shows those as a provider's
    // status, and not as findings.
    const inLens = lens?.findings
      .filter(({ code }) => !['disabled', 'partlyDisabled', 'restarted'].includes(code))
      .map(({ code, severity, confidence }) => `${code} ${severity} ${confidence}`);
    expect(inServices.sort()).toEqual(inLens?.sort());
  });
});

describe('Dubbo', () => {
  test('the expected shares equal those of real calls, with weights, warm-up and a tag', async () => {
    const { scene, says, atMs } = loadProductRecording<DubboOutcome>('dubbo-weights');
    const service = await findService(scene, ORDERS);
    const findShare = (name: string): number | null => {
      const provider = service.holders.find(({ instance }) => instance?.address.endsWith(`:${says.ports[name]}`));
      return estimateInstanceCallShare(service, provider!, atMs);
    };
    for (const name of ['orders-1', 'orders-2', 'orders-3'])
      expect(findShare(name), name).toBeCloseTo(says.calls['web']![name]! / 401, 5);
    expect(findShare('orders-4')).toBe(1);
  });

  test.each([
    ['dubbo-interface-disabled', ['off', 'unknown']],
    ['dubbo-all-disabled', ['unknown', 'unknown']],
  ])('in %s, a provider is out of service only if no consumer calls it', async (name, states) => {
    expect(
      (await findService(loadProductRecording(name).scene, ORDERS)).holders.map(getServiceInstanceState).sort(),
    ).toEqual(states);
  });

  test('a routing rule and an application instance have no expected share', async () => {
    const { scene, atMs } = loadProductRecording('dubbo-all-healthy');
    const rule = {
      '/dubbo/config/dubbo/com.shop.OrderService:1.0.0:.condition-router': createPersistentZnodeFixture('force: true'),
    };
    for (const service of [
      await findService({ ...scene, ...rule }, ORDERS),
      await findService(scene, '/services/orders'),
    ])
      expect(service.holders.map((item) => estimateInstanceCallShare(service, item, atMs))).toEqual([null, null]);
  });

  test('the CLI shows the instances of an interface without provider URLs', async () => {
    expect(formatLocksTable(await search(loadProductRecording('dubbo-instance-healthy').scene))).toMatch(
      /OrderService +service +2 instances of orders \[unknown\]/,
    );
  });

  test('a persistent provider is never offered for deletion', async () => {
    expect(formatFindingLines(await search(loadProductRecording('dubbo-crashed').scene))).toContain(
      'lastingInstance warning confirmed open',
    );
  });

  test('in a registry that exceeds the request budget, a missing provider is still reported', async () => {
    const scene: Record<string, TreeFixture[string]> = {
      [buildDubboUrlPath('Lost', 'consumers', 'c', 'version=1')]: createEphemeralZnodeFixture(),
    };
    for (let index = 0; index < 300; index++) {
      scene[buildDubboUrlPath(`S${index}`, 'providers', 'p:1', 'version=1')] = createEphemeralZnodeFixture();
      scene[buildDubboUrlPath(`S${index}`, 'consumers', 'c', 'version=1')] = createEphemeralZnodeFixture();
    }
    const tree = createMemoryTreeFromFixture(scene);
    const report = await findRecipesInTree(tree);
    expect(formatFindingLines(report).filter((line) => !line.includes('unknown'))).toEqual([
      'noProvider error confirmed open',
    ]);
    expect(report.requests - tree.valueReads).toBeLessThanOrEqual(MAX_RECIPE_SEARCH_REQUESTS);
  });

  test('an export without ephemeral znodes does not make a service look unavailable', async () => {
    const { scene } = loadProductRecording('dubbo-all-healthy');
    const persistent = Object.fromEntries(Object.entries(scene).filter(([, { session }]) => !session));
    const tree = Object.assign(createMemoryTreeFromFixture(persistent), { lacksEphemerals: true });
    expect((await findAllRecipesInMemory(tree, '/', TEST_RECIPE_SEARCH_CONTEXT)).findings).toEqual([]);
  });
});

describe('Spring Cloud', () => {
  test.each(['healthy', 'out-of-service', 'none-serving', 'curator-disabled'])(
    'when %s, the expected shares equal the choices of the real load balancer',
    async (scenario) => {
      const { scene, says, atMs } = loadProductRecording<Counts>(`spring-cloud-${scenario}`);
      const service = await findService(scene, '/services/payment');
      expect(service.holders.map(getServiceInstanceVersion)).toEqual(['2.1', '2.1']);
      for (const holder of service.holders) {
        const timesChosen = says[holder.instance?.address ?? ''] ?? 0;
        expect([estimateInstanceCallShare(service, holder, atMs), getServiceInstanceState(holder) === 'off']).toEqual([
          timesChosen / 12,
          timesChosen === 0,
        ]);
      }
    },
  );

  test.each([
    ['healthy', []],
    ['out-of-service', []],
    ['none-serving', ['noServingInstance error confirmed open']],
    ['stopped', ['noInstance error inferred open']],
    ['crashed', ['registeredTwice info confirmed open']],
  ])('when %s, the findings are %j', async (scenario, findings) => {
    expect(formatFindingLines(await search(loadProductRecording(`spring-cloud-${scenario}`).scene))).toEqual(findings);
  });

  test('the CLI marks an instance that is out of service', async () => {
    const report = await search(loadProductRecording('spring-cloud-none-serving').scene);
    expect(formatLocksTable(report)).toContain('(out of service)');
    expect(toLockJson(report.found[0]!, report.findings)).toMatchObject({ holder: { enabled: false } });
  });
});

test('a Kafka broker is not a service instance, even where the Kafka lens does not recognise the cluster', async () => {
  const broker = { host: 'k1', port: 9092, jmx_port: -1, endpoints: ['PLAINTEXT://k1:9092'], version: 5 };
  const { found } = await search({ '/members/ids/1': createEphemeralZnodeFixture(broker) });
  expect(found).toMatchObject([{ kind: 'group', holders: [{ instance: null }] }]);
});
