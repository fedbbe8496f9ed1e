/** [I7] Chooses the merge base of a drawing by its elements. Words tell nothing: a compressed scene has other ones after each save. */
import { isLive, stringIn, typedTextOf } from '../../../src-shared/drawings/element.ts'
import { isDrawing, layoutOf } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import { withoutDrawingData } from '../../../src-shared/drawings/words.ts'
import { wordsOf } from '../../logic/matching/words.ts'
import { takesBack } from './line-traces.ts'
import { type ChosenBase, chooseBase, type SeenText } from './merge-base.ts'

/** What a save has only if its writer saw this version, or an earlier one with the same. */
interface Traces {
  /** Deleted elements too: the plug-in keeps them in its file. */
  readonly ids: readonly string[]
  readonly versions: readonly string[]
  /** Of each text. Two people may have typed the same word. */
  readonly words: readonly string[]
  /** The texts themselves, in lines. */
  readonly typed: string
}

const noTraces: Traces = { ids: [], versions: [], words: [], typed: '' }

/** Like `chooseBase`. Null unless the save is a readable drawing. */
export function chooseDrawingBase(
  texts: readonly SeenText[],
  saved: string,
  mayUndo: boolean,
): ChosenBase | null {
  const save = tracesOf(saved)
  if (save === null) return null
  const inSave = new Set([...save.ids, ...save.versions, ...save.words])
  const isSaved = (trace: string) => inSave.has(trace)
  const known = new Set<string>()
  const newIn = (traces: readonly string[]) =>
    traces.filter((trace) => !known.has(trace) && known.add(trace))
  let seen = 0
  let lacksElements = false
  let typed = ''
  for (const [at, { text }] of texts.entries()) {
    const traces = tracesOf(text) ?? noTraces
    const ids = newIn(traces.ids)
    const isSure = [...ids, ...newIn(traces.versions)].some(isSaved) || at === 0
    const hasWords =
      newIn(traces.words).some(isSaved) && !takesBack(typed, traces.typed, save.typed)
    typed = traces.typed
    lacksElements = !isSure && (lacksElements || ids.length > 0)
    if (isSure || (hasWords && !lacksElements)) seen = at
  }
  // A program knows its own saves. But one that lacks their elements and has others is a second program.
  const isSecond = lacksElements && save.ids.some((id) => !known.has(id))
  const scenes = texts.map(({ text }) => dataOf(text))
  if (mayUndo && !isSecond && texts.slice(seen + 1).every(({ isRead }) => isRead))
    seen = scenes.findLastIndex((scene, at) => at === seen || scene !== scenes[at - 1])
  // Among the versions with that scene, the Markdown decides.
  const end = scenes.findIndex((scene, at) => at > seen && scene !== scenes[seen])
  const same = texts.slice(seen, end < 0 ? undefined : end)
  // A save with another scene has not returned to an earlier text, though its Markdown may be the same.
  const mark = dataOf(saved) === scenes[seen] ? '' : '\nscene'
  const { index, isUnsure } = chooseBase(
    same.map((each) => ({ ...each, text: withoutDrawingData(each.text) })),
    withoutDrawingData(saved) + mark,
    mayUndo && end < 0,
  )
  return { index: seen + index, isUnsure }
}

function dataOf(text: string): string {
  const { from, to } = layoutOf(text).data
  return text.slice(from, to)
}

function tracesOf(text: string): Traces | null {
  const drawing = isDrawing(text) ? parseDrawing(text) : null
  if (!drawing?.ok) return null
  const { elements } = drawing.value
  return {
    ids: elements.map(({ id }) => id),
    versions: elements.map(({ id, version, versionNonce }) => `${id} ${version} ${versionNonce}`),
    typed: elements.filter(isLive).map(typedTextOf).join('\n'),
    words: elements.filter(isLive).flatMap((element) => {
      const words = wordsOf(`${typedTextOf(element)} ${stringIn(element, 'link')}`)
      return words.map((word) => `${element.id} ${word}`)
    }),
  }
}

/** A review cannot show removed elements. So if the writer may not have seen the base, its scene is left out, and all elements stay. */
export function withoutScene(base: string, saved: string): string {
  if (!isDrawing(base) || tracesOf(saved) === null) return base
  const { data } = layoutOf(base)
  const isSameScene = dataOf(base) === dataOf(saved)
  return isSameScene ? base : base.slice(0, data.from) + base.slice(data.to)
}
