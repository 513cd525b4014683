/** The words of the Dubbo lens. */

export const WORDS = {
  interfaces: ['{n} interface | {n} interfaces', '{n} 个接口'],
  wanting: [
    'Consumers of {n} interface find no provider | Consumers of {n} interfaces find no provider',
    '{n} 个接口的消费者找不到提供者',
  ],
  offered: ['{n} interface has a provider | {n} interfaces have a provider', '{n} 个接口有提供者'],
  version: ['version {version}', '版本 {version}'],
  versionInGroup: ['version {version} in group {group}', '分组 {group} 的版本 {version}'],
  registered: ['registered', '已注册'],
  static: ['static', '静态'],
  disabled: ['disabled', '已禁用'],
  inNode: ['YAML: see the node', 'YAML：见节点'],
} as const;

export const QUESTIONS = {
  registered: ['Which applications provide?', '哪些应用在提供服务？'],
  unserved: ['Who gets “No provider”?', '谁会遇到“No provider”？'],
  rules: ['What has overrides or routes?', '哪些服务有覆盖或路由规则？'],
} as const;

const name = ['Interface', '接口', 'mono'] as const;
const application = ['Application', '应用', 'text'] as const;
const address = ['Address', '地址', 'mono'] as const;
const version = ['Group/version', '分组/版本', 'mono'] as const;
const unserved = ['No provider', '无提供者'] as const;

export const TABLES = {
  interfaces: {
    key: 'interfaces',
    title: ['Interfaces', '接口'],
    subsets: { unserved },
    columns: {
      interface: name,
      application,
      version,
      providers: ['Providers', '提供者', 'bar'],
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

export const FINDINGS = {
  noProvider: {
    tone: 'wrong',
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
        'See that the provider runs, is not disabled, and uses this registry and this root.',
        '确认提供者在运行、未被禁用，且使用的是此注册中心和此根路径。',
      ],
      [
        'If it runs, restart it: a provider does not notice that its node was deleted.',
        '若它在运行，请重启它：提供者不会察觉自己的节点被删除。',
      ],
    ],
  },
  mismatch: {
    tone: 'wrong',
    title: ['{names}: no provider has the version or group that is asked for', '{names}：没有版本或分组匹配的提供者'],
    text: ['Wanted by {consumers}: {wanted}. Offered: {offered}.', '{consumers} 需要{wanted}，现有的是{offered}。'],
    steps: [
      [
        'Give the reference and the service the same version and group.',
        '让引用方和服务方使用相同的 version 和 group。',
      ],
    ],
  },
  static: {
    tone: 'risky',
    title: [
      'Provider {address} stays registered when it dies | {n} providers stay registered when they die',
      '{n} 个提供者宕机后仍会保持注册',
    ],
    text: [
      'The node of {address} for {name} is persistent, and {age} old. Consumers go on calling it.',
      '{address} 在 {name} 下的节点是持久节点，已存在 {age}。消费者会继续调用它。',
    ],
    steps: [
      [
        'Set dubbo.provider.dynamic=true. Dubbo 2.7.1 has false by default.',
        '设置 dubbo.provider.dynamic=true。Dubbo 2.7.1 默认为 false。',
      ],
      ['Delete the nodes of processes that no longer run.', '删除已不再运行的进程的节点。'],
    ],
  },
  twice: {
    tone: 'risky',
    title: ['Provider {address} is registered twice | {n} providers are registered twice', '{n} 个提供者重复注册'],
    text: [
      '{name} has a node from an earlier start of {address}. An ephemeral one goes with its session, a persistent one must be deleted.',
      '{name} 下留有 {address} 上次启动的节点。临时节点会随会话消失，持久节点需手动删除。',
    ],
  },
  disabled: {
    tone: 'risky',
    title: ['Provider {address} is disabled | {n} providers are disabled', '{n} 个提供者被禁用'],
    text: [
      '{address} gets no calls for {name}. An override in configurators outlives every restart.',
      '{address} 不会收到 {name} 的调用。configurators 中的覆盖规则在重启后依然有效。',
    ],
    steps: [
      [
        'Enable it in Dubbo Admin, or delete the override that says disabled=true.',
        '在 Dubbo Admin 中启用它，或删除含 disabled=true 的覆盖规则。',
      ],
    ],
  },
  localAddress: {
    tone: 'note',
    title: [
      'Provider {address} has a local address | {n} providers have a local address',
      '{n} 个提供者注册的是本地地址',
    ],
    text: [
      '{address} looks like loopback or Docker’s bridge, which other machines do not reach. DUBBO_IP_TO_REGISTRY sets it.',
      '{address} 像是回环或 Docker 网桥地址，其他机器无法访问。可用 DUBBO_IP_TO_REGISTRY 指定。',
    ],
  },
} as const;
