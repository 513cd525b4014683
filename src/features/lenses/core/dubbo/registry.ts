/** Reads the interfaces of a Dubbo registry. The lens and the Services view both take their findings from here. */

import { asObject, asText, commaList } from '../kit/fields.ts';
import { expand, type Match } from '../kit/patterns.ts';
import { MINUTE_MS } from '../kit/phrases.ts';
import { grouped } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { ApplicationReader, type Instance } from './applications.ts';
import { isServed, judgeConsumers, type ConsumerVerdicts, type Offers } from './consumers.ts';
import { disables, paramOf, parseUrl, toOffer, type Offer, type Url } from './url.ts';

/** The children of the registry's root that are not interfaces. */
export const RESERVED_NAMES = ['config', 'mapping', 'metadata'];
const INTERFACE_FOLDERS = ['providers', 'consumers', 'configurators', 'routers'];
/** After a process crashes and restarts, its old znode remains for one session timeout, which is 60 s by default. */
export const SESSION_EXPIRY_GRACE_MS = 2 * MINUTE_MS;

export interface Entry extends Url {
  /** The name of the interface. */
  readonly name: string;
  readonly path: string;
}

export interface Provider extends Entry {
  /**
   * `partlyDisabled` means that an override disables the provider's URL, but consumers that discover its application
   * instance still call it.
   */
  readonly state: 'enabled' | 'disabled' | 'partlyDisabled';
  readonly hasInstance: boolean;
}

export interface Duplicate {
  /** The duplicate registrations, oldest first. */
  readonly providers: readonly Provider[];
  /** Whether the older znodes are ephemeral and their sessions may be about to expire. */
  readonly isExpiring: boolean;
}

export interface Service extends ConsumerVerdicts<Entry> {
  readonly name: string;
  readonly providers: readonly Provider[];
  readonly consumers: readonly Entry[];
  readonly rules: readonly Entry[];
  readonly duplicates: readonly Duplicate[];
  /** The applications that are mapped to the interface. */
  readonly applications: readonly string[];
  /** The instances of those applications, except instances that are known not to export the interface. */
  readonly instances: readonly Instance[];
  /**
   * The number of provider URLs, plus the instances that export the interface without a URL. Null if there are only
   * instances with unknown exports.
   */
  readonly providerCount: number | null;
  readonly offers: Offers;
  /** Whether all providers and instances could be listed. If not, no consumer is reported as unserved. */
  readonly isComplete: boolean;
  /** The consumers without a known provider, if `isComplete` is false. */
  readonly unjudged: readonly Entry[];
}

/** The children of an interface's `providers` and `consumers` znodes. A list is undefined if it could not be read. */
export interface InterfaceListing {
  readonly providers: readonly string[] | undefined;
  readonly consumers: readonly string[] | undefined;
}

const uniqueOffers = (offers: readonly Offer[]): Offer[] => [
  ...new Map(offers.map((offer) => [JSON.stringify(offer), offer])).values(),
];

function determineState(provider: Url, rules: readonly Url[], hasInstance: boolean): Provider['state'] {
  if (rules.some((rule) => disables(rule, provider))) return hasInstance ? 'partlyDisabled' : 'disabled';
  return provider.params['disabled'] === 'true' || provider.params['enabled'] === 'false' ? 'disabled' : 'enabled';
}

export class RegistryReader {
  readonly #tree: Tree;
  readonly #applications: ApplicationReader;
  #ruleFiles: Promise<Match[]> | undefined;

  /** @param tree The registry's subtree: `/dubbo` or `/GROUP`. */
  constructor(tree: Tree) {
    this.#tree = tree;
    this.#applications = new ApplicationReader(tree);
  }

