/** Opens the Markdown files that the system or the command line has given to Quire. */
import type { Device } from '../../app/device/open-device.ts'
import { channels } from './channels.ts'
import { startCollection } from './collection-processes.ts'
import { grantFiles } from './files-in.ts'
import type { Windows } from './windows.ts'

/** Each further note gets a window. */
export const notesOpenedMax = 10

/** A file in the mirror opens its note. The others are offered for import. */
export async function openGivenFiles(
  paths: readonly string[],
  { mirror }: Pick<Device, 'mirror'>,
  windows: Pick<Windows, 'showNote' | 'openNote' | 'run' | 'withPage'>,
): Promise<void> {
  const found = await Promise.all(paths.map((path) => mirror.noteOfFile(path)))
  const [first, ...further] = found.flatMap((each) => (each.kind === 'note' ? each.id : []))
  if (first !== undefined) windows.showNote(first)
  for (const id of further.slice(0, notesOpenedMax - 1)) windows.openNote(id)
  // The system gives every file to the default collection.
  const owners = found.map((each) => (each.kind === 'other-collection' ? each.dataDir : null))
  const others = paths.filter((_, at) => found[at]?.kind === 'outside')
  for (const [dataDir, theirs] of Map.groupBy(paths, (_, at) => owners[at]))
    if (dataDir && !(await startCollection(dataDir, theirs)).ok) others.push(...theirs)
  if (others.length > 0)
    windows.withPage(async (contents) => {
      const files = await grantFiles(contents, others)
      if (!contents.isDestroyed()) contents.send(channels.givenFiles, files)
    })
  // An import could make a second note of it. The mirror's page says why it has none yet.
  else if (found.some(({ kind }) => kind === 'waiting')) windows.run('mirror.open')
}
