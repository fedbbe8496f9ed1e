import { leavingDetail } from '../cluster/status-sentence.ts'
import type { DesktopSettings } from './desktop-settings.ts'
import type { Question } from './question.ts'

/** `hide`: the window closes and Quire keeps running in the tray. `minimise`: used instead if there is no tray. */
export type Closing = 'hide' | 'minimise' | 'quit' | 'stay'

export interface ClosingFacts {
  readonly keepsRunning: DesktopSettings['keepsRunning']
  readonly hasTray: boolean
  /** Other devices of the group. */
  readonly others: number
  /** The global shortcut for quick notes is enabled. It works only while Quire runs. */
  readonly hasKeys: boolean
  /** A sentence about the edits that only this device has; null if there are none. */
  readonly unsent: string | null
}

/** Whether to ask the user, once, if Quire should keep running. Asked only if it has work to do in the background. */
export function isKeepAsked({ keepsRunning, others, hasKeys }: ClosingFacts): boolean {
  return keepsRunning === 'ask' && (others > 0 || hasKeys)
}

/** What closing the last window does, or the question to ask the user while the window is still open. */
export function closingOf(standing: ClosingFacts): Closing | Question<Closing> {
  const { keepsRunning, hasTray, others, unsent } = standing
  const away = hasTray ? 'hide' : 'minimise'
  if (keepsRunning === 'yes') return away
  if (!isKeepAsked(standing)) return unsent === null ? 'quit' : quitQuestion(unsent)
  const why =
    others > 0
      ? 'Your devices exchange notes only while Quire runs.'
      : 'The keys for a quick note work only while Quire runs.'
  const keep = hasTray ? 'Keep running' : 'Keep running, minimised'
  return {
    message: unsent ?? 'Keep Quire running when its window is closed?',
    detail: `${why} ${unsent === null ? '' : `${leavingDetail} `}You can change this in the File menu.`,
    ways: [
      ['Quit', 'quit'],
      ['Stay', 'stay'],
      [keep, away],
    ],
    usual: away,
    cancel: 'stay',
  }
}

/** Asked before quitting if some edits are only on this device. */
export function quitQuestion(unsent: string): Question<'quit' | 'stay'> {
  return {
    message: unsent,
    detail: leavingDetail,
    ways: [
      ['Quit', 'quit'],
      ['Stay', 'stay'],
    ],
    usual: 'quit',
    cancel: 'stay',
  }
}
