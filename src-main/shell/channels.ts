import { type EventName, eventNames } from '../../src-shared/ipc/contract.ts'

/** Must match electron-builder.yml and, with the suffix `.desktop`, package.json. */
export const appId = 'app.quire.Quire'

/** A custom scheme, registered as standard and secure, so that the page has a real origin instead of `file:`. */
export const windowScheme = 'quire'
export const windowOrigin = `${windowScheme}://window`
/** Attachments have a separate scheme, so that their content never shares the origin of the app's pages. */
export const fileScheme = 'quire-file'
export const inlineFilesUrl = `${fileScheme}://content/`

/** One channel for all calls. The first argument is the call's name, which the main process validates. */
export const callChannel = 'call'
/** Channels that only the desktop shell has. */
export const exportChannel = 'desktop/export'
export const saveFileChannel = 'desktop/save-file'
export const readFileChannel = 'desktop/read-file'
export const saveHtmlChannel = 'desktop/save-html'
export const savePdfChannel = 'desktop/save-pdf'
export const chooseFolderChannel = 'desktop/choose-folder'
export const openFileChannel = 'desktop/open-file'
export const openLinkChannel = 'desktop/open-link'
export const openNoteChannel = 'desktop/open-note'
export const coloursChannel = 'desktop/colours'
export const getOptionsChannel = 'desktop/get-options'
export const setOptionChannel = 'desktop/set-option'
export const optionsChangedChannel = 'desktop/options-changed'
export const languageChannel = 'desktop/language'
export const shortcutsChannel = 'desktop/shortcuts'
export const pauseShortcutsChannel = 'desktop/pause-shortcuts'
export const leavingChannel = 'desktop/leaving'
export const leftChannel = 'desktop/left'
export const commandChannel = 'desktop/command'

export function eventChannel(name: EventName): string {
  return `hear:${name}`
}

export function isEventName(name: unknown): name is EventName {
  return typeof name === 'string' && Object.hasOwn(eventNames, name)
}
