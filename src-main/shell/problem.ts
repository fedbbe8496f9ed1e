import type { DeviceRefused } from '../app/device/open-errors.ts'
import type { Question } from './question.ts'

/** The user's options when Quire could not start or had to stop. */
export type Way = 'again' | 'new-key' | 'in-file' | 'folder' | 'copy' | 'quit'

const acts: Question<Way>['ways'] = [
  ['Open the folder', 'folder'],
  ['Copy details', 'copy'],
  ['Quit', 'quit'],
]

/** Every such dialog offers a next step and says that the notes are kept. */
export function refusalQuestion({ kind, message }: DeviceRefused): Question<Way> {
  if (kind === 'locked') return lockedQuestion
  return {
    type: 'error',
    message: 'Quire cannot start',
    detail: `${message}\n\nYour notes were not changed.`,
    ways: [['Try again', 'again'], ...acts],
    usual: 'again',
    cancel: 'quit',
  }
}

/**
 * The key only identifies this device to the others; the notes are readable without it. So if the key is lost, the user can
 * create a new one and pair the device again.
 */
const lockedQuestion: Question<Way> = {
  type: 'warning',
  message: 'The key of this device is locked',
  detail:
    'The system’s key ring keeps it and does not give it out: it may be locked, not running, or a new one. Unlock it and try again.\n\nIf that key is gone, go on with a new one. All your notes stay on this device; your other devices then have to let it in again, with a code.',
  ways: [
    ['Try again', 'again'],
    ['Go on with a new key', 'new-key'],
    ['Quit', 'quit'],
  ],
  usual: 'again',
  cancel: 'quit',
}

/** Asked once, before the key is stored unencrypted. */
export const openKeyQuestion: Question<Way> = {
  type: 'warning',
  message: 'Keep the key of this device in a file?',
  detail:
    'Your other devices know this one by its key. The system’s key ring would keep it, but none is running here. In a file only your user can read it; whoever copies that file can pass for this device.\n\nOr start GNOME Keyring or KWallet, and try again.',
  ways: [
    ['Keep it in a file', 'in-file'],
    ['Try again', 'again'],
    ['Quit', 'quit'],
  ],
  usual: 'in-file',
  cancel: 'quit',
}

/** For an unexpected error, during startup or later. */
export function failureQuestion(error: unknown, isStarting: boolean): Question<Way> {
  const what = error instanceof Error ? error.message : String(error)
  return {
    type: 'error',
    message: isStarting ? 'Quire cannot start' : 'Quire had to stop',
    detail: `Something went wrong that should not: ${what}\n\nWhat was shown as saved is on this device. Start Quire again; if this comes back, the details help to find out why.`,
    ways: [['Start again', 'again'], ...acts],
    usual: 'again',
    cancel: 'quit',
  }
}
