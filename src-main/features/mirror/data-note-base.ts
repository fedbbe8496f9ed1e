/** [I7] Chooses the merge base of a canvas or a view spec by its data, which every program lays out in its own way. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { isFields, isSameValue } from '../../../src-shared/basics/json.ts'
import { readCanvas, textOf } from '../../../src-shared/canvas/canvas.ts'
import { parseYaml } from '../../../src-shared/merging/view-specs/yaml-parts.ts'
import { countWords } from '../../logic/matching/words.ts'
import { takesBack } from './line-traces.ts'
import type { ChosenBase, SeenText } from './merge-base.ts'

/** One thing that a text says: that a card or an edge exists, one of its words, or another value, such as its place. */
interface Fact {
  readonly key: string
  readonly kind: 'item' | 'word' | 'value'
  /** The card, edge or setting that it belongs to. */
  readonly owner: string
}

interface Version extends SeenText {
  readonly data: unknown
  readonly facts: ReadonlyMap<string, Fact>
  /** The text of each card, by its id. */
  readonly cards: ReadonlyMap<string, string>
}

interface Choice {
  readonly version: Version
  /** What the save lacks, although its writer may never have seen it. */
  readonly doubted: readonly Fact[]
  /** [I12] The writer may have had this version instead. */
  readonly stale?: Version
}

interface Save {
  readonly version: Version
  readonly mayUndo: boolean
  /** Its facts that no known version has. */
  readonly own: readonly Fact[]
  /** The keys of the facts that came with a text that Quire wrote. */
  readonly fromQuire: ReadonlySet<string>
}

/** A program that replaces this many of its own latest words in a card has corrected them. More may be a second program's. */
export const correctedWordsMax = 2

/** Like `chooseBase`, for a readable save. */
export function chooseDataBase(
  kind: DataKind,
  texts: readonly SeenText[],
  saved: string,
  mayUndo: boolean,
): ChosenBase & { readonly staleText?: string | undefined } {
  const versions = texts.map((text) => versionOf(kind, text))
  const version = versionOf(kind, { text: saved })
  const last = versions.length - 1
  const same = versions.findLastIndex(({ data }) => isSameValue(data, version.data))
  if (same === last || (same >= 0 && !mayUndo)) return { index: same, isUnsure: false }
  const steps = versions.map((each, at) => factsOnlyIn(each, versions[at - 1] ?? each))
  const save: Save = {
    version,
    mayUndo,
    own: factsOnlyIn(version, ...versions),
    fromQuire: new Set(
      steps.flatMap((step, at) => (versions[at]?.isRead ? [] : step.map(({ key }) => key))),
    ),
  }
  const first = Math.max(0, same)
  let choice: Choice = { version: versions[first] ?? version, doubted: [] }
  for (const [at, next] of versions.entries()) {
    if (at > first) choice = choiceIfSeen(choice, next, steps[at] ?? [], save) ?? choice
  }
  const index = versions.indexOf(choice.version)
  if (same >= 0 && index < last && mayBeTakenBack(versions.slice(same)))
    return { index: last, isUnsure: true }
  const { facts } = choice.version
  const items = [...facts.values()].filter(isItem)
  // A program that failed to load a canvas saves it without any of its cards.
  const isWiped = items.length > 1 && !items.some(({ key }) => version.facts.has(key))
  const isUnsure =
    isWiped || choice.doubted.some(({ key, kind }) => kind !== 'value' && facts.has(key))
  return { index, isUnsure, staleText: choice.stale?.text }
}

