/** The lens for Dubbo's registry: the providers and consumers of each interface, and consumers without a provider. */

import type { Cell, LensFinding, LensTable, Phrase } from '../../contract.ts';
import { weakestConfidence } from '../../../../core/model/confidence.ts';
import { decodedName, nodeName } from '../../../../core/model/zpath.ts';
import { fieldsOf } from '../kit/fields.ts';
import type { Lens } from '../kit/lens.ts';
import { counted, say, some, span } from '../kit/phrases.ts';
import type { Seen } from '../kit/reader.ts';
import { answerTo, findingsBy, grouped, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { NodeFacts, Tree } from '../kit/tree.ts';
import { ApplicationReader } from './applications.ts';
import { NODES } from './nodes.ts';
import { RegistryReader, type Entry, type Provider, type Service } from './registry.ts';
import { FINDINGS, QUESTIONS, TABLES, WORDS } from './texts.ts';
import { paramOf, parseUrl, toOffer, type Offer } from './url.ts';

const PROBES_MAX = 8;
const finding = findingsBy(FINDINGS);

type LocatedService = Service & { readonly path: string };
type ProviderZnode = Provider & { readonly node: Seen<NodeFacts> };

interface Registry {
  readonly services: readonly LocatedService[];
  readonly providers: readonly ProviderZnode[];
  readonly ruleFiles: readonly { readonly name: string; readonly path: string }[];
}

const isInterface = (name: string): boolean => /^[a-z][\w.]*\.[A-Z][\w$%]*$/.test(name);
const applicationOf = (entry: Entry): string => paramOf(entry, 'application') || entry.address;
const formatVariant = ({ group = '', version = '' }: Offer): string =>
  [group, version].filter((part) => part !== '').join('/');

export const dubbo: Lens = {
  id: 'dubbo',
  name: 'Dubbo',
  usual: ['*dubbo*'],
  telltales: ['providers', 'configurators'],
  nodes: NODES,

  async recognise(tree, names) {
    const mapped = names.includes('mapping') ? ((await tree.names('mapping'))?.filter(isInterface) ?? []) : [];
    const certain =
      (mapped.length > 0 && (/dubbo/i.test(tree.root) || (await hasInstances(tree, mapped)))) ||
      (await hasUrls(tree, names.filter(isInterface)));
    if (certain === null) return null;
    const interfaces = new Set([...names.filter((name) => name.includes('.')), ...mapped]);
    return { certain, brief: counted([WORDS.interfaces, interfaces.size]) };
  },

  async read(tree) {
    const registry = await readRegistry(tree);
    const { services, providers, ruleFiles } = registry;
    const applications = [
      ...providers.map(applicationOf),
      ...services.flatMap(({ instances }) => instances.map(({ application }) => application)),
    ];
    const unserved = services.flatMap((service) => service.unserved.map(({ consumer }) => applicationOf(consumer)));
    const { isWhole } = tree.reader;
    const toNames = (names: readonly string[]) => names.map((name) => ({ name }));
    return {
      headline: tree.live === undefined ? null : summarize(services),
      findings: [...checkConsumers(services), ...checkProviders(registry)],
      tables: buildTables(registry),
      answers: [
        answerTo(QUESTIONS.registered, namesOr(toNames(applications), isWhole)),
        answerTo(
          QUESTIONS.unserved,
          namesOr(toNames(unserved), isWhole && services.every(({ unverified }) => unverified.length === 0)),
        ),
        answerTo(QUESTIONS.rules, namesOr([...services.flatMap(({ rules }) => rules), ...ruleFiles], isWhole)),
      ],
    };
  },
};

async function readRegistry(tree: Tree): Promise<Registry> {
  const reader = new RegistryReader(tree);
  const ruleFiles = (await reader.listRuleFiles()).map((path) => ({ name: nodeName(path), path }));
  const listed = new Set(await tree.names(''));
  const services = (await reader.readServices()).map((service) => ({
    ...service,
    path: tree.path(listed.has(service.name) ? service.name : `mapping/${service.name}`),
  }));
  const providers = await tree.each(
    services.flatMap((service) => service.providers),
    async (provider) => ({ ...provider, node: await tree.stat(provider.path) }),
  );
  return { services, providers, ruleFiles };
}

/**
 * Returns true if a znode name is a Dubbo URL, false if only Dubbo's empty folders exist, and null if this is not a
 * Dubbo registry.
 */
async function hasUrls(tree: Tree, interfaces: readonly string[]): Promise<boolean | null> {
  let hasFolders = false;
  for (const name of interfaces.slice(0, PROBES_MAX)) {
    const folders = (await tree.names(name)) ?? [];
    for (const folder of ['providers', 'consumers'].filter((each) => folders.includes(each))) {
      const children = (await tree.names(`${name}/${folder}`)) ?? [];
      if (children.some((child) => parseUrl(child) !== null)) return true;
      if (children.length > 0) return null;
    }
    hasFolders ||= folders.includes('providers') && folders.includes('configurators');
  }
  return hasFolders ? false : null;
}

/** Identifies a registry group that has only application-level registrations. */
async function hasInstances(tree: Tree, mapped: readonly string[]): Promise<boolean> {
  const reader = new ApplicationReader(tree);
  for (const name of mapped.slice(0, PROBES_MAX)) {
    const [application] = (await reader.readMapping(name)) ?? [];
    const [instance] = application === undefined ? [] : ((await reader.listInstances(application, [])) ?? []);
    if (instance !== undefined && (await reader.inspect(instance)).protocols !== undefined) return true;
  }
  return false;
}

function summarize(services: readonly Service[]): Phrase {
  const failing = services.filter(({ unserved }) => unserved.length > 0).length;
  if (failing > 0) return say(WORDS.wanting, { n: failing });
  const isOffered = ({ offers }: Service): boolean => offers.byInterface.length + offers.byInstance.length > 0;
  const offered = services.filter(isOffered).length;
  const possible = services.filter((service) => !isOffered(service) && service.offers.possible.length > 0).length;
  return counted(
    [WORDS.offered, offered === 0 && possible > 0 ? undefined : offered],
    [WORDS.possiblyOffered, possible || undefined],
  );
}

function describeOffers(offers: readonly Offer[]): Phrase {
  const distinct = new Map(offers.map((offer) => [JSON.stringify(offer), offer]));
  return some(
    [...distinct.values()].map(({ version, group = '', protocol }) => {
      const variant = say(group === '' ? WORDS.version : WORDS.versionInGroup, {
        version: version === '' ? NONE : (version ?? '?'),
        group,
      });
      return protocol === undefined ? variant : say(WORDS.overProtocol, { variant, protocol });
    }),
  );
}

function checkConsumers(services: readonly LocatedService[]): LensFinding[] {
  const failures = (['noProvider', 'mismatch', 'interfaceOnly'] as const).flatMap((code) => {
    const subjects = services.flatMap(({ name, path, offers, unserved }) => {
      const affected = unserved.filter(({ reason }) => reason === code);
      const confidence = weakestConfidence(affected.map((each) => each.confidence));
      const consumers = affected.map(({ consumer }) => consumer);
      return consumers.length === 0 ? [] : [{ name, path, offers, consumers, confidence }];
    });
    // Interfaces are grouped by confidence, so that each one has the same confidence label as in the Services view.
    return [...grouped(subjects, ({ confidence }) => confidence).values()].flatMap((same) =>
      finding(code, same, ({ consumers, offers }) => ({
        consumers: some(consumers.map(applicationOf)),
        wanted: describeOffers(
          consumers.map((each) => ({ ...toOffer(each), protocol: paramOf(each, 'protocol') || undefined })),
        ),
        offered: describeOffers([...offers.byInterface, ...offers.byInstance, ...offers.possible]),
      })),
    );
  });
  const unverified = services.filter((service) => service.unverified.length > 0);
  return [
    ...failures,
    ...finding('unverified', unverified, ({ instances }) => ({
      applications: some(instances.map(({ application }) => application)),
    })),
  ];
}

function checkProviders({ services, providers }: Registry): LensFinding[] {
  const duplicates = services.flatMap((service) => service.duplicates);
  const listOlder = (isExpiring: boolean): Provider[] =>
    duplicates.filter((each) => each.isExpiring === isExpiring).flatMap((each) => each.providers.slice(0, -1));
  const describe = ({ address }: Provider) => ({ address });
  const persistent = providers.filter(({ node }) => node?.session === null);
  const disabled = providers
    .filter(({ state }) => state === 'disabled')
    // Consumers that discover the instance use its metadata, which may disagree with its URL.
    .map((provider) => ({ ...provider, confidence: provider.hasInstance ? ('inferred' as const) : undefined }));
  const partlyDisabled = providers.filter(({ state }) => state === 'partlyDisabled');
  const local = providers.filter(({ address }) => /^(127\.|localhost:|169\.254\.|172\.17\.0\.)/.test(address));
  return [
    ...finding('static', persistent, ({ address, node }) => ({ address, age: span(node?.ageMs) })),
    ...finding('twice', listOlder(false), describe),
    ...finding('restarted', listOlder(true), describe),
    ...finding('disabled', disabled, describe),
    ...finding('partlyDisabled', partlyDisabled, describe),
    ...finding('localAddress', local, describe),
  ];
}

function describeState({ state, node }: ProviderZnode): Cell {
  if (state !== 'enabled') return toned('risky', WORDS[state]);
  return node?.session === null ? toned('risky', WORDS.static) : say(WORDS.registered);
}

/** Formats a rule's parameters, except those that every rule has. */
const describeEffect = ({ params }: Entry): string =>
  fieldsOf(params)
    .filter(([name]) => !['category', 'dynamic'].includes(name))
    .map(([name, value]) => `${name}=${decodedName(value) ?? value}`)
    .join(' ');

function buildTables({ services, providers, ruleFiles }: Registry): LensTable[] {
  const unserved = new Set(services.flatMap((service) => service.unserved.map(({ consumer }) => consumer)));
  const instances = new Map(services.flatMap((service) => service.instances.map((each) => [each.path, each])));
  const rules = [
    ...services.flatMap((service) => service.rules).map((rule) => ({ ...rule, effect: describeEffect(rule) })),
    ...ruleFiles.map((file) => ({ ...file, address: null, effect: say(WORDS.inNode) })),
  ];
  const cellsOf = (entry: Entry) => ({
    interface: entry.name,
    application: paramOf(entry, 'application'),
    address: entry.address,
    version: formatVariant(toOffer(entry)),
  });
  return [
    tableOf(TABLES.interfaces, services, ({ name, path, isComplete, offers, ...service }) => ({
      path,
      is: { unserved: service.unserved.length > 0 },
      cells: {
        interface: name,
        application: [...new Set([...service.providers.map(applicationOf), ...service.applications])].join(', '),
        version: [...new Set([...service.providers.map(toOffer), ...offers.byInstance].map(formatVariant))].join(', '),
        providers: isComplete ? service.providerCount : null,
        instances: isComplete ? service.instances.length : null,
        consumers: isComplete ? service.consumers.length : null,
      },
    })),
    tableOf(TABLES.providers, providers, (provider) => ({
      path: provider.path,
      session: provider.node?.session,
      fields: fieldsOf({ protocol: provider.protocol, ...provider.params }),
      is: { static: provider.node?.session === null, disabled: provider.state !== 'enabled' },
      cells: { ...cellsOf(provider), state: describeState(provider), ageMs: provider.node?.ageMs },
    })),
    tableOf(
      TABLES.consumers,
      services.flatMap(({ consumers }) => consumers),
      (consumer) => ({
        path: consumer.path,
        fields: fieldsOf(consumer.params),
        is: { unserved: unserved.has(consumer) },
        cells: cellsOf(consumer),
      }),
    ),
    tableOf(TABLES.instances, [...instances.values()], ({ path, application, address }) => ({
      path,
      cells: { application, address },
    })),
    tableOf(TABLES.rules, rules, ({ path, name, address, effect }) => ({
      path,
      cells: { for: name, address, effect },
    })),
  ];
}
