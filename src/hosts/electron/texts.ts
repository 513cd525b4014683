/**
 * The translations for the main process: native menus, and the dialogs that it shows when the renderer cannot. All
 * other texts belong to the renderer.
 */

import type { AppSettings } from '../../app/contract/app.ts';

interface MainProcessTexts {
  readonly undo: string;
  readonly redo: string;
  readonly cut: string;
  readonly copy: string;
  readonly paste: string;
  readonly selectAll: string;
  readonly edit: string;
  readonly view: string;
  readonly window: string;
  readonly actualSize: string;
  readonly zoomIn: string;
  readonly zoomOut: string;
  readonly fullScreen: string;
  readonly minimize: string;
  readonly crashed: string;
  readonly crashedText: string;
  readonly unresponsive: string;
  readonly unresponsiveText: string;
  readonly loadAgain: string;
  readonly wait: string;
  readonly quit: string;
  readonly close: string;
  readonly cancel: string;
  readonly loses: string;
  /** Describes what closing the app would lose. At least one of the two counts is positive. */
  readonly losesText: (edits: number, jobs: number) => string;
  readonly jobDone: string;
  readonly jobStopped: string;
  readonly file: string;
  readonly about: string;
  readonly services: string;
  readonly hide: string;
  readonly hideOthers: string;
  readonly showAll: string;
  readonly update: (version: string) => string;
  readonly updateText: string;
  /** Shown on Windows only, where the installer stops every process of the app. */
  readonly updateEndsServers: string;
  readonly install: string;
  readonly later: string;
  readonly openFile: string;
  readonly openFolder: string;
  readonly saveFile: string;
  readonly exportFiles: string;
  readonly allFiles: string;
  readonly replace: string;
  readonly replaceTitle: string;
  readonly replaceQuestion: (name: string) => string;
  readonly replaceDetail: (directory: string) => string;
}
export type { MainProcessTexts };

const en: MainProcessTexts = {
  undo: 'Undo',
  redo: 'Redo',
  cut: 'Cut',
  copy: 'Copy',
  paste: 'Paste',
  selectAll: 'Select All',
  edit: 'Edit',
  view: 'View',
  window: 'Window',
  actualSize: 'Actual Size',
  zoomIn: 'Zoom In',
  zoomOut: 'Zoom Out',
  fullScreen: 'Full Screen',
  minimize: 'Minimize',
  crashed: 'The window of Zooscope stopped working again and again',
  crashedText:
    'Connections and jobs go on. Load the window again, or quit: then they end, and jobs can be gone on with at the next start.',
  unresponsive: 'The window of Zooscope does not answer',
  unresponsiveText:
    'Wait for it, or load it again: edits that are not saved are lost then. Connections and jobs go on.',
  loadAgain: 'Load Again',
  wait: 'Wait',
  quit: 'Quit',
  close: 'Close',
  cancel: 'Cancel',
  loses: 'Close Zooscope?',
  losesText: (edits, jobs) =>
    [
      ...(edits === 0
        ? []
        : [edits === 1 ? '1 edit that is not saved is lost.' : `${edits} edits that are not saved are lost.`]),
      ...(jobs === 0 ? [] : [jobs === 1 ? '1 job stops.' : `${jobs} jobs stop.`]),
    ].join(' '),
  jobDone: 'Job done',
  jobStopped: 'Job stopped before its end',
  file: 'File',
  about: 'About Zooscope',
  services: 'Services',
  hide: 'Hide Zooscope',
  hideOthers: 'Hide Others',
  showAll: 'Show All',
  update: (version) => `Zooscope ${version} is there`,
  updateText: 'It is fetched now, and installed when you quit Zooscope.',
  updateEndsServers: 'Local servers that go on without Zooscope are stopped by that.',
  install: 'Install',
  later: 'Not Now',
  openFile: 'Open File',
  openFolder: 'Open Folder',
  saveFile: 'Save File',
  exportFiles: 'Exports',
  allFiles: 'All Files',
  replace: 'Replace',
  replaceTitle: 'Replace File',
  replaceQuestion: (name) => `“${name}” already exists. Replace it?`,
  replaceDetail: (directory) => `The file is in ${directory}. Its current contents will be lost.`,
};

const zhCn: MainProcessTexts = {
  undo: '撤销',
  redo: '重做',
  cut: '剪切',
  copy: '复制',
  paste: '粘贴',
  selectAll: '全选',
  edit: '编辑',
  view: '视图',
  window: '窗口',
  actualSize: '实际大小',
  zoomIn: '放大',
  zoomOut: '缩小',
  fullScreen: '全屏',
  minimize: '最小化',
  crashed: 'Zooscope 的窗口反复停止工作',
  crashedText: '连接和任务仍在继续。可以重新加载窗口，或退出：退出后它们会结束，任务可在下次启动时继续。',
  unresponsive: 'Zooscope 的窗口没有响应',
  unresponsiveText: '可以等待，或重新加载窗口：未保存的修改将会丢失。连接和任务仍在继续。',
  loadAgain: '重新加载',
  wait: '等待',
  quit: '退出',
  close: '关闭',
  cancel: '取消',
  loses: '关闭 Zooscope？',
  losesText: (edits, jobs) =>
    [
      ...(edits === 0 ? [] : [`${edits} 处未保存的修改将会丢失。`]),
      ...(jobs === 0 ? [] : [`${jobs} 个任务将会停止。`]),
    ].join(''),
  jobDone: '任务已完成',
  jobStopped: '任务提前停止',
  file: '文件',
  about: '关于 Zooscope',
  services: '服务',
  hide: '隐藏 Zooscope',
  hideOthers: '隐藏其他',
  showAll: '全部显示',
  update: (version) => `Zooscope ${version} 已发布`,
  updateText: '现在下载，并在退出 Zooscope 时安装。',
  updateEndsServers: '安装时，退出后仍在运行的本地服务器将会停止。',
  install: '安装',
  later: '以后再说',
  openFile: '打开文件',
  openFolder: '打开文件夹',
  saveFile: '保存文件',
  exportFiles: '导出文件',
  allFiles: '所有文件',
  replace: '替换',
  replaceTitle: '替换文件',
  replaceQuestion: (name) => `“${name}”已存在。是否替换？`,
  replaceDetail: (directory) => `该文件位于 ${directory}。其现有内容将会丢失。`,
};

/**
 * Returns the texts for the configured language.
 *
 * @param systemLanguages The system's languages in order of preference.
 */
export function getMainProcessTexts(
  language: AppSettings['language'],
  systemLanguages: readonly string[],
): MainProcessTexts {
  if (language !== 'system') return language === 'en' ? en : zhCn;
  return /^zh\b/i.test(systemLanguages[0] ?? '') ? zhCn : en;
}
