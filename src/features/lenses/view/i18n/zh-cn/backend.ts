/** Chinese translations of the backend's messages about custom lens files. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { lensFileMessages } from '#features/lenses/core/custom/messages.ts';

export const lensFileTranslations: BackendTranslations<typeof lensFileMessages> = {
  area: 'lensFile',
  messages: {
    unreadable: '无法读取解析器文件或目录（{code}）。请确认路径存在且有读取权限',
    wrongExtension: '不支持此类型的解析器文件。请使用 JSON 格式，并以 .json 作为扩展名',
    tooManyFiles: '目录中的解析器文件超过 {limit} 个，已跳过此文件',
    tooLarge: '解析器文件必须是普通文件，且不超过 {kilobytes} kB',
    duplicateName: '已存在名为 {name} 的解析器。请重命名此文件',
    secretsIgnored: '解析器 {file} 无效，因此无法隐藏它标记的敏感信息：{problem}。请修正或移除 {folder} 中的该文件',
    nestedTooDeeply: 'JSON 嵌套层级过深',
    invalidJson: '第 {line} 行有 JSON 语法错误：{reason}',
    topLevel: '顶层 JSON',
    unknownField: '未知字段 {field}。可用的字段有 {fields}',
    missingField: '缺少必填字段 {field}',
    notObject: '{field} 必须是对象',
    notArray: '{field} 必须是数组',
    notString: '{field} 必须是字符串',
    notBoolean: '{field} 必须是 true 或 false',
    notText: '{field} 必须是字符串，或包含 en 和 zh 字段的对象',
    empty: '{field} 不能为空',
    tooManyEntries: '{field} 不能超过 {limit} 项',
    tooLong: '{field} 不能超过 {limit} 个字符',
    unclosedBracket: '{field} 中的括号未闭合',
    recursiveWildcard: '{field} 不能包含 **，该通配符只能用在 "nodes" 字段中',
    absolutePath: '{field} 必须是相对于应用根节点的路径。请去掉开头的斜杠',
    notPlainPath: '{field} 必须是普通路径，不能包含通配符或占位符',
    notChildName: '{field} 必须是子节点的名称，不能包含斜杠',
    invalidShow: '{field} 必须是 {keywords} 之一、JSON 路径（如 $.host）或带占位符的文本',
    unsupportedFilter: '{field} 不能使用 ACL 或临时节点所有者的地址作为筛选条件',
    invalidFilter: '{field} 中的筛选条件在第 {position} 个字符处有误：{cause}',
    unsupportedVersion: '{field} 必须为 1。如需加载采用新版格式的解析器文件，请升级 Zooscope',
    invalidSeverity: '{field} 必须是 error、warning 或 info',
    invalidTone: '{field} 的值无效，且该字段已弃用。请改用 severity，取值为 error、warning 或 info',
    severityCount: '{field} 必须指定且只能指定一个严重级别（severity）',
    unknownPlaceholder: '{field} 使用了占位符 {placeholder}，但 path 中未定义该占位符',
  },
};
