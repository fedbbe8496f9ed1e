/** Chooses a name for an added file: valid on every operating system, and different from the names of other files. */
import { utf8Length, withinBytes } from '../basics/utf8.ts'

/** In UTF-8 bytes. Leaves space for a number or a hash suffix within the 255 bytes that file systems allow. */
const chosenBytesMax = 200
/** Hex digits of the hash suffix: enough that two different files with the same name do not collide. */
const hashDigits = 10

const deviceName = /^(?:con|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³])(?=\.|$)/i

/** Sanitizes a name so that every operating system accepts it. */
export function portableFileName(name: string): string {
  const plain = name
    .normalize()
    .replace(
      /[/\\:*?"<>|\p{Cc}\p{Surrogate}\u200b\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]+/gu,
      ' ',
    )
    .replace(/\s+/gu, ' ')
    // Windows drops spaces and dots at the end, and a dot at the start hides a file elsewhere.
    .replace(/^[ .]+|[ .]+$/g, '')
  const { stem, ending } = splitName(plain)
  const short = withinBytes(stem, chosenBytesMax - utf8Length(ending)).trimEnd()
  if (short === '') return `file${ending}`
  return short.replace(deviceName, '$&_') + ending
}

/** The name, or the first of `name-2`, `name-3` and so on that is free. */
export function numberUntilFree(name: string, isTaken: (name: string) => boolean): string {
  const { stem, ending } = splitName(name)
  for (let number = 1; ; number++) {
    const tried = number === 1 ? name : `${stem}-${number}${ending}`
    if (!isTaken(tried)) return tried
  }
}

/** Like `numberUntilFree`, for a path in the same folder as `beside`. */
export function freePathBeside(
  beside: string,
  name: string,
  isTaken: (path: string) => boolean,
): string {
  const folder = beside.slice(0, beside.lastIndexOf('/') + 1)
  return folder + numberUntilFree(name, (tried) => isTaken(folder + tried))
}

/** Adds a hash suffix, for a device that is offline: a concurrent addition then has another name or the same content. */
export function addHashSuffix(name: string, hash: string): string {
  const { stem, ending } = splitName(name)
  return `${stem}-${hash.slice(0, hashDigits)}${ending}`
}

/** The name as it was chosen. Digits that are not this content's hash stay. */
export function withoutHashSuffix(name: string, hash: string): string {
  const { stem, ending } = splitName(name)
  const suffix = `-${hash.slice(0, hashDigits)}`
  return stem.endsWith(suffix) ? stem.slice(0, -suffix.length) + ending : name
}

/** `name (label).ext`, shortened so that a number still fits. */
export function addLabel(name: string, label: string): string {
  const { stem, ending } = splitName(name)
  return `${withinBytes(stem, chosenBytesMax - utf8Length(ending))} (${label})${ending}`
}

export function splitName(name: string): { readonly stem: string; readonly ending: string } {
  const [ending = ''] = /\.[^. ]{1,16}$/u.exec(name) ?? []
  return { stem: name.slice(0, name.length - ending.length), ending }
}
