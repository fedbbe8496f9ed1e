import { fail, type Outcome, ok } from '../basics/outcome.ts'
import { fileNameOf } from '../basics/paths.ts'
import { utf8Length } from '../basics/utf8.ts'
import { type Message, message } from '../i18n/message.ts'
import { mergedBodyMaxLabel, pathLengthMax } from './replicated/limits.ts'

/** File systems' limit for one path segment, in UTF-8 bytes. For the whole path see `pathLengthMax`. */
export const nameBytesMax = 255

export const tooLong = message('import.too-long', 'It is larger than {max}.', {
  max: mergedBodyMaxLabel,
})

/** Validates a path, and removes `./` and doubled slashes. */
export function normalizePath(path: string): Outcome<string, Message> {
  const error = validatePath(path)
  if (error !== null) return fail(error)
  const names = path.split('/').filter((name) => name !== '' && name !== '.')
  const fullName = names.at(-1)
  if (fullName === undefined || path.endsWith('/'))
    return fail(message('path.folder', 'It is a folder, not a file.'))
  if (names.includes('..'))
    return fail(message('path.outside', 'Its path points outside the folder (“..”).'))
  if (names.some((name) => utf8Length(name) > nameBytesMax)) {
    return fail(
      message('path.name-too-long', 'A name in its path is longer than {max} bytes.', {
        max: nameBytesMax,
      }),
    )
  }
  return ok(names.join('/'))
}

function validatePath(path: string): Message | null {
  if (path.length > pathLengthMax)
    return message('path.too-long', 'Its path is longer than {max} characters.', {
      max: pathLengthMax,
    })
  if (path.startsWith('/')) return message('path.absolute', 'Its path is absolute.')
  // `A: plan.md` is an ordinary name outside Windows.
  if (/^[A-Za-z]:(?! )/.test(path))
    return message('path.drive', 'Its path begins with a drive letter.')
  if (path.includes('\\')) return message('path.backslash', 'Its path contains a backslash.')
  if (/\p{Cc}/u.test(path)) return message('path.control', 'Its path contains a control character.')
  return path.isWellFormed() ? null : message('path.unicode', 'Its path is not valid Unicode.')
}

/** The name without its extension. */
export function stemOf(path: string): string {
  return fileNameOf(path).replace(/(?<=.)\.\w{1,12}$/, '')
}

export function joinPath(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`
}

/** The name of an export without its extension. A second download is called `notes (1).zip`. */
export function exportName(path: string): string {
  return fileNameOf(path).replace(/(?: \(\d+\))?(?:\.tar)?\.\w{1,12}$/, '')
}
