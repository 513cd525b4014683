/** The output of the console's `help` command, in Chinese. */

import type { TemplateTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { CONSOLE_HELP_TEXTS_EN } from '#features/console/core/texts/help.ts';

export const helpTranslations: TemplateTranslations<'consoleOutput', typeof CONSOLE_HELP_TEXTS_EN> = {
  area: 'consoleOutput',
  messages: {
    helpMore:
      '输入“help 命令名”可查看详细用法。srvr、mntr、cons 等四字命令可直接输入。所有命令均支持 --json，写命令还支持 --yes 和 --dry-run。',
    helpAliases: '别名：{names}',
    helpOlder: '兼容 zk_shell 和 zkCli 3.4 的可选参数：{words}',
    'group.reading': '读取',
    'group.writing': '写入',
    'group.subtrees': '子树',
    'group.searching': '搜索',
    'group.json': 'JSON',
    'group.access': '权限',
    'group.watching': '监听',
    'group.servers': '集群',
    'group.session': '会话',
    'group.scripts': '脚本',
    'help.ls':
      '列出子节点。\n  -s  同时输出 Stat\n  -w  设置监听\n  -R  递归列出\n  -l  以表格输出\n  -1  每行输出一个名称',
    'help.ls2': '列出子节点并输出 Stat，等同于“ls -s”。',
    'help.get':
      '输出节点数据。输出到管道或文件时保留原始字节。\n  -s        同时输出 Stat\n  -w        设置监听\n  -o        写入文件\n  -b        以 Base64 输出\n  -x        以十六进制输出\n  --decode  解压并解码为文本\n  --field   仅输出 JSON、YAML 或 properties 中的此字段，例如 db.host\n  --format  用此自定义格式解码数据',
    'help.stat': '输出节点的 Stat。\n  -w  设置监听（节点尚不存在时也可设置）',
    'help.cd': '切换当前路径，之后可使用相对路径。“..”表示父节点，“-”表示上一个路径。',
    'help.pwd': '输出当前路径。',
    'help.sync': '等待当前服务器与 Leader 同步。',
    'help.getAllChildrenNumber': '通过一次请求统计所有后代节点的数量。',
    'help.getEphemerals': '列出当前会话的临时节点，可按路径前缀筛选。',
    'help.create':
      '创建节点。使用“@文件”可从文件读取数据，使用“@-”可从标准输入读取。\n  -s  创建顺序节点\n  -e  创建临时节点\n  -c  创建容器节点\n  -t  设置 TTL（毫秒数，或带单位，如 30s、1h）\n  -p  自动创建父节点（其 ACL 不会比最近一级现有祖先节点的 ACL 更宽松）\n  -b  数据为 Base64 编码\n  --acl  设置此 ACL，例如 world:anyone:r,auth::cdrwa（默认继承受保护父节点的 ACL，否则为 world:anyone:cdrwa）',
    'help.set':
      '设置节点数据。使用“@文件”可从文件读取数据，使用“@-”可从标准输入读取。\n  -v        仅当版本匹配时写入\n  -s        输出 Stat\n  -b        数据为 Base64 编码\n  -p        节点或父节点不存在时自动创建\n  --acl     与 -p 一起使用，为新节点设置此 ACL，例如 world:anyone:r,auth::cdrw\n  --encode  沿用现有数据的压缩和编码方式\n  --field   仅替换 JSON、YAML 或 properties 中的此字段，例如 db.host\n  --string  与 --field 一起使用，即使数据看起来像数字或布尔值，也存为字符串\n  --format  用此自定义格式编码数据\n  --strict  与 --format 一起使用，无法解码现有数据时不写入，即使指定了 --yes\n  --no-check-syntax  即使数据会使有效的值出现语法错误或重复的键，也照常写入\n  --accept-empty  即使 @- 为空而节点有数据，也照常写入',
    'help.zero': '将节点数据设为 null。',
    'help.fill': '将指定字符重复若干次后写入节点。',
    'help.edit': '使用 $VISUAL 或 $EDITOR 编辑解码后的节点数据，如有修改则写回。',
    'help.delete': '删除节点（节点不能有子节点）。\n  -v  仅当版本匹配时删除',
    'help.rm': '删除一个或多个叶子节点。删除子树请使用“deleteall”。',
    'help.txn':
      '通过一个 multi 请求原子执行多个操作。\n  --no-check-syntax  与 set 的同名选项相同\n示例：txn "check /a 3" "set /a x" "delete /b"',
    'help.check': '检查节点版本，不匹配时报错。',
    'help.undo':
      '撤销当前控制台的上一次写操作，或指定 ID 的操作。\n  --list [路径]     列出操作及 ID\n  --patch           先输出变化的配置项或行，敏感信息会被隐藏\n  --overwrite       同时覆盖该操作之后发生的变更\n  --partial         尽可能撤销事务中的其余部分\n  --accept-acl      即使节点现在可被更多用户读取，也恢复私有值；或替代被隐藏的 ACL\n  --accept-table-version  即使 ClickHouse 表的版本号将不一致，也撤销覆盖\n  --confirm-target  即使该操作是在其他服务器上执行的，也在此处撤销\n  --keep-counters, --no-keep-counters  不设上限地保留所有顺序计数器，或全部不保留',
    'help.deleteall':
      '预览后递归删除子树。\n  --name  仅删除名称匹配的子节点，例如 deleteall --name test-* /app\n  --save-large  同时保存大值，但读取它们可能使堆内存几乎耗尽的服务器崩溃\n  --no-archive  不保存撤销所需的数据，并同时删除无法保存的节点\n  -b      无实际作用，仅为兼容 zkCli',
    'option.--accept-acl': '即使会放宽访问权限、暴露私有值、写入替代 ACL，或删除节点并丢失其隐藏的 ACL，也照常执行',
    'option.--no-consistent': '即使子树在读取期间发生变化，也接受复制或导出的结果',
    'option.--keep-going': '部分节点无法写入时，仍写入其余节点，而不是全部不写',
    'option.--accept-table-version': '即使 ClickHouse 表的两个版本号会不一致，也照常覆盖',
    'option.--accept-ignored-fields': '即使无法保留 --ignore-field 指定的配置项，也写入或删除节点',
    'option.--accept-placeholders': '用 REDACTED、CHANGEME 等占位符覆盖真实的敏感信息',
    'option.--accept-plain-text': '即使路径适用自定义格式，也以明文存储',
    'option.--no-check-syntax': '即使文件夹中的文件会使有效的值出现语法错误或重复的键，也照常写入',
    'help.cp':
      '将节点从 src 复制到 dst。src 和 dst 可以是路径、zk://主机/路径、json://导出文件或 file://文件（单个节点的数据）。\n  -r  递归复制\n  -f  覆盖已有节点\n  --inherit-acl  保留 dst 的 ACL，新节点使用其父节点的 ACL\n  --acl  保留 dst 的 ACL，新节点使用此 ACL\n  --subpath  只读取导出文件中的此子树，“/”表示整个文件\n  --skip-ignored, --no-skip-ignored  跳过或上传文件夹中被 git 忽略的文件\n  --keep-counters, --no-keep-counters  不设上限地保留所有顺序计数器，或全部不保留',
    'help.mirror':
      '预览后创建、覆盖和删除节点，使 dst 与 src 完全一致。\n  --inherit-acl  保留 dst 的 ACL，新节点使用其父节点的 ACL\n  --acl  保留 dst 的 ACL，新节点使用此 ACL\n  --subpath  只读取导出文件中的此子树，“/”表示整个文件\n  --skip-ignored, --no-skip-ignored  跳过或上传文件夹中被 git 忽略的文件\n  --keep-counters, --no-keep-counters  不设上限地保留所有顺序计数器，或全部不保留',
    'help.mv':
      '预览后将子树从 src 移动到 dst。\n  -f  覆盖已有节点\n  --inherit-acl  保留 dst 的 ACL，新节点使用其父节点的 ACL\n  --keep-counters, --no-keep-counters  不设上限地保留所有顺序计数器，或全部不保留',
    'help.diff':
      '比较两棵子树。输出中，-- 表示仅 src 中存在，++ 表示仅 dst 中存在，+- 表示内容不同。\n  --no-strict  接受摘要哈希被隐藏的 ACL\n  --patch  输出不同的配置项或行，敏感信息会被遮盖\n  --ignore-field [ZNODE:]KEY  允许此键的值不同，并忽略格式差异（可重复）',
    'help.find':
      '使用选项或“搜索”视图的筛选语法，在子树中查找节点。如果筛选条件只有一个参数，则将其视为正则表达式，用于匹配节点路径。\n  --unescape  同时匹配 JSON 和 properties 反转义后的文本（默认）\n  --no-unescape  仅匹配存储时的写法\n示例：find /app name *.json value db-7\n示例：find / lock',
    'help.ifind': '与“find”相同，但正则表达式不区分大小写。',
    'help.grep':
      '查找数据与正则表达式匹配的节点。\n  -i  不区分大小写\n  --unescape  同时匹配 JSON 和 properties 反转义后的文本（默认）\n  --no-unescape  仅匹配存储时的写法',
    'help.igrep': '查找数据与正则表达式匹配的节点，不区分大小写，等同于“grep -i”。',
    'help.child_matches':
      '按子节点名称查找父节点：只要有一个子节点的名称包含指定文本即匹配。inverse 为 true 时，查找有子节点、但子节点名称都不含该文本的父节点。',
    'help.tree': '以树形结构输出子树，可限定深度。',
    'help.summary': '以表格列出子节点的创建时间、修改时间、所属会话、数据大小和子节点数。',
    'help.child_count': '统计每个子节点的后代节点数，可限定显示深度。',
    'help.du': '统计子树的数据总大小。\n  --top  列出最大的子树',
    'help.json_valid': '检查节点数据是否为有效的 JSON。',
    'help.json_cat': '格式化输出节点的 JSON 数据。',
    'help.json_get':
      '输出 JSON 字段（如 db.hosts.0 或 \'$.config["retention.ms"]\'），或填充模板（如 "#{host}:#{port}"）。',
    'help.json_set': '设置一个 JSON 字段，其余内容保持不变。类型可以是 str、int、float、bool 或 json。',
    'help.json_set_many': '在一次写入中设置多个 JSON 字段，每个字段需依次指定键、值和类型。',
    'help.json_append': '向 JSON 数组追加元素。',
    'help.json_remove': '从 JSON 数组中移除元素。',
    'help.json_count_values': '读取各子节点的指定 JSON 字段，统计每个值出现的次数。',
    'help.json_dupes_for_keys': '比较各子节点的指定 JSON 字段，列出字段值重复的子节点（不含每个值首次出现的节点）。',
    'help.getAcl': '输出节点的 ACL。\n  -s  同时输出 Stat\n  -R  包含所有后代节点',
    'help.setAcl':
      '设置节点的 ACL，例如 world:anyone:r,auth::cdrwa。\n  -v  仅当 aclVersion 匹配时写入\n  -R  预览后递归设置',
    'help.addauth': '为当前会话添加认证凭据。\n示例：addauth digest 用户名:密码',
    'help.whoami': '列出当前会话已认证的身份。',
    'help.listquota': '输出子树的配额和当前用量。',
    'help.setquota':
      '为子树设置配额。超出软限制时仅记录警告，超出硬限制时拒绝写入。\n  -n  节点数软限制\n  -b  字节数软限制，如 4096 或 10MB\n  -N  节点数硬限制\n  -B  字节数硬限制',
    'help.delquota': '删除配额中的指定限制；不带选项时删除整个配额。',
    'help.tail':
      '持续输出子树中的变更，按 Ctrl+C 停止。需要 ZooKeeper 3.6 或更高版本。\n  -n  输出指定数量的变更后停止',
    'help.addWatch': '添加持久监听。\n  -m  PERSISTENT 或 PERSISTENT_RECURSIVE（默认）',
    'help.removewatches':
      '移除节点上的监听。\n  -c  子节点监听\n  -d  数据监听\n  -p  持久监听\n  -r  持久递归监听\n  -a  全部监听\n  -l  未连接服务器时在本地移除',
    'help.printwatches': '开启或关闭监听事件的输出。',
    'help.watch':
      '统计“watch start”到“watch stop”期间子树中的变更次数。“watch stats”输出统计结果；debug 为 true 时逐条输出变更。',
    'help.child_watch': '子节点变化时输出子节点数量。再次执行此命令可停止。',
    'help.flwc': '向当前服务器或指定主机发送四字命令。\n  --all    发送到所有服务器\n  --match  仅输出包含指定文本的行',
    'help.chkzk': '检查集群是否有且只有一个 Leader，以及各服务器的 zxid 和节点数是否与 Leader 接近。',
    'help.config': '输出集群成员配置。\n  -c  仅输出版本和客户端地址\n  -w  设置监听\n  -s  同时输出 Stat',
    'help.reconfig':
      '修改集群成员配置。\n  -v  仅当配置版本匹配时执行\n示例：reconfig -add server.4=主机:2888:3888;2181 -remove 2',
    'help.who':
      '输出临时节点所属会话的信息：会话 ID、客户端地址和所连接的服务器。也可以直接指定会话 ID（0x…）。\n  -R  包含子树中的所有临时节点',
    'help.connect': '连接指定主机并建立新会话；未指定时使用当前主机。',
    'help.close': '关闭会话，同时删除该会话的临时节点和监听。',
    'help.reconnect': '断开并重新连接，会话保持不变。',
    'help.session_info': '输出会话的 ID、服务器、超时时间和最新 zxid。',
    'help.version': '输出 Zooscope 的版本。服务器版本可通过“srvr”查看。',
    'help.quit': '关闭会话并退出控制台。',
    'help.history': '列出历史命令及编号，编号可用于“redo”。',
    'help.redo': '重新执行指定编号的历史命令。',
    'help.loop': '按指定间隔（秒）重复执行命令。次数为 0 时持续执行，按 Ctrl+C 停止。\n示例：loop 3 1 "get /a"',
    'help.time': '执行命令并显示耗时。',
    'help.sleep': '等待指定秒数或时长（如 500ms、2m），期间仍会输出监听事件。',
    'help.echo': '输出文本，其中的每个 %s 会替换为对应命令的输出。',
    'help.clear': '清屏。',
    'help.help': '列出全部命令，或显示指定命令的用法。',
  },
};
