import type { feedMessages } from '#core/messages/feed.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const feed: BackendTranslations<typeof feedMessages> = {
  area: 'feed',
  messages: {
    outage: '连接中断了 {ms} 毫秒',
    newSession: '已建立新会话，上一个会话的监听已失效',
    ensembleUnproven: '新会话可能连接到了另一个集群，因此临时写入权限已结束',
    secretMissing: '凭据 {entry} 缺少密码，因此连接时未使用该凭据',
    dataWritten: '版本 {version}，{bytes} 字节',
    aclWritten: 'ACL 版本 {version}',
    missingParent: '自动创建的父节点',
    deleted: '已删除 {deleted} 个节点，已跳过 {skipped} 个',
    persistent: '持久',
    ephemeral: '临时',
    persistentSequential: '持久顺序',
    ephemeralSequential: '临时顺序',
    container: '容器',
    ttl: 'TTL',
    ttlSequential: 'TTL 顺序',
  },
};
