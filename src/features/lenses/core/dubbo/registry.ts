/**
 * Reads the service interfaces in a Dubbo registry. Both the Dubbo report (lens) and the Services view get their
 * findings from this module.
 */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import { asObjectOrEmpty, asStringOrEmpty, splitCommaList } from '../kit/fields.ts';
import { expandPathPattern, type PathPatternMatch } from '../kit/patterns.ts';
import { groupByKeys } from '../kit/report.ts';
import type { LensTree } from '../kit/tree.ts';
import { DubboApplicationReader, type DubboInstance } from './applications.ts';
import {
  hasMatchingDubboProvider,
  matchDubboConsumers,
  type DubboConsumerMatchResult,
  type AvailableDubboServices,
} from './consumers.ts';
import {
  isProviderDisabledByRule,
  getDubboUrlParam,
  parseDubboRegistryUrl,
  toDubboServiceVariant,
  type DubboServiceVariant,
  type DubboUrl,
} from './url.ts';

export const USUAL_REQUESTS_PER_DUBBO_SERVICE = 16;
/** The names of the znodes directly below the registry's root that do not represent a Dubbo service interface. */
export const DUBBO_RESERVED_NAMES = ['config', 'mapping', 'metadata'];
const INTERFACE_FOLDERS = ['providers', 'consumers', 'configurators', 'routers'];
/**
 * How long a provider's old znode may remain after a crash and restart. It disappears after one session timeout, which
 * is 60 s by default.
 */
export const SESSION_EXPIRY_GRACE_MS = 2 * MS_PER_MINUTE;

export interface DubboRegistryEntry extends DubboUrl {
  /** The name of the interface. */
  readonly name: string;
  readonly path: string;
}

export interface DubboProvider extends DubboRegistryEntry {
  /**
   * `partlyDisabled` means that a Dubbo override rule disables the provider's URL. Consumers that use application-level
   * discovery do not use that URL, so they still call the provider.
   */
  readonly state: 'enabled' | 'disabled' | 'partlyDisabled';
  readonly hasInstance: boolean;
}

export interface DuplicateDubboProviders {
  /** The duplicate registrations, oldest first. */
  readonly providers: readonly DubboProvider[];
  /**
   * Whether the older duplicates may soon disappear, because they are ephemeral znodes whose sessions may be about to
   * expire.
   */
  readonly isExpiring: boolean;
}

export interface DubboService extends DubboConsumerMatchResult<DubboRegistryEntry> {
  readonly name: string;
  readonly providers: readonly DubboProvider[];
  readonly consumers: readonly DubboRegistryEntry[];
  readonly rules: readonly DubboRegistryEntry[];
  readonly duplicates: readonly DuplicateDubboProviders[];
  /** The names of the applications that Dubbo's `mapping` znode lists for this interface. */
  readonly applications: readonly string[];
  /**
   * The instances of the applications in `applications`. An instance is omitted if it is known that it does not export
   * this interface.
   */
  readonly instances: readonly DubboInstance[];
  /**
   * The number of providers. It counts the provider URLs, and the application instances that export the interface but
   * have no provider URL. It is null if there are only instances whose exported interfaces are unknown.
   */
  readonly providerCount: number | null;
  readonly offers: AvailableDubboServices;
  /** Whether all providers and instances could be listed. If not, consumers are not reported for lacking a provider. */
  readonly isComplete: boolean;
  /**
   * The consumers for which no provider was found while `isComplete` is false. It is unknown whether they really lack
   * one.
   */
  readonly unjudged: readonly DubboRegistryEntry[];
}

/** The children of an interface's `providers` and `consumers` znodes. A list is undefined if it could not be read. */
export interface DubboProviderAndConsumerLists {
  readonly providers: readonly string[] | undefined;
  readonly consumers: readonly string[] | undefined;
}

const deduplicateOffers = (offers: readonly DubboServiceVariant[]): DubboServiceVariant[] => [
  ...new Map(offers.map((offer) => [JSON.stringify(offer), offer])).values(),
];

