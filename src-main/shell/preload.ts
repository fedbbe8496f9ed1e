import { contextBridge, ipcRenderer } from 'electron'
import { type CommandId, isCommandId } from '../../src-shared/ipc/commands.ts'
import type { EventName, Events } from '../../src-shared/ipc/contract.ts'
import type { DesktopBridge, DesktopOptions, Unconfirmed } from '../../src-shared/ipc/desktop.ts'
import {
  callChannel,
  chooseFolderChannel,
  coloursChannel,
  commandChannel,
  eventChannel,
  exportChannel,
  getOptionsChannel,
  inlineFilesUrl,
  isEventName,
  languageChannel,
  leavingChannel,
  leftChannel,
  openFileChannel,
  openLinkChannel,
  openNoteChannel,
  optionsChangedChannel,
  pauseShortcutsChannel,
  readFileChannel,
  saveFileChannel,
  saveHtmlChannel,
  savePdfChannel,
  setOptionChannel,
  shortcutsChannel,
} from './channels.ts'

/** A page that is still loading has no unsaved edits. */
let handOver = async (): Promise<Unconfirmed> => null
listen(leavingChannel, () => {
  const report = (left: Unconfirmed) => ipcRenderer.invoke(leftChannel, left)
  handOver().then(report, (error: Error) => report({ notes: 1, why: error.message }))
})

/** A menu command that arrived before the page registered its listener. */
let early: CommandId | null = null
const endEarly = listen(commandChannel, (id) => {
  if (typeof id === 'string' && isCommandId(id)) early = id
})

/** The whole API exposed to the page. It contains no Electron objects. */
const desktop: DesktopBridge = {
  call: (name, request) => ipcRenderer.invoke(callChannel, name, request),
  subscribe<N extends EventName>(name: N, listener: (event: Events[N]) => void): () => void {
    if (!isEventName(name)) throw new Error('no such event')
    return listen(eventChannel(name), (event) => listener(event as Events[N]))
  },
  preferences: {
    getOptions: () => ipcRenderer.invoke(getOptionsChannel),
    setOption: (name, on) => ipcRenderer.invoke(setOptionChannel, name, on),
    onOptions: (listener) =>
      listen(optionsChangedChannel, (options) => listener(options as DesktopOptions)),
    setLanguage: (setting) => ipcRenderer.invoke(languageChannel, setting),
    setShortcuts: (changed) => ipcRenderer.invoke(shortcutsChannel, changed),
    pauseShortcuts: (isPaused) => ipcRenderer.invoke(pauseShortcutsChannel, isPaused),
  },
  filesAt: inlineFilesUrl,
  saveFile: (file) => ipcRenderer.invoke(saveFileChannel, file),
  readFile: (hash) => ipcRenderer.invoke(readFileChannel, hash),
  saveHtml: (title, html) => ipcRenderer.invoke(saveHtmlChannel, title, html),
  savePdf: (title) => ipcRenderer.invoke(savePdfChannel, title),
  chooseFolder: () => ipcRenderer.invoke(chooseFolderChannel),
  openFile: (file) => ipcRenderer.invoke(openFileChannel, file),
  export: (ids) => ipcRenderer.invoke(exportChannel, ids),
  openLink: (address) => ipcRenderer.invoke(openLinkChannel, address),
  openNote: (note) => ipcRenderer.invoke(openNoteChannel, note),
  choose: (colours) => ipcRenderer.invoke(coloursChannel, colours),
  onLeaving: (listener) => {
    const before = handOver
    handOver = listener
    return () => {
      handOver = before
    }
  },
  onCommand: (listener) => {
    endEarly()
    if (early !== null) listener(early)
    early = null
    return listen(commandChannel, (id) => {
      if (typeof id === 'string' && isCommandId(id)) listener(id)
    })
  },
}

function listen(channel: string, listener: (value: unknown) => void): () => void {
  const receive = (_event: unknown, value: unknown): void => listener(value)
  ipcRenderer.on(channel, receive)
  return () => ipcRenderer.off(channel, receive)
}

contextBridge.exposeInMainWorld('quire', desktop)
