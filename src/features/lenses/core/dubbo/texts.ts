/** The texts of the Dubbo lens. */

export const DUBBO_LABELS = {
  interfaces: ['{n} interface | {n} interfaces', '{n} 个接口'],
  wanting: [
    'Consumers of {n} interface find no provider | Consumers of {n} interfaces find no provider',
    '{n} 个接口的消费者找不到提供者',
  ],
  offered: ['{n} interface has a provider | {n} interfaces have a provider', '{n} 个接口有提供者'],
  possiblyOffered: [
    '{n} interface has a running application | {n} interfaces have a running application',
    '{n} 个接口有运行中的应用',
  ],
  overProtocol: ['{variant} over {protocol}', '{variant}（{protocol} 协议）'],
  partlyDisabled: ['partly disabled', '部分禁用'],
  version: ['version {version}', '版本 {version}'],
  versionInGroup: ['version {version} in group {group}', '分组 {group} 的版本 {version}'],
  registered: ['registered', '已注册'],
  static: ['static', '静态'],
  disabled: ['disabled', '已禁用'],
  inNode: ['YAML: see the node', 'YAML：见节点'],
} as const;

export const DUBBO_DIAGNOSTIC_QUESTIONS = {
  registered: ['Which applications provide?', '哪些应用在提供服务？'],
  unserved: ['Who gets “No provider”?', '谁会遇到“No provider”？'],
  rules: ['What has overrides or routes?', '哪些服务有覆盖或路由规则？'],
} as const;

const name = ['Interface', '接口', 'mono'] as const;
const application = ['Application', '应用', 'text'] as const;
const address = ['Address', '地址', 'mono'] as const;
const version = ['Group/version', '分组/版本', 'mono'] as const;
const unserved = ['No provider', '无提供者'] as const;

export const DUBBO_TABLE_TEXTS = {
  interfaces: {
    key: 'interfaces',
    title: ['Interfaces', '接口'],
    subsets: { unserved },
    columns: {
      interface: name,
      application,
      version,
      providers: ['Providers', '提供者', 'bar'],
      instances: ['Instances', '应用实例', 'bar'],
      consumers: ['Consumers', '消费者', 'bar'],
    },
  },
  providers: {
    key: 'providers',
    title: ['Providers', '提供者'],
    subsets: { static: ['Static', '静态'], disabled: ['Disabled', '已禁用'] },
    columns: {
      interface: name,
      application,
      address,
      version,
      state: ['State', '状态', 'text'],
      ageMs: ['Age', '已注册', 'span'],
    },
  },
  consumers: {
    key: 'consumers',
    title: ['Consumers', '消费者'],
    subsets: { unserved },
    columns: { interface: name, application, address, version },
  },
  instances: { key: 'instances', title: ['Instances of applications', '应用实例'], columns: { application, address } },
  rules: {
    key: 'rules',
    title: ['Overrides and routes', '覆盖与路由规则'],
    columns: { for: ['For', '对象', 'mono'], address, effect: ['Says', '内容', 'mono'] },
  },
} as const;

const REMOVE_OVERRIDE = [
  'To enable it again, remove the override that has disabled=true from configurators.',
  '如需重新启用，请移除 configurators 中含 disabled=true 的覆盖规则。',
] as const;

