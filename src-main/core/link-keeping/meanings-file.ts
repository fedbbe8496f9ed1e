/** The stored form of what this device remembers for its links. The property names are part of the file format. */
import { z } from 'zod'
import { isNoteId } from '../../../src-shared/basics/ids.ts'
import { connectionIdPattern } from '../../../src-shared/ipc/assistants.ts'
import { listFile } from '../notes/stored-list.ts'

const id = z.string().refine(isNoteId)
const strings = z.array(z.string()).readonly()
const path = z.object({ folder: z.string(), name: z.string(), since: z.string() })
const fileTarget = z.object({ source: z.string(), path: z.string(), hash: z.string() })
const target = z.union([id, fileTarget])

const namedNote = z.object({
  names: path.extend({
    id,
    source: z.string(),
    ending: z.string(),
    dataKind: z.enum(['canvas', 'base']).exactOptional(),
    title: z.string(),
    isOriginal: z.boolean(),
    isDerived: z.boolean(),
    formerNames: z.array(path).readonly(),
    aliases: strings,
    shortNames: strings,
  }),
  trashed: z.boolean(),
})

const change = z.object({
  /** Orders this device's changes and links. What one write or one batch has made shares a step. */
  step: z.int(),
  at: z.string(),
  /** The applied log index when it was made. */
  seen: z.int(),
  /** The log index at which it took effect. Null: it has not yet. */
  index: z.int().nullable(),
  /** The assistant's connection for which repairs are recorded, and the notebooks that it is limited to. */
  by: z.object({ id: z.string().regex(connectionIdPattern), client: z.string() }).optional(),
  notebooks: strings.optional(),
})

/** `before` null: the note is new. `after`: a hash of its names afterwards. */
const noteChange = change.extend({
  kind: z.literal('note'),
  id,
  before: namedNote.nullable(),
  after: z.string(),
})

/** The content `hash` gets the file name `name`, or loses it. `before`: the attachments that had or had had that name. */
const fileChange = change.extend({
  kind: z.literal('file'),
  name: z.string(),
  hash: z.string(),
  before: z.array(fileTarget.extend({ formerPaths: strings })).readonly(),
})

export const anchorSchema = z.object({ mark: z.string(), around: z.array(z.int()).readonly() })

const kept = z.object({
  /** Null: the link leads nowhere so far. */
  target: target.nullable(),
  /** When it was written; 0: not on this device, or before all changes. */
  step: z.int(),
  /** Another device keeps its target, and sees to this device's changes up to `step`. */
  isTheirs: z.boolean().optional(),
  /** Its target is the note that the mirror is about to make of the file at this path. */
  awaited: z.string().optional(),
  /** Activity has said that it misses its target. */
  isReported: z.boolean().optional(),
  /** How often another device has rewritten it so that it missed. */
  contests: z.int().optional(),
})

/** A link without `kept` is listed only so that it is not taken for another. */
const keptLink = anchorSchema.extend({ kept: kept.optional() })
const keptNote = z.object({ kind: z.literal('links'), id, links: z.array(keptLink).readonly() })

const item = z.discriminatedUnion('kind', [noteChange, fileChange, keptNote])

export const meaningsFile = listFile('link-meanings.json', item)

export type StoredItem = z.infer<typeof item>
export type NamedNote = Readonly<z.infer<typeof namedNote>>
export type NoteNameChange = z.infer<typeof noteChange>
export type FileNameChange = z.infer<typeof fileChange>
export type NameChange = NoteNameChange | FileNameChange
export type Target = z.infer<typeof target>
export type Kept = Readonly<z.infer<typeof kept>>
export type KeptLink = Readonly<z.infer<typeof keptLink>>
