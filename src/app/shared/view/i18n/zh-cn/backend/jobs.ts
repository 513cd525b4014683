import type { jobMessages } from '#core/messages/jobs.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const job: BackendTranslations<typeof jobMessages> = {
  area: 'job',
  messages: {
    notConnected: '未连接到集群',
    noResponse: '未收到任何服务器的响应',
    unreachable: '{seconds} 秒内未能连接到 {name}：{cause}',
    lostAgain: '读取大量数据时，与 {server} 的连接多次中断。请先检查各服务器的日志和堆内存，再继续',
    invalidLog: '进度文件无效，无法继续任务。请重新开始',
    otherJobLog: '进度文件属于另一个任务，无法继续。请重新开始',
    systemPath: '{path} 是 ZooKeeper 的保留路径，不能写入',
    deleteRoot: '不能删除根节点，请改为删除根节点的子节点',
    moveRoot: '不能移动根节点，请改为移动根节点的子节点',
    mayBeSameEnsemble: '两端似乎是同一个集群，因此{overlap}。如果确为不同集群，请使用导出和导入',
    targetIsSource: '目标 {target} 与源是同一个节点，请选择其他目标',
    targetInSource: '目标 {target} 位于源 {source} 之内，请选择源子树之外的目标',
    sourceInTarget: '源 {source} 位于目标 {target} 之内，而此任务会删除目标中的节点，可能误删源节点。请选择其他目标',
    changedAfterPreview: '{path} 在预览之后发生了变化。请重新检查差异',
    multiRefused: '服务器未应用所选的更改：{cause}',
    selectionLost: '无法运行任务，因为所选节点的记录已丢失。请重新检查差异',
    countersHidden:
      'ClickHouse Keeper 不提供顺序计数器的值，因此无法保留计数器。如需从 ZooKeeper 迁移，请使用 clickhouse-keeper-converter',
    tooManyCounterSteps:
      '{paths} 的顺序计数器或版本号将低于应用所需的值，导致编号重复。保留它需要推进 {steps} 次，超过了 {limit} 次的上限',
    tableVersionsUnequal:
      '覆盖后 {path} 的版本号将与该表各副本的 metadata_version 不一致，ClickHouse 将无法再对该表执行 ALTER。如果该版本号偏低，可用 --keep-counters 调高；否则无法修复，只有添加 --yes 才会覆盖',
    countersNotKept:
      '目标中有 {n} 个顺序计数器未能推进，因此没有删除源节点。请解决列出的问题后继续任务，或在不保留计数器的情况下移动',
    serverHeap:
      '这些写入可能使一台服务器的堆内存增加约 {size}，其中包括它保留的最近 500 个事务。请确认每台服务器都有足够的空闲堆内存。',
    invalidFilter: '筛选条件的第 {position} 个字符处有误：{problem}',
    emptyFilter: '筛选条件为空，会匹配所有节点。请添加条件',
    filterByAddress: '不能按所属客户端的 IP 地址删除节点，请改用会话 ID',
    filterByKind: '服务器将容器节点和 TTL 节点报告为持久节点，因此无法按这两种类型筛选。请移除该条件',
    archiveLost: '{file}.part 不存在或已损坏，无法继续任务。请将该文件移回原处，或使用其他归档文件重新开始',
    importNested:
      '文件中的路径已包含 {subpath}，导入到 {target} 会写入 {nested}。如果文件中的 {subpath} 就是目标本身，请打开该文件并将 {subpath} 复制到目标',
    importOutsideExport: '文件只包含目标的一部分，无法删除多余节点。请打开该文件并将 {subpath} 复制到 {target}',
    notConsistent: '无法生成一致的导出：{cause}',
    consistencyUnsupported:
      '这需要 ZooKeeper 3.6 或更高版本的可写服务器提供递归监听，且路径不在 /zookeeper 之下。请检查服务器是否响应用于报告版本的 srvr 命令',
    consistencyBusy: '子树的变化快于读取速度。请导出更小的子树，或在更近的机器上导出',
    consistencyUnreadable: '部分节点不可读。请使用有权读取所有节点的凭据',
    consistencyDisconnected: '导出期间连接中断。请在集群稳定后重试',
    consistencyResumed: '此次导出接续了中断的运行。请重新导出',
    consistencyText: '该格式的导出无法保证一致。请使用默认格式或文件夹',
    importUnrelatedFolder:
      '文件夹为空或与 {target} 没有任何同名项，无法删除多余节点。请检查两个路径，或先在保留多余节点的情况下导入',
    exclusionInvalid: '排除规则 {pattern} 无效。请使用名称、路径或通配符，例如 locks、/config/secrets 或 *.tmp',
    exclusionNearMiss:
      '排除规则 {pattern} 未匹配任何节点，但与 {path} 相近。规则区分大小写，且相对于子树的根节点。如需排除该节点，请使用 {path}',
    importWithoutVersions:
      '该来源不含节点版本，无法判断哪些节点在导出后发生了变化。请先预览差异，再选择覆盖或跳过现有节点',
    widensAccess:
      '来源的 ACL 会使更多客户端可以访问 {paths}。请使用 --inherit-acl 保留目标的 ACL，或使用 --accept-acl 写入来源的 ACL',
    strayFiles:
      '以下新节点来自 git 忽略的文件，或编辑器、系统生成的文件：{paths}。请使用 --skip-ignored 跳过它们，或使用 --no-skip-ignored 上传它们',
    importMayRecreate:
      '{path} 可能已被其他客户端删除：其父节点可能删除过子节点，而该来源不含节点版本，无法判断是哪些。如仍要创建，请使用“skip”策略',
    redactedFormat: '不含敏感信息的导出必须使用默认格式，因为其他格式无法标明其中含有占位符',
    redactedCompare: '无法比较不含敏感信息的导出，因为其中的占位符不是真实的值。请使用完整的导出',
    redactedTargetExists: '{path} 已存在，而该导出用占位符代替了敏感信息，不能覆盖真实的值。请导入到不存在的路径',
    importPartial: '导出时略过了未选中或不可读的节点，无法删除多余节点。请在导入时保留多余节点',
    copyPartialBackup:
      '备份缺少此子树中无法读取的节点，无法删除多余节点。请复制备份中完整的子树，或在复制时保留多余节点',
    archiveElsewhere:
      '该归档用于还原 {hosts} 上 {path} 的更改。请导入到该位置，或使用“跳过”冲突策略在其他位置查看归档的节点',
    archiveEnsembleReplaced:
      '{hosts} 上当前的集群不是写入该归档时的集群。请连接原集群，或使用“跳过”冲突策略在此处查看归档的节点',
    importMoveArchive:
      '该文件是移动操作的归档。请在命令行中运行 zooscope import，先使用 --subpath /{from} 导入到原路径，再使用 --subpath /{to} 导入到新路径',
    tooManyJobs: '已有 {n} 个任务正在运行。请等待任务完成，或取消其中一个',
    resultNotSaved: '无法保存任务结果：{cause}',
    notResumable: '此任务无法继续，请新建任务',
    unknownJob: '该任务已不存在',
    stillRunning: '任务仍在运行，请先取消',
    shuttingDown: 'Zooscope 正在退出',
    readOnly: '连接 {name} 为只读',
    historyTooSmall:
      '此变更约需 {size} MiB 的撤销历史空间，超过了 {limit} MiB 的上限，因此只能在下一次变更之前撤销。如需保留副本，请先导出节点。',
    historyWillEvict: '此变更会使 {n} 项较早的变更从撤销历史中移除，这些变更将无法再撤销：{paths}',
    historyEvicted: '撤销历史已满，{n} 项较早的变更已无法撤销：{paths}',
    unknownOperation: '操作记录中已没有此变更',
    unknownEntry: '该变更中没有第 {index} 条记录',
    otherConnection: '此变更是在 {name} 上执行的，请打开该连接后再撤销',
    moveSidesMerged: '此次移动的两个连接现在都指向 {now}，撤销会删除唯一的副本。请将其中一个改回原地址',
    connectionRetargeted: '连接 {name} 的地址已修改。请改回原地址。如果集群只是迁移了，请停止任务后再继续',
    targetUnknown: '此操作的记录中没有服务器地址。请确认它是在 {now} 上执行的',
    targetMoved: '此操作是在 {before} 上执行的，但连接现在指向 {now}。请仅在集群已迁移到该地址时继续',
    otherTarget: '此操作是在 {before} 上执行的，但连接现在指向 {now} 上的其他数据。请改回原连接设置并重新连接',
    targetReplaced: '{now} 现在指向另一个集群，或其数据已被替换。请检查端口转发和 DNS',
    targetUnproven: '未找到任何已记录的节点，无法确认 {now} 仍是同一个集群。请检查端口转发和 DNS',
    sessionUnchecked: '尚未确认 {name} 的新会话是否连接到同一个集群。请重试',
    connectionReplaced: '{name} 的地址可能已指向其他数据。请检查端口转发和 DNS，然后重新打开连接',
    corruptHistory: '此变更的撤销记录已损坏',
    notUndoable: '无法读取 {path} 或其完整 ACL，因此无法备份撤销所需的数据',
    summary: '{kind}：{n} 个节点，{requests} 个请求，{state}',
    preview: '{kind}（预览）',
    export: '导出',
    import: '导入',
    copy: '复制',
    move: '移动',
    delete: '删除',
    setData: '写入数据',
    setAcl: '设置 ACL',
    compare: '比较',
    undo: '撤销',
    putBack: '恢复',
    snapshot: '快照',
    running: '运行中',
    paused: '已暂停',
    waiting: '等待集群',
    done: '已完成',
    stopped: '失败',
    cancelled: '已取消',
    interrupted: '已中断',
  },
};
