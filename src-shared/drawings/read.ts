/** A drawing as the window shows it. */
import { isFields } from '../basics/json.ts'
import { fail, type Outcome, ok } from '../basics/outcome.ts'
import { type DrawingElement, isLive, typedTextOf } from './element.ts'
import { type Embed, readEmbed } from './sections.ts'
import {
  type Fields,
  parseDrawing,
  parseScene,
  resolveElements,
  type Scene,
  type Unreadable,
} from './stored.ts'

export interface Drawing {
  /** From back to front, without the deleted ones. `originalText`, which Excalidraw edits, is the text as it was typed. */
  readonly elements: readonly DrawingElement[]
  readonly appState: Fields
  /** Pictures that the scene itself holds as data, by file id. */
  readonly files: Fields
  /** The entries of Embedded Files, by file id. */
  readonly embeds: ReadonlyMap<string, Embed>
}

/** For a note that `isDrawing`. */
export function readDrawing(text: string): Outcome<Drawing, Unreadable> {
  const stored = parseDrawing(text)
  if (!stored.ok) return stored
  const { entries } = stored.value.sections.files
  return ok(toDrawing(stored.value, new Map(entries.map(([id, value]) => [id, readEmbed(value)]))))
}

/** For a plain `.excalidraw` file, which is never written. */
export function readSceneFile(json: string): Outcome<Drawing, Unreadable> {
  const scene = parseScene(json.replace(/^\uFEFF/, ''))
  if (scene === null) return fail({ kind: 'unreadable' })
  return ok(toDrawing({ ...scene, elements: resolveElements(scene.elements) }, new Map()))
}

function toDrawing({ elements, fields }: Scene, embeds: Drawing['embeds']): Drawing {
  return {
    elements: elements
      .filter(isLive)
      .map((each) => (each.type === 'text' ? { ...each, originalText: typedTextOf(each) } : each)),
    appState: isFields(fields.appState) ? fields.appState : {},
    files: isFields(fields.files) ? fields.files : {},
    embeds,
  }
}
