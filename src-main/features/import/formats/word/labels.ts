/** The numbers of a text's paragraphs. With tracked changes there are two counts: without the changes, and with them. */
import { bullet, Counter, type Label, type Numbering } from './numbering.ts'
import { type Change, labelRun } from './runs.ts'
import { childAt, isElement, isOnAt, type XmlElement } from './xml.ts'

const deletions = ['w:del', 'w:moveFrom']
const insertions = ['w:ins', 'w:moveTo']

/** One version of the text. */
class Count {
  readonly #counter = new Counter()
  readonly #numbering: Numbering
  /** The changes whose content this version lacks. */
  readonly #absent: readonly string[]
  /** The parent of the last paragraph, if that runs on into the next because this version lacks its end. */
  #joinedIn: XmlElement | null = null

  constructor(numbering: Numbering, absent: readonly string[]) {
    this.#numbering = numbering
    this.#absent = absent
  }

  next(
    paragraph: XmlElement,
    parent: XmlElement,
    properties: XmlElement | undefined,
  ): Label | null {
    const end = childAt(paragraph, 'w:pPr', 'w:rPr')
    const isJoined = this.#joinedIn === parent
    const lacksEnd = this.#absent.some((name) => childAt(end, name))
    // An empty paragraph that is hidden, or only ends a section, shows no number.
    const mayVanish = lacksEnd || isOnAt(end, 'w:vanish') || childAt(paragraph, 'w:pPr', 'w:sectPr')
    if (mayVanish && !this.#hasContent(paragraph)) {
      if (!lacksEnd) this.#joinedIn = null
      return null
    }
    this.#joinedIn = lacksEnd ? parent : null
    const isNumberAbsent = this.#absent.some((name) => childAt(properties, 'w:numPr', name))
    const place = isJoined || isNumberAbsent ? null : this.#numbering.placeOf(properties)
    return place && this.#counter.next(place)
  }

  #hasContent(node: XmlElement): boolean {
    if (this.#absent.includes(node.name) || isOnAt(node, 'w:rPr', 'w:vanish')) return false
    if (/^(?:[wm]:t|w:delText|w:drawing|w:pict|w:object|w:sym)$/.test(node.name)) return true
    return node.children.some((child) => isElement(child) && this.#hasContent(child))
  }
}

interface ParagraphLabel {
  /** They go before the paragraph's own runs. */
  readonly runs: readonly XmlElement[]
  /** Whether tracked changes alter or remove the number. */
  readonly isReplaced: boolean
  readonly isExact: boolean
}

export class Labels {
  readonly #before: Count
  readonly #after: Count

  constructor(numbering: Numbering) {
    this.#before = new Count(numbering, insertions)
    this.#after = new Count(numbering, deletions)
  }

  /** `change` is that of the row or cell around it. */
  next(paragraph: XmlElement, parent: XmlElement, change: Change): ParagraphLabel {
    const properties = childAt(paragraph, 'w:pPr')
    const former = childAt(properties, 'w:pPrChange', 'w:pPr') ?? properties
    const before = change === 'inserted' ? null : this.#before.next(paragraph, parent, former)
    const after = change === 'deleted' ? null : this.#after.next(paragraph, parent, properties)
    const depth = after?.depth ?? before?.depth ?? 0
    const isReplaced = before !== null && before.text !== after?.text
    const runs = [
      ...(isReplaced && (after === null || before.text !== bullet)
        ? [labelRun(before.text, depth, 'deleted')]
        : []),
      ...(after === null ? [] : [labelRun(after.text, depth, null)]),
    ]
    return { runs, isReplaced, isExact: (after ?? before)?.isExact ?? true }
  }
}
