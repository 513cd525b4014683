import type { kubernetesMessages } from '#core/messages/kubernetes.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const kubernetes: BackendTranslations<typeof kubernetesMessages> = {
  area: 'kubernetes',
  messages: {
    kubectlNotFound: '未找到 {program}。请安装 kubectl，或将 ZOOSCOPE_KUBECTL 设为 kubectl 的路径',
    timedOut: 'kubectl 在 {seconds} 秒内未收到 Kubernetes 集群的响应',
    loginTimedOut:
      'kubectl 的登录插件在 {seconds} 秒内未完成（{detail}）。请先登录，例如在终端中运行“kubectl --context {context} get pods”',
    silentLoginTimedOut:
      'kubectl 的登录插件在 {seconds} 秒内未完成。请先登录，例如在终端中运行“kubectl --context {context} get pods”',
    loginCancelled: 'Kubernetes 登录已取消。如需再次登录，请重新连接',
    pluginFailed: 'kubectl 的登录插件运行失败（{detail}）。请重新登录，并确认 kubectl 在终端中可以正常使用',
    pluginNotFound: '未找到 kubectl 的登录插件 {program}。请安装该插件，或在 kubeconfig 中填写其完整路径',
    tooManyObjects: '该命名空间中的对象过多，无法列出。请手动填写服务器名称',
    invalidJson: 'kubectl 的输出不是有效的 JSON',
    exited: 'kubectl 意外退出',
    portClosed: 'Pod 中没有进程监听 localhost:{port}。请检查端口和服务器的 clientPortAddress 配置',
    forbidden:
      'Kubernetes 集群拒绝访问（{detail}）。请申请 pods 和 services 的 get 和 list 权限，以及 pods/portforward 的 create 权限',
    unauthorized: 'Kubernetes 集群认证失败（{detail}）。请重新登录，并确认 kubectl 在终端中可以正常使用',
    invalidKubeconfig: '无法使用 kubeconfig：{detail}',
    clusterUnreachable: '无法连接 Kubernetes 集群：{detail}',
    podUnreachable: '无法连接 Pod：{detail}',
    noPods: '该 Service 没有 Pod。请确认 ZooKeeper 正在运行，且其标签与 Service 的选择器匹配',
    noContexts: 'kubectl 未配置任何上下文。请指定 kubeconfig 文件',
    noCurrentContext: 'kubectl 未设置当前上下文。请指定以下上下文之一：{contexts}',
    unknownContext: 'kubectl 中没有名为 {context} 的上下文。请指定以下上下文之一：{contexts}',
    invalidName: '{host} 不是有效的 Service 或 Pod 名称。请使用服务器在 Kubernetes 集群内的名称，例如 zookeeper:2181',
    notFound: '在上下文 {context} 中未找到匹配的 Service 或 Pod（已尝试：{tried}）。请检查名称和命名空间',
  },
};
