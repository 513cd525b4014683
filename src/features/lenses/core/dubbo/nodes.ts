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
  [
    '',
    [
      'The root znode of a Dubbo registry. It contains one znode for each service interface.',
      'Dubbo 注册中心的根节点，每个服务接口对应一个子节点。',
    ],
  ],
  [
    'mapping/**',
    [
      'Maps each interface to all applications that have ever exported it. Dubbo never removes a mapping.',
      '接口与应用的映射关系，记录曾经暴露过该接口的应用。Dubbo 不会删除映射。',
    ],
  ],
  [
    'metadata/**',
    [
      'Applications publish their service metadata here, such as methods and parameters. The metadata remains after an application stops.',
      '应用上报的服务元数据（方法和参数），应用停止后仍会保留。',
    ],
  ],
  [
    'config/**',
    [
      'Dubbo’s configuration centre, which stores settings and governance rules. Running applications apply a changed rule immediately.',
      'Dubbo 配置中心，存放配置和服务治理规则。规则修改后，会立即在运行中的应用上生效。',
    ],
  ],
  [
    '{service}/providers/*',
    [
      'A provider of {service}. If you delete this znode, the provider does not detect the deletion. Consumers can then call the provider only through application-level discovery.',
      '{service} 的一个提供者。如果删除该节点，提供者不会感知，消费者此后只能通过应用级服务发现调用该提供者。',
    ],
    getUrlFields,
  ],
  [
    '{service}/consumers/*',
    [
      'A consumer of {service}. This znode is informational, and calls do not depend on it.',
      '{service} 的一个消费者。该节点仅用于展示，不影响服务调用。',
    ],
    getUrlFields,
  ],
  [
    '{service}/configurators/*',
    [
      'An override rule that changes the parameters of {service}. The rule applies until this znode is deleted.',
      '{service} 的动态配置，用于覆盖服务参数。只要该节点存在，配置就一直生效。',
    ],
    getUrlFields,
  ],
  [
    '{service}/routers/*',
    [
      'A routing rule that determines which providers of {service} a consumer can call.',
      '{service} 的路由规则，决定消费者可以调用哪些提供者。',
    ],
    getUrlFields,
  ],
  [
    '{service}/providers',
    ['The providers of {service}. Consumers watch this list.', '{service} 的提供者列表，消费者会监听该列表。'],
  ],
  ['{service}/consumers', ['The consumers of {service}.', '{service} 的消费者列表。']],
  [
    '{service}/{configurators,routers}',
    [
      'The override or routing rules of {service}. This znode usually has no children.',
      '存放 {service} 的动态配置或路由规则。该节点通常没有子节点。',
    ],
  ],
  [
    '*.*',
    [
      'A Dubbo service interface. This znode remains after the last provider has stopped.',
      '一个 Dubbo 服务接口。所有提供者下线后，该节点仍会保留。',
    ],
  ],
  [
    '{application}/*:*',
    [
      'An instance of the application {application} in this registry group.',
      '应用 {application} 在此注册中心分组下的一个实例。',
    ],
    ({ text }) => flattenToDisplayFields(tryParseJsonObject(text) ?? undefined),
  ],
];
