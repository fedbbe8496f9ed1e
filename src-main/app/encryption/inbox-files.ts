/** The texts that wait in `inbox/`. Their writer has no key, so in an encrypted folder they are envelopes. */
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { inboxDir } from '../../core/data-dir/layout.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  readWholeIfThere,
  removeForGood,
  removeIfThere,
  replaceFile,
} from '../../storage/disk/durable.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { openEnvelope, sealEnvelope } from '../../storage/sealed/envelope.ts'
import { readKeys } from '../../storage/sealed/key-files.ts'

export interface InboxText {
  /** Of the future note, so that a retry after a crash creates no duplicate. */
  readonly id: NoteId
  readonly text: string
  /** In the data folder. */
  readonly file: string
  remove(): Promise<void>
}

/** Durable when it resolves to the file's name. It needs neither the folder's key nor its lock. */
export async function writeInboxText(stored: HostDisk, id: NoteId, text: string): Promise<string> {
  await makeDurableDir(stored, inboxDir)
  const recipient = await recipientIn(stored)
  if (recipient === null) return writePlain(stored, id, text)
  const file = `${inboxDir}/${id}.sealed`
  await replaceFile(stored, file, sealEnvelope(recipient, toUtf8(text), systemRandom))
  if ((await recipientIn(stored)) === recipient) return file
  // Encryption was turned off meanwhile, and may have missed the envelope.
  const plain = await writePlain(stored, id, text)
  await removeForGood(stored, file)
  return plain
}

/** A file that cannot be read now is left out, and stays. */
export async function* inboxTexts(
  stored: Disk,
  dataKey: Uint8Array | null,
): AsyncIterable<InboxText> {
  for (const name of await stored.names(inboxDir).catch(() => [])) {
    const [, id = '', ending] = /^(.*)\.(md|sealed)$/.exec(name) ?? []
    if (!isNoteId(id)) continue
    const file = `${inboxDir}/${name}`
    const bytes = await readWholeIfThere(stored, file).catch(() => null)
    const plain = ending === 'md' ? bytes : bytes && dataKey && openEnvelope(dataKey, bytes)
    if (plain === null) continue
    const remove = () => removeIfThere(stored, file)
    yield { id, text: Buffer.from(plain).toString(), file, remove }
  }
}

/** For turning encryption off, while the key is still there. */
export async function openEnvelopes(stored: Disk, dataKey: Uint8Array): Promise<void> {
  for await (const { id, text, file } of inboxTexts(stored, dataKey)) {
    if (!file.endsWith('.sealed')) continue
    await writePlain(stored, id, text)
    await removeForGood(stored, file)
  }
}

async function writePlain(stored: Disk, id: NoteId, text: string): Promise<string> {
  const file = `${inboxDir}/${id}.md`
  await replaceFile(stored, file, toUtf8(text))
  return file
}

/** Null: the folder is plain, or is becoming so. */
async function recipientIn(stored: HostDisk): Promise<string | null> {
  // An open file would be read again after it was replaced, and Windows would not replace it.
  const keys = await readKeys(stored).finally(() => stored.close())
  if (!keys.ok) throw new Error('the keys of this encrypted folder can’t be read')
  return keys.value === null || keys.value.state === 'unsealing' ? null : keys.value.recipient
}
