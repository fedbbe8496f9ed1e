import { shell } from 'electron'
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

function notOpened(what: string, reason: string): Question<'ok'> {
  return notice(t('Couldn’t find an app to open this'), `${what}\n\n${reason}`)
}
