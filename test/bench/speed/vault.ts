/** Notes (by default ten thousand, 23 MB) cut from text that people wrote: the Markdown that came with the dependencies. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { rawZip } from '../../features/export/raw-zip.ts'
import { type HeadlessDevice, until } from '../../support/headless-device.ts'

export const vaultNotes = 10_000

export function vaultFiles(notes = vaultNotes, noteLength = 2_300): readonly Buffer[] {
  const root = resolve(import.meta.dirname, '../../../node_modules')
  const text = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => readFileSync(join(root, name), 'utf8'))
    .join('\n')
  return Array.from({ length: notes }, (_, n) => {
    const from = (n * noteLength) % (text.length - noteLength)
    return Buffer.from(`# Note ${n}\n\n${text.slice(from, from + noteLength)}`)
  })
}

/** Without yazl, whose time grows with the square of the number of files. */
export function vaultZip(files = vaultFiles()): Buffer {
  const entries = files.map((data, n) => ({
    name: `Folder ${n % 40}/Note ${n}.md`,
    data,
    isPacked: true,
  }))
  return Buffer.from(rawZip(entries))
}

export async function importVault(
  device: HeadlessDevice,
  zip: Buffer,
  notes = vaultNotes,
  outcome: 'imported' | 'unchanged' = 'imported',
): Promise<void> {
  const { token } = device.apiFile()
  const { body } = await device.call('POST', '/v1/import', undefined, {
    body: new Uint8Array(zip),
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/zip' },
  })
  if (body[outcome] !== notes) throw new Error(`${body[outcome]} notes were ${outcome}`)
}

/** A note's id alone takes this much. */
const storedNoteBytesMin = 32

/**
 * Resolves when a build with a search cache has stored its state. That follows the sync of the history, which takes so
 * little processor time that the device seems at rest. The file is there earlier, with the state before the import.
 */
export async function stateStored({ dataDir }: HeadlessDevice, notes: number): Promise<void> {
  if (!existsSync(join(dataDir, 'notes/derived'))) return
  const file = join(dataDir, 'notes/state.db')
  const size = () => statSync(file, { throwIfNoEntry: false })?.size ?? 0
  await until('the state to be stored', () => size() >= notes * storedNoteBytesMin)
}

/** Resolves when each note has its own file and that of its history. */
export async function filesWritten({ dataDir }: HeadlessDevice, notes = vaultNotes): Promise<void> {
  await until('all files to be written', async () => {
    await new Promise((resume) => setTimeout(resume, 250)) // To list them is work too.
    return ['notes', 'history'].every((dir) => readdirSync(join(dataDir, dir)).length >= notes)
  })
}
