/** Messages for the playground, where two clients try locks and other recipes on a local ensemble. */

import type { playgroundMessages as en } from './en.ts';
import type { ErrorCauseTranslations, TranslationOf } from '../../../app/view/i18n/message-types.ts';

export const playgroundMessages: TranslationOf<typeof en> = {
  label: '试用锁、选举、队列、计数器和服务',
  what: '试用内容',
  path: '路径',
  pathHint: '新节点会继承 ACL。这些写入不会记入操作记录，因此无法撤销。',
  tryLock: '试用锁…',
  tryService: '试用服务…',
  failed: '无法完成此操作',
  recipe: { lock: '锁', election: '选举', queue: '队列', counter: '计数器', service: '服务' },
  who: { you: '您', second: '第二个客户端' },
  state: {
    idle: '尚未参与',
    connecting: '正在建立会话',
    comesNext: '已等待 {time}：前面有 {n} 个客户端',
    waitsForEntry: '已等待条目 {time}',
    unsure: '没有连接。只有服务器知道还会保留多久。',
    crashed: '已崩溃。服务器将在大约 {time}后结束会话。',
    crashedEnds: '已崩溃。服务器随时会结束会话。',
    over: '会话已结束，其节点已消失',
    deleted: '有人删除了它的节点：它已不再持有任何东西',
  },
  has: {
    lock: '已持有锁 {time}',
    election: '已领导 {time}',
    queue: '正在处理“{entry}”，已 {time}',
    service: '已注册 {time}',
  },
  hasPut: '已放入“{entry}”',
  counted: '上次相加后计数器为 {n}',
  countsNothing: '尚未相加',
  node: '节点',
  fence: '防护编号',
  begin: { lock: '获取锁', election: '参加选举', queue: '取出条目', service: '注册' },
  end: { lock: '释放', election: '退出', queue: '完成', service: '移除' },
  stop: '停止等待',
  crash: '崩溃',
  put: '放入条目',
  add: '加 1',
  entry: '邮件 {n}',
  explain: {
    lock: {
      idle: '锁让同一时间只有一个客户端工作。先获取锁，再让第二个客户端也请求它。',
      alone: '它的节点在该路径下排在第一位，这就是锁。让另一个客户端也请求它。',
      waits: '每个客户端都有一个带编号的节点，并监视排在自己前面的那个。释放锁或使其崩溃，看看下一个何时得到它。',
      crashed: '客户端未告别就离开了。服务器会保留它的会话和锁，直到 {timeout}没有收到任何消息。',
      tookOver:
        '会话结束，其节点消失，下一个客户端得到了锁。只是停顿的进程会以为自己仍持有锁：更大的防护编号让其他系统可以拒绝它。',
    },
    election: {
      idle: '所有候选者中只有一个领导。先参加选举，再让第二个客户端也参加。',
      alone: '它的节点在该路径下排在第一位，因此由它领导。让另一个客户端也参加。',
      waits: '其他候选者处于待命状态。退出或使其崩溃，看看下一个何时开始领导。',
      crashed: 'leader 未告别就离开了。在服务器 {timeout}没有收到它的消息之前，没有人领导。',
      tookOver: '会话结束，其节点消失，下一个候选者开始领导。',
    },
    queue: {
      idle: '每个条目由一个客户端处理。先放入几个，再取出它们。',
      alone: '条目留在队列中并标记为已取出，直到工作完成。在此之前使其崩溃，看看谁会得到它。',
      waits: '队列中没有可供其中一个处理的条目：放入一个，它会立即被取出。',
      crashed: '条目仍标记为已取出。服务器 {timeout}没有收到消息后，标记消失，另一个客户端得到该条目。',
      tookOver: '标记随会话消失，另一个客户端正在处理该条目。条目不会丢失，但工作可能做两次。',
    },
    service: {
      idle: '实例通过随会话消失的节点说明自己的位置。注册一个，然后查看“服务”。',
      alone: '服务的客户端通过节点找到实例。删除该节点：它会重新注册。',
      crashed: '在服务器 {timeout}没有收到它的消息之前，客户端仍会找到该实例，但尝试都会失败。',
    },
    counter: '两者可以同时相加：被抢先的一方会重新读取，任何一次相加都不会丢失或重复。',
  },
  view: {
    practice: { name: '试一试', show: '试用锁、选举、队列和服务' },
  },
  failures: {
    error: {
      TooManyParticipants: '参与的客户端过多',
    },
  },
};

export const playgroundErrorTranslations: ErrorCauseTranslations = {
  '{n} clients take part: let one of them end': '已有 {n} 个客户端参与：请先结束一个',
  'locks and their like are tried on local ensembles alone': '锁等协调功能只能在本地集群上试用',
  'a service has a name below a path': '服务需要在某个路径下有名称',
};
