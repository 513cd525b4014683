/** Replays trees of Dubbo and Spring Cloud, and compares Services with their real clients and with the Dubbo lens. */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Coordination } from '../../../../src/features/coordination/contract.ts';
import { lockFields, locksTable } from '../../../../src/features/coordination/cli/locks-text.ts';
import { dubbo } from '../../../../src/features/lenses/core/dubbo/lens.ts';
import { BOUNDS, Reader } from '../../../../src/features/lenses/core/kit/reader.ts';
import { readProduct } from '../../../../src/features/lenses/core/read.ts';
import { FIND_REQUESTS_MAX, findAll } from '../../../../src/features/coordination/service/finder.ts';
import { shareOf, stateOf, versionOf } from '../../../../src/features/coordination/view/services/service-rows.ts';
import { ephemeral, node, recorded, RECORDINGS_FOLDER, sourceOf, type Scene } from '../../../support/products/scene.ts';
import { dubboUrl } from '../../../support/products/trees.ts';
import { CONTEXT, listFindings, searchTree, toTree } from './report.ts';

type Counts = Readonly<Record<string, number>>;
interface DubboOutcome {
  /** For each consumer, how many calls each provider handled. */
  readonly calls: Readonly<Record<string, Counts>>;
  readonly ports: Counts;
}

const ORDERS = '/dubbo/com.shop.OrderService';
const search = (scene: Scene) => searchTree(toTree(scene));
const listRecordings = (prefix: string): string[] =>
  readdirSync(RECORDINGS_FOLDER).flatMap((file) => (file.startsWith(prefix) ? [file.replace('.jsonl', '')] : []));
const findService = async (scene: Scene, path: string): Promise<Coordination> =>
  (await search(scene)).found.find((each) => each.path === path)!;

describe.each(listRecordings('dubbo-'))('%s', (name) => {
  const { scene, says, expected } = recorded<DubboOutcome>(name);

  test('Services names exactly the consumers whose calls failed, unless it says that it does not know', async () => {
    const { findings } = await search(scene);
    const named = findings
      .filter(({ code }) => code === 'noProvider')
      .flatMap(({ paths }) => paths.map((path) => /application%3D(\w+)/.exec(path)?.[1]));
    const failed = Object.keys(says.calls).filter((consumer) => says.calls[consumer]?.['noProvider'] !== undefined);
    expect(named.sort()).toEqual(name === 'dubbo-unexported-local' ? [] : failed.sort());
    if (name === 'dubbo-unexported-local') expect(findings).toMatchObject([{ confidence: 'unknown' }]);
  });

  test('Services and the lens report the same problems with the same confidence', async () => {
    const lens = await readProduct(new Reader(sourceOf(scene), BOUNDS.first), dubbo, expected!.root);
    const lensCodes: Readonly<Record<string, string>> = {
      lastingInstance: 'static',
      registeredTwice: 'twice',
      unverifiedProvider: 'unverified',
    };
    const inServices = (await search(scene)).findings
      .filter(({ tone, confidence }) => tone !== 'note' || confidence === 'unknown')
      .map(({ code, facts, tone, confidence }) => `${lensCodes[code] ?? facts['reason']} ${tone} ${confidence}`);
    // Services shows a disabled provider as a state, not as a finding.
    const inLens = lens?.findings
      .filter(({ code }) => !['disabled', 'partlyDisabled', 'restarted'].includes(code))
      .map(({ code, tone, confidence }) => `${code} ${tone} ${confidence}`);
    expect(inServices.sort()).toEqual(inLens?.sort());
  });
});

