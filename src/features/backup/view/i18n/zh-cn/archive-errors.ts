import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { backupArchiveErrors } from '#features/backup/contract/archive-errors.ts';

export const backupArchiveTranslations: BackendTranslations<typeof backupArchiveErrors> = {
  area: 'backupArchive',
  messages: {
    notAnArchive: '{path} 中没有 manifest.json，不是备份归档。请指定归档所在的文件夹',
    newerVersion: '{file} 的格式版本为 {version}，需要更新的 Zooscope。请升级 Zooscope',
    damagedDocument: '{file} 已损坏，请用该归档其他副本中的同名文件替换',
    checksumMismatch:
      '{file} 与其校验和不符，可能已损坏或被修改。格式化工具调整 JSON 键的顺序也会导致此问题。请用原始文件或该归档其他副本中的同名文件替换',
    ownerOnly: '只有归档的所有者才能使用它。请以该用户身份运行 Zooscope，或更改该文件夹及其中文件的所有者',
    missingFile: '归档中缺少 {file}，请从该归档的其他副本中补回',
    removedFile: '{file} 在读取期间被正在运行的备份移除，请重新打开归档',
    damagedFile: '{file} 已损坏，请用该归档其他副本中的同名文件替换',
    needsIdentity: '{file} 已加密，请在“私钥文件”中填写其私钥文件',
    wrongIdentity: '提供的私钥均无法解密 {file}，请指定与其接收方对应的私钥文件',
    badIdentityFile: '{file} 不是 age 私钥文件，其中必须有一行以 AGE-SECRET-KEY- 开头',
    badRecipient: '接收方既不是 age 公钥，也不是公钥文件。请指定 age-keygen 输出的以 age1 开头的公钥',
    badRecipientFile: '{file} 只能包含以 age1 开头的 age 公钥，每行一个',
    mixedRecipients: '接收方同时包含后量子 age 公钥和传统 age 公钥，这会削弱加密。请只指定其中一种公钥',
    manifestRecovered: '{file} 已损坏、丢失或过时，已改用 manifest.copy.json。运行备份即可修复。请检查归档所在的磁盘',
    manifestOutdated:
      '{archive} 中有比清单更新的文件，因此最新的恢复点不可用。请使用该归档其他副本中最新的 manifest.json。运行备份时会将这些文件保留为 data/NUMBER.unlisted-TIME，并复制备份源中仍有的数据',
  },
};
