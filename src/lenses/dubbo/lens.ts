/** Dubbo's registry: who offers which interface, who looks for it in vain, and what was left behind. */

import type { Cell, LensFinding, LensTable, Phrase } from '../../contract/lenses.ts';
import { decodedName } from '../../model/zpath.ts';
import { fieldsOf } from '../kit/fields.ts';
import type { Lens } from '../kit/lens.ts';
import { counted, say, some, span } from '../kit/phrases.ts';
import { answerTo, findingsBy, grouped, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { NODES } from './nodes.ts';
import {
  NO_INTERFACES,
  paramOf,
  readRegistry,
  urlOf,
  type Entry,
  type Provider,
  type Registry,
  type Service,
} from './registry.ts';
import { FINDINGS, QUESTIONS, TABLES, WORDS } from './texts.ts';

const PROBES_MAX = 8;
const finding = findingsBy(FINDINGS);

const isInterface = (name: string): boolean => /^[a-z][\w.]*\.[A-Z][\w$%]*$/.test(name);
const applicationOf = (entry: Entry): string => paramOf(entry, 'application') || entry.address;
const variantKey = (entry: Entry): string =>
  [paramOf(entry, 'group'), paramOf(entry, 'version')].filter((part) => part !== '').join('/');

function variantsOf(entries: readonly Entry[]): Phrase {
  return some(
    [...grouped(entries, variantKey).values()]
      .flatMap((same) => same.slice(0, 1))
      .map((entry) =>
        say(paramOf(entry, 'group') === '' ? WORDS.version : WORDS.versionInGroup, {
          version: paramOf(entry, 'version') || NONE,
          group: paramOf(entry, 'group'),
        }),
      ),
  );
}

export const dubbo: Lens = {
  id: 'dubbo',
  name: 'Dubbo',
  usual: ['*dubbo*'],
  telltales: ['providers', 'configurators'],
  nodes: NODES,

  async recognise(tree, names) {
    const mapped = names.includes('mapping') ? ((await tree.names('mapping'))?.filter(isInterface) ?? []) : [];
    const certain = (mapped.length > 0 && /dubbo/i.test(tree.root)) || (await hasUrls(tree, names.filter(isInterface)));
    if (certain === null) return null;
    return {
      certain,
      brief: counted([
        WORDS.interfaces,
        new Set([...names.filter((name) => !NO_INTERFACES.includes(name)), ...mapped]).size,
      ]),
    };
  },

  async read(tree) {
    const registry = await readRegistry(tree);
    const { services, instances, ruleFiles } = registry;
    const wanting = services.filter(({ unserved }) => unserved.length > 0);
    const offered = services.filter((service) => service.providers.length + service.instances > 0).length;
    const applications = [
      ...services.flatMap(({ providers }) => providers.map(applicationOf)),
      ...instances.map(({ application }) => application),
    ];
    const { isWhole } = tree.reader;
    return {
      headline:
        tree.live === undefined
          ? null
          : say(wanting.length > 0 ? WORDS.wanting : WORDS.offered, { n: wanting.length || offered }),
      findings: findingsOf(services),
      tables: tablesOf(registry),
      answers: [
        answerTo(
          QUESTIONS.registered,
          namesOr(
            applications.map((name) => ({ name })),
            isWhole,
          ),
        ),
        answerTo(
          QUESTIONS.unserved,
          namesOr(
            wanting.flatMap(({ unserved }) => unserved.map((entry) => ({ name: applicationOf(entry) }))),
            isWhole,
          ),
        ),
        answerTo(QUESTIONS.rules, namesOr([...services.flatMap(({ rules }) => rules), ...ruleFiles], isWhole)),
      ],
    };
  },
};

/** True where a name is one of Dubbo's URLs; false where only its empty folders are there; else null. */
async function hasUrls(tree: Tree, interfaces: readonly string[]): Promise<boolean | null> {
  let hasFolders = false;
  for (const name of interfaces.slice(0, PROBES_MAX)) {
    const folders = (await tree.names(name)) ?? [];
    for (const folder of ['providers', 'consumers'].filter((each) => folders.includes(each))) {
      const children = (await tree.names(`${name}/${folder}`)) ?? [];
      if (children.some((child) => urlOf(child) !== null)) return true;
      if (children.length > 0) return null;
    }
    hasFolders ||= folders.includes('providers') && folders.includes('configurators');
  }
  return hasFolders ? false : null;
}

function findingsOf(services: readonly Service[]): LensFinding[] {
  const providers = services.flatMap((service) => service.providers);
  const enabled = (service: Service): Provider[] => service.providers.filter(({ isDisabled }) => !isDisabled);
  const wanting = services.filter(({ unserved }) => unserved.length > 0);
  const ofService = (service: Service) => ({
    consumers: some(service.unserved.map(applicationOf)),
    wanted: variantsOf(service.unserved),
    offered: variantsOf(enabled(service)),
  });
  const ofProvider = ({ address, node }: Provider) => ({ address, age: span(node?.ageMs) });
  const twins = [
    ...grouped(providers, (each) => `${each.name} ${each.protocol} ${each.address} ${variantKey(each)}`).values(),
  ];
  const older = twins.flatMap((same) =>
    same.sort((a, b) => Number(paramOf(a, 'timestamp')) - Number(paramOf(b, 'timestamp'))).slice(0, -1),
  );
  return [
    ...finding(
      'noProvider',
      wanting.filter((service) => enabled(service).length === 0),
      ofService,
    ),
    ...finding(
      'mismatch',
      wanting.filter((service) => enabled(service).length > 0),
      ofService,
    ),
    ...finding(
      'static',
      providers.filter(({ node }) => node?.session === null),
      ofProvider,
    ),
    ...finding('twice', older, ofProvider),
    ...finding(
      'disabled',
      providers.filter(({ isDisabled }) => isDisabled),
      ofProvider,
    ),
    ...finding(
      'localAddress',
      providers.filter(({ address }) => /^(127\.|localhost:|169\.254\.|172\.17\.0\.)/.test(address)),
      ofProvider,
    ),
  ];
}

function stateOf({ isDisabled, node }: Provider): Cell {
  if (isDisabled) return toned('risky', WORDS.disabled);
  return node?.session === null ? toned('risky', WORDS.static) : say(WORDS.registered);
}

/** What a rule does, without what every rule has. */
const effectOf = ({ params }: Entry): string =>
  fieldsOf(params)
    .filter(([name]) => !['category', 'dynamic'].includes(name))
    .map(([name, value]) => `${name}=${decodedName(value) ?? value}`)
    .join(' ');

function tablesOf({ services, instances, ruleFiles }: Registry): LensTable[] {
  const unserved = new Set(services.flatMap((service) => service.unserved));
  const cellsOf = (entry: Entry) => ({
    interface: entry.name,
    application: paramOf(entry, 'application'),
    address: entry.address,
    version: variantKey(entry),
  });
  return [
    tableOf(TABLES.interfaces, services, ({ name, path, providers, consumers, applications, allSeen, ...service }) => ({
      path,
      is: { unserved: service.unserved.length > 0 },
      cells: {
        interface: name,
        application: [...new Set([...providers.map(applicationOf), ...applications])].join(', '),
        version: [...new Set(providers.map(variantKey))].join(', '),
        providers: allSeen ? Math.max(providers.length, service.instances) : null,
        consumers: allSeen ? consumers.length : null,
      },
    })),
    tableOf(
      TABLES.providers,
      services.flatMap(({ providers }) => providers),
      (provider) => ({
        path: provider.path,
        session: provider.node?.session,
        fields: fieldsOf({ protocol: provider.protocol, ...provider.params }),
        is: { static: provider.node?.session === null, disabled: provider.isDisabled },
        cells: { ...cellsOf(provider), state: stateOf(provider), ageMs: provider.node?.ageMs },
      }),
    ),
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
    tableOf(TABLES.instances, instances, ({ path, application, address }) => ({
      path,
      cells: { application, address },
    })),
    tableOf(TABLES.rules, [...services.flatMap(({ rules }) => rules), ...ruleFiles], (rule) => ({
      path: rule.path,
      cells: {
        for: rule.name,
        address: 'address' in rule ? rule.address : null,
        effect: 'address' in rule ? effectOf(rule) : say(WORDS.inNode),
      },
    })),
  ];
}
