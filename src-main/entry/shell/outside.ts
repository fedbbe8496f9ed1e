import { clipboard, shell } from 'electron'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { outsideAddress } from './navigation.ts'
import { notice, type Question, showQuestion } from './question.ts'

/** Hands an address to the system's browser or mail program. */
export async function openOutside(text: unknown): Promise<void> {
  const address = outsideAddress(text)
  if (address === null) return
  await shell
    .openExternal(address)
    .catch((error: Error) => showQuestion(notOpened(address, error.message)))
}

/** Opens one of the app's files or folders in the system's default program. */
export async function openPath(path: string): Promise<void> {
  const reason = await shell.openPath(path)
  if (reason !== '') await showQuestion(notOpened(path, reason))
}

/** Newer versions of Electron write asynchronously, and a rejection that nobody handles would stop the app. */
export async function copyText(text: string): Promise<void> {
  try {
    await clipboard.writeText(text)
  } catch (error) {
    await showQuestion(notice(t('Couldn’t copy'), errorText(error)))
  }
}

function notOpened(what: string, reason: string): Question<'ok'> {
  return notice(t('Couldn’t find an app to open this'), `${what}\n\n${reason}`)
}
