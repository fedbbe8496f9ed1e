import { createStoredChoice, createStoredFlag } from '../ui/stored.ts'

/** Editor settings of this device, which apply to every note. */
export const usesVimKeys = createStoredFlag('quire.vim')
export const hidesToolbar = createStoredFlag('quire.no-toolbar')
export const leavesBracketsOpen = createStoredFlag('quire.open-brackets')
export const showsOutline = createStoredFlag('quire.outline')
export const backlinksPanel = createStoredChoice('quire.backlinks', ['closed', 'open'])
