import type { ManualSection } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { DesktopSettings } from './desktop-settings.ts'
import type { Question } from './question.ts'

/** `quit-unasked`: quit, and never ask about unsynced edits again. `manual`: stay, and open it. */
export type Quitting = 'quit' | 'quit-unasked' | 'stay' | 'manual'
/** `hide`: the window closes and Quire keeps running. `minimise`: used instead if there is no tray, where that is possible. */
export type Closing = 'hide' | 'minimise' | Quitting

export interface ClosingState {
  readonly keepsRunning: DesktopSettings['keepsRunning']
  readonly hasTray: boolean
  readonly canMinimize: boolean
  /** Other devices of the group. */
  readonly others: number
  /** The global shortcut for quick notes is enabled. It works only while Quire runs. */
  readonly hasKeys: boolean
  /** A task will remind, which it does only while Quire runs. */
  readonly hasReminders: boolean
  /** Edits that no other device of the group has yet. They are on disk; 0 if the user does not want to be asked about them. */
  readonly unsent: number
  /** Says which devices they wait for. */
  readonly unsentDetail: string
  /** The section of the manual that explains `unsentDetail`. */
  readonly unsentRemedy?: ManualSection | null
}

type Unsent = Pick<ClosingState, 'unsent' | 'unsentDetail' | 'unsentRemedy'>
export type GroupState = Unsent & Pick<ClosingState, 'others'>

/** Whether to ask the user, once, if Quire should keep running. Asked only if it has work to do in the background. */
export function shouldAskToKeepRunning(state: ClosingState): boolean {
  const { keepsRunning, others, hasKeys, hasReminders } = state
  return keepsRunning === 'ask' && (others > 0 || hasKeys || hasReminders)
}

/** What closing the last window does, or the question to ask the user while the window is still open. */
export function closingOf(state: ClosingState): Closing | Question<Closing> {
  const { keepsRunning, hasTray, canMinimize, unsent, unsentDetail } = state
  const away = hasTray || !canMinimize ? 'hide' : 'minimise'
  if (keepsRunning === 'yes') return away
  if (!shouldAskToKeepRunning(state)) return unsent === 0 ? 'quit' : quitQuestion(state)
  const paragraphs = [reasonToRun(state)]
  if (unsent > 0) paragraphs.unshift(unsentDetail)
  if (away === 'hide' && !hasTray) paragraphs.push(t('To get the window back, open Quire again.'))
  return {
    message: unsent === 0 ? t('Keep Quire running when its window is closed?') : unsentText(unsent),
    detail: paragraphs.join('\n\n'),
    choices: [
      [t('Quit'), 'quit'],
      [t('Cancel'), 'stay'],
      ...remedyChoices(state),
      [away === 'hide' ? t('Keep running') : t('Minimize and keep running'), away],
    ],
    usual: away,
    cancel: 'stay',
  }
}

function reasonToRun({ others, hasReminders }: ClosingState): string {
  if (others > 0)
    return t('Your devices sync only while Quire is running. You can change this in Settings.')
  if (hasReminders)
    return t('Reminders appear only while Quire is running. You can change this in Settings.')
  return t(
    'The quick note shortcut works only while Quire is running. You can change this in Settings.',
  )
}

/** Asked before quitting if some edits are only on this device. */
export function quitQuestion(state: Unsent): Question<Quitting> {
  const { unsent, unsentDetail } = state
  return {
    message: unsentText(unsent),
    detail: unsentDetail,
    choices: [[t('Quit'), 'quit'], [t('Cancel'), 'stay'], ...remedyChoices(state)],
    usual: 'quit',
    cancel: 'stay',
    checkbox: { label: t('Don’t ask again'), turns: 'quit', into: 'quit-unasked' },
  }
}

function remedyChoices({ unsent, unsentRemedy }: Unsent): Question<'manual'>['choices'] {
  return unsent > 0 && unsentRemedy ? [[t('Learn more'), 'manual']] : []
}

function unsentText(count: number): string {
  return t(
    '{count, plural, one {# edit is only on this device} other {# edits are only on this device}}',
    { count },
  )
}
