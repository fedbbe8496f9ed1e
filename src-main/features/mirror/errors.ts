/** Which errors concern one file and which the whole folder, and what the user reads about them. */

import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { causeOf, type Text, TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { NewerFile } from '../../storage/disk/json-file.ts'
import { isOutOfSpace } from '../../storage/host/system-error.ts'

/** Its message is for the user. */
export class MirrorError extends TextError {
  override readonly name = 'MirrorError'
}

/** [I15] A file or folder is there, but Quire does not know what it holds. */
export class Unread extends MirrorError {
  readonly path: string

  constructor(path: string, reason: Text) {
    super(reason)
    this.path = path
  }
}

/** [I19] A file's bytes are not text. */
export class Undecodable extends Unread {
  /** For the choice of an encoding; null if no choice would read it. */
  readonly excerpt: Uint8Array | null

  constructor(path: string, reason: Text, excerpt: Uint8Array | null) {
    super(path, reason)
    this.excerpt = excerpt
  }
}

/** Reading fails. Cloud providers report that with any code. */
export class Unreadable extends Unread {
  readonly code: string

  constructor(path: string, { code = 'UNKNOWN' }: NodeJS.ErrnoException) {
    super(path, refusals.has(code) ? noAccess(code) : notAvailable(code))
    this.code = code
  }
}

export const onlyInCloud = message(
  'mirror.in-cloud',
  'The file is only in the cloud. Download it to mirror it.',
)

export const nameTaken = message('mirror.name-taken', 'A folder or a link already has this name.')

/** The system refuses this file or its name. */
const refusals = new Set([
  'EACCES',
  'EPERM',
  'EBUSY',
  'ENAMETOOLONG',
  'EISDIR',
  'EEXIST',
  'EINVAL',
  'EILSEQ',
])

/** Node has no names for the cloud errors of Windows, nor for EDEADLK (-11), by which macOS refuses to download a file. */
const cloudCode = /^(UNKNOWN$|Unknown system error|ETIMEDOUT$|EAGAIN$|EDEADLK$|ECANCELED$)/

function noAccess(code: string): Text {
  return message('mirror.no-access', 'The file can’t be accessed ({code}).', { code })
}

function notAvailable(code: string): Text {
  return message(
    'mirror.not-available',
    'It isn’t available right now ({code}). If it is only in the cloud, download it. Quire will try again.',
    { code },
  )
}

/** Why work on one file has failed. Null: the error concerns the whole folder, or the data directory. */
export function fileProblemOf(error: unknown): Text | null {
  if (error instanceof MirrorError) return causeOf(error)
  const { code = '' } = error as NodeJS.ErrnoException
  if (refusals.has(code)) return noAccess(code)
  return cloudCode.test(code) ? notAvailable(code) : null
}

export function ignoreFileProblem(error: unknown): undefined {
  if (fileProblemOf(error) === null) throw error
}

/** Why the whole mirror has stopped. */
export function messageOf(error: unknown, folder: Text): Text {
  if (error instanceof Unreadable)
    return message('mirror.unreadable', '“{path}” in {folder} can’t be read ({code}).', {
      path: error.path,
      folder,
      code: error.code,
    })
  if (error instanceof MirrorError) return causeOf(error)
  if (error instanceof NewerFile)
    return message(
      'mirror.newer',
      'Mirroring is paused, because a newer version of Quire wrote {file}. Update Quire on this device.',
      { file: error.file },
    )
  if (isOutOfSpace(error))
    return message(
      'mirror.disk-full',
      'The disk containing {folder} is full. Free up some space.',
      { folder },
    )
  return message('mirror.failed', '{folder} can’t be updated: {cause}.', {
    folder,
    cause: causeOf(error),
  })
}

export function unwrap<T>(outcome: Outcome<T, ApiError>): T {
  if (!outcome.ok) throw new MirrorError(causeOf(outcome.error))
  return outcome.value
}