describe('Dubbo', () => {
  test('the expected shares equal those of real calls, with weights, warm-up and a tag', async () => {
    const { scene, says, atMs } = recorded<DubboOutcome>('dubbo-weights');
    const service = await findService(scene, ORDERS);
    const findShare = (name: string): number | null => {
      const provider = service.holders.find(({ instance }) => instance?.address.endsWith(`:${says.ports[name]}`));
      return shareOf(service, provider!, atMs);
    };
    for (const name of ['orders-1', 'orders-2', 'orders-3'])
      expect(findShare(name), name).toBeCloseTo(says.calls['web']![name]! / 401, 5);
    expect(findShare('orders-4')).toBe(1);
  });

  test.each([
    ['dubbo-interface-disabled', ['off', 'unknown']],
    ['dubbo-all-disabled', ['unknown', 'unknown']],
  ])('in %s, a provider is out of service only if no consumer calls it', async (name, states) => {
    expect((await findService(recorded(name).scene, ORDERS)).holders.map(stateOf).sort()).toEqual(states);
  });

  test('a routing rule and an application instance have no expected share', async () => {
    const { scene, atMs } = recorded('dubbo-all-healthy');
    const rule = { '/dubbo/config/dubbo/com.shop.OrderService:1.0.0:.condition-router': node('force: true') };
    for (const service of [
      await findService({ ...scene, ...rule }, ORDERS),
      await findService(scene, '/services/orders'),
    ])
      expect(service.holders.map((each) => shareOf(service, each, atMs))).toEqual([null, null]);
  });

  test('the CLI shows the instances of an interface without provider URLs', async () => {
    expect(locksTable(await search(recorded('dubbo-instance-healthy').scene))).toMatch(
      /OrderService +service +2 instances of orders \[unknown\]/,
    );
  });

  test('a persistent provider is never offered for deletion', async () => {
    expect(listFindings(await search(recorded('dubbo-crashed').scene))).toContain(
      'lastingInstance risky confirmed open',
    );
  });

  test('in a registry that exceeds the request budget, a missing provider is still reported', async () => {
    const scene: Record<string, Scene[string]> = { [dubboUrl('Lost', 'consumers', 'c', 'version=1')]: ephemeral() };
    for (let index = 0; index < 300; index++) {
      scene[dubboUrl(`S${index}`, 'providers', 'p:1', 'version=1')] = ephemeral();
      scene[dubboUrl(`S${index}`, 'consumers', 'c', 'version=1')] = ephemeral();
    }
    const report = await search(scene);
    expect(listFindings(report).filter((line) => !line.includes('unknown'))).toEqual([
      'noProvider wrong confirmed open',
    ]);
    expect(report.requests).toBeLessThanOrEqual(FIND_REQUESTS_MAX);
  });

  test('an export without ephemeral znodes does not make a service look unavailable', async () => {
    const { scene } = recorded('dubbo-all-healthy');
    const persistent = Object.fromEntries(Object.entries(scene).filter(([, { session }]) => !session));
    const tree = Object.assign(toTree(persistent), { lacksEphemerals: true });
    expect((await findAll(tree, '/', CONTEXT)).findings).toEqual([]);
  });
});

describe('Spring Cloud', () => {
  test.each(['healthy', 'out-of-service', 'none-serving', 'curator-disabled'])(
    'when %s, the expected shares equal the choices of the real load balancer',
    async (scenario) => {
      const { scene, says, atMs } = recorded<Counts>(`spring-cloud-${scenario}`);
      const service = await findService(scene, '/services/payment');
      expect(service.holders.map(versionOf)).toEqual(['2.1', '2.1']);
      for (const holder of service.holders) {
        const chosen = says[holder.instance?.address ?? ''] ?? 0;
        expect([shareOf(service, holder, atMs), stateOf(holder) === 'off']).toEqual([chosen / 12, chosen === 0]);
      }
    },
  );

  test.each([
    ['healthy', []],
    ['out-of-service', []],
    ['none-serving', ['noServingInstance wrong confirmed open']],
    ['stopped', ['noInstance wrong inferred open']],
    ['crashed', ['registeredTwice note confirmed open']],
  ])('when %s, the findings are %j', async (scenario, findings) => {
    expect(listFindings(await search(recorded(`spring-cloud-${scenario}`).scene))).toEqual(findings);
  });

  test('the CLI marks an instance that is out of service', async () => {
    const report = await search(recorded('spring-cloud-none-serving').scene);
    expect(locksTable(report)).toContain('(out of service)');
    expect(lockFields(report.found[0]!, report.findings)).toMatchObject({ holder: { enabled: false } });
  });
});

test('a Kafka broker is not a service instance, even where the Kafka lens does not recognise the cluster', async () => {
  const broker = { host: 'k1', port: 9092, jmx_port: -1, endpoints: ['PLAINTEXT://k1:9092'], version: 5 };
  const { found } = await search({ '/members/ids/1': ephemeral(broker) });
  expect(found).toMatchObject([{ kind: 'group', holders: [{ instance: null }] }]);
});
