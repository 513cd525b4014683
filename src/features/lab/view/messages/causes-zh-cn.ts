/**
 * Chinese translations of Lab errors: invalid scripts, failed steps and unreadable event files. The first matching
 * entry is used.
 */

import type { ErrorCauseTranslations } from '../../../../app/view/i18n/message-types.ts';

const script: ErrorCauseTranslations = {
  'line {n}: “{text}”: {cause}': '第 {n} 行：“{text}”：{cause}',
  'there is no such step; a line begins with {verbs}, or with a client and its request, as in: A get /x':
    '没有这种步骤。每行以 {verbs} 开头，或以客户端及其请求开头，例如：A get /x',
  'there is no such step; did you mean “{line}”?': '没有这种步骤。是不是想写“{line}”？',
  'an expectation has one of these: {words}': '预期（expect）要含有以下之一：{words}',
  'there are more mistakes than these {n}': '除这 {n} 处之外还有其他错误',
  'write “{usage}”': '请写成“{usage}”',
  'WHO is a server’s number, leader, follower, observer, a name or server of NAME':
    'WHO 是服务器编号、leader、follower、observer、名称或 server of NAME',
  'a GROUP is as 1,2': 'GROUP 形如 1,2',
  'TIME is as 200ms, 5s or 2min, a day at most': 'TIME 形如 200ms、5s 或 2min，最长一天',
  'PERCENT is 0% to 99%': 'PERCENT 为 0% 到 99%',
  'TEXT with blanks stands in quotes': '含空格的 TEXT 要加引号',
  'a VALUE with blanks stands in quotes': '含空格的 VALUE 要加引号',
  'curly quotes do not quote: type straight ones, as in "a b"': '弯引号不起引用作用：请使用半角直引号，例如 "a b"',
  'line {n} is not UTF-8: save the script as UTF-8': '第 {n} 行不是 UTF-8：请将脚本保存为 UTF-8',
  'a script has {n} characters at most': '脚本最多 {n} 个字符',
  'the line ends within {quote}': '该行的 {quote} 没有结束',
  'nobody is called {name}; names are given by client, spawn and as':
    '没有名为 {name} 的对象；名称由 client、spawn 和 as 指定',
  'nobody is called {name}; did you mean “{near}”?': '没有名为 {name} 的对象；是不是想写“{near}”？',
  'nobody is called {name}; only a server is named by as: write “{line}”':
    '没有名为 {name} 的对象；as 只能为服务器命名：请写成“{line}”',
  '{name} is no server: for the one that it is connected to, write “{who}”':
    '{name} 不是服务器：要指它所连接的服务器，请写成“{who}”',
  '{name} cannot be its own successor': '{name} 不能是自己的接替者',
  'it has to stand before the first step': '它必须写在第一个步骤之前',
  'programs are started by “zooscope lab run”, not from the window': '程序只能由“zooscope lab run”启动，不能从窗口启动',
};

