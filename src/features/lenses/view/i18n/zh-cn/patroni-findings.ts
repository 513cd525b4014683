import type * as en from '#features/lenses/core/patroni/finding-texts.ts';
import type { LensTranslations } from '../../lens-translations.ts';

const RESUME = '维护结束后，请恢复自动故障转移。';
const READ_LOGS = '在 {name} 的 Patroni 和 PostgreSQL 日志中查找原因。';
const REINITIALIZE =
  '出现以下任一情况时，请重建该备库：数据已损坏、数据已与主库分叉、所需的 WAL 已被清理。此操作会清空 {name} 的数据目录。';

export const patroniFindings: LensTranslations<typeof en.PATRONI_FINDING_TEXTS> = {
  area: 'patroniFindings',
  messages: {
    'noMembers.title': '{scope} 没有已注册的成员',
    'noMembers.text':
      '每台主机上的 Patroni 要么已停止，要么无法连接 ZooKeeper。请先在原主库上启动 Patroni，再启动其他成员。',
    'bootstrapping.title': '集群正在初始化',
    'bootstrapping.text': '由一个成员创建数据库，其他成员等待初始化完成。',
    'waitsForBootstrap.title': '尚无数据的成员卡在“waiting for leader to bootstrap”状态',
    'waitsForBootstrap.text':
      '所有成员上的 PostgreSQL 都未运行。initialize 节点表明集群 {scope} 已存在，因此没有成员会执行 initdb。',
    'waitsForBootstrap.steps.0': '如需保留数据，请启动仍有数据的成员，或在某个成员上恢复备份。',
    'waitsForBootstrap.steps.1':
      '如需从空数据库重新开始，请先停止所有成员上的 Patroni，再删除该集群在 ZooKeeper 中的节点，然后重新启动 Patroni。此后，带有旧数据的成员将无法再加入集群。',
    'electing.title': '正在选举主库',
    'electing.text': 'Leader 锁释放至今不足 {ttl}，这在主备切换期间属于正常现象。备库提升为主库之前，写入会失败。',
    'pausedWithoutLeader.title': '集群已暂停，且没有主库',
    'pausedWithoutLeader.text': '集群暂停（维护模式）期间，Patroni 不会启动 PostgreSQL，也不会提升备库。',
    'pausedWithoutLeader.steps.0': RESUME,
    'nobodyFit.title': '没有成员满足提升为主库的条件',
    'nobodyFit.text': '{reasons}。',
    'nobodyFit.steps.0': '如需在不丢失数据的情况下恢复，请启动 {last}。',
    'nobodyFit.steps.1':
      '如果 {last} 无法启动，请先确认该主机上的 PostgreSQL 已停止，再从符合条件的备库中选择数据最新的一个，将其提升为主库。{best} 尚未收到的事务将会丢失。',
    'noLeader.title': '没有成员持有 Leader 锁',
    'noLeader.text':
      '选举通常只需几秒。如果一直没有选出主库，请查看 Patroni 日志。有些原因（例如 watchdog 设备不可用）无法从 ZooKeeper 中看出。',
    'persistentLeader.title': 'Leader 锁是持久节点',
    'persistentLeader.text': '该锁节点是导入或手动创建的，永不过期。该节点存在期间，任何备库都无法提升为主库。',
    'persistentLeader.steps.0': '在 {leader} 上启动 Patroni，Patroni 会把该锁替换为临时节点。',
    'persistentLeader.steps.1':
      '如果无法在 {leader} 上启动 Patroni，请先确认该主机上的 PostgreSQL 已停止，再删除 {path}。尚未复制的事务将会丢失。',
    'secondPrimary.title': '{names} 未持有 Leader 锁，却以主库身份运行',
    'secondPrimary.text':
      '写入 {name} 的数据不会同步到真正的主库，将会丢失。请勿让客户端连接 {name}。除非集群已暂停，否则 Patroni 会将该成员降级为备库。',
    'noSyncStandby.title': '事务正在等待同步备库，暂时无法完成提交',
    'noSyncStandby.text': 'synchronous_mode_strict 已开启，但没有同步备库在线。请启动一个备库。',
    'notRunning.title': '{names} 上的 PostgreSQL 未运行',
    'notRunning.text': '{name} 上的 Patroni 报告的状态为“{state}”。',
    'notRunning.steps.0': READ_LOGS,
    'notRunning.steps.1': REINITIALIZE,
    'restarting.title': '{names} 上的 PostgreSQL 正在启动或停止',
    'restarting.text':
      '{name} 报告的状态为“{state}”，这在重启或创建备库期间是正常的。如果反复出现，请查看 Patroni 日志。',
    'paused.title': '集群已暂停',
    'paused.text': '集群暂停期间，即使主库宕机，Patroni 也不会自动进行故障转移。',
    'paused.steps.0': RESUME,
    'oldTimeline.title': '{names} 仍在旧的时间线上',
    'oldTimeline.text':
      '{name} 位于时间线 {timeline}，而主库位于时间线 {current}。最近一次主备切换后，该备库未能切换到新的时间线。',
    'oldTimeline.steps.0': READ_LOGS,
    'oldTimeline.steps.1': REINITIALIZE,
    'lagging.title': '{names} 落后于主库',
    'lagging.text':
      '{name} 的复制延迟超过了 maximum_lag_on_failover。在该备库追上主库之前，Patroni 不会自动将其提升为主库。',
    'lagging.steps.0': READ_LOGS,
    'lagging.steps.1': REINITIALIZE,
    'maybeLagging.title': '{names} 可能落后于主库',
    'maybeLagging.text':
      '{name} 最近上报的 WAL 位置落后主库 {lag}。可能是上报的位置已过时，也可能是该备库在重启或主备切换后尚未追上主库。请在 {ttl}后再次检查。',
    'noSuccessor.title': '主库故障时没有备库可以接替',
    'noSuccessor.text': '{reasons}。',
    'scheduled.title': '已计划将主库切换为 {to}',
    'scheduled.text': '计划切换时间为 {at}。',
    'scheduled.steps.0': '如需取消切换，请执行以下命令。',
    'pendingRestart.title': '{names} 需要重启',
    'pendingRestart.text': '部分 PostgreSQL 配置已修改，重启后才会生效。',
    'pendingRestart.steps.0': '重启 {name} 上的 PostgreSQL。重启会断开该成员上的客户端连接。',
  },
};
