import { existsSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fromUtf8 } from '../../../src-shared/basics/utf8.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isEncryptedFolder } from '../collections/list.ts'
import { CommandError, type Context } from './command.ts'

/** The words joined by spaces; standard input if there are none, or only `-`. */
export async function readText(context: Context, words: readonly string[]): Promise<string> {
  const given = words.join(' ')
  if (words.length > 0 && given !== '-') return given
  const stdin = context.stdin()
  const endKey = context.platform === 'win32' ? 'Ctrl+Z and Enter' : 'Ctrl+D'
  if (stdin.isTTY) context.out.notice(`Type the text, then press ${endKey} on an empty line.`)
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stdin) {
    size += chunk.length
    if (size > bodyBytesMax) {
      const limit = `${bodyBytesMax / 2 ** 20} MiB`
      throw new CommandError(`The text is larger than ${limit}. Import it with quire import.`)
    }
    chunks.push(chunk)
  }
  const text = fromUtf8(Buffer.concat(chunks))
  if (text !== null) return text
  throw new CommandError('The input isn’t UTF-8 text. quire import converts other encodings.')
}

/**
 * Keeps text that could not be saved, and returns where it is; null if that fails too. The inbox survives a restart of the machine and
 * is wiped with the device. A file of this name is not turned into a note.
 */
export async function saveRecoveryCopy(
  context: Context,
  content: string | Uint8Array,
): Promise<string | null> {
  const { dataDir } = context
  if (isEncryptedFolder(dataDir)) return saveEncrypted(context, content)
  const time = new Date().toISOString().replace(/[:.]/g, '-')
  const path = join(dataDir, 'inbox', `unsaved-${time}-${process.pid}.md`)
  try {
    if (!existsSync(dirname(path))) await mkdir(dirname(path), { mode: 0o700 })
    await writeFile(path, content, { flag: 'wx', mode: 0o600, flush: true })
    return path
  } catch {
    return null
  }
}

/** The user could not open an encrypted copy, so this one becomes a note. */
async function saveEncrypted(
  context: Context,
  content: string | Uint8Array,
): Promise<string | null> {
  const text = typeof content === 'string' ? content : fromUtf8(content)
  if (text === null) return null
  try {
    await (await context.loadEngine()).leaveInInbox(context.dataDir, text)
    return 'the encrypted inbox, and becomes a new note when Quire next starts.'
  } catch {
    return null
  }
}