function determineState(provider: DubboUrl, rules: readonly DubboUrl[], hasInstance: boolean): DubboProvider['state'] {
  if (rules.some((rule) => isProviderDisabledByRule(rule, provider)))
    return hasInstance ? 'partlyDisabled' : 'disabled';
  return provider.params['disabled'] === 'true' || provider.params['enabled'] === 'false' ? 'disabled' : 'enabled';
}

export class DubboRegistryReader {
  readonly #tree: LensTree;
  readonly #applications: DubboApplicationReader;
  #ruleFiles: Promise<PathPatternMatch[]> | undefined;

  /**
   * @param tree The subtree of the Dubbo registry. Its root is `/dubbo`, or `/<group>` if Dubbo is configured with
   *   another group name.
   */
  constructor(tree: LensTree) {
    this.#tree = tree;
    this.#applications = new DubboApplicationReader(tree);
  }

  /**
   * Reads every Dubbo interface that has its own znode or an entry below `mapping`. In a registry group, the znodes of
   * applications are siblings of the znodes of interfaces, so those are detected and skipped.
   */
  async readServices(): Promise<DubboService[]> {
    const mapped = new Set(await this.#tree.listChildren('mapping'));
    const listed = (await this.#tree.listChildren(''))?.filter((name) => !DUBBO_RESERVED_NAMES.includes(name)) ?? [];
    const read = async (name: string): Promise<DubboService | null> => {
      const isInterface =
        mapped.has(name) ||
        name.includes('.') ||
        (await this.#tree.listChildren(name))?.some((child) => INTERFACE_FOLDERS.includes(child)) === true;
      if (!isInterface) return null;
      const [providers, consumers] = await Promise.all([
        this.#tree.decisive.listChildren(`${name}/providers`),
        this.#tree.listChildren(`${name}/consumers`),
      ]);
      return this.readService(name, { providers, consumers });
    };
    return this.#tree.mapConcurrently([...new Set([...listed, ...mapped])], read, USUAL_REQUESTS_PER_DUBBO_SERVICE);
  }

  /** Returns the paths of the YAML rule files, which exist since Dubbo 2.7. */
  async listRuleFiles(): Promise<string[]> {
    this.#ruleFiles ??= expandPathPattern(
      this.#tree,
      'config/*/*.{configurators,condition-router,tag-router,script-router}',
    );
    return (await this.#ruleFiles).map(({ path }) => path);
  }

  async readService(name: string, listing: DubboProviderAndConsumerLists): Promise<DubboService> {
    const consumers = this.#parseEntries(name, 'consumers', listing.consumers);
    const [configurators, routers, mapping] = await Promise.all([
      this.#tree.listChildren(`${name}/configurators`),
      this.#tree.listChildren(`${name}/routers`),
      this.#applications.readMapping(name),
    ]);
    const rules = [
      ...this.#parseEntries(name, 'configurators', configurators),
      ...this.#parseEntries(name, 'routers', routers),
    ];

    const providedBy = consumers.flatMap((consumer) => splitCommaList(getDubboUrlParam(consumer, 'provided-by')));
    const applications = [...new Set([...(mapping ?? []), ...providedBy])];
    const lists = await this.#tree.reader.map(applications, (each) =>
      this.#applications.listInstances(each, consumers),
    );
    const running = lists.flatMap((list) => list ?? []);

    const addresses = new Set(running.map(({ address }) => address));
    const providers = this.#parseEntries(name, 'providers', listing.providers).map((entry): DubboProvider => {
      const hasInstance = addresses.has(entry.address);
      return { ...entry, hasInstance, state: determineState(entry, rules, hasInstance) };
    });
    const { instances, offers, providerCount } = await this.#collectOffers(name, providers, running, consumers);

    const isComplete = [this.#tree.live, listing.providers, mapping, ...lists].every((each) => each !== undefined);
    const pending = consumers.filter((consumer) => !hasMatchingDubboProvider(consumer, offers));
    const toMatch = isComplete ? pending : [];
    const mayMissInstances = toMatch.length > 0 && (await this.#applications.mayHaveUnmappedInstances());

    return {
      ...matchDubboConsumers(toMatch, offers, mayMissInstances),
      name,
      providers,
      consumers,
      rules,
      duplicates: await this.#findDuplicates(providers),
      applications,
      instances,
      providerCount,
      offers,
      isComplete,
      unjudged: isComplete ? [] : pending,
    };
  }

  #parseEntries(name: string, folder: string, children: readonly string[] = []): DubboRegistryEntry[] {
    return children.flatMap((child) => {
      const url = parseDubboRegistryUrl(child);
      if (url === null || url.protocol === 'empty') return [];
      return [{ ...url, name, path: this.#tree.path(`${name}/${folder}/${child}`) }];
    });
  }

  async #collectOffers(
    name: string,
    providers: readonly DubboProvider[],
    running: readonly DubboInstance[],
    consumers: readonly DubboRegistryEntry[],
  ): Promise<Pick<DubboService, 'instances' | 'offers' | 'providerCount'>> {
    const byInterface = deduplicateOffers(
      providers.filter(({ state }) => state === 'enabled').map(toDubboServiceVariant),
    );
    const byInstance = providers.filter(({ state }) => state === 'partlyDisabled').map(toDubboServiceVariant);

    // An instance may also be registered with provider URLs (Dubbo's dual registration). Those URLs already show what
    // it exports, so only the other instances are inspected.
    const withUrl = new Set(providers.map(({ address }) => address));
    const instances = running.filter(({ address }) => withUrl.has(address));
    let count = providers.length;

    const unpublished = new Map<string, Set<string | undefined>>();
    const inspected = await this.#tree.mapConcurrently(
      running.filter(({ address }) => !withUrl.has(address)),
      async (instance) => ({ instance, ...(await this.#applications.inspect(instance)) }),
    );
    for (const { instance, exports, protocols = [undefined] } of inspected) {
      const exported = exports?.filter((each) => each['name'] === name && !isExportDisabled(each['params']));
      if (exported?.length !== 0) instances.push(instance);
      if (exported !== undefined && exported.length > 0) count++;
      for (const { version, group, protocol } of exported ?? [])
        byInstance.push({
          version: asStringOrEmpty(version),
          group: asStringOrEmpty(group),
          protocol: asStringOrEmpty(protocol) || undefined,
        });
      if (exported === undefined)
        unpublished.set(
          instance.application,
          new Set([...(unpublished.get(instance.application) ?? []), ...protocols]),
        );
    }

    const known = { byInterface, byInstance: deduplicateOffers(byInstance) };
    const pending = consumers.filter((consumer) => !hasMatchingDubboProvider(consumer, known));
    const possible: DubboServiceVariant[] = [];
    for (const [application, protocols] of unpublished) {
      const defined =
        pending.length === 0 ? undefined : await this.#applications.readDefinitions(name, application, pending);
      for (const protocol of protocols)
        possible.push(
          ...(defined ?? [{ version: undefined, group: undefined }]).map((each) => ({ ...each, protocol })),
        );
    }

    const providerCount = count === 0 && unpublished.size > 0 ? null : count;
    return { instances, providerCount, offers: { ...known, possible: deduplicateOffers(possible) } };
  }

  /**
   * Finds the providers that are registered more than once with the same address, protocol, version and group. The
   * address alone is not enough, because one port may serve several versions and groups.
   */
  async #findDuplicates(providers: readonly DubboProvider[]): Promise<DuplicateDubboProviders[]> {
    const enabled = providers.filter(({ state }) => state === 'enabled');
    const duplicates: DuplicateDubboProviders[] = [];
    for (const same of groupByKeys(enabled, (each) =>
      JSON.stringify([each.address, toDubboServiceVariant(each)]),
    ).values()) {
      if (same.length === 1) continue;
      same.sort((a, b) => Number(getDubboUrlParam(a, 'timestamp')) - Number(getDubboUrlParam(b, 'timestamp')));
      const nodes = await this.#tree.reader.map(same, ({ path }) => this.#tree.stat(path));
      const isRecent = (nodes.at(-1)?.ageMs ?? Infinity) < SESSION_EXPIRY_GRACE_MS;
      duplicates.push({
        providers: same,
        isExpiring: isRecent && nodes.slice(0, -1).every((node) => node?.session !== null),
      });
    }
    return duplicates;
  }
}

function isExportDisabled(params: unknown): boolean {
  const { disabled, enabled } = asObjectOrEmpty(params);
  return disabled === 'true' || enabled === 'false';
}
