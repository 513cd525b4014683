/** Chinese translations of the notices about damaged stored files, keyed by the English text. */

import type { ErrorCauseTranslations } from '../message-types.ts';

export const storedFileErrorTranslations: ErrorCauseTranslations = {
  'The saved {kind} could not be read: {cause}. They are kept as {copy}. To restore them, quit Zooscope, repair that file and rename it to {file}.':
    '无法读取已保存的{kind}：{cause}。原文件已保留为 {copy}。如需恢复，请退出 Zooscope，修复该文件并将其重命名为 {file}。',
  'The saved {kind} could not be read: {cause}. They are kept as {copy}.':
    '无法读取已保存的{kind}：{cause}。原文件已保留为 {copy}。',
  connections: '连接',
  settings: '设置',
  'local servers': '本地服务器',
  'it is empty': '文件为空',
  'it is cut off or is not UTF-8': '文件不完整或不是 UTF-8',
  'its JSON is cut off': 'JSON 不完整',
  'it is not valid JSON': '文件不是有效的 JSON',
  'it is not a JSON object': '文件不是 JSON 对象',
  'its JSON is invalid in line {n}': 'JSON 第 {n} 行有误',
  'the field {name} is missing or invalid': '字段 {name} 缺失或无效',
  'it was written by a newer release (schema {found}, this one knows {known})':
    '文件由较新的版本写入（格式版本 {found}，当前支持 {known}）',
};
