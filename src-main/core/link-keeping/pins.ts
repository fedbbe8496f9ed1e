/** A pin records the target of one link. A note's pins are note fields, which every release stores and replicates without knowing them. Pure. */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { FieldMap, FieldSetting } from '../../../src-shared/notes/replicated/field-map.ts'
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import {
  deviceField,
  RewriteGraph,
  rewritesIn,
  withoutRewrites,
} from '../../logic/edits/rewrites/records.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import { stepsIn } from '../notes/reading/note-state.ts'
import { type Anchor, type IsRewrite, pairLinks, type Site } from './anchors.ts'
import type { Target } from './targets.ts'

export interface Pin extends Anchor {
  /** Null: the link opened nothing when it was written, so no older pin is for it. */
  readonly target: Target | null
  /** A later claim has a higher one. `inferred`: the link's author has made none. */
  readonly rank: number
  /** Only of an unwritten pin: its target is the note that the mirror is about to make of the file at this path. */
  readonly awaited?: string | undefined
}

export const inferred = 0

const prefix = 'pins'
/** So that a field stays within `fieldLengthMax`. */
const pinsPerField = 50
const fieldLetters = [...'ABCDEFGHIJKLMNOPQRST']
/** For one note and device. The links at the end of a longer note have no pin. */
export const pinsMax = pinsPerField * fieldLetters.length
/** With unwritten pins for more notes, as after a large join, only the notes with a link that misses get theirs. */
export const pinnedNotesMax = 200

const pinPattern = /([0-9a-f]{6})([0-9a-f]{16}):(\d{1,9}):([0-9a-f.]*)/g

function encodePin({ mark, around, rank, target }: Pin): string {
  const words = around.map((hash) => hash.toString(16).padStart(4, '0')).join('')
  return `${mark}${words}:${rank}:${target ?? ''}`
}

function decodePins(value: FieldMap[string] = ''): readonly Pin[] {
  return Array.from(String(value).matchAll(pinPattern), ([, mark = '', words, rank, target]) => ({
    mark,
    around: Array.from(words?.match(/..../g) ?? [], (hash) => Number.parseInt(hash, 16)),
    rank: Number(rank),
    target: target || null,
  }))
}

export function isPinField(field: string): boolean {
  return field.startsWith(prefix)
}

export function hasPins(fields: FieldMap): boolean {
  return Object.keys(fields).some(isPinField)
}

export function holdsPin(value: FieldSetting['value'], pin: Pin): boolean {
  return String(value).includes(encodePin(pin))
}

/** The pins of one note. */
export class NotePins {
  readonly all: readonly Pin[]
  /** Those that this device has written. */
  readonly own: readonly Pin[]
  readonly nextRank: number
  readonly isRewrite: IsRewrite
  readonly #fields: FieldMap
  readonly #ownFields: readonly string[]

  /** `unwritten`: this device's pins that are not in the note yet. */
  constructor(fields: FieldMap, selfId: DeviceId, unwritten: readonly Pin[] = []) {
    const graph = new RewriteGraph(rewritesIn(fields))
    // Each device has fields of its own, so that no pin is lost when two write at once.
    const ownPrefix = deviceField(prefix, selfId)
    const ownFields = fieldLetters.map((letter) => ownPrefix + letter)
    const pinsIn = (names: readonly string[]) => names.flatMap((name) => decodePins(fields[name]))
    const pinFields = Object.keys(fields).filter(isPinField)
    this.own = [...unwritten, ...pinsIn(ownFields)]
    this.all = [...this.own, ...pinsIn(pinFields.filter((name) => !ownFields.includes(name)))]
    this.nextRank = this.all.reduce((highest, { rank }) => Math.max(highest, rank), inferred) + 1
    this.isRewrite = (before, after) => graph.explains(before, after)
    this.#fields = fields
    this.#ownFields = ownFields
  }

  /** The pin of each link that has one. An author's goes before an inferred one, however well that fits. */
  find(sites: readonly Site[]): ReadonlyMap<Site, Pin> {
    const byRank = this.all.toSorted((one, other) => other.rank - one.rank)
    const authored = byRank.filter(({ rank }) => rank !== inferred)
    const found = pairLinks(authored, sites, this.isRewrite)
    const left = sites.filter((site) => !found.has(site))
    return new Map([...found, ...pairLinks(byRank.slice(authored.length), left, this.isRewrite)])
  }

  /** The targets for which other devices have written the same line at the same time, and which no link has now. A merge keeps such a line once. */
  rivalsOf({ mark, around, rank }: Pin, found: readonly Pin[]): readonly Target[] {
    const isSameLine = (pin: Pin) => [0, 1].every((side) => pin.around[side] === around[side])
    const isSameLink = (pin: Pin) => pin.mark === mark || this.isRewrite(pin.mark, mark)
    const alike = this.all.filter((pin) => pin.rank === rank && isSameLine(pin) && isSameLink(pin))
    return alike.flatMap(({ target }) =>
      target && found.every((pin) => pin.target !== target) ? target : [],
    )
  }

  /** The settings that make these the pins of this device. */
  settingsFor(pins: readonly Pin[]): readonly FieldSetting[] {
    return this.#ownFields.flatMap((field, at) => {
      const part = pins.slice(at * pinsPerField, (at + 1) * pinsPerField)
      const value = part.map(encodePin).join(' ') || null
      return value === (this.#fields[field] ?? null) ? [] : { field, value }
    })
  }
}

/**
 * Whether some version since the pin was set lacked its link, which a device of 0.8.0 or an import has then written anew. `spelling` is the
 * link's path with the character before it, so that `[[Work/Plan]]` does not pass for `[[Plan]]`.
 */
export function isStale(frames: readonly HistoryFrame[], pin: Pin, spelling: string): boolean {
  const encoded = encodePin(pin)
  const typed = new Set(withoutRewrites(stepsIn(frames).map(({ command }) => command)))
  let text: string | null = null
  let state: 'unset' | 'set' | 'stale' = 'unset'
  for (const frame of frames) {
    if (frame.kind !== 'step') {
      text = frame.kind === 'text' ? frame.body : null
      continue
    }
    const { command } = frame
    if (command.kind === 'note.create') text = command.body
    else if (command.kind === 'note.change' && text !== null) {
      const hadLink: boolean = text.includes(spelling)
      text = splice(text, command.changes)
      if (state === 'set' && !hadLink && text.includes(spelling) && typed.has(command))
        state = 'stale'
    } else if (command.kind === 'note.set' && String(command.value).includes(encoded)) state = 'set'
  }
  return state === 'stale'
}
