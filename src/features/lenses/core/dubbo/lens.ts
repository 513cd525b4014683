/** The lens for Dubbo's registry: the providers and consumers of each interface, and consumers without a provider. */

import type { LensCell, LensFinding, LensTable, LocalizedText } from '../../contract.ts';
import { getLowestConfidence } from '#core/model/confidence.ts';
import { decodeUrlEncodedName, getZnodeName } from '#core/model/znode-path.ts';
import { flattenToDisplayFields } from '../kit/fields.ts';
import type { Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, renderLensTemplate, formatNameList, formatLocalizedDuration } from '../kit/phrases.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import {
  createLensQuestionAndAnswer,
  createLensFindingFactory,
  groupByKeys,
  formatNamesOrNone,
  LOCALIZED_NONE,
  buildLensTable,
  createHighlightedCell,
} from '../kit/report.ts';
import type { LensZnodeMetadata, LensTree } from '../kit/tree.ts';
import { DubboApplicationReader } from './applications.ts';
import { DUBBO_NODE_DESCRIPTIONS } from './nodes.ts';
import { DubboRegistryReader, type DubboRegistryEntry, type DubboProvider, type DubboService } from './registry.ts';
import { DUBBO_FINDING_TEXTS, DUBBO_DIAGNOSTIC_QUESTIONS, DUBBO_TABLE_TEXTS, DUBBO_LABELS } from './texts.ts';
import { getDubboUrlParam, parseDubboRegistryUrl, toDubboServiceVariant, type DubboServiceVariant } from './url.ts';

const MAX_PROBES = 8;
const createFindings = createLensFindingFactory(DUBBO_FINDING_TEXTS);

type LocatedService = DubboService & { readonly path: string };
type ProviderZnode = DubboProvider & { readonly node: ZnodeLookupResult<LensZnodeMetadata> };

interface Registry {
  readonly services: readonly LocatedService[];
  readonly providers: readonly ProviderZnode[];
  readonly ruleFiles: readonly { readonly name: string; readonly path: string }[];
}

const isInterface = (name: string): boolean => /^[a-z][\w.]*\.[A-Z][\w$%]*$/.test(name);
const getApplicationName = (entry: DubboRegistryEntry): string =>
  getDubboUrlParam(entry, 'application') || entry.address;
const formatVariant = ({ group = '', version = '' }: DubboServiceVariant): string =>
  [group, version].filter((part) => part !== '').join('/');

export const dubboLens: Lens = {
  id: 'dubbo',
  name: 'Dubbo',
  defaultPaths: ['*dubbo*'],
  markerNames: ['providers', 'configurators'],
  nodes: DUBBO_NODE_DESCRIPTIONS,

  async recognise(tree, names) {
    const mapped = names.includes('mapping') ? ((await tree.listChildren('mapping'))?.filter(isInterface) ?? []) : [];
    const certain =
      (mapped.length > 0 && (/dubbo/i.test(tree.root) || (await hasInstances(tree, mapped)))) ||
      (await hasUrls(tree, names.filter(isInterface)));
    if (certain === null) return null;
    const interfaces = new Set([...names.filter((name) => name.includes('.')), ...mapped]);
    return { certain, brief: formatLocalizedCounts([DUBBO_LABELS.interfaces, interfaces.size]) };
  },

  async read(tree) {
    const registry = await readRegistry(tree);
    const { services, providers, ruleFiles } = registry;
    const applications = [
      ...providers.map(getApplicationName),
      ...services.flatMap(({ instances }) => instances.map(({ application }) => application)),
    ];
    const unserved = services.flatMap((service) =>
      service.unserved.map(({ consumer }) => getApplicationName(consumer)),
    );
    const { hasReadEverything } = tree.reader;
    const toNames = (names: readonly string[]) => names.map((name) => ({ name }));
    return {
      headline: tree.live === undefined ? null : summarize(services, hasReadEverything),
      findings: [...checkConsumers(services), ...checkProviders(registry)],
      tables: buildTables(registry),
      answers: [
        createLensQuestionAndAnswer(
          DUBBO_DIAGNOSTIC_QUESTIONS.registered,
          formatNamesOrNone(toNames(applications), hasReadEverything),
        ),
        createLensQuestionAndAnswer(
          DUBBO_DIAGNOSTIC_QUESTIONS.unserved,
          formatNamesOrNone(
            toNames(unserved),
            hasReadEverything && services.every(({ unverified }) => unverified.length === 0),
          ),
        ),
        createLensQuestionAndAnswer(
          DUBBO_DIAGNOSTIC_QUESTIONS.rules,
          formatNamesOrNone([...services.flatMap(({ rules }) => rules), ...ruleFiles], hasReadEverything),
        ),
      ],
    };
  },
};

