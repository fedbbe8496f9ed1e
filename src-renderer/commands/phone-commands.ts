import { type CommandId, commands } from '../../src-shared/ipc/commands.ts'

/** Only the desktop app can start another collection. */
const onlyOnDesktop = commands.map(({ id }) => id).filter((id) => id.startsWith('collections.'))

export const notInBrowser: ReadonlySet<CommandId> = new Set(onlyOnDesktop)

/** The commands that the phone app leaves out. No menu, button or palette offers them there. */
export const notOnPhone: ReadonlySet<CommandId> = new Set<CommandId>([
  ...onlyOnDesktop,
  // They need a device's files, or the whole history of its notes.
  'files.import',
  'files.import-files',
  'files.import-folder',
  'files.open-folder',
  'files.undo-import',
  'note.clip',
  'files.export',
  'list.share',
  'list.export',
  'note.export',
  'note.pdf',
  'note.word',
  'note.html',
  'note.print',
  'backups.open',
  'backups.restore',
  'mirror.open',
  'encryption.open',
  'assistants.open',
  'pictures.open',
  'files.limit',
  'deleted-data.open',
  'app.lock',
  'find.deleted',
  'find.replace-all',
  'go.past',
  'note.origin',
  // Its pages and pictures would be downloaded with every update.
  'help.manual',
  // They need a member of the group.
  'note.purge',
  'trash.empty',
  'notebook.rename',
  'notebook.remove',
  'tag.rename',
  'tag.remove',
  'devices.open',
  'devices.add',
  'devices.add-phone',
  'go.activity',
  'status.details',
  // They need a large screen or a keyboard.
  'tab.new',
  'tab.close',
  'tab.close-others',
  'tab.reopen',
  'tab.next',
  'tab.previous',
  'tab.split',
  'tab.move',
  'tab.detach',
  'tab.detach-beside',
  'note.window',
  'view.list',
  'view.editor',
  'pane.next',
  'pane.previous',
  'settings.shortcuts',
])
