/** The stored form of what this device remembers for its links. The property names are part of the file format. */
import { z } from 'zod'
import { isNoteId } from '../../../src-shared/basics/ids.ts'
import { listFile } from '../notes/stored-list.ts'
import { fileTarget } from './targets.ts'

const id = z.string().refine(isNoteId)
const strings = z.array(z.string()).readonly()
const path = z.object({ folder: z.string(), name: z.string(), since: z.string() })
const file = z.object({ source: z.string(), path: z.string(), hash: z.string() })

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

/** `seen`: the log index that was applied when it was made. */
const change = z.object({ seen: z.int() })
/** `before` null: the note is new. */
const noteChange = change.extend({ kind: z.literal('note'), id, before: namedNote.nullable() })
/** The content `hash` gets a name that another has too. */
const fileChange = change.extend({ kind: z.literal('file'), hash: z.string() })

const anchor = z.object({ mark: z.string(), around: z.array(z.int()).readonly() })
const pin = anchor.extend({
  target: z.string().nullable(),
  rank: z.int(),
  awaited: z.string().optional(),
})
const unwrittenPins = z.object({ kind: z.literal('pins'), id, pins: z.array(pin).readonly() })

/** Activity has said that links in this note miss these targets. */
const reported = z.object({ kind: z.literal('reported'), id, targets: strings })

const item = z.discriminatedUnion('kind', [noteChange, fileChange, unwrittenPins, reported])

/** In version 1, a link that the device had not written itself has the step 0, which is the rank of an inferred pin. */
const keptLink = anchor.extend({
  kept: z
    .object({
      target: z.union([id, file.transform(fileTarget)]).nullable(),
      step: z.int(),
      awaited: z.string().optional(),
      isReported: z.boolean().optional(),
    })
    .optional(),
})
const keptLinks = z
  .object({ kind: z.literal('links'), id, links: z.array(keptLink) })
  .transform(({ id, links }): StoredItem[] => {
    const all = links.flatMap(({ kept, ...anchor }) => (kept ? { ...anchor, ...kept } : []))
    const pins = all
      .filter(({ target, awaited }) => target !== null || awaited !== undefined)
      .map(({ step, isReported: _isReported, ...rest }) => ({ ...rest, rank: step }))
    const targets = all.flatMap(({ target, isReported }) => (isReported && target) || [])
    return [
      { kind: 'pins', id, pins },
      { kind: 'reported', id, targets },
    ]
  })
const firstItems = z.array(z.union([noteChange, fileChange, keptLinks]))

export const meaningsFile = {
  ...listFile('link-meanings.json', item),
  version: 2,
  migrations: { 1: z.object({ items: firstItems.transform((items) => items.flat()) }) },
}

export type StoredItem = z.infer<typeof item>
export type NamedNote = Readonly<z.infer<typeof namedNote>>
export type NameChange = z.infer<typeof noteChange | typeof fileChange>
