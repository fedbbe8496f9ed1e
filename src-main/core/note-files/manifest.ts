import { z } from 'zod'
import { isWallTime } from '../../../src-shared/base/json.ts'
import { type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { linkLengthMax } from '../../../src-shared/files/links.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { noteIdSchema, tagsSchema } from '../../../src-shared/ipc/schemas.ts'
import { formerNamesMax, nameFieldsIn } from '../../../src-shared/links/note-names.ts'
import { type FieldValues, fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import { manifestName } from '../../../src-shared/notes/file-names.ts'
import { type FieldMap, readFieldMap } from '../../../src-shared/notes/replicated/field-map.ts'
import {
  fieldLengthMax,
  pathLengthMax,
  titleLengthMax,
} from '../../../src-shared/notes/replicated/limits.ts'
import {
  decodeJsonFile,
  encodeJsonFile,
  type JsonFile,
  type JsonFileError,
} from '../../storage/disk/json-file.ts'

/**
 * `quire.json` holds an export's metadata, so that the Markdown files stay unchanged. The file is optional: without it, the
 * notes are imported without their dates and tags.
 */

const time = z.string().refine(isWallTime)
const entrySchema = z.object({
  /** Path inside the export, with `/`. */
  path: z.string().max(pathLengthMax),
  id: noteIdSchema,
  /** The revision of the exported text; 0 if the text was not committed. */
  rev: z.int().min(0),
  /** SHA-256 (hex) of that text. */
  text: z.string().regex(/^[0-9a-f]{64}$/),
  /** Only for a phone's unsent edits: the text that they were made on. */
  base: z.string().optional(),
  /** The links that the export changed, in the order of the text: as written, and as the note has them. */
  links: z.array(z.tuple([z.string(), z.string().max(linkLengthMax)])).optional(),
  /** Null: derived from the text. */
  title: z.string().min(1).max(titleLengthMax).nullable(),
  /** The fields that renames have left: former names, and whether the title has replaced the file's name. */
  names: z.unknown().transform(readNames).optional(),
  tags: tagsSchema,
  createdAt: time,
  updatedAt: time,
  /** The file that the note came from; null: it was written in Quire. */
  origin: z
    .object({ source: z.string().max(pathLengthMax), path: z.string().min(1).max(pathLengthMax) })
    .nullable(),
})

function readNames(value: unknown): FieldMap {
  const names = Object.entries(nameFieldsIn(readFieldMap(value) ?? {}))
  const fitting = names.filter(([, each]) => String(each).length <= fieldLengthMax)
  return Object.fromEntries(fitting.slice(0, 2 * formerNamesMax))
}

const fileSchema = z.object({
  path: z.string().max(pathLengthMax),
  source: z.string().max(pathLengthMax),
  /** The file's path in its source, which may differ from its path in the export. */
  name: z.string().min(1).max(pathLengthMax),
  /** The exporting device did not have the bytes, so the file is not in the export. */
  isMissing: z.boolean().optional(),
  /** Of a data note with unsent edits: the text that they were made on. */
  base: z.string().optional(),
})
const manifestSchema = z.object({
  notes: z.array(z.unknown()),
  files: z.array(z.unknown()).optional(),
})

const manifestFile: JsonFile<z.infer<typeof manifestSchema>, object> = {
  path: manifestName,
  version: 2,
  versionField: 'quire',
  schema: manifestSchema,
  migrations: { 1: manifestSchema },
}

export type ManifestEntry = z.infer<typeof entrySchema> & FieldValues

export type ManifestFile = z.infer<typeof fileSchema>

/** The manifest's entries, by export path. */
export interface Manifest {
  readonly notes: ReadonlyMap<string, ManifestEntry>
  readonly files: ReadonlyMap<
    string,
    { readonly source: string; readonly path: string; readonly base?: string }
  >
}

export const noManifest: Manifest = { notes: new Map(), files: new Map() }

export function manifestOf(
  notes: readonly ManifestEntry[],
  files: readonly ManifestFile[],
): Uint8Array {
  // Earlier releases read only version 1, which has no bases.
  const quire = [...notes, ...files].some(({ base }) => base !== undefined) ? 2 : 1
  return encodeJsonFile(manifestFile, { quire, notes, ...(files.length === 0 ? {} : { files }) })
}

export const newerManifest = message(
  'import.newer-manifest',
  'A newer version of Quire made this export. To import the notes’ dates and tags too, update Quire.',
)

/** Invalid entries are skipped. */
export function readManifest(bytes: Uint8Array): Outcome<Manifest, JsonFileError> {
  const read = decodeJsonFile(manifestFile, bytes)
  if (!read.ok) return read
  const entries = read.value.notes.flatMap((each) => {
    const entry = entrySchema.safeParse(each).data
    return entry === undefined ? [] : { ...entry, ...fieldsWithDefaults(Object(each)) }
  })
  const files = (read.value.files ?? []).flatMap((each) => fileSchema.safeParse(each).data ?? [])
  return ok({
    notes: new Map(entries.map((entry) => [entry.path, entry])),
    files: new Map(
      files.map(({ path, source, name, base }) => [
        path,
        { source, path: name, ...(base !== undefined && { base }) },
      ]),
    ),
  })
}
