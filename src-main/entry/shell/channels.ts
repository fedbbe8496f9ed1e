import { type EventName, eventNames } from '../../../src-shared/ipc/contract.ts'

/** Must match electron-builder.yml and, with the suffix `.desktop`, package.json. */
export const appId = 'app.quire.Quire'

/** A custom scheme, registered as standard and secure, so that the page has a real origin instead of `file:`. */
export const windowScheme = 'quire'
export const windowOrigin = `${windowScheme}://window`
/** Attachments have a separate scheme, so that their content never shares the origin of the app's pages. */
export const fileScheme = 'quire-file'
export const inlineFilesUrl = `${fileScheme}://content/`

/** What a page needs at once, as the query of its address. A window with `additionalArguments` would not get Electron's spare renderer. */
export const pageFacts = {
  /** The system's locale for dates. */
  region: 'region',
  /** Present if the device keeps the page's local storage. */
  keptStorage: 'kept-storage',
  /** The shell's language, for the lock window. */
  locale: 'locale',
} as const

/** One channel for all calls. The first argument is the call's name, which the main process validates. */
export const callChannel = 'call'

/** The channels that are answered once the device's code is loaded. */
export const deviceChannels = {
  export: 'desktop/export',
  saveFile: 'desktop/save-file',
  readFile: 'desktop/read-file',
  saveDocument: 'desktop/save-document',
  showSaved: 'desktop/show-saved',
  showLeftMirror: 'desktop/show-left-mirror',
  savePdf: 'desktop/save-pdf',
  print: 'desktop/print',
  chooseFolder: 'desktop/choose-folder',
  pickFiles: 'desktop/pick-files',
  readPicked: 'desktop/read-picked',
  openFile: 'desktop/open-file',
  moveNotes: 'desktop/move-notes',
  storageItems: 'desktop/storage-items',
  storageChange: 'desktop/storage-change',
} as const

/** The channels that only the desktop shell has. */
export const channels = {
  ...deviceChannels,
  givenFiles: 'desktop/given-files',
  copyText: 'desktop/copy-text',
  openLink: 'desktop/open-link',
  openNote: 'desktop/open-note',
  colors: 'desktop/colours',
  getOptions: 'desktop/get-options',
  setOption: 'desktop/set-option',
  optionsChanged: 'desktop/options-changed',
  language: 'desktop/language',
  shortcuts: 'desktop/shortcuts',
  pauseShortcuts: 'desktop/pause-shortcuts',
  reminders: 'desktop/reminders',
  answerReminder: 'desktop/answer-reminder',
  collections: 'desktop/collections',
  collectionsChanged: 'desktop/collections-changed',
  changeCollections: 'desktop/change-collections',
  openCollection: 'desktop/open-collection',
  openElsewhere: 'desktop/open-elsewhere',
  lockView: 'desktop/lock-view',
  lockViewChanged: 'desktop/lock-view-changed',
  lockReady: 'desktop/lock-ready',
  unlock: 'desktop/unlock',
  ping: 'desktop/ping',
  ready: 'desktop/ready',
  dismiss: 'desktop/dismiss',
  leaving: 'desktop/leaving',
  left: 'desktop/left',
  command: 'desktop/command',
  manual: 'desktop/manual',
  disabledCommands: 'desktop/disabled-commands',
  contextWanted: 'desktop/context-wanted',
  contextOffer: 'desktop/context-offer',
  contextChosen: 'desktop/context-chosen',
} as const

export function eventChannel(name: EventName): string {
  return `event:${name}`
}

export function isEventName(name: unknown): name is EventName {
  return typeof name === 'string' && Object.hasOwn(eventNames, name)
}
