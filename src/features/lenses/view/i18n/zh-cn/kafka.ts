import type * as en from '#features/lenses/core/kafka/texts.ts';
import type { LensTranslations } from '../../lens-translations.ts';

export const kafkaLabels: LensTranslations<typeof en.KAFKA_LABELS> = {
  area: 'kafkaLabels',
  messages: {
    brokers: '{n} 个 Broker',
    topics: '{n} 个 Topic',
    partitions: '{n} 个分区',
    offline: '{total} 个分区中有 {n} 个没有 Leader',
    allLed: '全部 {n} 个分区都有 Leader',
    someLed: '已读取的分区中，有 {n} 个分区在 ZooKeeper 中记录了 Leader',
    outdated: 'ZooKeeper 中的集群状态可能已过时',
    kraftController: 'KRaft Controller {id}，注册于 {age}前',
    controls: 'Broker {id}，{age}前当选',
    clusterId: '{id}，创建于 {age}前。meta.properties 中的集群 ID 与此不一致时，Broker 无法启动',
    onlyStaleMoves: '现有分区均未重分配，但 ZooKeeper 中的任务仍包含 {names}',
    within: '{time}后',
    atTimeout: 'zookeeper.session.timeout.ms 超时后',
    gone: '离线',
    silent: '连接已断开',
    controller: 'Controller',
    registered: '已注册',
    none: '无',
    marked: '已标记删除',
  },
};

export const kafkaQuestions: LensTranslations<typeof en.KAFKA_LENS_QUESTION_TEXTS> = {
  area: 'kafkaQuestions',
  messages: {
    controller: '当前 Controller 是哪台服务器？',
    missing: '哪些 Broker 已离线？',
    moving: '哪些分区正在重分配？',
    clusterId: '集群 ID 是什么？',
  },
};

export const kafkaTables: LensTranslations<typeof en.KAFKA_TABLE_TEXTS> = {
  area: 'kafkaTables',
  messages: {
    'brokers.title': 'Broker',
    'brokers.columns.broker': 'Broker',
    'brokers.columns.state': '状态',
    'brokers.columns.address': '地址',
    'brokers.columns.client': '会话来源地址',
    'brokers.columns.ageMs': '已注册时长',
    'brokers.columns.leads': 'Leader 数',
    'brokers.columns.holds': '副本数',
    'partitions.title': '分区',
    'partitions.columns.topic': 'Topic',
    'partitions.columns.partition': '分区',
    'partitions.columns.replicas': '副本',
    'partitions.columns.leader': 'Leader',
    'partitions.columns.unchangedMs': '距上次变更',
    'partitions.subsets.offline': '离线',
    'partitions.subsets.belowMinIsr': '低于最小 ISR',
    'partitions.subsets.underReplicated': '副本不足',
    'partitions.subsets.moving': '重分配中',
    'partitions.subsets.notPreferred': 'Leader 不是优先副本',
    'topics.title': 'Topic',
    'topics.columns.topic': 'Topic',
    'topics.columns.state': '状态',
    'topics.columns.partitions': '分区数',
    'topics.columns.factor': '副本因子',
    'topics.columns.ageMs': '存在时长',
    'settings.title': '动态配置',
    'settings.columns.entity': '配置对象',
    'settings.columns.setting': '配置项',
    'settings.columns.value': '值',
  },
};
