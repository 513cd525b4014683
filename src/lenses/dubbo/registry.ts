/** Reads Dubbo's registry (ZookeeperRegistry, ZookeeperServiceDiscovery), and who finds whom in it (UrlUtils.isMatch). */

import { decodedName, parentPath } from '../../model/zpath.ts';
import { commaList } from '../kit/fields.ts';
import { expand } from '../kit/patterns.ts';
import type { Seen } from '../kit/reader.ts';
import type { NodeFacts, Tree } from '../kit/tree.ts';

/** Folders beside the interfaces. */
export const NO_INTERFACES = ['config', 'mapping', 'metadata'];

export interface Url {
  readonly protocol: string;
  /** Without user and password. */
  readonly address: string;
  readonly params: Readonly<Record<string, string>>;
}

export interface Entry extends Url {
  /** Of the interface. */
  readonly name: string;
  readonly path: string;
}

export interface Provider extends Entry {
  readonly node: Seen<NodeFacts>;
  readonly isDisabled: boolean;
}

export interface Service {
  readonly name: string;
  readonly path: string;
  readonly providers: readonly Provider[];
  readonly consumers: readonly Entry[];
  readonly rules: readonly Entry[];
  /** Dubbo 3: the applications that offer it, and how many instances they have. */
  readonly applications: readonly string[];
  readonly instances: number;
  /** Whether these are all who offer it. */
  readonly allSeen: boolean;
  readonly unserved: readonly Entry[];
}

export interface Registry {
  readonly services: readonly Service[];
  readonly instances: readonly { readonly application: string; readonly address: string; readonly path: string }[];
  /** Those in YAML, since 2.7. */
  readonly ruleFiles: readonly NodeFacts[];
}

/** Null for a name that is no encoded URL. */
export function urlOf(name: string): Url | null {
  const [, protocol, authority = '', query = ''] =
    /^([\w+-]+):\/\/([^/?]*)[^?]*\??(.*)$/s.exec(decodedName(name) ?? '') ?? [];
  if (protocol === undefined) return null;
  const pairs = query
    .split('&')
    .filter((pair) => pair.includes('='))
    .map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)] as const);
  return { protocol, address: authority.slice(authority.lastIndexOf('@') + 1), params: Object.fromEntries(pairs) };
}

/** Up to 2.6, what is set for all services of an application has `default.` in front. */
export const paramOf = ({ params }: Url, name: string): string => params[name] ?? params[`default.${name}`] ?? '';

function fits(consumer: Url, provider: Url): boolean {
  const version = paramOf(consumer, 'version');
  const group = paramOf(consumer, 'group');
  return (
    (version === '*' || version === paramOf(provider, 'version')) &&
    (group === '*' || [group, ...commaList(group)].includes(paramOf(provider, 'group')))
  );
}

const disables = (rule: Url, provider: Url): boolean =>
  rule.protocol === 'override' &&
  rule.params['disabled'] === 'true' &&
  rule.params['enabled'] !== 'false' &&
  fits(rule, provider) &&
  ['0.0.0.0', provider.address].includes(rule.address) &&
  [undefined, '*', provider.params['application']].includes(rule.params['application']);

/** Interfaces and, beside the root in `services`, the instances of the applications that `mapping` names. */
export async function readRegistry(tree: Tree): Promise<Registry> {
  const mapped = await tree.names('mapping');
  const mappings = new Map(await tree.each(mapped, async (name) => [name, await applicationsOf(tree, name)] as const));
  const beside = tree.at(parentPath(tree.root) ?? '/').at('services');
  const applications = [...new Set([...mappings.values()].flatMap((names) => names ?? []))];
  const running = new Map(
    await tree.each(
      applications,
      async (name) => [name, tree.root === '/' ? undefined : await beside.live?.names(name)] as const,
    ),
  );
  const ruleFiles = await tree.each(
    await expand(tree, 'config/*/*.{configurators,condition-router,tag-router,script-router}'),
    ({ path }) => tree.stat(path),
  );
  const listed = new Set((await tree.names(''))?.filter((name) => !NO_INTERFACES.includes(name)));
  const services = await tree.each([...new Set([...listed, ...mappings.keys()])], async (name): Promise<Service> => {
    const offering = mappings.has(name) ? mappings.get(name) : mapped && [];
    const {
      providers,
      consumers = [],
      rules,
    } = listed.has(name) ? await readInterface(tree, name) : { providers: [], rules: [] };
    const instances = (offering ?? []).reduce((sum, application) => sum + (running.get(application)?.length ?? 0), 0);
    const allSeen =
      tree.live !== undefined &&
      providers !== undefined &&
      offering?.every((application) => running.get(application) !== undefined) === true;
    const offers = [
      ...new Map(
        providers
          ?.filter(({ isDisabled }) => !isDisabled)
          .map((each) => [`${paramOf(each, 'group')}/${paramOf(each, 'version')}`, each]),
      ).values(),
    ];
    // Instances do not say their versions here: they count where the interface has no provider that does.
    const isJudged = allSeen && (instances === 0 || instances <= providers.length);
    return {
      name,
      path: tree.path(listed.has(name) ? name : `mapping/${name}`),
      providers: providers ?? [],
      consumers,
      rules,
      applications: offering ?? [],
      instances,
      allSeen,
      unserved: isJudged ? consumers.filter((consumer) => !offers.some((offer) => fits(consumer, offer))) : [],
    };
  });
  const instances = [...running].flatMap(([application, names = []]) =>
    names.map((address) => ({ application, address, path: beside.path(`${application}/${address}`) })),
  );
  return { services, instances, ruleFiles };
}

/** In the value since 3.0, as children before. */
async function applicationsOf(tree: Tree, name: string): Promise<readonly string[] | undefined> {
  const node = await tree.read(`mapping/${name}`);
  if (node == null) return node === null ? [] : undefined;
  return node.stat.numChildren > 0 ? tree.names(node.path) : commaList(node.text);
}

async function readInterface(
  tree: Tree,
  name: string,
): Promise<{ providers: Provider[] | undefined; consumers?: Entry[] | undefined; rules: Entry[] }> {
  const entries = async (folder: string): Promise<Entry[] | undefined> =>
    (await tree.names(`${name}/${folder}`))?.flatMap((child) => {
      const url = urlOf(child);
      return url === null || url.protocol === 'empty'
        ? []
        : [{ ...url, name, path: tree.path(`${name}/${folder}/${child}`) }];
    });
  const offered = await entries('providers');
  const consumers = await entries('consumers');
  const rules = [...((await entries('configurators')) ?? []), ...((await entries('routers')) ?? [])];
  const providers: Provider[] = [];
  for (const entry of offered ?? []) {
    const isDisabled =
      entry.params['disabled'] === 'true' ||
      entry.params['enabled'] === 'false' ||
      rules.some((rule) => disables(rule, entry));
    providers.push({ ...entry, isDisabled, node: await tree.stat(entry.path) });
  }
  return { providers: offered && providers, consumers, rules };
}
