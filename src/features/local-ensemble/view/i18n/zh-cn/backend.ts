/** The Chinese translations of the feature's backend errors. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { localEnsembleErrors } from '#features/local-ensemble/core/messages.ts';

export const localEnsembleErrorsZhCn: BackendTranslations<typeof localEnsembleErrors> = {
  area: 'localEnsemble',
  messages: {
    ensembleNotFound: '本地集群 {id} 不存在',
    invalidId: '本地集群 ID 无效：{id}',
    serverNotInEnsemble: '集群中没有服务器 {id}',
    beingDeleted: '该本地集群正在删除中',
    stoppedDuringStart: '服务器尚未完成启动就收到了停止请求',
    observersNeedEnsemble: '单机模式不支持 Observer。如需使用 Observer，请至少配置两个投票成员',
    stillRunning: '服务器运行期间不能切换引擎，请先停止集群',
    nameMismatch: '输入的名称与“{name}”不一致',
    seedFailed: '导入失败，初始数据 {file} 未能加载',
    seedSkippedFiles: '已加载初始数据，并跳过了被忽略的文件：{files}。',
    seedHasSasl:
      '初始数据中的部分节点带有 sasl ACL，例如 {path}。如需免登录读写这些节点，请在每台服务器的 zoo.cfg 中添加 skipACL=yes，然后重启集群。',
    invalidSampleTree: '无法读取示例数据：{cause}',
    noFreePorts: '在 {min} 到 {max} 之间找不到 {n} 个空闲端口',
    noFreePortRange: '在 {min} 到 {max} 之间找不到 {n} 个连续的空闲端口',
    portsTooHigh: '客户端端口 {first} 到 {last} 超出了上限 65535。请改用更小的端口号',
    signalNotSent: '{cause}，因此未向进程发送信号。请重试，或手动结束该进程',
    processStuck: '进程 {pid} 在被强制终止后仍未退出',

    zooKeeperNotFound: '未找到 Apache ZooKeeper：{searched}',
    zooKeeperAdvice: '请通过 ZOOKEEPER_HOME 指定安装目录（Debian 上可运行 apt install zookeeper）',
    javaNotFound: '未找到 Java：{searched}',
    javaAdvice: '请将 java 加入 PATH 或设置 JAVA_HOME（Debian 上可运行 apt install default-jre-headless）',
    variableNotSet: '未设置 {name}',
    notOnPath: 'PATH 中没有 {name}',
    missing: '{path} 不存在',
    notExecutable: '{path} 不存在或不可执行',
    failedToRun: '{path} 运行失败',
    noJar: '{path} 及其 lib 目录中没有 ZooKeeper 的 JAR 文件',

    cannotReadEnsemble: '无法读取 {dir} 中的本地集群：{cause}',
    cannotReadServer: '无法读取服务器的文件：{cause}',
    cannotCreateFiles: '无法在 {dir} 中创建服务器文件：{cause}',
    cannotWrite: '无法写入 {dir}：{cause}',
    cannotDelete: '无法删除 {dir}：{cause}',
    directoryMissing: '目录不存在',
    directoryEmpty: '该目录下没有任何服务器的子目录',
    serverNotInDirectory: '{dir} 中没有服务器 {id}',
    directoryLocked: '另一个进程（可能是 zooscope ensemble）正在运行 {dir} 中的服务器。请先停止该进程',
    foreignDirectory: '{dir} 不是 Zooscope 创建的目录，不能删除',
    notAnEnsemble: '{dir} 不是集群目录，且包含其他文件（{names}）。请选择空目录或新目录',
    runConfigHint: '如需用该配置启动单台服务器，请运行：zooscope server {file}',
    serveDataHint: '如需使用这些数据，请在 zoo.cfg 中设置 dataDir={dir}，然后运行：zooscope server zoo.cfg',
    wrongDataDir: 'dataDir 为 {actual}，应为 {expected}。如果目录曾被移动或复制，请修改 dataDir',
    memberMismatch: '配置中的服务器（{configured}）与 {dir} 中的服务器目录（{found}）不一致',
    removedMembersHint: '如果曾通过 reconfig 移除服务器，请将这些服务器的目录移到其他位置：{names}',
    settingMissing: '未设置 {key}',
  },
};
