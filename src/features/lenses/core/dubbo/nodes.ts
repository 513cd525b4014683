/** Describes the purpose of each of Dubbo's znodes. */

import { flattenToDisplayFields, tryParseJsonObject, type DisplayFieldPairs } from '../kit/fields.ts';
import type { LensNodeDescription } from '../kit/lens.ts';
import type { LensZnodeWithData } from '../kit/tree.ts';
import { parseDubboRegistryUrl } from './url.ts';

function getUrlFields({ name }: LensZnodeWithData): DisplayFieldPairs {
  const url = parseDubboRegistryUrl(name);
  return url === null ? [] : flattenToDisplayFields({ protocol: url.protocol, address: url.address, ...url.params });
}

export const DUBBO_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  ['', ['Dubbo’s registry: one node for each interface.', 'Dubbo 注册中心：每个接口对应一个节点。']],
  [
    'mapping/**',
    [
      'The applications that have ever exported an interface. Dubbo never removes a mapping.',
      '曾经导出过该接口的应用。Dubbo 从不删除映射。',
    ],
  ],
  [
    'metadata/**',
    [
      'Methods and parameters that applications report. They stay when the application stops.',
      '应用上报的方法和参数。应用停止后仍会保留。',
    ],
  ],
  [
    'config/**',
    [
      'The configuration centre: settings and rules. Running applications follow a changed rule at once.',
      '配置中心：配置和规则。规则修改后，运行中的应用立即生效。',
    ],
  ],
  [
    '{service}/providers/*',
    [
      'A provider of {service}. If this znode is deleted, the provider does not notice, and only consumers that find its application instance still call it.',
      '{service} 的一个提供者。删除此节点后提供者不会察觉，只有能发现其应用实例的消费者还会调用它。',
    ],
    getUrlFields,
  ],
  [
    '{service}/consumers/*',
    [
      'A consumer of {service}. It only informs: calls do not depend on it.',
      '{service} 的一个消费者。仅供查看，调用不依赖它。',
    ],
    getUrlFields,
  ],
  [
    '{service}/configurators/*',
    ['Overrides parameters of {service} until it is deleted.', '覆盖 {service} 的参数，删除前一直有效。'],
    getUrlFields,
  ],
  [
    '{service}/routers/*',
    [
      'A rule on which consumers of {service} call which providers.',
      '决定 {service} 的哪些消费者调用哪些提供者的规则。',
    ],
    getUrlFields,
  ],
  [
    '{service}/providers',
    ['Who offers {service}. Consumers watch this list.', '{service} 的提供者。消费者监听此列表。'],
  ],
  ['{service}/consumers', ['Who uses {service}.', '{service} 的消费者。']],
  ['{service}/{configurators,routers}', ['Rules for {service}; usually empty.', '{service} 的规则，通常为空。']],
  [
    '*.*',
    [
      'An interface. Its node stays when the last provider has gone.',
      '一个接口。最后一个提供者下线后，此节点仍会保留。',
    ],
  ],
  [
    '{application}/*:*',
    [
      'An instance of the application {application} in this registry group.',
      '此注册中心分组中应用 {application} 的一个实例。',
    ],
    ({ text }) => flattenToDisplayFields(tryParseJsonObject(text) ?? undefined),
  ],
];