async function readRegistry(tree: LensTree): Promise<Registry> {
  const reader = new DubboRegistryReader(tree);
  const [rulePaths, names, read] = await Promise.all([
    reader.listRuleFiles(),
    tree.listChildren(''),
    reader.readServices(),
  ]);
  const ruleFiles = rulePaths.map((path) => ({ name: getZnodeName(path), path }));
  const listed = new Set(names);
  const services = read.map((service) => ({
    ...service,
    path: tree.path(listed.has(service.name) ? service.name : `mapping/${service.name}`),
  }));
  const providers = await tree.mapConcurrently(
    services.flatMap((service) => service.providers),
    async (provider) => ({ ...provider, node: await tree.stat(provider.path) }),
  );
  return { services, providers, ruleFiles };
}

/**
 * Checks whether the given interfaces belong to a Dubbo registry. Returns true if a provider or consumer znode is named
 * with a Dubbo URL. Returns false if the interfaces have Dubbo's usual child znodes, but those are empty. Returns null
 * if this is not a Dubbo registry.
 */
async function hasUrls(tree: LensTree, interfaces: readonly string[]): Promise<boolean | null> {
  let hasFolders = false;
  for (const name of interfaces.slice(0, MAX_PROBES)) {
    const folders = (await tree.listChildren(name)) ?? [];
    for (const folder of ['providers', 'consumers'].filter((each) => folders.includes(each))) {
      const children = (await tree.listChildren(`${name}/${folder}`)) ?? [];
      if (children.some((child) => parseDubboRegistryUrl(child) !== null)) return true;
      if (children.length > 0) return null;
    }
    hasFolders ||= folders.includes('providers') && folders.includes('configurators');
  }
  return hasFolders ? false : null;
}

/**
 * Returns whether any application that the `mapping` znodes name has a registered Dubbo instance. This detects a Dubbo
 * registry in which services are registered only per application, not per interface.
 */
async function hasInstances(tree: LensTree, mapped: readonly string[]): Promise<boolean> {
  const reader = new DubboApplicationReader(tree);
  for (const name of mapped.slice(0, MAX_PROBES)) {
    const [application] = (await reader.readMapping(name)) ?? [];
    const [instance] = application === undefined ? [] : ((await reader.listInstances(application, [])) ?? []);
    if (instance !== undefined && (await reader.inspect(instance)).protocols !== undefined) return true;
  }
  return false;
}

function summarize(services: readonly DubboService[], isComplete: boolean): LocalizedText | null {
  const failing = services.filter(({ unserved }) => unserved.length > 0).length;
  if (failing > 0) return renderLensTemplate(DUBBO_LABELS.wanting, { n: failing });
  const isOffered = ({ offers }: DubboService): boolean => offers.byInterface.length + offers.byInstance.length > 0;
  const offered = services.filter(isOffered).length;
  const possible = services.filter((service) => !isOffered(service) && service.offers.possible.length > 0).length;
  if (offered + possible === 0 && !isComplete) return null;
  return formatLocalizedCounts(
    [DUBBO_LABELS.offered, offered === 0 && possible > 0 ? undefined : offered],
    [DUBBO_LABELS.possiblyOffered, possible || undefined],
  );
}

function describeOffers(offers: readonly DubboServiceVariant[]): LocalizedText {
  const distinct = new Map(offers.map((offer) => [JSON.stringify(offer), offer]));
  return formatNameList(
    [...distinct.values()].map(({ version, group = '', protocol }) => {
      const variant = renderLensTemplate(group === '' ? DUBBO_LABELS.version : DUBBO_LABELS.versionInGroup, {
        version: version === '' ? LOCALIZED_NONE : (version ?? '?'),
        group,
      });
      return protocol === undefined ? variant : renderLensTemplate(DUBBO_LABELS.overProtocol, { variant, protocol });
    }),
  );
}

function checkConsumers(services: readonly LocatedService[]): LensFinding[] {
  const failures = (['noProvider', 'mismatch', 'interfaceOnly'] as const).flatMap((code) => {
    const subjects = services.flatMap(({ name, path, offers, unserved }) => {
      const affected = unserved.filter(({ reason }) => reason === code);
      const confidence = getLowestConfidence(affected.map((each) => each.confidence));
      const consumers = affected.map(({ consumer }) => consumer);
      return consumers.length === 0 ? [] : [{ name, path, offers, consumers, confidence }];
    });
    // Create separate findings for each confidence level. Each Dubbo interface then gets the same confidence label here
    // as in the Services view.
    return [...groupByKeys(subjects, ({ confidence }) => confidence).values()].flatMap((same) =>
      createFindings(code, same, ({ consumers, offers }) => ({
        consumers: formatNameList(consumers.map(getApplicationName)),
        wanted: describeOffers(
          consumers.map((each) => ({
            ...toDubboServiceVariant(each),
            protocol: getDubboUrlParam(each, 'protocol') || undefined,
          })),
        ),
        offered: describeOffers([...offers.byInterface, ...offers.byInstance, ...offers.possible]),
      })),
    );
  });
  const unverified = services.filter((service) => service.unverified.length > 0);
  return [
    ...failures,
    ...createFindings('unverified', unverified, ({ instances }) => ({
      applications: formatNameList(instances.map(({ application }) => application)),
    })),
  ];
}

