/** Writes what the user changed in the editor into a drawing's text. */
import { assert } from '../basics/assert.ts'
import { isFields, isSameValue } from '../basics/json.ts'
import { type Outcome, ok } from '../basics/outcome.ts'
import {
  changedKeys,
  type DrawingElement,
  deriveId,
  fileIdsIn,
  idLength,
  isLive,
  numberIn,
  stringIn,
} from './element.ts'
import { drawingProperty } from './layout.ts'
import { type Embed, type Entry, printEmbed } from './sections.ts'
import {
  type Fields,
  parseDrawing,
  printDrawing,
  type StoredDrawing,
  type Unreadable,
} from './stored.ts'

export interface DrawingEdit {
  /** The editor's elements after it loaded the drawing, or at the last write. Loading alters elements, which is no edit. */
  readonly loaded: readonly DrawingElement[]
  /** The editor's elements now, from back to front. One that is missing or marked `isDeleted` is removed. */
  readonly elements: readonly DrawingElement[]
  /** By file id. An entry is added if an element shows the file and the text does not name it yet. */
  readonly embeds?: ReadonlyMap<string, Embed>
  /** The keys to set, such as `viewBackgroundColor`. */
  readonly appState?: Fields
}

export function newDrawingText(): string {
  const blank = parseDrawing(`---\n${drawingProperty}: parsed\n---\n`)
  assert(blank.ok, 'a note without a scene is an empty drawing')
  return printDrawing(blank.value)
}

/** Returns `text` itself if the edit changes nothing. Elements of `text` that the editor has not loaded stay. */
export function writeDrawing(text: string, edit: DrawingEdit): Outcome<string, Unreadable> {
  const parsed = parseDrawing(text)
  if (!parsed.ok) return parsed
  const stored = parsed.value
  const elements = editElements(stored.elements, edit)
  const files = { ...stored.sections.files, entries: editFiles(stored, elements, edit) }
  const { appState } = stored.fields
  const fields =
    Object.keys(edit.appState ?? {}).length === 0
      ? stored.fields
      : {
          ...stored.fields,
          appState: { ...(isFields(appState) ? appState : {}), ...edit.appState },
        }
  const edited = { ...stored, elements, fields, sections: { ...stored.sections, files } }
  return ok(isSameValue(stored, edited) ? text : printDrawing(edited))
}

function editElements(
  stored: readonly DrawingElement[],
  edit: DrawingEdit,
): readonly DrawingElement[] {
  const result = new Map(stored.map((element) => [element.id, element]))
  const storedIds = new Set(result.keys())
  const idOf = (id: string) => (id.length === idLength || storedIds.has(id) ? id : deriveId(id))
  const byId = (elements: readonly DrawingElement[]) =>
    new Map(elements.filter(isLive).map((each) => [idOf(each.id), withIds(each, idOf)]))
  const loaded = byId(edit.loaded)
  const now = byId(edit.elements)
  for (const id of loaded.keys()) if (!now.has(id)) result.delete(id)
  for (const [id, element] of now) {
    const before = loaded.get(id)
    const old = result.get(id)
    const keys = changedKeys(before ?? old ?? { id, type: '' }, element)
    if (keys.length === 0) continue
    result.set(id, isLive(old) ? patchElement(old, element, keys) : withRawText(element))
  }
  const order = orderAfter([...storedIds], [...loaded.keys()], [...now.keys()])
  return order.flatMap((id) => result.get(id) ?? [])
}

/** Loading may change these together, so that one of them does not fit the stored others. */
const geometryKeys = ['x', 'y', 'width', 'height', 'points']

function patchElement(
  stored: DrawingElement,
  element: DrawingElement,
  changed: readonly string[],
): DrawingElement {
  const isMoved = changed.some((key) => geometryKeys.includes(key))
  const keys = [...changed, ...(isMoved ? geometryKeys : []), 'versionNonce', 'updated']
  const values = keys.filter((key) => key in element && key !== 'rawText')
  const result = {
    ...stored,
    ...Object.fromEntries(values.map((key) => [key, element[key]])),
    version: Math.max(numberIn(element, 'version'), numberIn(stored, 'version') + 1),
  }
  return changed.includes('originalText') ? withRawText(result) : result
}

function withRawText(element: DrawingElement): DrawingElement {
  if (element.type !== 'text') return element
  return { ...element, rawText: stringIn(element, 'originalText') || stringIn(element, 'text') }
}

/** Renames the element and all that it refers to. */
function withIds(element: DrawingElement, idOf: (id: string) => string): DrawingElement {
  const renameId = <T>(value: T, key: string): T => {
    const id = isFields(value) ? value[key] : undefined
    return typeof id === 'string' && idOf(id) !== id ? { ...value, [key]: idOf(id) } : value
  }
  let result = ['id', 'containerId', 'frameId'].reduce(renameId, element)
  for (const key of ['startBinding', 'endBinding'])
    if (isFields(result[key])) result = { ...result, [key]: renameId(result[key], 'elementId') }
  const { boundElements } = result
  if (!Array.isArray(boundElements)) return result
  return { ...result, boundElements: boundElements.map((each) => renameId(each, 'id')) }
}

/** The editor's order, if the user changed it. An element that the editor does not have stays in front of the one behind it. */
function orderAfter(
  stored: readonly string[],
  loaded: readonly string[],
  now: readonly string[],
): readonly string[] {
  const isShown = new Set(now)
  const isLoaded = new Set(loaded)
  const kept = loaded.filter((id) => isShown.has(id))
  const isReordered = now.filter((id) => isLoaded.has(id)).some((id, at) => id !== kept[at])
  return isReordered ? interleave(now, stored) : interleave(stored, now)
}

/** `leading`, and each further id of `other` after its predecessor there. Those that end `other` come last. */
function interleave(leading: readonly string[], other: readonly string[]): readonly string[] {
  const isLeading = new Set(leading)
  const followers = new Map<string | null, readonly string[]>()
  let previous: string | null = null
  let run: string[] = []
  for (const id of other) {
    if (isLeading.has(id)) {
      followers.set(previous, run)
      previous = id
      run = []
    } else run.push(id)
  }
  const inner = leading.flatMap((id) => [id, ...(followers.get(id) ?? [])])
  return [...(followers.get(null) ?? []), ...inner, ...run]
}

/** An entry goes with the last element that shows its file. */
function editFiles(
  stored: StoredDrawing,
  elements: readonly DrawingElement[],
  { embeds = new Map() }: DrawingEdit,
): readonly Entry[] {
  const wasShown = fileIdsIn(stored.elements)
  const isShown = fileIdsIn(elements)
  const kept = stored.sections.files.entries.filter(([id]) => isShown.has(id) || !wasShown.has(id))
  const isNamed = new Set(kept.map(([id]) => id))
  const added = [...embeds].filter(([id]) => isShown.has(id) && !isNamed.has(id))
  return [...kept, ...added.map(([id, embed]): Entry => [id, printEmbed(embed)])]
}
