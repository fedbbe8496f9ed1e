/** What the shell still answers while the device is locked. */
import { callChannel, channels } from './channels.ts'

/** These tell and change nothing of the notes. The device itself refuses calls. Any other channel is refused, so a new one is too [LK8]. */
const channelsWhileLocked: ReadonlySet<string> = new Set([
  callChannel,
  channels.lockView,
  channels.lockReady,
  channels.unlock,
  channels.ping,
  channels.ready,
  channels.left,
  channels.colors,
  channels.language,
  channels.shortcuts,
  channels.pauseShortcuts,
  channels.disabledCommands,
  channels.getOptions,
  channels.storageItems,
  channels.storageChange,
  channels.collections,
])

/** Null: the notes are not encrypted, so they never lock. */
let isLocked: boolean | null = null

export function refuseWhileLocked(isNowLocked: boolean | null): void {
  isLocked = isNowLocked
}

export function isRefused(channel: string): boolean {
  return isLocked === true && !channelsWhileLocked.has(channel)
}

/** Electron cannot close a file dialog, so one may be answered while Quire is locked. */
export function mayUseFiles(): boolean {
  return isLocked !== true
}

/** It would also go on showing the name that it proposes. Only on macOS is it a part of its window. */
export function mayProposeTitles(platform: string): boolean {
  return isLocked === null || platform === 'darwin'
}