function checkProviders({ services, providers }: Registry): LensFinding[] {
  const duplicates = services.flatMap((service) => service.duplicates);
  const listOlder = (isExpiring: boolean): DubboProvider[] =>
    duplicates.filter((each) => each.isExpiring === isExpiring).flatMap((each) => each.providers.slice(0, -1));
  const describe = ({ address }: DubboProvider) => ({ address });
  const persistent = providers.filter(({ node }) => node?.session === null);
  const disabled = providers
    .filter(({ state }) => state === 'disabled')
    // A provider may also be registered as an application instance. Consumers then use the instance's metadata, which
    // may disagree with the provider's URL. The finding is therefore uncertain (`inferred`) for such a provider.
    .map((provider) => ({ ...provider, confidence: provider.hasInstance ? ('inferred' as const) : undefined }));
  const partlyDisabled = providers.filter(({ state }) => state === 'partlyDisabled');
  const local = providers.filter(({ address }) => /^(127\.|localhost:|169\.254\.|172\.17\.0\.)/.test(address));
  return [
    ...createFindings('static', persistent, ({ address, node }) => ({
      address,
      age: formatLocalizedDuration(node?.ageMs),
    })),
    ...createFindings('twice', listOlder(false), describe),
    ...createFindings('restarted', listOlder(true), describe),
    ...createFindings('disabled', disabled, describe),
    ...createFindings('partlyDisabled', partlyDisabled, describe),
    ...createFindings('localAddress', local, describe),
  ];
}

function describeState({ state, node }: ProviderZnode): LensCell {
  if (state === 'disabled' || state === 'partlyDisabled') return createHighlightedCell('warning', DUBBO_LABELS[state]);
  return node?.session === null
    ? createHighlightedCell('warning', DUBBO_LABELS.static)
    : renderLensTemplate(DUBBO_LABELS.registered);
}

/**
 * Formats the parameters of a Dubbo governance rule as `name=value` pairs. It omits `category` and `dynamic`, because
 * every rule has them.
 */
const describeEffect = ({ params }: DubboRegistryEntry): string =>
  flattenToDisplayFields(params)
    .filter(([name]) => !['category', 'dynamic'].includes(name))
    .map(([name, value]) => `${name}=${decodeUrlEncodedName(value) ?? value}`)
    .join(' ');

function buildTables({ services, providers, ruleFiles }: Registry): LensTable[] {
  const unserved = new Set(services.flatMap((service) => service.unserved.map(({ consumer }) => consumer)));
  const instances = new Map(services.flatMap((service) => service.instances.map((each) => [each.path, each])));
  const rules = [
    ...services.flatMap((service) => service.rules).map((rule) => ({ ...rule, effect: describeEffect(rule) })),
    ...ruleFiles.map((file) => ({ ...file, address: null, effect: renderLensTemplate(DUBBO_LABELS.inNode) })),
  ];
  const buildCells = (entry: DubboRegistryEntry) => ({
    interface: entry.name,
    application: getDubboUrlParam(entry, 'application'),
    address: entry.address,
    version: formatVariant(toDubboServiceVariant(entry)),
  });
  return [
    buildLensTable(DUBBO_TABLE_TEXTS.interfaces, services, ({ name, path, isComplete, offers, ...service }) => ({
      path,
      is: { unserved: service.unserved.length > 0 },
      cells: {
        interface: name,
        application: [...new Set([...service.providers.map(getApplicationName), ...service.applications])].join(', '),
        version: [
          ...new Set([...service.providers.map(toDubboServiceVariant), ...offers.byInstance].map(formatVariant)),
        ].join(', '),
        providers: isComplete ? service.providerCount : null,
        instances: isComplete ? service.instances.length : null,
        consumers: isComplete ? service.consumers.length : null,
      },
    })),
    buildLensTable(DUBBO_TABLE_TEXTS.providers, providers, (provider) => ({
      path: provider.path,
      session: provider.node?.session,
      fields: flattenToDisplayFields({ protocol: provider.protocol, ...provider.params }),
      is: { static: provider.node?.session === null, disabled: provider.state !== 'enabled' },
      cells: { ...buildCells(provider), state: describeState(provider), ageMs: provider.node?.ageMs },
    })),
    buildLensTable(
      DUBBO_TABLE_TEXTS.consumers,
      services.flatMap(({ consumers }) => consumers),
      (consumer) => ({
        path: consumer.path,
        fields: flattenToDisplayFields(consumer.params),
        is: { unserved: unserved.has(consumer) },
        cells: buildCells(consumer),
      }),
    ),
    buildLensTable(DUBBO_TABLE_TEXTS.instances, [...instances.values()], ({ path, application, address }) => ({
      path,
      cells: { application, address },
    })),
    buildLensTable(DUBBO_TABLE_TEXTS.rules, rules, ({ path, name, address, effect }) => ({
      path,
      cells: { for: name, address, effect },
    })),
  ];
}
