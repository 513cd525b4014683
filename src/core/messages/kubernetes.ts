/** Messages about connections through kubectl. `detail` is kubectl's own error message. */

import { defineMessages } from '../base/keyed-message.ts';

export const kubernetesMessages = defineMessages('kubernetes', {
  kubectlNotFound: '{program} was not found. Install kubectl, or set ZOOSCOPE_KUBECTL to its path',
  timedOut: 'kubectl received no response from the cluster within {seconds} seconds',
  loginTimedOut:
    'the login plugin of kubectl did not finish within {seconds} seconds ({detail}). Log in first, for example with "kubectl --context {context} get pods" in a terminal',
  silentLoginTimedOut:
    'the login plugin of kubectl did not finish within {seconds} seconds. Log in first, for example with "kubectl --context {context} get pods" in a terminal',
  loginCancelled: 'the Kubernetes login was cancelled. Reconnect to log in again',
  pluginFailed:
    'the login plugin of kubectl failed ({detail}). Log in again, and check that kubectl works in a terminal',
  pluginNotFound:
    '{program}, the login plugin of kubectl, was not found. Install it, or enter its full path in the kubeconfig',
  tooManyObjects: 'the namespace has too many objects to list. Enter the server names manually',
  invalidJson: 'the output of kubectl is not valid JSON',
  exited: 'kubectl exited unexpectedly',
  portClosed:
    "nothing in the pod is listening on localhost:{port}. Check the port and the server's clientPortAddress setting",
  forbidden:
    'the cluster denied access ({detail}). You need the "get" and "list" permissions on pods and services, and the "create" permission on pods/portforward',
  unauthorized:
    'the cluster rejected your credentials ({detail}). Log in again, and check that kubectl works in a terminal',
  invalidKubeconfig: 'cannot use the kubeconfig: {detail}',
  clusterUnreachable: 'cannot reach the Kubernetes cluster: {detail}',
  podUnreachable: 'cannot reach the pod: {detail}',
  noPods:
    'the service has no pods. Check that ZooKeeper is running, and that its labels match the selector of the service',
  noContexts: 'kubectl has no contexts configured. Specify a kubeconfig file',
  noCurrentContext: 'kubectl has no current context. Specify one of these contexts: {contexts}',
  unknownContext: 'kubectl has no context named {context}. Specify one of these contexts: {contexts}',
  invalidName:
    "{host} is not a valid service or pod name. Use the server's name inside the cluster, such as zookeeper:2181",
  notFound:
    'no matching service or pod was found in context {context} (tried: {tried}). Check the name and the namespace',
});
