import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { DeviceOpenError } from '../../app/device/open-errors.ts'
import type { Question } from './question.ts'

/** The user's options when Quire could not start or had to stop. */
export type Choice = 'again' | 'new-key' | 'in-file' | 'folder' | 'copy' | 'quit'

/** Enter repeats the step: the dialog may appear while the user types, and a space presses that button. */
const retryOrQuit = { usual: 'again', cancel: 'quit' } as const

function errorQuestion(message: string, detail: string, again = t('Try again')): Question<Choice> {
  const choices: Question<Choice>['choices'] = [
    [again, 'again'],
    [t('Open data folder'), 'folder'],
    [t('Copy details'), 'copy'],
    [t('Quit'), 'quit'],
  ]
  return { type: 'error', message, detail, choices, ...retryOrQuit }
}

/** Every such dialog offers a next step and says that the notes are kept. */
export function openErrorQuestion(error: DeviceOpenError, platform: string): Question<Choice> {
  if (error.kind === 'locked') return lockedQuestion(platform)
  const detail = `${errorText(error)}\n\n${t('Your notes were not changed.')}`
  return errorQuestion(t('Quire couldn’t start'), detail)
}

/**
 * The key only identifies this device to the others; the notes are readable without it. So if the key is lost, the user can
 * create a new one and pair the device again.
 */
function lockedQuestion(platform: string): Question<Choice> {
  const lastResort = t(
    'Create a new key only if the old one is lost. Your notes stay on this device, but you will need to add it to your group again.',
  )
  return {
    type: 'warning',
    message: t('This device’s key is locked'),
    detail: `${unlockAdvice(platform)}\n\n${lastResort}`,
    choices: [
      [t('Try again'), 'again'],
      [t('Create a new key'), 'new-key'],
      [t('Quit'), 'quit'],
    ],
    ...retryOrQuit,
  }
}

function unlockAdvice(platform: string): string {
  if (platform === 'darwin')
    return t('Try again, and allow Quire to use the keychain when macOS asks.')
  if (platform === 'win32')
    return t('Sign in with the Windows account that set up Quire, then try again.')
  return t('Start or unlock your keyring (GNOME Keyring or KWallet), then try again.')
}

/** Asked once, before the key is stored unencrypted. */
export function openKeyQuestion(platform: string): Question<Choice> {
  const risk = t(
    'Quire can’t use the system’s keyring for the key that identifies this device. Only your account can read the file, but anyone with a copy could pose as this device.',
  )
  return {
    type: 'warning',
    message: t('Store this device’s key in a file?'),
    detail: platform === 'win32' ? risk : `${risk}\n\n${unlockAdvice(platform)}`,
    choices: [
      [t('Store in a file'), 'in-file'],
      [t('Try again'), 'again'],
      [t('Quit'), 'quit'],
    ],
    ...retryOrQuit,
  }
}

/** Turning encryption on or off has stopped halfway. */
export function conversionQuestion(error: DeviceOpenError): Question<Choice> {
  // The text for a full disk says this already.
  const isFull = error.messageI18n?.code === 'encryption.disk-full'
  const advice = t('Nothing is lost. The next start goes on where this stopped.')
  const detail = isFull ? errorText(error) : `${errorText(error)}\n\n${advice}`
  return errorQuestion(t('Quire couldn’t finish converting your notes'), detail)
}

/** For an unexpected error, during startup or later. */
export function failureQuestion(error: unknown, isStarting: boolean): Question<Choice> {
  const message = isStarting ? t('Quire couldn’t start') : t('Something went wrong')
  const detail = `${errorText(error)}\n\n${t('Your saved notes are safe on this device. Restart Quire to continue.')}`
  return errorQuestion(message, detail, t('Restart Quire'))
}
