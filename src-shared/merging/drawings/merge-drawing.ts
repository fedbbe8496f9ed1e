/** Merges a drawing: its scene and sections as data, and the Markdown around them as text. */

import { isFields, isSameValue } from '../../basics/json.ts'
import { lineBreakOrCrOf } from '../../basics/line-break.ts'
import { fileIdsIn } from '../../drawings/element.ts'
import { layoutOf } from '../../drawings/layout.ts'
import type { Section } from '../../drawings/sections.ts'
import { type Fields, parseDrawing, printData, type StoredDrawing } from '../../drawings/stored.ts'
import { type MergedText, shiftConflict } from '../merged-text.ts'
import { orderOf } from '../structures/order.ts'
import { areAllDifferent, mapThree, pickChanged, type Three } from '../three.ts'
import { mergeElements } from './merge-elements.ts'

type MergeMarkdown = (texts: Three<string>) => MergedText

/** Only the Markdown can have conflicts, so a review never edits a scene. */
export function mergeDrawing(texts: Three<string>, mergeMarkdown: MergeMarkdown): MergedText {
  const parts = mapThree(texts, (text) => {
    const { sections, scene } = layoutOf(text)
    return {
      head: text.slice(0, sections.from),
      data: text.slice(sections.from, scene.to),
      tail: text.slice(scene.to),
      tailAt: scene.to,
    }
  })
  const sources = mapThree(parts, (each) => each.data)
  const { data, damaged } = areAllDifferent(sources)
    ? mergeData(texts, sources, mergeMarkdown)
    : { data: pickChanged(sources), damaged: '' }
  const head = mergeMarkdown(mapThree(parts, (each) => each.head))
  // A side that removed the scene has not thereby removed the end of its comment.
  const tail = mergeMarkdown(
    mapThree(parts, (each) => (data !== '' && each.data === '' ? parts[0].tail : each.tail)),
  )
  const lineEnd = lineBreakOrCrOf(texts[2])
  const joinLines = (one: string, other: string) =>
    /[^\r\n]$/.test(one) && /^[^\r\n]/.test(other) ? one + lineEnd + other : one + other
  const text = joinLines(joinLines(head.text, data), tail.text)
  const starts = mapThree(parts, ({ tailAt }) => tailAt)
  const inTail = tail.conflicts.map((each) =>
    shiftConflict(each, starts, text.length - tail.text.length),
  )
  return {
    text: joinLines(text, toBlockQuote(damaged, lineEnd)),
    conflicts: [...head.conflicts, ...inTail],
  }
}

/** In a quote, its headings and fences are not taken for the drawing's own. */
function toBlockQuote(source: string, lineEnd: string): string {
  if (source === '') return ''
  return source.split(/\r\n?|\n/).reduce((all, line) => `${all}> ${line}${lineEnd}`, '')
}

interface MergedData {
  /** The sections and the scene. */
  readonly data: string
  /** Those of a side whose scene cannot be read. They are kept below the drawing. */
  readonly damaged: string
}

function mergeData(
  texts: Three<string>,
  sources: Three<string>,
  mergeMarkdown: MergeMarkdown,
): MergedData {
  const [base, committed, ours] = mapThree(texts, (text, side) => {
    const parsed = sources[side] === '' ? null : parseDrawing(text)
    return parsed?.ok ? parsed.value : null
  })
  if (committed === null || ours === null) {
    const isOursKept = ours !== null
    return { data: sources[isOursKept ? 2 : 1], damaged: sources[isOursKept ? 1 : 2] }
  }
  const merged = mergeStored([base ?? withoutContent(ours), committed, ours], mergeMarkdown)
  const data = printData(merged)
  // A side that has it all keeps its bytes, so that a file which was only saved again is not converted.
  if (data === printData(ours)) return { data: sources[2], damaged: '' }
  return { data: data === printData(committed) ? sources[1] : data, damaged: '' }
}

function withoutContent(drawing: StoredDrawing): StoredDrawing {
  const empty: Section = { heading: '', entries: [], rest: '' }
  const sections = { texts: empty, links: empty, files: empty }
  return { ...drawing, elements: [], fields: {}, sections, listed: [] }
}

function mergeStored(all: Three<StoredDrawing>, mergeMarkdown: MergeMarkdown): StoredDrawing {
  const elements = mergeElements(mapThree(all, (each) => each.elements))
  const shown = fileIdsIn(elements)
  const section = (name: keyof StoredDrawing['sections']): Section => {
    const versions = mapThree(all, ({ sections }) => sections[name])
    const entries = mapThree(versions, (each) => new Map(each.entries))
    return {
      heading: versions[2].heading,
      entries: [...mergeByKey(entries, shown, (_, ours) => ours)],
      rest: mergeMarkdown(mapThree(versions, ({ rest }) => rest)).text,
    }
  }
  return {
    ...all[2],
    elements,
    fields: mergeFields(
      mapThree(all, ({ fields }) => fields),
      shown,
    ),
    sections: { texts: section('texts'), links: section('links'), files: section('files') },
    listed: orderOf(mapThree(all, ({ listed }) => [...new Set(listed)])),
    opening: pickChanged(mapThree(all, ({ opening }) => opening)),
  }
}

/** Objects merge by key. Of two other values, ours wins. */
function mergeFields(versions: Three<Fields>, shown: ReadonlySet<string>): Fields {
  const maps = mapThree(versions, (fields) => new Map(Object.entries(fields)))
  const merged = mergeByKey(maps, shown, (committed, ours, base) =>
    isFields(committed) && isFields(ours)
      ? mergeFields([isFields(base) ? base : {}, committed, ours], shown)
      : isSameValue(ours, base)
        ? committed
        : ours,
  )
  return Object.fromEntries(merged)
}

/** An edit wins over a deletion, and a file that an element still shows is not deleted. `choose` gets the values that both sides have. */
function mergeByKey<T>(
  versions: Three<ReadonlyMap<string, T>>,
  shown: ReadonlySet<string>,
  choose: (committed: T, ours: T, base: T | undefined) => T,
): ReadonlyMap<string, T> {
  const merged = new Map<string, T>()
  for (const key of orderOf(mapThree(versions, (each) => [...each.keys()]))) {
    const [base, committed, ours] = mapThree(versions, (each) => each.get(key))
    const kept = ours === undefined ? committed : ours
    if (kept === undefined) continue
    if (committed !== undefined && ours !== undefined)
      merged.set(key, ours === base ? committed : choose(committed, ours, base))
    else if (shown.has(key) || !isSameValue(kept, base)) merged.set(key, kept)
  }
  return merged
}
