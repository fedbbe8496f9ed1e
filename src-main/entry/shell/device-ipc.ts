/** The channels that are answered once the device's code is loaded: its calls, and files on their way in and out. */
import { type IpcMainInvokeEvent, shell } from 'electron'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import { chosenNotesSchema, describeIssues } from '../../../src-shared/ipc/schemas.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import type { Device } from '../../app/device/open-device.ts'
import { desktopCalls } from '../operations/desktop-calls.ts'
import { callChannel, channels } from './channels.ts'
import type { SettingsFile } from './desktop-settings.ts'
import { askForFolder, type DialogOwner } from './file-dialogs.ts'
import { pickFiles, readPicked } from './files-in.ts'
import { openFile, type Saved, saveAs, saveFile } from './files-out.ts'
import { type DeviceHandlers, windowName } from './ipc.ts'
import type { KeptStorage } from './kept-storage.ts'
import { print, readFile, saveDocument, savePdf, showSaved } from './note-out.ts'
import { forgetPages } from './pages.ts'

/** The handlers validate their arguments. `kept`: null if Chromium keeps the pages' local storage. */
export function deviceHandlers(
  device: Device,
  settings: SettingsFile,
  kept: Promise<KeptStorage> | null,
): DeviceHandlers {
  const ownerOf = ({ sender }: IpcMainInvokeEvent): DialogOwner => ({ contents: sender, settings })
  const call = desktopCalls(device)
  /** A page never names a path, and an erased device has forgotten this one. */
  let leftMirror: string | undefined
  return {
    [callChannel]: async (event, name, request) => {
      const response = await call(name, request, windowName(event.sender.id))
      if (name === 'devices/erasing')
        leftMirror = (response as Calls[typeof name]['result']).mirrorFolder ?? leftMirror
      if (name === 'devices/erase' && (response as Calls[typeof name]['result']).ok) {
        await forgetPages()
        if (kept !== null) await device.windowStorage.remove()
      }
      return response
    },
    [channels.export]: (event, ids, title) => exportTo(ownerOf(event), device, ids, title),
    [channels.saveFile]: (event, file) => saveFile(ownerOf(event), device.files, file),
    [channels.readFile]: (_event, hash) => readFile(device.files, hash),
    [channels.saveDocument]: (event, title, ending, bytes) =>
      saveDocument(ownerOf(event), title, ending, bytes),
    [channels.savePdf]: (event, title, paper) => savePdf(ownerOf(event), title, paper),
    [channels.showSaved]: (event, where) => showSaved(event.sender, where),
    [channels.showLeftMirror]: async () => {
      if (leftMirror !== undefined) shell.showItemInFolder(leftMirror)
    },
    [channels.print]: (event, title, paper) => print(event.sender, title, paper),
    [channels.chooseFolder]: (event) => askForFolder(ownerOf(event)),
    [channels.pickFiles]: (event, request) => pickFiles(ownerOf(event), request),
    [channels.readPicked]: (event, request) => readPicked(event.sender, request),
    [channels.openFile]: (_event, file) => openFile(device.files, file),
    [channels.storageItems]: async () => (await kept)?.items() ?? [],
    [channels.storageChange]: async (_event, key, value) => (await kept)?.change(key, value),
    [channels.moveNotes]: async (_event, dataDir, request) =>
      (await import('./move-notes.ts')).moveToCollection(device, dataDir, request),
  }
}

async function exportTo(
  owner: DialogOwner,
  device: Device,
  ids: unknown,
  title: unknown,
): Promise<Saved> {
  const chosen = ids === null ? null : chosenNotesSchema.safeParse({ ids })
  if (chosen?.success === false) {
    return fail({ kind: 'malformed', message: describeIssues(chosen.error) })
  }
  const name = `${typeof title === 'string' ? title : 'Quire'} ${localTimeOf(new Date()).date}.zip`
  const format = { name: t('Zip archive'), ending: 'zip' }
  return saveAs(owner, { use: 'export', name, format }, device.transfer.exportZip(chosen?.data.ids))
}