  /**
   * Reads every interface that has a znode or a mapping. In a registry group, application znodes are siblings of the
   * interfaces and are skipped.
   */
  async readServices(): Promise<Service[]> {
    const mapped = new Set(await this.#tree.names('mapping'));
    const listed = (await this.#tree.names(''))?.filter((name) => !RESERVED_NAMES.includes(name)) ?? [];
    return this.#tree.each([...new Set([...listed, ...mapped])], async (name) => {
      const isInterface =
        mapped.has(name) ||
        name.includes('.') ||
        (await this.#tree.names(name))?.some((child) => INTERFACE_FOLDERS.includes(child)) === true;
      if (!isInterface) return null;
      const providers = await this.#tree.names(`${name}/providers`);
      return this.readService(name, { providers, consumers: await this.#tree.names(`${name}/consumers`) });
    });
  }

  /** Returns the paths of the YAML rule files, which exist since Dubbo 2.7. */
  async listRuleFiles(): Promise<string[]> {
    this.#ruleFiles ??= expand(this.#tree, 'config/*/*.{configurators,condition-router,tag-router,script-router}');
    return (await this.#ruleFiles).map(({ path }) => path);
  }

  async readService(name: string, listing: InterfaceListing): Promise<Service> {
    const consumers = this.#parseEntries(name, 'consumers', listing.consumers);
    const rules = [
      ...this.#parseEntries(name, 'configurators', await this.#tree.names(`${name}/configurators`)),
      ...this.#parseEntries(name, 'routers', await this.#tree.names(`${name}/routers`)),
    ];
    const mapping = await this.#applications.readMapping(name);
    const named = consumers.flatMap((consumer) => commaList(paramOf(consumer, 'provided-by')));
    const applications = [...new Set([...(mapping ?? []), ...named])];
    const lists: (Instance[] | undefined)[] = [];
    for (const application of applications) lists.push(await this.#applications.listInstances(application, consumers));
    const running = lists.flatMap((list) => list ?? []);
    const addresses = new Set(running.map(({ address }) => address));
    const providers = this.#parseEntries(name, 'providers', listing.providers).map((entry): Provider => {
      const hasInstance = addresses.has(entry.address);
      return { ...entry, hasInstance, state: determineState(entry, rules, hasInstance) };
    });
    const { instances, offers, providerCount } = await this.#collectOffers(name, providers, running, consumers);
    const isComplete = [this.#tree.live, listing.providers, mapping, ...lists].every((each) => each !== undefined);
    const pending = consumers.filter((consumer) => !isServed(consumer, offers));
    const toJudge = isComplete ? pending : [];
    const mayMissInstances = toJudge.length > 0 && (await this.#applications.mayHaveUnmappedInstances());
    return {
      ...judgeConsumers(toJudge, offers, mayMissInstances),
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

  #parseEntries(name: string, folder: string, children: readonly string[] = []): Entry[] {
    return children.flatMap((child) => {
      const url = parseUrl(child);
      if (url === null || url.protocol === 'empty') return [];
      return [{ ...url, name, path: this.#tree.path(`${name}/${folder}/${child}`) }];
    });
  }

  async #collectOffers(
    name: string,
    providers: readonly Provider[],
    running: readonly Instance[],
    consumers: readonly Entry[],
  ): Promise<Pick<Service, 'instances' | 'offers' | 'providerCount'>> {
    const byInterface = uniqueOffers(providers.filter(({ state }) => state === 'enabled').map(toOffer));
    const byInstance = providers.filter(({ state }) => state === 'partlyDisabled').map(toOffer);
    // With dual registration, an instance's URLs already say what it exports.
    const withUrl = new Set(providers.map(({ address }) => address));
    const instances = running.filter(({ address }) => withUrl.has(address));
    let count = providers.length;
    const unpublished = new Map<string, Set<string | undefined>>();
    for (const instance of running.filter(({ address }) => !withUrl.has(address))) {
      const { exports, protocols = [undefined] } = await this.#applications.inspect(instance);
      const exported = exports?.filter((each) => each['name'] === name && !isExportDisabled(each['params']));
      if (exported?.length !== 0) instances.push(instance);
      if (exported !== undefined && exported.length > 0) count++;
      for (const { version, group, protocol } of exported ?? [])
        byInstance.push({ version: asText(version), group: asText(group), protocol: asText(protocol) || undefined });
      if (exported === undefined)
        unpublished.set(
          instance.application,
          new Set([...(unpublished.get(instance.application) ?? []), ...protocols]),
        );
    }
    const known = { byInterface, byInstance: uniqueOffers(byInstance) };
    const pending = consumers.filter((consumer) => !isServed(consumer, known));
    const possible: Offer[] = [];
    for (const [application, protocols] of unpublished) {
      const defined =
        pending.length === 0 ? undefined : await this.#applications.readDefinitions(name, application, pending);
      for (const protocol of protocols)
        possible.push(
          ...(defined ?? [{ version: undefined, group: undefined }]).map((each) => ({ ...each, protocol })),
        );
    }
    const providerCount = count === 0 && unpublished.size > 0 ? null : count;
    return { instances, providerCount, offers: { ...known, possible: uniqueOffers(possible) } };
  }

  /** One port may offer several versions and groups, so these are part of a provider's identity. */
  async #findDuplicates(providers: readonly Provider[]): Promise<Duplicate[]> {
    const enabled = providers.filter(({ state }) => state === 'enabled');
    const duplicates: Duplicate[] = [];
    for (const same of grouped(enabled, (each) => JSON.stringify([each.address, toOffer(each)])).values()) {
      if (same.length === 1) continue;
      same.sort((a, b) => Number(paramOf(a, 'timestamp')) - Number(paramOf(b, 'timestamp')));
      const nodes = [];
      for (const { path } of same) nodes.push(await this.#tree.stat(path));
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
  const { disabled, enabled } = asObject(params);
  return disabled === 'true' || enabled === 'false';
}
