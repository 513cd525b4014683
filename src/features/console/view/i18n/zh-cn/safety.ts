/**
 * The Chinese texts of the console's safety messages: the warnings and errors that prevent accidental changes to data.
 */

import type { TemplateTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { CONSOLE_SAFETY_TEXTS_EN } from '#features/console/core/texts/safety.ts';

export const safetyTranslations: TemplateTranslations<'consoleOutput', typeof CONSOLE_SAFETY_TEXTS_EN> = {
  area: 'consoleOutput',
  messages: {
    'help.quoting':
      '查看或设置命令行参数的拆分规则。\n  default  使用 Shell 规则，与 zkCli 不一致时给出警告，并拒绝多余的反斜杠和引号\n  shell    使用 Shell 规则，不做上述检查\n  zkcli    使用与 zkCli 完全相同的规则',
    zkcliValue: '如果用 zkCli 执行此命令，写入 {path} 的数据会不同（{theirs} 字节，而非 {ours} 字节）。',
    zkcliLines: '引号或行尾的反斜杠将 {lines} 行合并为一条命令，而 zkCli 会逐行执行。',
    zkcliArguments: 'zkCli 会以不同的方式解析“{command}”的参数。',
    zkcliWarning: '警告：{difference}如需使用 zkCli 的规则，请使用 --zkcli 或输入“quoting zkcli”。',
    zkcliWarningAtLine:
      '警告：第 {line} 行：{difference}如需使用 zkCli 的规则，请使用 --zkcli 或先执行“quoting zkcli”。“quoting shell”可关闭此警告。',
    lostBackslash:
      '{escape} 中的反斜杠没有转义作用，会被丢弃，因此未执行该命令。如需保留，请给参数加单引号，或通过 --zkcli 或“quoting zkcli”使用 zkCli 的规则。如需像 Shell 那样将其丢弃，请使用“quoting shell”。',
    lostQuotes:
      '未执行第 {line} 行，因为其数据中的引号会丢失。要保留引号，请用另一种引号括起整个值，或通过 --zkcli 或“quoting zkcli”使用 zkCli 的规则。要像 shell 那样去掉引号，请使用“quoting shell”。',
    quoteJoinsLines:
      '未执行第 {line} 至 {last} 行，因为单词内部的引号把这些行连成了一条命令。请用另一种引号括起整个值，或通过 --zkcli 或“quoting zkcli”使用 zkCli 的规则。要像 shell 那样连接这些行，请使用“quoting shell”。',
    loginChanged:
      '连接的登录信息已更改，控制台将使用新的登录信息在新会话中继续。上一个会话的临时节点、监听和“addauth”登录均已失效。',
    zkcliIgnored: '警告：与 zkCli 一样，“{command}”忽略了 {count} 个多余的参数。含空格的值请加引号。',
    badJsonPath:
      '{keys} 不是有效的 JSON 路径。请写成 db.hosts.0；如果键中含有点号，请用单引号写成 \'$.config["retention.ms"]\'。',
    jsonPathNotUnique:
      '{keys} 可能匹配多个字段，而此命令只修改一个。请勿使用通配符 * 或“..”。名为 * 的键请写成 ["*"]。',
    encodingGuessed: '警告：{path} 的数据不是 UTF-8，疑似 {encoding} 编码，因此新文本将以 {encoding} 写入。',
    encodingNotExact:
      '{path} 的数据疑似 {encoding} 编码，但按此编码保存会改变未编辑部分的字节。请改用“get -o 文件”和“set 路径 @文件”。',
    fileFailed: '{message}',
    javaStringUnquoted: '新文本是 JSON 字符串（与“get --decode”的输出格式相同），保存时会去掉引号并还原转义字符。',
    editingLayers: '原始数据的编码为 {layers}，已解码以便编辑，保存时将按相同方式重新编码。',
    lineEndingsChanged: '编辑器修改了 {path} 的换行符。',
    openUnderProtected:
      '警告：{path} 使用默认 ACL world:anyone:cdrwa，比 {parent} 的 ACL 更宽松。任何人都能读取并更改该父节点，因此其 ACL 不会被继承；如需限制访问，请使用 --acl。',
    inheritsAcl: '{path} 将继承 {parent} 的 ACL。',
    aclHidden:
      '未创建 {path}：{parent} 受保护，而当前会话无法读取要继承的完整 ACL。请以对该节点具有 ADMIN 权限的身份进行认证，或使用“create --acl”指定 ACL，例如用 auth::cdrwa 授权给当前登录的身份。',
    parentsAcl: '新建的父节点将使用 ACL {acl}。',
    parentsStayOpen: '警告：新建父节点的 ACL 较宽松，即使 {path} 自身的 ACL 限制了访问，其他客户端仍可将它删除。',
    parentsDropUsers: '警告：以下用户可以访问 {parent}，但对新建的父节点没有相应权限：{users}',
    parentsLackAdmin: '警告：所有客户端对新建的父节点都没有 ADMIN 权限，之后将无法修改这些节点的 ACL。',
    parentsLackDelete:
      '警告：所有客户端对新建的父节点都没有 DELETE 权限，之后将无法删除 {path}。建议使用 --acl 逐个创建父节点。',
    parentAclUnknown:
      '当前会话无法读取 {parent} 的完整 ACL，因此创建 {path} 的父节点时无法继承该 ACL。请以对该节点具有 ADMIN 权限的身份进行认证，或使用 --acl 逐个创建父节点。',
    willCreateParents:
      '将创建 {path}。当前会话无法读取 {parent} 的完整 ACL，因此新建的父节点将使用 {acl}，其他用户可能无法访问。',
    createRecovered: '未收到服务器响应，但 {path} 已按请求的数据和 ACL 创建，因此没有重试。',
    sequentialUnknown: '再次执行此命令可能会重复创建节点。请先检查 {path} 的子节点。',
    deleteUnreadable: '无法读取的节点不能保存。如需直接删除且不可撤销，请加上 --no-archive。',
    deleteUnsaved: '警告：不会保存任何数据，此次删除无法撤销。',
    deleteUnconfirmed: '未收到服务器响应，无法确定 {path} 是否已删除。',
    countersNotKept:
      '{paths} 的顺序计数器不会保留，在其下新建的顺序节点可能重复使用之前的序号。移动和撤销只保留新建节点的计数器，总共最多推进 10,000 步，且需要 ACL 和配额允许。撤销删除时，会跳过没有顺序子节点的节点。',
    countersAdvice: '如需保留，请添加 --keep-counters。',
    countersUndecided: '已拒绝：{problem}。添加 --keep-counters 可执行这些步骤，添加 --no-keep-counters 则重置。',
    copyNotConsistent:
      '复制期间来源发生了变化，因此可能有节点缺失、重复或已过时。请在来源空闲时重新复制，或添加 --no-consistent 接受这样的副本。',
    exportNotConsistent:
      '导出期间子树发生了变化，且未能证明一致性，因此可能有节点缺失或已过时。请在子树空闲时重新导出，或添加 --no-consistent 接受这样的导出。',
    hashesHidden:
      '部分 ACL 的摘要哈希被隐藏，其中的密码可能不同。请添加具有 ADMIN 权限的凭据，或添加 --no-strict 接受隐藏的哈希。',
    countersCollide: '在 {paths} 下创建顺序节点会因 NodeExists 而失败，因为现有子节点已占用后续序号。',
    countersUnknown:
      '{nodes} 个节点的顺序计数器可能被重置。在 ClickHouse Keeper 上，或没有节点的读取权限时，无法读取计数器。',
    moveLosesMode: '服务器不提供节点类型，因此容器节点和 TTL 节点会变为持久节点。',
    jobWarning: '警告：{problem}',
    askSaving: '输入 "save" 保存这些值，或输入 "delete" 直接删除且不可撤销：',
    savingConflict: '--save-large 不能与 --no-archive 同时使用。',
    deleteEphemerals: '警告：撤销时无法恢复 {ephemerals} 个临时节点。',
    createsNotRecorded: '脚本中只有前 {count} 次创建操作会被记录，其余创建操作在脚本结束后无法撤销。',
  },
};
