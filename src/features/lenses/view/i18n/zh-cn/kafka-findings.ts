import type * as en from '#features/lenses/core/kafka/finding-texts.ts';
import type { LensTranslations } from '../../lens-translations.ts';

const MARKED_FOR_DELETION = 'Topic {names} 已标记删除，但删除尚未完成';

export const kafkaFindings: LensTranslations<typeof en.KAFKA_FINDING_TEXTS> = {
  area: 'kafkaFindings',
  messages: {
    'brokerGone.title': 'Broker {names} 未注册',
    'brokerGone.text': '该 Broker 上有 {held}的副本，但 brokers/ids 下没有该 Broker 的注册节点。',
    'brokerGone.steps.0': '查看该 Broker 的 server.log，然后重新启动该 Broker。',
    'brokerGone.steps.1':
      '如果该 Broker 的磁盘数据已丢失，请用 broker.id={name} 启动一个空的 Broker，新 Broker 会从 Leader 同步各分区。务必先确认没有离线分区：如果被替换的副本是某个分区 ISR 中仅剩的副本，该分区的消息将全部丢失。',
    'brokerRestarting.title': 'Broker {names} 可能正在重启',
    'brokerRestarting.text':
      '该 Broker 当前未注册，它承载着 {held}的副本。分区状态在最近 {grace}内有过变化。仅凭 ZooKeeper 无法区分重启和崩溃。如果该 Broker 在 {grace}后仍未注册，此项会升级为错误。',
    'staleSession.title': 'Broker ID {names} 被已断开的会话占用',
    'staleSession.text':
      '该 Broker 已崩溃或正在重连，会话将在 {when}过期。在此之前，使用相同 ID 启动 Broker 会报 NodeExists 错误。',
    'staleSession.steps.0': '如果 Broker 已崩溃，请等会话过期后再启动该 Broker，无需删除任何节点。',
    'persistent.title': '{names} 应为临时节点，实际却是持久节点',
    'persistent.text':
      '该节点不是 Kafka 创建的，且不会过期。Broker 的注册节点若是持久节点，该 Broker 启动时会报 NodeExists；/controller 若是持久节点，则无法选举 Controller。',
    'persistent.steps.0': '删除 {names}，然后启动之前启动失败的 Broker。',
    'noController.title': '集群没有 Controller',
    'noController.text': '选出 Controller 之前，Kafka 无法选举分区 Leader，也无法创建或删除 Topic。',
    'noController.steps.0':
      '请启动一个 Broker。如果已有 Broker 在运行，但几秒内仍未选出 Controller，请查看各 Broker 的 controller.log。',
    'controllerElection.title': '可能正在选举 Controller',
    'controllerElection.text': '当前没有 Controller，且有 Broker 刚刚停止。其他 Broker 通常会在几秒内接任。',
    'offline.title': '分区 {names} 已离线',
    'offline.text': '分区没有 Leader 时无法生产和消费消息。{name} 最后的 ISR：{last}。',
    'offline.steps.0': '从最后的 ISR 中选择一个数据完好的 Broker 并启动。这样不会丢失已提交的消息。',
    'offline.steps.1':
      '如果最后的 ISR 中所有 Broker 的数据都已丢失，可执行 Unclean Leader 选举。尚未同步到新 Leader 的消息将永久丢失。',
    'belowMinIsr.title': '{n} 个分区的 ISR 副本数低于 min.insync.replicas',
    'belowMinIsr.text': '以 acks=all 向 {names} 写入消息时会失败，错误为 NOT_ENOUGH_REPLICAS。',
    'belowMinIsr.steps.0': '列出受影响的分区，然后启动或修复已脱离 ISR 的 Broker。',
    'minIsrTooHigh.title': '{names} 的 min.insync.replicas 大于副本数',
    'minIsrTooHigh.text':
      '{name} 的 min.insync.replicas 为 {minIsr}，而副本数为 {replicas}。这种情况下，Kafka 3.7 及以上版本要求所有副本都保持同步，更早的版本则会拒绝所有 acks=all 的写入。',
    'underReplicated.title': '{n} 个分区副本不足',
    'underReplicated.text': '受影响的分区：{names}。{name} 共有 {replicas} 个副本，只有 {isr} 个在 ISR 中。',
    'underReplicated.steps.0': '启动已离线的 Broker。如果 Broker 在运行而副本一直未同步，请检查是否有日志目录报错。',
    'isrShrunk.title': '{n} 个分区的 ISR 缺少一个副本',
    'isrShrunk.text':
      '{names} 的状态在最近 {grace}内有过变化，这在 Broker 重启期间属于正常现象。如果副本一直未重新加入 ISR，此项会升级为警告。Zooscope 无法读取 server.properties，如果 min.insync.replicas 配置在该文件中，则无法判断 ISR 副本数是否仍满足要求。',
    'deletionBlocked.title': MARKED_FOR_DELETION,
    'deletionBlocked.text': 'Broker {gone} 恢复运行之前，无法删除该 Broker 上 {name} 的副本。',
    'deletionBlocked.steps.0': '启动 Broker {gone}，Kafka 随后会自动完成删除，无需手动删除节点。',
    'deletionSlow.title': MARKED_FOR_DELETION,
    'deletionSlow.text':
      '{name} 所在的 Broker 均已注册，因此可以排除 Broker 离线这一原因。可能有副本位于故障的日志目录中，或该 Topic 正在进行分区重分配。这两种情况下，Kafka 都会推迟删除。',
    'deletionSlow.steps.0': '检查是否有日志目录报错。如有，请修复该目录并重启对应的 Broker。',
    'deletionSlow.steps.1': '检查该 Topic 是否正在进行分区重分配。',
    'deletionPending.title': MARKED_FOR_DELETION,
    'deletionPending.text':
      '只有 Topic 所在的 Broker 全部在线，Kafka 才能删除该 Topic。根据已读取的节点，无法判断这些 Broker 是否在线。',
    'moveStuck.title': '{names} 的重分配正在等待一个未注册的 Broker',
    'moveStuck.text': '所有目标副本（包括 Broker {gone} 上的副本）都完成同步后，重分配才会结束。',
    'moveStuck.steps.0': '列出进行中的重分配任务，然后启动 Broker {gone}。',
    'moveStuck.steps.1':
      '也可以取消重分配。请将 FILE 替换为发起重分配时使用的 JSON 文件。限流配置会保留，因为 Kafka 无法清除已停止的 Broker 上的限流。',
    'moveStale.title': '重分配任务中含有不存在的分区：{names}',
    'moveStale.text':
      '该 Topic 可能已被删除，因此重分配无法完成。只要 {path} 存在，通过 ZooKeeper 发起重分配的工具就无法发起新的任务。',
    'moveStale.steps.0':
      '如果该条目一直存在，请重启担任 Controller 的 Broker。新的 Controller 会重新读取任务，并移除不存在的分区。',
    'notPreferred.title': '{n} 个分区的 Leader 不是优先副本',
    'notPreferred.text':
      '优先副本已在 ISR 中，但不是分区的 Leader，因此各 Broker 的负载可能不均衡。如果开启了 auto.leader.rebalance.enable，Kafka 会自动把 Leader 切回优先副本。',
    'notPreferred.steps.0': '立即执行优先副本选举。',
    'loopback.title': 'Broker {names} 只对外公布了回环地址',
    'loopback.text':
      '其他主机上或其他容器中的客户端无法通过回环地址连接该 Broker。如需允许远程连接，请设置 advertised.listeners。',
    'migrationEmpty.title': '空节点 {path} 可能导致迁移到 KRaft 时卡住',
    'migrationEmpty.text':
      'zookeeper-security-migration.sh 会创建这个没有数据的节点。它在 ZooKeeper 模式下没有影响，但未修复 KAFKA-19480 的 KRaft Controller 无法解析它，会一直重试。',
    'migrationEmpty.steps.0': '迁移前，请确认 {path} 仍为空，然后将其删除。Controller 会重新创建该节点。',
    'migrated.title': '此集群由 KRaft Controller 管理',
    'migrated.text':
      '迁移到 KRaft 时，/controller 会变为持久节点，属于正常现象；删除该节点是回滚迁移的步骤之一。KRaft 模式的 Broker 不会注册到 ZooKeeper。迁移完成后，Kafka 不再更新 ZooKeeper 中的节点。',
  },
};
