/** What stands between the editor's elements and the note's text. It knows nothing of Excalidraw, of React or of time. */
import { byId, isSameList } from '../../../src-shared/basics/collections.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import {
  changedKeys,
  type DrawingElement,
  isLive,
  stringIn,
} from '../../../src-shared/drawings/element.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { type Drawing, readDrawing } from '../../../src-shared/drawings/read.ts'
import type { Embed } from '../../../src-shared/drawings/sections.ts'
import { writeDrawing } from '../../../src-shared/drawings/write.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { linkOf, withOwnLink } from './element-links.ts'

/** The editor's content. Its elements include the deleted ones, which Undo needs. */
export interface Screen {
  readonly elements: readonly DrawingElement[]
  readonly background: string
}

export class SceneSync {
  /** Also of the pictures that were deleted since, because Undo brings them back. */
  readonly embeds = new Map<string, Embed>()
  /** The text that the screen showed when it was `#loaded`. */
  #base: string
  #loaded: Screen

  constructor(text: string, drawing: Drawing, screen: Screen) {
    this.#base = text
    this.#loaded = snapshot(screen)
    this.#remember(drawing)
  }

  /**
   * The note's `text` with what the user changed on the screen. It fails, with the user's version, if that would be written over
   * something that is no readable drawing.
   */
  save(text: string, screen: Screen): Outcome<string, string> {
    const now = snapshot(screen)
    const present = new Set(screen.elements.map(({ id }) => id))
    const known = byId(this.#loaded.elements)
    const isRecolored = now.background !== this.#loaded.background
    const written = writeDrawing(this.#base, {
      // A scene that is dropped on the editor replaces its elements without deleting them. They stay, and `follow` shows them again.
      loaded: this.#loaded.elements.filter(({ id }) => present.has(id)),
      elements: now.elements.map((each) => (known.has(each.id) ? each : withOwnLink(each))),
      embeds: this.embeds,
      appState: isRecolored ? { viewBackgroundColor: now.background } : {},
    })
    const base = this.#base
    const ours = written.ok ? written.value : base
    this.#base = ours
    this.#loaded = now
    if (ours === base) return ok(text)
    if (text === base) return ok(ours)
    return readable(text) === null ? fail(ours) : ok(merge(base, text, ours, null).text)
  }

  /**
   * Brings the saved screen up to `text`. An element that has not changed there stays the same object. `show` gets the new elements,
   * and returns the screen as the editor then has it. Null, with nothing changed, if `text` is unreadable.
   */
  follow(
    text: string,
    screen: Screen,
    restore: (elements: readonly DrawingElement[]) => readonly DrawingElement[],
    show: (elements: readonly DrawingElement[], drawing: Drawing) => Screen,
  ): Drawing | null {
    const drawing = readable(text)
    if (drawing === null) return null
    const before = byId((text === this.#base ? drawing : readable(this.#base))?.elements ?? [])
    const shown = byId(screen.elements)
    let fresh: ReadonlyMap<string, DrawingElement> | undefined
    const live = drawing.elements.flatMap((stored) => {
      const old = before.get(stored.id)
      const own = shown.get(stored.id)
      const isSame = old !== undefined && changedKeys(old, stored).length === 0
      if (isSame && isLive(own) && (own.link || null) === linkOf(stored)) return [own]
      fresh ??= byId(restore(drawing.elements))
      return fresh.get(stored.id) ?? []
    })
    const stays = byId(live)
    const others = screen.elements
      .filter(({ id }) => !stays.has(id))
      .map((each) => (isReady(each) ? { ...each, isDeleted: true } : each))
    const isUnchanged = fresh === undefined && isSameList(live, screen.elements.filter(isReady))
    this.#remember(drawing)
    this.#base = text
    this.#loaded = snapshot(show(isUnchanged ? screen.elements : [...live, ...others], drawing))
    return drawing
  }

  #remember({ embeds }: Drawing): void {
    for (const [id, embed] of embeds) this.embeds.set(id, embed)
  }
}

export function readable(text: string): Drawing | null {
  const read = isDrawing(text) ? readDrawing(text) : null
  return read?.ok ? read.value : null
}

/** Not a text without words, nor a picture that is still being read or placed. */
function isReady(element: DrawingElement): boolean {
  if (!isLive(element)) return false
  if (element.type === 'text') return stringIn(element, 'originalText') !== ''
  return element.type !== 'image' || (stringIn(element, 'fileId') !== '' && element.width !== 0)
}

/** The editor changes elements in place. A picture's `status` says whether it has loaded here, which is no edit. */
function snapshot({ elements, background }: Screen): Screen {
  const copy = (each: DrawingElement) =>
    each.type === 'image' ? { ...each, status: 'saved' } : { ...each }
  return { elements: elements.filter(isReady).map(copy), background }
}
