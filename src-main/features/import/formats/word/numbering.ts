/** A Word file stores no paragraph's number, only how to count (ECMA-376 Part 1, §17.9). This counts as Word does. */
import { formatNumber } from './number-formats.ts'
import { childAt, childrenOf, isOnAt, valueAt, type XmlElement } from './xml.ts'

export const levelsMax = 9

interface Level {
  readonly start: number
  /** The list restarts at `start` where it first has this level. */
  readonly isRestarted: boolean
  readonly format: string
  /** `%1.%2` stands for the numbers of the first two levels. */
  readonly pattern: string
  /** How many of the outermost levels restart this one. */
  readonly restartedBy: number
  /** All its numbers are in digits, whatever their own levels have. */
  readonly isLegal: boolean
  readonly isHidden: boolean
  readonly style: string | undefined
  readonly language: string
}

interface List {
  /** Lists with one definition count on from each other. */
  readonly definition: XmlElement
  readonly levels: readonly (Level | undefined)[]
}

export interface Place {
  readonly list: List
  /** From 0. */
  readonly depth: number
}

export interface Label {
  readonly text: string
  readonly depth: number
  /** False if digits stand in for a format that Quire cannot write. */
  readonly isExact: boolean
}

export const bullet = '•'

function integer(text: string | undefined): number | undefined {
  return /^-?\d{1,9}$/.test(text ?? '') ? Number(text) : undefined
}

function byAttribute(
  elements: readonly XmlElement[],
  name: string,
): Map<string | undefined, XmlElement> {
  return new Map(elements.map((each) => [each.attributes[name], each]))
}

function levelAt(parent: XmlElement, name: string, depth: number): XmlElement | undefined {
  return childrenOf(parent, name).find((each) => Number(each.attributes['w:ilvl'] ?? 0) === depth)
}

/** The lists and styles of a document. */
export class Numbering {
  readonly #styles: ReadonlyMap<string | undefined, XmlElement>
  readonly #usualStyle: string | undefined
  readonly #language: string
  readonly #instances: ReadonlyMap<string | undefined, XmlElement>
  readonly #definitions: ReadonlyMap<string | undefined, XmlElement>
  readonly #lists = new Map<string, List | null>()

  constructor(numbering: XmlElement | undefined, styles: XmlElement | undefined) {
    const all = childrenOf(styles, 'w:style')
    this.#styles = byAttribute(all, 'w:styleId')
    const usual = all.find(
      ({ attributes }) =>
        attributes['w:type'] === 'paragraph' &&
        /^(?:1|true|on)$/.test(attributes['w:default'] ?? ''),
    )
    this.#usualStyle = usual?.attributes['w:styleId']
    this.#language =
      valueAt(usual, 'w:rPr', 'w:lang') ??
      valueAt(styles, 'w:docDefaults', 'w:rPrDefault', 'w:rPr', 'w:lang') ??
      'en'
    this.#instances = byAttribute(childrenOf(numbering, 'w:num'), 'w:numId')
    this.#definitions = byAttribute(childrenOf(numbering, 'w:abstractNum'), 'w:abstractNumId')
  }

  /** Where a paragraph with these properties (`w:pPr`) stands, by itself or by its style. Null if it is in no list. */
  placeOf(properties: XmlElement | undefined): Place | null {
    const styles = this.#lineage(valueAt(properties, 'w:pStyle') ?? this.#usualStyle)
    const sources = [properties, ...styles.map((style) => childAt(style, 'w:pPr'))]
    const inherited = (name: string): string | undefined =>
      sources.map((each) => valueAt(each, 'w:numPr', name)).find((value) => value !== undefined)
    const id = inherited('w:numId')
    const list = id === undefined || id === '0' ? null : this.#list(id)
    if (list === null) return null
    const linked = styles
      .map(({ attributes }) =>
        list.levels.findIndex((each) => each?.style === attributes['w:styleId']),
      )
      .find((depth) => depth >= 0)
    const depth =
      integer(valueAt(properties, 'w:numPr', 'w:ilvl')) ??
      linked ??
      integer(inherited('w:ilvl')) ??
      0
    return list.levels[depth] === undefined ? null : { list, depth }
  }

