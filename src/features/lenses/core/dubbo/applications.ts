/** Reads Dubbo 3's application-level registration: mappings, instances, and the metadata that says what they export. */

import { nodeName, parentPath } from '../../../../core/model/znode-path.ts';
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
import { getDubboUrlParam, type DubboServiceOffer, type DubboUrl } from './url.ts';

/**
 * The maximum number of instances that are read for each application. The exports of further instances remain unknown.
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

export interface DubboInstanceDetails {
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

  /** Returns the applications that have ever exported an interface. Dubbo never removes a mapping. */
  async readMapping(name: string): Promise<readonly string[] | undefined> {
    const node = await this.#tree.read(`mapping/${name}`);
    if (node == null) return node === null ? [] : undefined;
    // Before Dubbo 3.0, each application is a child of the mapping znode.
    return node.stat.numChildren > 0 ? this.#tree.listChildren(node.path) : splitCommaList(node.text);
  }

  /**
   * Returns whether there may be instances that cannot be found through `mapping`. This happens if Dubbo's metadata
   * center is not in this registry.
   */
  async mayHaveUnmappedInstances(): Promise<boolean> {
    if ((await this.#tree.stat('mapping')) != null) return false;
    if (this.#isDefaultRoot) return (await this.#tree.countChildren(this.#servicesPath)) !== 0;
    const names = await this.#tree.listChildren('');
    return names?.some((name) => !name.includes('.') && name !== 'config' && name !== 'metadata') ?? true;
  }

  /**
   * Lists an application's instances. Since Dubbo 3.0.9, a registry group stores its own instances. Otherwise they are
   * in `/services` (CuratorFrameworkUtils.getRootPath).
   *
   * @param consumers The interface's consumers. Their Dubbo versions show whether the group still uses `/services`.
   */
  async listInstances(application: string, consumers: readonly DubboUrl[]): Promise<DubboInstance[] | undefined> {
    const hasOldRelease = consumers.some((each) => /^(2\.7\.|3\.0\.[0-8]\b)/.test(getDubboUrlParam(each, 'release')));
    const folders = [this.#tree.path(application)];
    if (this.#isDefaultRoot || hasOldRelease) folders.push(`${this.#servicesPath}/${application}`);
    const instances: DubboInstance[] = [];
    for (const folder of folders) {
      const addresses = await this.#tree.live?.listChildren(folder);
      if (addresses === undefined) return undefined;
      for (const [index, address] of addresses.entries()) {
        const isInspectable = index < MAX_INSPECTED_INSTANCES;
        instances.push({ application, address, path: `${folder}/${address}`, isInspectable });
      }
    }
    // With a chroot or an export of only the registry, `/services` is not visible, so an empty list proves nothing.
    return this.#tree.root === '/' && instances.length === 0 ? undefined : instances;
  }

  async inspect({ application, path, isInspectable }: DubboInstance): Promise<DubboInstanceDetails> {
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
  ): Promise<DubboServiceOffer[] | undefined> {
    // Usually a definition exists for every consumer's version. Checking that takes only one request per consumer, so
    // it is tried before a scan.
    const offersByPath = new Map<string, DubboServiceOffer>();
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
  async #scanDefinitions(name: string, application: string): Promise<DubboServiceOffer[] | undefined> {
    const offers: DubboServiceOffer[] = [];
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
    return nodeName(this.#tree.root) === 'dubbo';
  }

  get #servicesPath(): string {
    return this.#tree.subtree(parentPath(this.#tree.root) ?? '/').path('services');
  }
}
