/** [I19] The text of a note's file, by the rule of the import and with what the records know of the file. */
import { message } from '../../../src-shared/i18n/message.ts'
import type { MarkdownText } from '../../core/note-files/markdown-file.ts'
import { decodeAs, decodeText, utf8 } from '../../core/note-files/reading/encoding.ts'
import { excerptOf } from '../../core/note-files/reading/encoding-choices.ts'
import { Undecodable } from './errors.ts'
import type { Records } from './records.ts'
import type { Session } from './session.ts'

interface ReadFile {
  readonly path: string
  /** The path that a kept file had; else the same. */
  readonly name: string
  readonly inode: string | null
  readonly bytes: Uint8Array
}

const mixed = message(
  'mirror.mixed-encodings',
  'Text in another encoding was added to this UTF-8 file. Correct that part, and save the file as UTF-8.',
)

/** Throws `Undecodable`. */
export async function textOfFile(session: Session, file: ReadFile): Promise<MarkdownText> {
  const { path, bytes } = file
  const unaided = decodeText(bytes)
  if (unaided.ok) return unaided.value
  const recorded = await recordedText(session.records, file)
  const asUtf8 = decodeAs(bytes, utf8)
  // The file may keep the NULs that Quire has written.
  if (!asUtf8.hasBadBytes && countNuls(asUtf8.text) <= countNuls(recorded)) return asUtf8
  if (keepsUtf8(asUtf8.text, recorded)) throw new Undecodable(path, mixed, null)
  const decoded = decodeText(bytes, { chosen: session.encoding() })
  if (!decoded.ok) throw new Undecodable(path, decoded.error, excerptOf(bytes))
  return decoded.value
}

/** The text that the file had last, also before it was moved; "" if it is new. */
async function recordedText(records: Records, { name, inode }: ReadFile): Promise<string> {
  const moved =
    inode === null || records.contents.get(name)?.inode === inode
      ? undefined
      : [...records.contents].find(([, content]) => content.inode === inode)
  const { now, past } = await records.read(moved?.[0] ?? name)
  return (now ?? past.at(-1))?.base?.text ?? ''
}

function countNuls(text: string): number {
  return text.length - text.replaceAll('\0', '').length
}

/** Whether the file still has a word in UTF-8 that a chosen encoding would garble. With NULs that is UTF-16, which garbles ASCII too. */
function keepsUtf8(asUtf8: string, recorded: string): boolean {
  const hasNul = asUtf8.includes('\0')
  if (hasNul && recorded.length > 1 && asUtf8.startsWith(recorded)) return true
  const atRisk = hasNul ? /[^\s\0\ufffd]{2,}/g : /[^\0-\x7f\ufffd]+/g
  const known = new Set(recorded.match(atRisk))
  return asUtf8.match(atRisk)?.some((word) => known.has(word)) ?? false
}
