/** Enforces invariant [I41]: each file that an importer has claimed becomes something, or is named in the report. */
import { createHash } from 'node:crypto'
import { message } from '../../../src-shared/i18n/message.ts'
import { rejectedFile } from '../../core/note-files/reading/report-lines.ts'
import { type ImportItem, type InputEntry, Unreadable } from './importer.ts'
import type { Detected } from './importers.ts'

/** An importer's items, followed by a line for each of its files that no item was made from. */
export async function* accountedItems({ importer, input }: Detected): AsyncGenerator<ImportItem> {
  const open = new Set(input.entries)
  const attached = new Map<string, InputEntry | undefined>()
  for await (const { from = [], ...item } of importer.read(input)) {
    let isRepeated = false
    // The path of a converted attachment stands for its content, and several notes may hold the same picture.
    if (item.kind === 'attachment' && importer.format !== 'markdown') {
      isRepeated = attached.has(item.file.path)
      if (!isRepeated) attached.set(item.file.path, from[0])
      else if (await differ(attached.get(item.file.path), from[0])) continue
    }
    for (const entry of from) open.delete(entry)
    if (item.kind !== 'part' && !isRepeated) yield item
  }
  for (const { path } of open)
    yield rejectedFile(
      path || importer.label,
      message(
        'import.unaccounted',
        'Nothing was imported from it as part of the {app} export. If it holds notes, import it separately.',
        { app: importer.label },
      ),
    )
}

async function differ(one?: InputEntry, other?: InputEntry): Promise<boolean> {
  if (one === undefined || other === undefined || one === other) return false
  try {
    return (await hashOf(one)) !== (await hashOf(other))
  } catch (cause) {
    if (cause instanceof Unreadable) return true
    throw cause
  }
}

async function hashOf(entry: InputEntry): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of entry.stream()) hash.update(chunk)
  return hash.digest('hex')
}