/** Null: the writer has not seen `next`, as far as the save shows. `step`: what `next` has added to the text just before it. */
function choiceIfSeen(
  choice: Choice,
  next: Version,
  step: readonly Fact[],
  save: Save,
): Choice | null {
  const isSaved = ({ key }: Fact): boolean => save.version.facts.has(key)
  const added = factsOnlyIn(next, choice.version)
  const lacking = added.filter((fact) => !isSaved(fact))
  const removed = factsOnlyIn(choice.version, next)
  const returning = removed.filter(isSaved)
  const sure = { version: next, doubted: [] }
  const unsure = { version: next, doubted: [...choice.doubted, ...lacking] }
  if (next.hasGap && lacking.length > 0) return null
  // Nobody makes up the same id.
  const news = step.filter(({ key }) => !choice.version.facts.has(key))
  if (news.filter(isItem).some(isSaved)) return sure
  // An older copy with a card of its own.
  const isFork = lacking.some(isItem) && save.own.some(isItem)
  // A card may have a new word in another line, and still the old wording where that word belongs.
  const isUndone = (owner: string) => {
    const [before = '', after = '', saved = ''] = [choice.version, next, save.version].map(
      ({ cards }) => cards.get(owner),
    )
    return takesBack(before, after, saved)
  }
  const owners = new Set(news.filter(isSaved).map(({ owner }) => owner))
  const undone = new Set([...owners].filter(isUndone))
  const proofs = news.filter((fact) => isSaved(fact) && !undone.has(fact.owner))
  const hasNews = proofs.length > news.length / 2
  if (hasNews && next.isRead && !returning.some(isItem)) return isFork ? unsure : sure
  // A program knows its own saves, and may undo them or replace their cards.
  if (next.isRead && save.mayUndo && !lacking.some(({ key }) => save.fromQuire.has(key)))
    return !isFork && isCorrection(lacking, save) ? { ...unsure, doubted: choice.doubted } : unsure
  if (isFork || returning.some(isItem)) return null
  // Both sides may have made the same change.
  if (hasNews)
    return undone.size > 0 ? { ...unsure, stale: choice.stale ?? choice.version } : unsure
  if (lacking.length > 0 || undone.size > 0 || added.length + removed.length === 0) return null
  if (returning.length === 0) return { ...choice, version: next }
  const mayBeTypedAgain = save.mayUndo && returning.every(({ kind }) => kind === 'word')
  return mayBeTypedAgain ? { ...unsure, stale: choice.stale ?? choice.version } : null
}

function isCorrection(lacking: readonly Fact[], { own }: Save): boolean {
  const lost = lacking.filter(({ kind }) => kind !== 'value')
  return (
    lost.length <= correctedWordsMax &&
    lost.every(({ owner }) => own.some((fact) => fact.kind === 'word' && fact.owner === owner))
  )
}

/**
 * The save equals the first of these versions. That is a stale copy, unless it takes back one change or only deletes. If those were
 * ignored, nobody could delete Quire's latest card in the file.
 */
function mayBeTakenBack(versions: readonly Version[]): boolean {
  const returning = factsOnlyIn(versions[0] as Version, versions.at(-1) as Version)
  return returning.length === 0 || (versions.length === 2 && !returning.some(isItem))
}

function isItem({ kind }: Fact): boolean {
  return kind === 'item'
}

function factsOnlyIn({ facts }: Version, ...others: readonly Version[]): readonly Fact[] {
  return [...facts.values()].filter(({ key }) => !others.some((other) => other.facts.has(key)))
}

function versionOf(kind: DataKind, seen: SeenText): Version {
  const {
    data,
    facts,
    cards = new Map(),
  } = kind === 'canvas' ? readCanvasFacts(seen.text) : readViewSpecFacts(seen.text)
  return { ...seen, data, cards, facts: new Map(facts.map((fact) => [fact.key, fact])) }
}

interface Facts {
  readonly data: unknown
  readonly facts: readonly Fact[]
  readonly cards?: Version['cards']
}

function readCanvasFacts(text: string): Facts {
  const { nodes = [], edges = [] } = readCanvas(text) ?? {}
  const facts = [...nodes, ...edges].flatMap((item) =>
    Object.entries(item).flatMap(([name, value]): readonly Fact[] => {
      if (name === 'text' || name === 'label') return wordFacts(item.id, textOf(item, name))
      const key = JSON.stringify([item.id, name, value])
      return [{ key, kind: name === 'id' ? 'item' : 'value', owner: item.id }]
    }),
  )
  const cards = new Map(nodes.map((node) => [node.id, textOf(node, 'text')]))
  return { data: [nodes, edges], facts, cards }
}

function readViewSpecFacts(text: string): Facts {
  const lines = text.replace(/^\ufeff/, '').split(/\r?\n/)
  const comments = lines.flatMap((line) => /(?<!\S)#.*/.exec(line)?.[0] ?? [])
  const data = [parseYaml(lines)?.data, comments]
  return { data, facts: settingFacts('', data) }
}

/** A view is known by its name, and the other entries of a list by their values. */
function settingFacts(owner: string, value: unknown): readonly Fact[] {
  if (Array.isArray(value))
    return value.flatMap((each) =>
      settingFacts(`${owner}/${isFields(each) ? textOf(each, 'name') : ''}`, each),
    )
  if (isFields(value))
    return Object.entries(value).flatMap(([name, each]) => settingFacts(`${owner}.${name}`, each))
  return [{ key: `${owner} ${String(value)}`, kind: 'word', owner }]
}

function wordFacts(owner: string, text: string): readonly Fact[] {
  return [...countWords(text)].flatMap(([word, count]) =>
    Array.from(
      { length: count },
      (_, at): Fact => ({ key: `${owner} ${word} ${at}`, kind: 'word', owner }),
    ),
  )
}
