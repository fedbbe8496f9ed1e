/** The names in a zip that Windows made without Unicode. */
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { decodeAs, utf8 } from '../../../core/note-files/reading/encoding.ts'
import type { ListedEntry } from './listing.ts'
import { withSlashes, type ZipEntry } from './zip.ts'

/** Short names in these, such as 图片, are often valid UTF-8 by chance. */
const doubleByte = new Set(['gbk', 'big5', 'shift_jis', 'cp949'])

const unreadName = message(
  'import.encoding-of-name',
  'Its name is not in UTF-8. To read it, choose the code page of the zip’s file names.',
)

/** The bytes of its name, if they need a code page. */
export function legacyNameOf({ rawName }: ZipEntry): Uint8Array | null {
  return rawName !== undefined && fromUtf8(rawName) === null ? rawName : null
}

/** For an entry of a zip that has such names. One that the code page cannot read gets an error. */
export function withName(entry: ZipEntry, codePage: string | null): ListedEntry {
  const { rawName, isUnix } = entry
  const isLegacy = legacyNameOf(entry) !== null
  if (rawName === undefined || !(isLegacy || doubleByte.has(codePage ?? ''))) return entry
  const { text, hasBadBytes } = decodeAs(rawName, codePage ?? utf8)
  const named = { ...entry, path: withSlashes(text, isUnix) }
  if (!hasBadBytes) return named
  return isLegacy ? { ...named, error: entry.error ?? unreadName } : entry
}
