/** Names all that a move takes along [MV4], and what it leaves behind. */
import { type DataKind, dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type {
  HiddenPart,
  MoveContents,
  MovePreview,
  MoveRequest,
} from '../../../src-shared/ipc/moves.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { propertyTagsOf } from '../../../src-shared/notes/tags-property.ts'
import type { Result } from '../../core/requests/errors.ts'
import { type Departure, formerNameOf, readDeparture } from './departure.ts'
import { hiddenPartsOf } from './hidden-parts.ts'
import type { MovingParts } from './parts.ts'
import { type Pictures, picturesOf } from './pictures.ts'

export async function previewMove(parts: MovingParts, request: MoveRequest): Result<MovePreview> {
  const departure = await readDeparture(parts, request)
  if (!departure.ok) return departure
  const preview = await previewOf(parts, departure.value, await picturesOf(parts, departure.value))
  const { notebook } = request
  if (notebook === undefined) return ok(preview)
  return ok({ ...preview, notebooks: notebook === null ? [] : [notebook] })
}

/** With each note in its own notebook. */
export async function previewOf(
  parts: MovingParts,
  departure: Departure,
  pictures: Pictures,
): Promise<MovePreview> {
  const { notes, files, cutLinks, deletedFiles } = departure
  const tags = new Set<string>()
  const hidden: { title: string; parts: readonly HiddenPart[] }[] = []
  const slice = parts.links.slices()
  for (const { note, text } of notes) {
    const kind = dataKindOf(note.fields)
    for (const tag of [...note.tags, ...tagsInText(kind, text)]) tags.add(tag)
    const found = hiddenPartsOf(kind, text)
    if (found.length > 0) hidden.push({ title: note.title, parts: found })
    await slice()
  }
  const notebooks = new Set(
    notes.flatMap(({ note }) => fieldsWithDefaults(note.fields).notebook ?? []),
  )
  const contents: MoveContents = {
    titles: notes.map(({ note }) => note.title),
    formerNames: notes.flatMap(({ note }) => formerNameOf(note) ?? []),
    files: fileNamesOf(files),
    uncleanable: pictures.uncleanable,
    notebooks: [...notebooks].sort(),
    tags: [...tags].sort(),
    hidden,
  }
  return {
    ...contents,
    attachments: files.size,
    cleanable: pictures.cleanable.size,
    cutLinks,
    deletedFiles: fileNamesOf(deletedFiles),
    digest: textHash(JSON.stringify(contents)),
  }
}

function tagsInText(kind: DataKind | null, text: string): readonly string[] {
  const markdown = asMarkdown(kind, text)
  return [...propertyTagsOf(markdown), ...tagsOf(markdown).map(({ name }) => name)]
}

function fileNamesOf(files: Iterable<FileRecord>): readonly string[] {
  return Array.from(files, ({ path }) => fileNameOf(path)).sort()
}
