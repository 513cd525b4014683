import type { LanguageInfo } from '../message-types.ts';

export const language: LanguageInfo = {
  tag: 'zh-CN',
  name: '简体中文',
  keywords: ['Chinese', '中文'],
  separators: { comma: '，', list: '、', semicolon: '；', colon: '：', sentence: '。', space: '' },
  localNames: { 'Local ensemble': '本地集群', 'Local server': '本地服务器' },
  loadEditorMessages: () => import('monaco-editor/nls/lang/zh-cn'),
};