export const DUBBO_FINDING_TEXTS = {
  noProvider: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{names} has consumers and no provider | {names} have consumers and no provider',
      '{names} 有消费者但没有可用的提供者',
    ],
    text: [
      'Calls from {consumers} fail with “No provider available”, unless another registry has one.',
      '{consumers} 的调用会报“No provider available”，除非其他注册中心有提供者。',
    ],
    steps: [
      [
        'Check that the provider is running, is not disabled, and uses this registry and registry group.',
        '确认提供者在运行、未被禁用，且使用的是此注册中心和此分组。',
      ],
      [
        'If it is running, restart it: a provider does not notice that its znode was deleted.',
        '若它在运行，请重启它：提供者不会察觉自己的节点被删除。',
      ],
    ],
  },
  mismatch: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{names}: no provider has the requested version, group and protocol',
      '{names}：没有版本、分组和协议都匹配的提供者',
    ],
    text: ['Requested by {consumers}: {wanted}. Offered: {offered}.', '{consumers} 需要{wanted}，现有的是{offered}。'],
    steps: [
      [
        'Give the reference and the service the same version, group and protocol.',
        '让引用方和服务方使用相同的 version、group 和 protocol。',
      ],
    ],
  },
  interfaceOnly: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{names}: consumers that use interface-level discovery find no provider',
      '{names}：使用接口级服务发现的消费者找不到提供者',
    ],
    text: [
      'Application instances are running, but no matching provider URL is enabled. Consumers with Dubbo 2 or FORCE_INTERFACE need one: {consumers}.',
      '应用实例在运行，但没有匹配且已启用的提供者 URL。使用 Dubbo 2 或 FORCE_INTERFACE 的消费者需要它：{consumers}。',
    ],
    steps: [
      [
        'Check that the provider exports this interface, and restart it with dubbo.application.register-mode=all.',
        '确认提供者导出了此接口，并以 dubbo.application.register-mode=all 重启它。',
      ],
    ],
  },
  unverified: {
    tone: 'note',
    confidence: 'unknown',
    title: [
      'ZooKeeper does not show whether {names} is still exported | ZooKeeper does not show whether {names} are still exported',
      '无法从 ZooKeeper 得知 {names} 是否仍被导出',
    ],
    text: [
      '{name} is mapped to {applications}, which has running instances. Dubbo keeps a mapping after the application stops exporting the interface.',
      '{name} 映射到 {applications}，该应用有运行中的实例。应用不再导出接口后，Dubbo 仍会保留映射。',
    ],
    steps: [
      [
        'With dubbo.application.metadata-type=remote, providers publish their exports to ZooKeeper.',
        '设置 dubbo.application.metadata-type=remote 后，提供者会把导出的接口发布到 ZooKeeper。',
      ],
    ],
  },
  static: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'Provider {address} stays registered when it dies | {n} providers stay registered when they die',
      '{n} 个提供者宕机后仍会保持注册',
    ],
    text: [
      'The znode of {address} for {name} is persistent and {age} old. It does not show whether the provider is running.',
      '{address} 在 {name} 下的节点是持久节点，已存在 {age}。它不能说明提供者是否在运行。',
    ],
    steps: [
      [
        'Set dubbo.provider.dynamic=true. Dubbo 2.7.1 has false by default.',
        '设置 dubbo.provider.dynamic=true。Dubbo 2.7.1 默认为 false。',
      ],
    ],
  },
  twice: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Provider {address} is registered twice | {n} providers are registered twice', '{n} 个提供者重复注册'],
    text: [
      '{name} has an older znode for {address} with the same protocol, version and group. An ephemeral znode disappears with its session; a persistent one stays.',
      '{name} 下有 {address} 的一个更早的节点，协议、版本和分组都相同。临时节点会随会话消失，持久节点则一直保留。',
    ],
  },
  restarted: {
    tone: 'note',
    title: ['Provider {address} has just restarted | {n} providers have just restarted', '{n} 个提供者刚刚重启'],
    text: [
      'The previous znode of {address} for {name} disappears when its session expires.',
      '{address} 在 {name} 下的旧节点会在其会话过期后消失。',
    ],
  },
  disabled: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Provider {address} is disabled | {n} providers are disabled', '{n} 个提供者被禁用'],
    text: [
      '{address} gets no calls for {name}. An override in configurators outlives every restart.',
      '{address} 不会收到 {name} 的调用。configurators 中的覆盖规则在重启后依然有效。',
    ],
    steps: [REMOVE_OVERRIDE],
  },
  partlyDisabled: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'Provider {address} is disabled only for some consumers | {n} providers are disabled only for some consumers',
      '{n} 个提供者仅对部分消费者禁用',
    ],
    text: [
      'An override disables the URL of {address} for {name}. Dubbo 3 consumers find its application instance by default, and still call it.',
      '覆盖规则禁用了 {address} 在 {name} 下的 URL。Dubbo 3 消费者默认会发现它的应用实例，仍会调用它。',
    ],
    steps: [REMOVE_OVERRIDE],
  },
  localAddress: {
    tone: 'note',
    title: [
      'Provider {address} has a local address | {n} providers have a local address',
      '{n} 个提供者注册的是本地地址',
    ],
    text: [
      '{address} looks like a loopback or Docker bridge address, which other machines cannot reach. DUBBO_IP_TO_REGISTRY sets the registered address.',
      '{address} 像是回环或 Docker 网桥地址，其他机器无法访问。可用 DUBBO_IP_TO_REGISTRY 指定注册地址。',
    ],
  },
} as const;
