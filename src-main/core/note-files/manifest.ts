import { z } from 'zod'
import { isWallTime } from '../../../src-shared/basics/json.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { linkLengthMax } from '../../../src-shared/files/links.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { noteIdSchema, tagsSchema } from '../../../src-shared/ipc/schemas.ts'
import { formerNamesMax, nameFieldsIn } from '../../../src-shared/links/note-names.ts'
import {
  type FieldValues,
  fieldsWithDefaults,
  toStoredFields,
} from '../../../src-shared/notes/fields.ts'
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
import { type Details, detailsOf } from '../notes/diverged/details.ts'
import { bareLineage, fingerprintOf, lineageSchema } from './copies/lineage.ts'

/**
 * `quire.json` holds an export's metadata, so that the Markdown files stay unchanged. The file is optional: without it, the
 * notes are imported without their dates and tags.
 */

const time = z.string().refine(isWallTime)
const hash = z.string().regex(/^[0-9a-f]{64}$/)
const entrySchema = z.object({
  /** Path inside the export, with `/`. */
  path: z.string().max(pathLengthMax),
  id: noteIdSchema,
  /** The revision of the exported text; 0 if the text was not committed. */
  rev: z.int().min(0),
  /** SHA-256 (hex) of that text. */
  text: hash,
  /** Only for a phone's unsent edits: the text that they were made on. */
  base: z.string().optional(),
  /** These two only in a phone's zip. */
  copy: lineageSchema.optional(),
  trashed: z.boolean().optional(),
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
  /** SHA-256 (hex) of that file's text at its last import. */
  imported: hash.optional(),
})

function readNames(value: unknown): FieldMap {
  const names = Object.entries(nameFieldsIn(readFieldMap(value) ?? {}))
  const fitting = names.filter(([, each]) => String(each).length <= fieldLengthMax)
  return Object.fromEntries(fitting.slice(0, 2 * formerNamesMax))
}

const fileLineageSchema = z.object({
  formerNames: z.array(z.string()),
  formerHashes: z.array(hash),
})
const fileSchema = z.object({
  path: z.string().max(pathLengthMax),
  source: z.string().max(pathLengthMax),
  /** The file's path in its source, which may differ from its path in the export. */
  name: z.string().min(1).max(pathLengthMax),
  /** Its former paths in that source, if a link in the export still uses one. */
  formerPaths: z.array(z.string().max(pathLengthMax)).optional(),
  /** The links of a canvas that the export changed; see canvas-links.ts. JSON may spell a character with six. */
  links: z.array(z.tuple([z.string(), z.string().max(6 * linkLengthMax)])).optional(),
  /** The exporting device did not have the bytes, so the file is not in the export. */
  isMissing: z.boolean().optional(),
  /** Of a data note with unsent edits: the text that they were made on. */
  base: z.string().optional(),
  /** Only in a phone's zip. A data note then has an entry among the notes too. */
  copy: fileLineageSchema.optional(),
})
const manifestSchema = z.object({
  notes: z.array(z.unknown()),
  files: z.array(z.unknown()).optional(),
})

const manifestFile: JsonFile<z.infer<typeof manifestSchema>, object> = {
  path: manifestName,
  version: 3,
  versionField: 'quire',
  schema: manifestSchema,
  migrations: { 1: manifestSchema, 2: manifestSchema },
}

export type ManifestEntry = z.infer<typeof entrySchema> & FieldValues

export type ManifestFile = z.infer<typeof fileSchema>

export type FileLineage = z.infer<typeof fileLineageSchema>

/** What the manifest says about an attachment. */
export interface ListedFile
  extends Pick<ManifestFile, 'source' | 'base' | 'copy' | 'formerPaths' | 'links'> {
  /** In its source. */
  readonly path: string
  /** Of a canvas or a view spec in a phone's zip. */
  readonly entry?: ManifestEntry | undefined
}

/** The manifest's entries, by export path. */
export interface Manifest {
  readonly notes: ReadonlyMap<string, ManifestEntry>
  readonly files: ReadonlyMap<string, ListedFile>
  /** Some entries are invalid, and were skipped. */
  readonly isDamaged: boolean
}

export const noManifest: Manifest = { notes: new Map(), files: new Map(), isDamaged: false }

export function manifestOf(
  notes: readonly ManifestEntry[],
  files: readonly ManifestFile[],
): Uint8Array {
  return encodeJsonFile(manifestFile, { notes, ...(files.length === 0 ? {} : { files }) })
}

export const newerManifest = message(
  'import.newer-manifest',
  'A newer version of Quire made this export. To import the notes’ dates and tags too, update Quire.',
)

export const damagedManifest = message(
  'import.damaged-manifest',
  'Some of its entries are damaged. Their files were imported as plain files, so check for doubled notes.',
)

export function readManifest(bytes: Uint8Array): Outcome<Manifest, JsonFileError> {
  const read = decodeJsonFile(manifestFile, bytes)
  if (!read.ok) return read
  const entries = read.value.notes.flatMap((each) => {
    const entry = entrySchema.safeParse(each).data
    return entry === undefined ? [] : { ...entry, ...fieldsWithDefaults(Object(each)) }
  })
  const files = (read.value.files ?? []).flatMap((each) => fileSchema.safeParse(each).data ?? [])
  const isUnsentZip = [...entries, ...files].some(hasBase)
  const notes = new Map(entries.map((each) => [each.path, isUnsentZip ? asCopy(each) : each]))
  const unknown = isUnsentZip ? { formerNames: [], formerHashes: [] } : undefined
  const listed = read.value.notes.length + (read.value.files?.length ?? 0)
  return ok({
    isDamaged: entries.length + files.length < listed,
    notes,
    files: new Map(
      files.map(({ path, source, name, base, copy = unknown, formerPaths, links }) => [
        path,
        { source, path: name, base, copy, formerPaths, links, entry: notes.get(path) },
      ]),
    ),
  })
}

function hasBase({ base }: Pick<ManifestFile, 'base'>): boolean {
  return base !== undefined
}

/** Version 2 has only the base of each text, and does not tell which details the phone has changed. */
function asCopy(entry: ManifestEntry): ManifestEntry {
  const { copy, text, updatedAt, base } = entry
  if (copy !== undefined) return entry
  const versions = base === undefined ? [] : [fingerprintOf(base, '')]
  return { ...entry, copy: { ...bareLineage(text, updatedAt), versions, before: detailsIn(entry) } }
}

export function detailsIn(entry: ManifestEntry): Details {
  const fields = { ...entry.names, ...toStoredFields(entry) }
  return detailsOf({ ...entry, fields, trashed: entry.trashed === true })
}
