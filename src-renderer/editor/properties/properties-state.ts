import {
  type EditorState,
  StateEffect,
  StateField,
  type Text,
  type Transaction,
} from '@codemirror/state'
import {
  type ForeignFrontMatter,
  foreignFrontMatterOf,
  frontMatterLengthMax,
} from '../../../src-shared/markdown/front-matter.ts'
import { type Properties, readProperties } from '../../../src-shared/properties/property-model.ts'
import { modeOf } from '../preview/mode.ts'

export interface PropertiesState {
  /** Null if the note has no front matter. */
  readonly properties: Properties | null
  /** The user is editing the YAML itself. It ends when the cursor leaves the front matter. */
  readonly isSource: boolean
  readonly isFolded: boolean
  /** The row for a new property's name is open. */
  readonly isAdding: boolean
}

export const setPanel = StateEffect.define<Partial<Omit<PropertiesState, 'properties'>>>()

/** The panel opens the way it was last left, in any note. */
export const foldedKey = 'quire.properties.folded'

/** The user event of the panel's edits. */
export const panelEdit = 'input.type.property'

function read(doc: Text): Properties | null {
  // The editor begins no line after CR alone, so a panel could not take the place of such lines.
  if (doc.sliceString(0, 3) !== '---' || /\r./.test(doc.line(1).text)) return null
  return readProperties(
    doc.sliceString(0, doc.lineAt(Math.min(frontMatterLengthMax, doc.length)).to),
  )
}

export const propertiesField = StateField.define<PropertiesState>({
  create: ({ doc }) => ({
    properties: read(doc),
    isSource: false,
    isFolded: globalThis.localStorage?.getItem(foldedKey) === 'true',
    isAdding: false,
  }),
  update: (before, transaction) => {
    const reach = before.properties?.source.length ?? frontMatterLengthMax
    const fresh = transaction.changes.touchesRange(0, reach) ? read(transaction.newDoc) : undefined
    const isSame = fresh === undefined || fresh?.source === before.properties?.source
    const properties = isSame ? before.properties : fresh
    const isSource = staysSource(before, properties, transaction)
    let after =
      isSame && isSource === before.isSource ? before : { ...before, properties, isSource }
    for (const effect of transaction.effects) {
      if (effect.is(setPanel)) after = { ...after, ...effect.value }
    }
    return after
  },
})

function staysSource(before: PropertiesState, now: Properties | null, transaction: Transaction) {
  if (now === null || transaction.newSelection.main.head > fenceEnd(now)) return false
  if (before.isSource || transaction.isUserEvent('select.search')) return true
  // Front matter that has just been typed or repaired stays under the hand.
  const wasText = before.properties === null || before.properties.problem !== null
  return wasText && (transaction.isUserEvent('input') || transaction.isUserEvent('delete'))
}

/** Why the note has no panel and can get none; null if it has or can. */
export function foreignFrontMatterIn(state: EditorState): ForeignFrontMatter | null {
  const { properties } = state.field(propertiesField)
  return properties === null ? foreignFrontMatterOf(state.doc.toString()) : null
}

/** The end of the closing fence's line. */
export function fenceEnd({ source }: Properties): number {
  return source.endsWith('\n') ? source.length - 1 : source.length
}

/** The properties if they are shown as a panel. */
export function panelOf(state: EditorState): Properties | null {
  const { properties, isSource } = state.field(propertiesField)
  const mode = modeOf(state)
  if (properties?.problem !== null || mode === 'source') return null
  return isSource && mode === 'live' ? null : properties
}
