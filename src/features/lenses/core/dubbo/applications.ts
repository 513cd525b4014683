/**
 * Reads the znodes that Dubbo 3 writes when it registers whole applications instead of single interfaces. These are the
 * mappings from interfaces to applications, the application instances, and the metadata about the services that each
 * instance exports.
 */

import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import {
  asArrayOrEmpty,
  asObjectOrEmpty,
  asStringOrEmpty,
  splitCommaList,
  tryParseJson,
  tryParseJsonObject,
  type UntypedJsonObject,
} from '../kit/fields.ts';
import type { LensTree } from '../kit/tree.ts';
import { getDubboUrlParam, type DubboServiceVariant, type DubboUrl } from './url.ts';

/**
 * The maximum number of instances that are read for each application. For any further instances, the exported services
 * remain unknown.
 */
const MAX_INSPECTED_INSTANCES = 20;
/** The maximum number of versions and groups that are read below one znode in `metadata`. */
const MAX_DEFINITION_VARIANTS = 20;

export interface DubboInstance {
  readonly application: string;
  readonly address: string;
  readonly path: string;
  readonly isInspectable: boolean;
}

export interface DubboInstanceProtocolsAndExports {
  /** The instance's protocols, or undefined if it does not list them. */
  readonly protocols: readonly string[] | undefined;
  /**
   * The services that the instance exports. Undefined unless it publishes its metadata to ZooKeeper
   * (`metadata-type=remote`).
   */
  readonly exports: readonly UntypedJsonObject[] | undefined;
}

export class DubboApplicationReader {
  readonly #tree: LensTree;
  readonly #values = new Map<string, Promise<UntypedJsonObject | null>>();

  /** @param tree The registry's subtree: `/dubbo` or `/GROUP`. */
  constructor(tree: LensTree) {
    this.#tree = tree;
  }

  /**
   * Returns the applications that have ever exported an interface, according to the znode `mapping/<interface>`. Dubbo
   * never removes an application from that znode.
   */
  async readMapping(name: string): Promise<readonly string[] | undefined> {
    const node = await this.#tree.read(`mapping/${name}`);
    if (node == null) return node === null ? [] : undefined;
    // Before Dubbo 3.0, each application is a child of the mapping znode.
    return node.stat.numChildren > 0 ? this.#tree.listChildren(node.path) : splitCommaList(node.text);
  }

