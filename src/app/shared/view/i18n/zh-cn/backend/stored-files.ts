import type { storedFileMessages } from '#core/messages/stored-files.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const storedFile: BackendTranslations<typeof storedFileMessages> = {
  area: 'storedFile',
  messages: {
    connections: '连接',
    sharedConnections: '共享的连接',
    settings: '设置',
    drafts: '草稿',
    bookmarks: '收藏和监听',
    customFormats: '自定义格式',
    localEnsembles: '本地集群',
    job: '任务',
    commands: '控制台命令',
    undoHistory: '撤销历史',
    changeRunning: '变更 {id} 仍在执行或正在撤销。请等待其结束',
    archiveGone: '无法撤销变更 {id}，因为 {file} 已被删除或替换',
    progressFile: '任务的进度文件',
    inDataFolder: '数据文件夹中的 {name}',
    titleInFile: '{title}（{file}）',
    readFailed: '无法读取已保存的{title}：{cause}',
    saveFailed: '无法保存{title}：{cause}',
    repairAdvice: '文件未被修改。请修复该文件，或将其移到其他位置后重新配置',
    newerFile: '{file} 由较新版本写入，格式版本为 {found}。当前版本最高支持 {known}，不会修改该文件。请升级 Zooscope',
    unavailable: '无法显示或修改已保存的{title}：{cause}。',
    setAsideForRepair:
      '无法读取已保存的{title}：{cause}。原文件已重命名为 {copy}。如需恢复，请退出 Zooscope，修复该文件后重命名为 {file}。',
    emptied: '无法读取已保存的{title}：{cause}。该文件已被清空。',
    originalName: '原文件名',
    empty: '文件为空',
    notUtf8: '文件不完整或不是 UTF-8 编码',
    truncatedJson: 'JSON 不完整',
    invalidJson: '文件不是有效的 JSON',
    invalidJsonAtLine: 'JSON 第 {line} 行有语法错误',
    notAnObject: '文件内容不是 JSON 对象',
    invalidField: '字段 {name} 缺失或无效',
  },
};