  /** A style and those that it is based on. */
  #lineage(id: string | undefined): XmlElement[] {
    const lineage: XmlElement[] = []
    let style = id === undefined ? undefined : this.#styles.get(id)
    while (style !== undefined && !lineage.includes(style)) {
      lineage.push(style)
      style = this.#styles.get(valueAt(style, 'w:basedOn'))
    }
    return lineage
  }

  #definitionOf(id: string | undefined): XmlElement | undefined {
    return this.#definitions.get(valueAt(this.#instances.get(id), 'w:abstractNumId'))
  }

  #list(id: string): List | null {
    if (!this.#lists.has(id)) this.#lists.set(id, this.#readList(id))
    return this.#lists.get(id) ?? null
  }

  #readList(id: string): List | null {
    const instance = this.#instances.get(id)
    const own = this.#definitionOf(id)
    if (instance === undefined || own === undefined) return null
    // A definition may only name a list style, which has the levels.
    const style = this.#styles.get(valueAt(own, 'w:numStyleLink'))
    const definition = this.#definitionOf(valueAt(style, 'w:pPr', 'w:numPr', 'w:numId')) ?? own
    const levels = Array.from({ length: levelsMax }, (_, depth) => {
      const override = levelAt(instance, 'w:lvlOverride', depth)
      const level = childAt(override, 'w:lvl') ?? levelAt(definition, 'w:lvl', depth)
      return level && this.#readLevel(level, depth, integer(valueAt(override, 'w:startOverride')))
    })
    return { definition, levels }
  }

  #readLevel(level: XmlElement, depth: number, restart: number | undefined): Level {
    const format =
      childAt(level, 'mc:AlternateContent', 'mc:Choice', 'w:numFmt') ?? childAt(level, 'w:numFmt')
    return {
      start: restart ?? integer(valueAt(level, 'w:start')) ?? 0,
      isRestarted: restart !== undefined,
      format: format?.attributes['w:format'] ?? format?.attributes['w:val'] ?? 'decimal',
      pattern: valueAt(level, 'w:lvlText') ?? '',
      restartedBy: integer(valueAt(level, 'w:lvlRestart')) ?? depth,
      isLegal: isOnAt(level, 'w:isLgl'),
      isHidden: isOnAt(level, 'w:rPr', 'w:vanish'),
      style: valueAt(level, 'w:pStyle'),
      language: (valueAt(level, 'w:rPr', 'w:lang') ?? this.#language)
        .replace(/-.*/, '')
        .toLowerCase(),
    }
  }
}

/** Counts the paragraphs of one text, in their order. */
export class Counter {
  /** For each definition, the last number of each level. Undefined where the level starts anew. */
  readonly #numbers = new Map<XmlElement, (number | undefined)[]>()
  readonly #restarted = new Set<Level>()

  /** Null if the paragraph shows nothing. */
  next({ list: { definition, levels }, depth }: Place): Label | null {
    const level = levels[depth] as Level
    const numbers = this.#numbers.get(definition) ?? []
    this.#numbers.set(definition, numbers)
    levels.forEach((each, at) => {
      if (each === undefined) return
      if (at > depth) {
        if (depth < each.restartedBy) numbers[at] = undefined
        return
      }
      if (at === depth && each.isRestarted && !this.#restarted.has(each)) {
        this.#restarted.add(each)
        numbers[at] = undefined
      }
      // A level that was skipped counts as used: after 1.1 comes 2.
      const last = numbers[at]
      numbers[at] = last === undefined ? each.start : last + (at === depth ? 1 : 0)
    })
    if (level.isHidden) return null
    if (level.format === 'bullet')
      return {
        text: /\p{L}{2}/u.test(level.pattern) ? level.pattern : bullet,
        depth,
        isExact: true,
      }
    let isExact = true
    const text = level.pattern.replace(/%([1-9])/g, (_, digit: string) => {
      const at = Number(digit) - 1
      const number = numbers[at]
      const format = levels[at]?.format ?? 'none'
      if (number === undefined || at > depth) return ''
      const isInDigits = level.isLegal && !/^(?:decimalZero|none)$/.test(format)
      const written = formatNumber(number, isInDigits ? 'decimal' : format, level.language)
      isExact &&= written !== null
      return written ?? String(number)
    })
    return text.trim() === '' ? null : { text: text.trim(), depth, isExact }
  }
}