  /**
   * Returns whether application instances may exist that the `mapping` znode does not lead to. This happens if Dubbo
   * stores its metadata, including the mappings, somewhere other than this registry.
   */
  async mayHaveUnmappedInstances(): Promise<boolean> {
    if ((await this.#tree.stat('mapping')) != null) return false;
    if (this.#isDefaultRoot) return (await this.#tree.countChildren(this.#servicesPath)) !== 0;
    const names = await this.#tree.listChildren('');
    return names?.some((name) => !name.includes('.') && name !== 'config' && name !== 'metadata') ?? true;
  }

  /**
   * Lists the instances of an application. Since Dubbo 3.0.9, the instances of a registry group are stored below the
   * group's znode. In older versions, and for the default group, they are stored in `/services`
   * (CuratorFrameworkUtils.getRootPath).
   *
   * @param consumers The consumers of the Dubbo interface. If one of them is older than 3.0.9, `/services` is read too.
   */
  async listInstances(application: string, consumers: readonly DubboUrl[]): Promise<DubboInstance[] | undefined> {
    const hasOldRelease = consumers.some((each) => /^(2\.7\.|3\.0\.[0-8]\b)/.test(getDubboUrlParam(each, 'release')));
    const folders = [this.#tree.path(application)];
    if (this.#isDefaultRoot || hasOldRelease) folders.push(`${this.#servicesPath}/${application}`);
    const instances: DubboInstance[] = [];
    const lists = await Promise.all(
      folders.map(async (folder) => ({ folder, addresses: await this.#tree.live?.listChildren(folder) })),
    );
    for (const { folder, addresses } of lists) {
      if (addresses === undefined) return undefined;
      for (const [index, address] of addresses.entries()) {
        const isInspectable = index < MAX_INSPECTED_INSTANCES;
        instances.push({ application, address, path: `${folder}/${address}`, isInspectable });
      }
    }
    // If the registry's znode is the root of what can be read (through a chroot or in an export), `/services` is not
    // visible. An empty list then does not prove that there are no instances, so return undefined.
    return this.#tree.root === '/' && instances.length === 0 ? undefined : instances;
  }

  async inspect({ application, path, isInspectable }: DubboInstance): Promise<DubboInstanceProtocolsAndExports> {
    const metadata = asObjectOrEmpty(
      asObjectOrEmpty((isInspectable ? await this.#readJson(path) : null)?.['payload'])['metadata'],
    );
    const endpoints = asArrayOrEmpty(tryParseJson(asStringOrEmpty(metadata['dubbo.endpoints'])));
    const revision = asStringOrEmpty(metadata['dubbo.metadata.revision']);
    const published = revision === '' ? null : await this.#readJson(`metadata/${application}/${revision}`);
    const exports = Object.values(asObjectOrEmpty(published?.['services'])).map(asObjectOrEmpty);
    return {
      protocols:
        endpoints.length === 0
          ? undefined
          : endpoints.map((each) => asStringOrEmpty(asObjectOrEmpty(each)['protocol'])),
      exports: exports.length === 0 ? undefined : exports,
    };
  }

  /**
   * Returns the versions and groups in which an application has ever exported an interface, according to its service
   * definitions. Returns undefined if there are no definitions, or if some could not be read.
   */
  async readDefinitions(
    name: string,
    application: string,
    consumers: readonly DubboUrl[],
  ): Promise<DubboServiceVariant[] | undefined> {
    // First check whether a service definition exists for the version and group of each consumer. That is usually the
    // case, and takes only one request per consumer. Scan for all definitions only if one is missing.
    const offersByPath = new Map<string, DubboServiceVariant>();
    for (const consumer of consumers) {
      const version = getDubboUrlParam(consumer, 'version');
      const group = getDubboUrlParam(consumer, 'group');
      const path = ['metadata', name, version, group, 'provider', application].filter((part) => part !== '').join('/');
      if ((await this.#tree.stat(path)) === null) return this.#scanDefinitions(name, application);
      offersByPath.set(path, { version, group, protocol: undefined });
    }
    return [...offersByPath.values()];
  }

  /**
   * Searches for all service definitions of an application. Each is at
   * `metadata/INTERFACE[/VERSION][/GROUP]/provider/APPLICATION`.
   */
  async #scanDefinitions(name: string, application: string): Promise<DubboServiceVariant[] | undefined> {
    const offers: DubboServiceVariant[] = [];
    const folders = [{ path: `metadata/${name}`, depth: 0 }];
    for (const { path, depth } of folders) {
      const children = await this.#tree.listChildren(path);
      if (children === undefined || children.length > MAX_DEFINITION_VARIANTS) return undefined;
      const variants = children.filter((child) => depth < 2 && child !== 'provider' && child !== 'consumer');
      folders.push(...variants.map((child) => ({ path: `${path}/${child}`, depth: depth + 1 })));
      const definition = `${path}/provider/${application}`;
      if (!children.includes('provider') || (await this.#tree.stat(definition)) === null) continue;
      const parameters = (await this.#readJson(definition))?.['parameters'];
      if (parameters === undefined) return undefined;
      const { version, group } = asObjectOrEmpty(parameters);
      offers.push({ version: asStringOrEmpty(version), group: asStringOrEmpty(group), protocol: undefined });
    }
    return offers.length === 0 ? undefined : offers;
  }

  #readJson(path: string): Promise<UntypedJsonObject | null> {
    const value = this.#values.get(path) ?? this.#tree.read(path).then((node) => tryParseJsonObject(node?.text ?? ''));
    this.#values.set(path, value);
    return value;
  }

  get #isDefaultRoot(): boolean {
    return getZnodeName(this.#tree.root) === 'dubbo';
  }

  get #servicesPath(): string {
    return this.#tree.subtree(getParentPath(this.#tree.root) ?? '/').path('services');
  }
}
