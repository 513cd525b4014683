import type * as en from '#features/lenses/core/clickhouse/finding-texts.ts';
import type { LensTranslations } from '../../lens-translations.ts';

const RESTART_REPLICA =
  '启动副本 {replica} 所在的服务器。如果服务器已在运行，请在该服务器上执行以下语句，重新初始化此表的 ZooKeeper 状态。';
const DROP_REPLICA =
  '仅当副本 {replica} 永久下线时，才可在 {peer} 所在的服务器上执行以下语句。该语句会删除 {replica} 的节点，仅存在于 {replica} 上的数据将无法再同步到其他副本。';
const INSPECT_QUEUE = '在副本 {replica} 所在的服务器上执行以下查询，查看队列任务积压的原因。';

export const clickhouseFindings: LensTranslations<typeof en.CLICKHOUSE_FINDING_TEXTS> = {
  area: 'clickhouseFindings',
  messages: {
    'noTables.title': '此路径下未找到复制表',
    'noTables.text': '如果有表处于只读状态，说明表的元数据已丢失或位于其他路径。',
    'noTables.steps.0': '在 ClickHouse 服务器上执行以下查询，列出只读的表及对应的 ZooKeeper 路径。',
    'noTables.steps.1':
      '如果 ClickHouse 连接的是正确的 ZooKeeper 集群，但表的路径已不存在，可用 SYSTEM RESTORE REPLICA 根据本地数据重建元数据（需要 ClickHouse 21.7 及以上版本）。',
    'metadataMissing.title': '{names} 在 ZooKeeper 中的元数据缺失',
    'metadataMissing.text':
      '{path} 下缺少节点 {lacks}。如果该表正在删除，这属于正常现象；否则 ClickHouse 重启后，该表会变为只读或无法加载。磁盘上的数据不受影响。请勿手动创建这些节点。',
    'metadataMissing.steps.0':
      '在 {replica} 所在的服务器上删除该副本残留的节点。如果缺失的是该表各副本共用的节点，请对每个副本都执行一次。尚未完成的复制任务会丢失。',
    'metadataMissing.steps.1':
      '删除副本的节点后，在该副本所在的服务器上执行以下语句重建节点（需要 ClickHouse 21.7 及以上版本）。请从数据最完整的副本开始，因为其他副本会把本地的 part 移到 detached/，再从该副本同步数据。',
    'metadataDiffers.title': '副本 {names} 的元数据与表不一致',
    'metadataDiffers.text':
      '{name} 与 {zkPath}/metadata 不一致：{differences}。副本的队列和表的日志中都没有能消除该差异的 ALTER。该副本可能拒绝 ALTER 语句，或在重启后无法加载此表。',
    'metadataDiffers.steps.0': '在每个副本所在的服务器上执行以下语句并比较结果。确定哪个定义正确之前，请勿修改节点。',
    'metadataDiffers.steps.1': INSPECT_QUEUE,
    'metadataUnchecked.title': '副本 {names} 可能正在等待执行 ALTER',
    'metadataUnchecked.text':
      '{name} 与 {zkPath}/metadata 不一致：{differences}。Zooscope 未能读取所有待执行的复制任务，因此该副本可能只是落后。',
    'metadataUnchecked.steps.0': INSPECT_QUEUE,
    'abandoned.title': '表 {names} 没有活跃的副本',
    'abandoned.text':
      '{name} 当前无法写入：该表所在的服务器均已宕机或丢失了 ZooKeeper 会话。已 DETACH 或刚删除的表也会出现此提示。',
    'abandoned.steps.0': RESTART_REPLICA,
    'inactive.title': '副本 {names} 处于非活跃状态',
    'inactive.text':
      '副本 {replica} 至少已有 {age}未拉取复制日志。原因是服务器已宕机，或该表在这台服务器上处于只读或 DETACH 状态。',
    'inactive.steps.0': RESTART_REPLICA,
    'inactive.steps.1': DROP_REPLICA,
    'maybeRestarting.title': '副本 {names} 正在重启或已宕机',
    'maybeRestarting.text':
      '仅凭 ZooKeeper 中的节点无法判断副本 {replica} 已离线多久。如果写入该表的数据在 5 分钟后仍未同步到该副本，此诊断结果会升级为错误。',
    'maybeRestarting.steps.0': RESTART_REPLICA,
    'lost.title': '副本 {names} 已被标记为丢失（is_lost）',
    'lost.text': '副本 {replica} 未同步的日志条目已被清理。该副本启动后，会从健康的副本克隆数据。',
    'lost.steps.0': '启动副本 {replica} 所在的服务器。请勿把 is_lost 改为 0，否则该副本会缺失数据且不报错。',
    'lost.steps.1': DROP_REPLICA,
    'cloning.title': '副本 {names} 正在从其他副本克隆数据',
    'cloning.text':
      '新建的副本，以及被标记为丢失后重新上线的副本，都会先克隆数据。如果长时间未完成，请查看 {replica} 的服务器日志。',
    'behind.title': '副本 {names} 存在同步延迟',
    'behind.text': '{replica} 还有 {backlog} 个同步任务待处理。{oldest}在该副本上查询可能读不到最新数据。',
    'behind.steps.0': INSPECT_QUEUE,
    'catchingUp.title': '副本 {names} 的同步任务有积压',
    'catchingUp.text': '{replica} 还有 {backlog} 个同步任务待处理。高负载或重启后出现积压属于正常现象。',
    'catchingUp.steps.0': INSPECT_QUEUE,
    'longLog.title': '{names} 的复制日志过长（{log} 条）',
    'longLog.text':
      '每条日志都是一个节点。ClickHouse 会保留副本尚未拉取的日志；如果有副本处于非活跃状态，则最多保留 max_replicated_logs_to_keep 条日志。',
    'longLog.steps.0': '启动或修复延迟最大的副本 {replica}，之后 ClickHouse 会自动清理日志。',
    'manyParts.title': '{names} 的 part 数量过多（{parts} 个）',
    'manyParts.text': '每个 part 在每个副本下都占用一个节点。请增大每批写入的数据量，或减少分区数。',
    'manyPartitions.title': '{names} 累计创建的分区过多（{partitions} 个）',
    'manyPartitions.text':
      '每个分区在 block_numbers 下都有一个节点，删除分区后该节点仍会保留。建议使用粒度更粗的分区键，例如按月分区。',
    'oldMutation.title': '{n} 个 mutation 超过一天仍未完成',
    'oldMutation.text':
      'Mutation {name} 在副本 {waits} 上尚未完成，会阻塞 {database}.{table} 后续的 mutation。可能的原因有：执行反复失败、数据量很大或副本已宕机。',
    'oldMutation.steps.0': '在相应副本上执行以下查询，查看 mutation 的进度。',
    'ddlWaits.title': '{n} 个 ON CLUSTER 查询尚未完成，最早提交的查询正在等待主机 {waits} 完成执行',
    'ddlWaits.text':
      '查询 {name} 于 {age}前提交，至今仍未完成。可能的原因：某台主机已宕机；该主机仍在执行此查询或更早的查询；该主机未能在查询的主机列表中识别出自己的地址。',
    'ddlWaits.steps.0':
      '如果尚未完成 DDL 的主机在线，请在该主机上执行以下查询，确认结果中该主机所在行的 is_local 为 1。',
    'ddlFailed.title': '{n} 个 ON CLUSTER 查询在部分主机上失败',
    'ddlFailed.text':
      '{name} 在 {hosts} 上执行失败，但在其他主机上成功，因此表结构可能不一致。错误信息位于 {name}/finished 下对应主机的节点中。',
  },
};
