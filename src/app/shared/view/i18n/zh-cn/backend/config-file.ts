import type { configFileMessages } from '#core/messages/config-file.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const configFile: BackendTranslations<typeof configFileMessages> = {
  area: 'configFile',
  messages: {
    formatNotChosen:
      '无法识别文件格式。如需作为配置文件读取（每个键对应一个节点），请在导入对话框的“格式”中选择 {format}',
    severalDocuments: '文件包含 {n} 个文档：{list}。请选择其中一个',
    document: '{number}（第 {line} 行）',
    profileDocument: '{number}（第 {line} 行，profile 为 {profile}）',
    noSuchDocument: '文件中没有第 {number} 个文档。包含键的文档共 {n} 个',
    noKeys: '文件中没有任何键，没有可导入的内容',
    tooLarge: '文件超过了配置文件的大小上限（{bytes} 字节）。请将其拆分为多个文件',
    exportTooLarge: '子树超过了配置文件的大小上限（{bytes} 字节）。请导出更小的子树，或使用默认格式',
    tooManyZnodes: '文件超过了配置文件的节点数上限（{limit} 个）。请将其拆分为多个文件',
    exportTooManyZnodes: '子树超过了配置文件的节点数上限（{limit} 个）。请导出更小的子树，或使用默认格式',
    unrelated:
      '文件与 {target} 没有任何同名的顶层键，无法删除多余节点。请检查文件、文档和路径，或先在保留多余节点的情况下导入',
    notProperties: '文件内容像是 YAML、JSON 或 XML，而不是 properties。请检查所选格式是否正确',
    tooComplex: '文件嵌套过深，或别名展开后过大。请简化该文件',
    invalidYaml: 'YAML 格式无效：{detail}',
    noBreakSpace: '键后面或缩进中有不换行空格（U+00A0）。请替换为普通空格',
    invalidJson: '第 {column} 列的 JSON 格式无效。JSON 不允许注释、末尾逗号或不带引号的文本',
    invalidEscape: '\\u 后必须是四位十六进制数。反斜杠请写作 \\\\',
    notMap: '顶层必须是键值映射。请检查所选格式是否正确',
    complexKey: '键不能是列表或映射。请为其加上引号',
    duplicateKey: '键 {key} 在同一个映射中出现了两次。请删除其中一个',
    unknownAlias: '没有与该别名同名的锚点。以 * 开头的值请加上引号',
    invalidMerge: '合并键 << 的值必须是映射或映射的列表',
    unsupportedTag: '不支持标签 {tag}。以 ! 开头的值请加上引号',
    keyTooLong: '键（含各级父键）超过了 {limit} 个字符的上限。请将其缩短',
    slashInKey: '键 {key} 包含斜杠。节点名称不能包含斜杠，且 Spring 会将其读作点。请将该键保留在应用自己的配置文件中',
    mavenPlaceholder: '键 {key} 含有需由 Maven 替换的占位符。请使用 target/classes 中构建后的文件，或给该文本加上引号',
    excludeKeys: '{problem}。如需跳过 {n} 个无法存储的键，请在“高级”的“排除”中逐行输入（不含引号）：{patterns}',
    invalidKey: '键 {key} 无法用作节点：{problem}。请重命名或删除该键',
    emptyName: '名称为空',
    loneSurrogate: '{key} 的值中有一个 \\u 转义只表示了半个字符。请更正该转义',
  },
};
