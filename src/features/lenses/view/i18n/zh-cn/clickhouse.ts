import type * as en from '#features/lenses/core/clickhouse/texts.ts';
import type { LensTranslations } from '../../lens-translations.ts';

export const clickhouseLabels: LensTranslations<typeof en.CLICKHOUSE_LABELS> = {
  area: 'clickhouseLabels',
  messages: {
    hasTables: '包含复制表',
    hasQueue: '分布式 DDL 队列',
    away: '{total} 个副本中有 {n} 个处于非活跃状态',
    allActive: '{n} 个副本处于活跃状态',
    behindBy: '{name}，积压 {n} 个任务',
    nodes: '{name}，共占用 {n} 个节点（日志、去重块、分区、part 和队列）',
    difference: '{field} 在副本上为 {onReplica}，在表上为 {onTable}',
    oldest: '最早的任务“{action}”已等待 {age}。',
    active: '活跃',
    inactive: '非活跃',
    lost: '已丢失',
    cloning: '克隆中',
    behind: '有延迟',
  },
};

export const clickhouseQuestions: LensTranslations<typeof en.CLICKHOUSE_DIAGNOSTIC_QUESTIONS> = {
  area: 'clickhouseQuestions',
  messages: {
    readOnly: '哪些副本宕机或只读？',
    behind: '哪个副本的同步延迟最大？',
    largest: '哪张表占用的节点最多？',
    ddl: '哪些主机尚未完成 ON CLUSTER 查询？',
  },
};

export const clickhouseTableHeadings: LensTranslations<typeof en.CLICKHOUSE_UI_TABLE_HEADINGS> = {
  area: 'clickhouseTableHeadings',
  messages: {
    'tables.title': '表',
    'tables.columns.table': '表',
    'tables.columns.replicas': '副本',
    'tables.columns.log': '日志条数',
    'tables.columns.partitions': '分区数',
    'tables.columns.nodes': '节点数',
    'replicas.title': '副本',
    'replicas.columns.table': '表',
    'replicas.columns.replica': '副本',
    'replicas.columns.state': '状态',
    'replicas.columns.host': '主机',
    'replicas.columns.toCopy': '未拉取日志数',
    'replicas.columns.queued': '队列长度',
    'replicas.columns.oldestMs': '最长等待时间',
    'replicas.columns.parts': 'Part 数',
    'replicas.subsets.inactive': '非活跃',
    'replicas.subsets.behind': '有延迟',
    'mutations.title': '最早的未完成 mutation',
    'mutations.columns.table': '表',
    'mutations.columns.command': '命令',
    'mutations.columns.waitsFor': '尚未完成的主机',
    'mutations.columns.ageMs': '存在时长',
    'ddl.title': '最近的 ON CLUSTER 查询',
    'ddl.columns.query': '查询',
    'ddl.columns.hosts': '主机数',
    'ddl.columns.waitsFor': '尚未完成的主机',
    'ddl.columns.failedOn': '失败的主机',
    'ddl.columns.ageMs': '存在时长',
    'ddl.subsets.waiting': '等待中',
    'ddl.subsets.failed': '失败',
  },
};