const steps: ErrorCauseTranslations = {
  'the step “{text}”: {cause}': '步骤“{text}”：{cause}',
  'after {n} s, {cause}': '{n} 秒后，{cause}',
  'there is no server {id}: {causes}': '没有服务器 {id}：{causes}',
  'no server is {role}: {causes}': '没有 {role}：{causes}',
  'nobody leads a quorum: {causes}': '没有拥有法定多数的 leader：{causes}',
  'no server gives it a session: {causes}': '没有服务器为它建立会话：{causes}',
  'no answer within {n} s: {causes}': '{n} 秒内没有响应：{causes}',
  'not all serve: {causes}': '并非所有服务器都在提供服务：{causes}',
  'it is not so: {causes}': '情况并非如此：{causes}',
  '{name} is connected to no server: {causes}': '{name} 没有连接任何服务器：{causes}',
  '{name} is connected to several servers: {ids}': '{name} 连接了多台服务器：{ids}',
  'server {id} does not run': '服务器 {id} 未运行',
  '{name} is no server: begin it anew with {verb}': '{name} 不是服务器：请用 {verb} 重新启动它',
  '{name} is no client and no program': '{name} 既不是客户端也不是程序',
  '{name} is no program': '{name} 不是程序',
  'a client of the lab has no process of its own: use cut {a} and heal {b}':
    '实验室的客户端没有自己的进程：请使用 cut {a} 和 heal {b}',
  'Windows cannot pause a process: use cut {a} and heal {b}': 'Windows 无法暂停进程：请使用 cut {a} 和 heal {b}',
  'server {id} is still starting: pause it later': '服务器 {id} 仍在启动：请稍后再暂停',
  'a line has two different ends': '线路的两端不能相同',
  'there is no line between two clients': '两个客户端之间没有线路',
  'the members can change only while the others run and no line is cut: start them and heal first':
    '只有其他服务器都在运行且线路完好时才能变更成员：请先启动它们并恢复线路',
  'a local ensemble has {n} {members}s at most': '本地集群最多有 {n} 个 {members}',
  'two servers that vote have to stay': '至少要保留两台有投票权的服务器',
  'this ensemble has a dynamic configuration or groups: change its members with reconfig in the console':
    '该集群使用动态配置或分组：请在控制台用 reconfig 变更成员',
  'there are {n} clients and programs already: use a name again': '已有 {n} 个客户端和程序：请重用一个名称',
  'it does not hold {path}': '它并未持有 {path}',
  'the lab is not open on this ensemble': '该集群的实验室未打开',
  'walkthroughs write below {path}, and somebody else has made that node: rename it, or use another ensemble':
    '导览在 {path} 之下写入，但该节点由他人创建：请将它改名，或使用另一个集群',
};

const expectations: ErrorCauseTranslations = {
  'no server answers': '没有服务器响应',
  'there is no such node': '该节点不存在',
  'it is there, with the value {value}': '该节点存在，值为 {value}',
  'the number of its children is {n}': '它有 {n} 个子节点',
  '{name} has not said it since the last fault or match, only before; {cause}':
    '{name} 只在上一次故障或匹配之前说过；{cause}',
  '{name} has not said it; {cause}': '{name} 没有说过；{cause}',
  '{name} has ended; {cause}': '{name} 已结束；{cause}',
  '{name} said “{text}” {n} s after the last switch': '{name} 在上一次操作 {n} 秒后说了“{text}”',
  '{name} said “{text}” {n} s after its start': '{name} 在启动 {n} 秒后说了“{text}”',
  '{name} said “{text}” {n} s after {other} said “{first}”': '{other} 说出“{first}” {n} 秒后，{name} 说了“{text}”',
  '{name} said it once': '{name} 说过一次',
  '{name} said it {n} times': '{name} 说过 {n} 次',
  'it has said nothing': '它没有任何输出',
  'its last line is {text}': '它的最后一行是 {text}',
};

const files: ErrorCauseTranslations = {
  'a file of events has {n} MiB at most: open a part of its lines': '事件文件最大 {n} MiB：请只打开其中一部分行',
  'these events are of version {n}: open them with a newer Zooscope':
    '这些事件的格式版本为 {n}：请用更新的 Zooscope 打开',
  'no line of it is an event: open a trace that the Lab saved, or a file written by --events':
    '其中没有任何事件：请打开已保存的事件记录，或 --events 写出的文件',
};

const servers: ErrorCauseTranslations = {
  'server {id} leads': '服务器 {id} 是 leader',
  'server {id} follows': '服务器 {id} 是 follower',
  'server {id} observes': '服务器 {id} 是 observer',
  'server {id} looks for a leader': '服务器 {id} 正在寻找 leader',
  'server {id} is stopped': '服务器 {id} 已停止',
  'server {id} is starting': '服务器 {id} 正在启动',
  'server {id} is paused': '服务器 {id} 已暂停',
  'server {id} is killed': '服务器 {id} 已被杀掉',
  'server {id} has crashed': '服务器 {id} 已崩溃',
};

export const labErrorTranslations: ErrorCauseTranslations = {
  ...script,
  ...steps,
  ...expectations,
  ...files,
  ...servers,
};
