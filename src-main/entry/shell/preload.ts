import { contextBridge, ipcRenderer, webUtils } from 'electron'
import { isLocated } from '../../../src-shared/basics/paths.ts'
import { type CommandId, isCommandId } from '../../../src-shared/ipc/commands.ts'
import type { EventName, Events } from '../../../src-shared/ipc/contract.ts'
import type {
  ContextOffer,
  DesktopBridge,
  PickedFile,
  ReminderNotice,
  Unconfirmed,
} from '../../../src-shared/ipc/desktop.ts'
import {
  callChannel,
  channels,
  eventChannel,
  inlineFilesUrl,
  isEventName,
  pageFacts,
} from './channels.ts'

/** This script runs in the page, but is checked with the main process's types. */
declare const location: { readonly search: string }
const facts = new URLSearchParams(location.search)

/** A page that is still loading has no unsaved edits. */
let handOver = async (): Promise<Unconfirmed> => null
listen(channels.leaving, () => {
  const report = (left: Unconfirmed) => ipcRenderer.invoke(channels.left, left)
  handOver().then(report, (error: Error) => report({ notes: 1, why: error.message }))
})

/** A menu command that arrived before the page registered its listener. */
let early: CommandId | null = null
const endEarly = onCommand((id) => {
  early = id
})

/** A page that is still loading adds nothing to a context menu. */
let describeClick = (): ContextOffer => ({ items: [], isNoteText: false })
let offered: ContextOffer['items'] = []
listen(channels.contextWanted, () => {
  const { items, isNoteText } = describeClick()
  offered = items
  const rows = items.map(({ id, label }) => ({ id, label }))
  void ipcRenderer.invoke(channels.contextOffer, { items: rows, isNoteText })
})
listen(channels.contextChosen, (chosen) => offered.find(({ id }) => id === chosen)?.run())

/** They may arrive before the page listens. */
let reminders: readonly ReminderNotice[] = []
listen(channels.reminders, (notices: readonly ReminderNotice[]) => {
  reminders = notices
})

/** These too. */
const given: PickedFile[] = []
listen(channels.givenFiles, (files: readonly PickedFile[]) => given.push(...files))

/** The whole API exposed to the page. It contains no Electron objects. */
const desktop: DesktopBridge = {
  call: (name, request) => ipcRenderer.invoke(callChannel, name, request),
  subscribe<N extends EventName>(name: N, listener: (event: Events[N]) => void): () => void {
    if (!isEventName(name)) throw new Error('no such event')
    return listen(eventChannel(name), listener)
  },
  preferences: {
    getOptions: () => ipcRenderer.invoke(channels.getOptions),
    setOption: (name, on) => ipcRenderer.invoke(channels.setOption, name, on),
    onOptions: (listener) => listen(channels.optionsChanged, listener),
    setLanguage: (setting) => ipcRenderer.invoke(channels.language, setting),
    setShortcuts: (changed) => ipcRenderer.invoke(channels.shortcuts, changed),
    pauseShortcuts: (isPaused) => ipcRenderer.invoke(channels.pauseShortcuts, isPaused),
  },
  filesAt: inlineFilesUrl,
  region: facts.get(pageFacts.region),
  keptStorage: facts.has(pageFacts.keptStorage)
    ? {
        items: () => ipcRenderer.invoke(channels.storageItems),
        change: (key, value) => ipcRenderer.invoke(channels.storageChange, key, value),
      }
    : null,
  saveFile: (file) => ipcRenderer.invoke(channels.saveFile, file),
  readFile: (hash) => ipcRenderer.invoke(channels.readFile, hash),
  saveDocument: (title, ending, bytes) =>
    ipcRenderer.invoke(channels.saveDocument, title, ending, bytes),
  savePdf: (title, paper) => ipcRenderer.invoke(channels.savePdf, title, paper),
  showSaved: (where) => ipcRenderer.invoke(channels.showSaved, where),
  showLeftMirror: () => ipcRenderer.invoke(channels.showLeftMirror),
  print: (title, paper) => ipcRenderer.invoke(channels.print, title, paper),
  chooseFolder: () => ipcRenderer.invoke(channels.chooseFolder),
  pickFiles: (request) => ipcRenderer.invoke(channels.pickFiles, request),
  locateDropped: (file) =>
    (isLocated(file.name) && webUtils.getPathForFile(file as File)) || undefined,
  onGivenFiles: (listener) => {
    const pass = (): void => listener(given.splice(0))
    if (given.length > 0) pass()
    listen(channels.givenFiles, pass)
  },
  readPicked: (part) => ipcRenderer.invoke(channels.readPicked, part),
  copyText: (text) => ipcRenderer.invoke(channels.copyText, text),
  menus: {
    setDisabled: (ids) => ipcRenderer.invoke(channels.disabledCommands, ids),
    onManual: (listener) => void listen(channels.manual, listener),
    onContextMenu: (listener) => {
      describeClick = listener
    },
  },
  reminders: {
    subscribe: (listener) => {
      if (reminders.length > 0) listener(reminders)
      return listen(channels.reminders, () => listener(reminders))
    },
    answer: (id, button) => ipcRenderer.invoke(channels.answerReminder, id, button),
  },
  collections: {
    get: () => ipcRenderer.invoke(channels.collections),
    subscribe: (listener) => listen(channels.collectionsChanged, listener),
    change: (change) => ipcRenderer.invoke(channels.changeCollections, change),
    open: (dataDir) => ipcRenderer.invoke(channels.openCollection, dataDir),
    openElsewhere: (note) => ipcRenderer.invoke(channels.openElsewhere, note),
    moveNotes: (dataDir, request) => ipcRenderer.invoke(channels.moveNotes, dataDir, request),
  },
  lockWindow: {
    locale: facts.get(pageFacts.locale),
    get: () => ipcRenderer.invoke(channels.lockView),
    subscribe: (listener) => void listen(channels.lockViewChanged, listener),
    ready: () => ipcRenderer.invoke(channels.lockReady),
    unlock: (secret) => ipcRenderer.invoke(channels.unlock, secret),
  },
  openFile: (file) => ipcRenderer.invoke(channels.openFile, file),
  export: (ids, title) => ipcRenderer.invoke(channels.export, ids, title),
  openLink: (address) => ipcRenderer.invoke(channels.openLink, address),
  openNote: (note) => ipcRenderer.invoke(channels.openNote, note),
  choose: (colors) => ipcRenderer.invoke(channels.colors, colors),
  ping: () => ipcRenderer.invoke(channels.ping),
  ready: () => ipcRenderer.invoke(channels.ready),
  dismiss: () => ipcRenderer.invoke(channels.dismiss),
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
    return onCommand(listener)
  },
}

function onCommand(listener: (id: CommandId) => void): () => void {
  return listen(channels.command, (id) => {
    if (typeof id === 'string' && isCommandId(id)) listener(id)
  })
}

function listen<Value = unknown>(channel: string, listener: (value: Value) => void): () => void {
  const receive = (_event: unknown, value: Value): void => listener(value)
  ipcRenderer.on(channel, receive)
  return () => ipcRenderer.off(channel, receive)
}

contextBridge.exposeInMainWorld('quire', desktop)
