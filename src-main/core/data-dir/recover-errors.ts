/** Why a membership's files do not open. */
import { type Text, type Translatable, userError } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { OutboxError } from '../../storage/outbox/outbox.ts'

/** `damaged`, `newer`: see the message; nothing was changed. `disk`: an I/O error. */
export interface RecoverError extends Translatable<'message'> {
  readonly kind: 'damaged' | 'newer' | 'disk'
  /** Which file, what was found, what to do: for a person. */
  readonly message: string
}

export function outboxError(error: OutboxError): RecoverError {
  if (error.kind === 'newer') return newerFile(error.file)
  return userError('disk', fileError(`outbox: ${error.file}`, error.message))
}

export function logError(file: string, cause: string, advice: Text): Message {
  return message('start.log', 'Couldn’t open {file}: {cause} {advice}', { file, cause, advice })
}

export function fileError(file: string, cause: string): Message {
  return message('start.file', 'Couldn’t open {file}: {cause}.', { file, cause })
}

export function newerFile(file: string): RecoverError {
  return userError(
    'newer',
    message(
      'start.newer',
      '{file} was written by a newer version of Quire. Update Quire on this device.',
      { file },
    ),
  )
}
