/** Imports without the reader's process, which is slow to start, and which a simulator cannot own. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { knownNotes } from '../../../src-main/features/import/apply/existing-notes.ts'
import { importerPorts } from '../../../src-main/features/import/apply/import.ts'
import { NoteImporter } from '../../../src-main/features/import/apply/note-importer.ts'
import type { ImportItem, InputFile } from '../../../src-main/features/import/importer.ts'
import { decodeAgain } from '../../../src-main/features/import/reader/decoded-file.ts'
import { type ReadItem, readItems } from '../../../src-main/features/import/reader/read-items.ts'
import { SourceDecoder } from '../../../src-main/features/import/text/source-decoder.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import { runSteps } from '../../../src-shared/basics/time-slices.ts'
import { isLeftOut } from '../../../src-shared/notes/file-names.ts'

/** The items as the reader hands them to the device. */
export async function* asRead(
  items: AsyncIterable<ImportItem> | Iterable<ImportItem>,
  decoder = new SourceDecoder(),
): AsyncGenerator<ReadItem> {
  const rereads = new Map<string, InputFile['reread']>()
  async function* listed(): AsyncGenerator<ImportItem> {
    for await (const item of items) {
      if (item.kind === 'file') rereads.set(item.file.path, item.file.reread)
      if (item.kind !== 'file' || !isLeftOut(item.file.path)) yield item
    }
  }
  const reread = async (path: string) => decodeAgain(await rereads.get(path)(), decoder).value
  for await (const item of readItems(listed(), decoder)) {
    const isRereadable = item.kind === 'text' && item.isRereadable
    yield isRereadable ? { ...item, reread: () => reread(item.path) } : item
  }
}

/** Markdown files and attachments that are no whole folder. It cannot be undone. */
export function importLoose(device: Device, source: string, files: readonly InputFile[]) {
  return importItems(
    device,
    source,
    files.map((file) => ({ kind: 'file', file })),
  )
}

/** Also a text file, which an import would make a note. */
export function attachLoose(device: Device, path: string, bytes: Uint8Array) {
  return importItems(device, '', [{ kind: 'attachment', file: { path, bytes: [bytes] } }])
}

async function importItems(device: Device, source: string, given: readonly ImportItem[]) {
  const member = await device.member()
  const blocker = member.self.writeBlocker()
  if (blocker !== null) return fail(blocker)
  const writes = member.writes()
  const ports = { ...importerPorts(member, writes), known: runSteps(knownNotes(member)) }
  const items = asRead(given)
  return ok(await writes.inBatch(() => new NoteImporter(ports, source).import(items)))
}
