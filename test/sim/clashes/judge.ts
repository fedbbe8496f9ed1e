/** Compares what the devices show with the ledger. It knows no rule for a clash of names. */
import { linksOf } from '../../../src-shared/markdown/links.ts'
import type { Computer } from './computer.ts'
import { type Folder, filesMeantBy, isPicture, mirrorOf, targetAt } from './folder.ts'
import type { Ledger, WrittenLink } from './ledger.ts'
import { isReported, type Report, readReports } from './reports.ts'
import {
  isInTrash,
  labelIn,
  markedLinksIn,
  pathOf,
  type Screen,
  type ShownLink,
  type ShownNote,
} from './screen.ts'

export type FaultKind =
  | 'opens another note'
  | 'shows another picture'
  | 'dead link'
  | 'namesake of a target in Trash'
  | 'wrong picture in the mirror'
  | 'lost'
  | 'doubled'
  | 'garbled'
  | 'devices differ'
  | 'no rest'
  | 'needless write'
  | 'written in Trash'
  | 'stuck'

export interface Fault {
  readonly kind: FaultKind
  readonly text: string
}

export type Screens = ReadonlyMap<Computer, Screen>

/** From the best to the worst. A link counts by the worst that any device shows. */
const verdicts = ['kept', 'came alive', 'reported for Trash', 'only reported', 'broken'] as const
type Verdict = (typeof verdicts)[number]

export class Judge {
  /** One for each kind and subject. */
  readonly #faults = new Map<string, Fault>()
  readonly #ledger: Ledger
  readonly #isStrict: boolean
  readonly #verdicts = new Map<WrittenLink, Verdict>()
  readonly #reported = new Set<WrittenLink>()
  /** The notes that every device had in Trash with nothing pending, by label. */
  readonly #trashed = new Map<string, ShownNote>()
  /** A rename rewrites the links in Trash too, and may arrive at any later step. */
  hasRenames = false

  constructor(ledger: Ledger, isStrict: boolean) {
    this.#ledger = ledger
    this.#isStrict = isStrict
  }

  get faults(): Fault[] {
    return [...this.#faults.values()]
  }

  get counts(): Record<string, number> {
    const all = [...this.#verdicts]
    const count = (wanted: Verdict) => all.filter(([, verdict]) => verdict === wanted).length
    return {
      links: all.length,
      ...Object.fromEntries(verdicts.map((verdict) => [verdict, count(verdict)])),
      respelled: all.filter(([{ spellings }]) => spellings.size > 1).length,
      'kept and reported': all.filter(([link, is]) => is === 'kept' && this.#reported.has(link))
        .length,
    }
  }

  accuse(kind: FaultKind, subject: string, text: string): void {
    const key = `${kind} ${subject}`
    if (!this.#faults.has(key)) this.#faults.set(key, { kind, text })
  }

  /** After each step. */
  watchTrash(when: string, screens: Screens): void {
    const all = [...screens.values()].flatMap(({ notes }) => notes)
    for (const label of new Set(all.map((note) => note.label))) {
      const copies = all.filter((note) => note.label === label)
      const before = this.#trashed.get(label)
      const keptOf = (note: ShownNote) => (this.hasRenames ? withoutTargets(note) : note.text)
      const changed = copies.find((copy) => keptOf(copy) !== keptOf(before ?? copies[0]))
      if (copies.some(({ trashed }) => !trashed)) this.#trashed.delete(label)
      else if (before !== undefined && changed !== undefined)
        this.accuse('written in Trash', label, `${label}, ${when}:${change(before, changed)}`)
      else if (changed === undefined && copies.every(({ pending }) => pending === 0))
        this.#trashed.set(label, copies[0])
    }
  }

  /** A joiner's notes are written anew, those in Trash too. */
  forgetTrashOf({ notes }: Screen): void {
    for (const { label } of notes) this.#trashed.delete(label)
  }

  /** With all devices together and at rest. */
  async checkEnd(when: string, screens: Screens): Promise<void> {
    const reports: Report[] = []
    for (const computer of screens.keys())
      if (!computer.isPhone) reports.push(...(await readReports(computer)))
    this.#checkEqual(when, screens)
    for (const [computer, screen] of screens) {
      const where = `on ${computer.name} ${when}`
      this.#checkWords(where, screen)
      this.#checkBystanders(where, screen)
      for (const note of screen.notes.filter(({ trashed }) => !trashed))
        for (const shown of note.links) this.#checkLink(where, screen, note, shown, reports)
      if (computer.hasMirror) this.#checkMirror(where, screen, mirrorOf(computer))
    }
  }

  #checkLink(where: string, screen: Screen, note: ShownNote, shown: ShownLink, reports): void {
    const link = this.#ledger.links.get(shown.word)
    // An import that was killed may lack the target. One that was saved and is missing counts as lost.
    if (link === undefined || ![...link.meant].some((target) => exists(screen, target))) return
    if (isReported(reports, note.id, link)) this.#reported.add(link)
    const verdict = this.#verdictOn(link, shown, screen)
    const worst = this.#verdicts.get(link) ?? 'kept'
    this.#verdicts.set(link, verdicts.indexOf(verdict) > verdicts.indexOf(worst) ? verdict : worst)
    if (verdict !== 'broken' || worst === 'broken') return
    const describe = (target) => this.#ledger.describe(target, screen)
    const [meant] = link.meant
    const lines = [
      `${link.word} in ${describe(note.label)}`,
      `written as ${link.source} for ${describe(meant)}`,
      `${where} it is ${shown.source} and opens ${describe(shown.opens)}`,
      ...link.sightings.map((sighting) => `  ${sighting}`),
    ]
    this.accuse(kindOfMiss(screen, meant, shown), link.word, lines.join('\n    '))
  }

  #verdictOn(link: WrittenLink, { opens }: ShownLink, screen: Screen): Verdict {
    const isGone = (target) => isInTrash(screen, target)
    if (opens === null ? [...link.meant].some(isGone) : link.meant.has(opens)) return 'kept'
    if (this.#reported.has(link))
      return [...link.meant].some(isGone) ? 'reported for Trash' : 'only reported'
    return opens !== null && link.deadOn.size > 0 && !this.#isStrict ? 'came alive' : 'broken'
  }

  #checkWords(where: string, screen: Screen): void {
    const ledger = this.#ledger
    for (const target of ledger.saved) {
      const name = ledger.describe(target)
      if (!exists(screen, target)) this.accuse('lost', target, `${name} is missing ${where}`)
      if (screen.notes.filter(({ label }) => label === target).length > 1)
        this.accuse('doubled', target, `two notes are ${name} ${where}`)
    }
    for (const { word, note: label, isSaved } of ledger.links.values()) {
      const note = screen.notes.find((each) => each.label === label)
      const found = note?.links.filter((link) => link.word === word) ?? []
      const text = `${word} in ${label} ${where}: ${JSON.stringify(note?.text)}`
      if (found.length === 0 && isSaved) this.accuse('lost', word, text)
      // A listed conflict may keep both versions of a line.
      if (found.length > 1 && note.reviews === 0) this.accuse('doubled', word, text)
      if (found.some(({ source }) => !isOneLink(source))) this.accuse('garbled', word, text)
    }
  }

  #checkBystanders(where: string, { notes }: Screen): void {
    for (const { label, text, rev } of notes) {
      const written = this.#ledger.bystanders.get(label)
      if (written !== undefined && (text !== written || rev > 1))
        this.accuse('needless write', label, `${label} has ${rev} versions ${where}: ${text}`)
    }
  }

  #checkEqual(when: string, screens: Screens): void {
    const [[first, screen], ...others] = screens
    const expected = linesOf(screen)
    for (const [computer, other] of others) {
      const shown = linesOf(other)
      const differences = [
        ...expected.filter((line) => !shown.includes(line)).map((line) => `${first.name}: ${line}`),
        ...shown.filter((line) => !expected.includes(line)).map((it) => `${computer.name}: ${it}`),
      ]
      if (differences.length > 0)
        this.accuse('devices differ', '', [when, ...differences].join('\n    '))
    }
  }

  /** Another editor must show the picture that Quire shows. */
  #checkMirror(where: string, screen: Screen, folder: Folder): void {
    const links = screen.notes.flatMap((note) => note.links)
    for (const [path, text] of folder) {
      // A canvas is mirrored byte for byte, so its links are not translated for the folder.
      if (isPicture(path) || path.endsWith('.canvas')) continue
      for (const { word, source } of markedLinksIn(text, false)) {
        const shown = links.filter((link) => link.word === word).map(({ opens }) => opens)
        const picture = screen.pictures.find(({ hash }) => shown.includes(hash))
        if (picture === undefined || picture.isTrashed) continue
        const found = filesMeantBy(folder, path, source).map((each) => targetAt(folder, each))
        if (found.some((target) => shown.includes(target))) continue
        const describe = (target) => this.#ledger.describe(target, screen)
        const fault = `${word} ${source} in ${path} (${labelIn(text)}) ${where}`
        const targets = `${describe(found[0] ?? null)}, and in Quire ${describe(picture.hash)}`
        this.accuse('wrong picture in the mirror', word, `${fault} shows ${targets}`)
      }
    }
  }
}

function kindOfMiss(screen: Screen, meant: string, { opens }: ShownLink): FaultKind {
  if (opens === null) return 'dead link'
  if (isInTrash(screen, meant)) return 'namesake of a target in Trash'
  const isPicture = screen.pictures.some(({ hash }) => hash === opens)
  return isPicture ? 'shows another picture' : 'opens another note'
}

function exists({ notes, pictures }: Screen, target: string): boolean {
  return notes.some(({ label }) => label === target) || pictures.some(({ hash }) => hash === target)
}

function isOneLink(source: string): boolean {
  const [link] = linksOf(source)
  return link?.from === 0 && link.to === source.trimEnd().length
}

function linesOf({ notes, pictures }: Screen): string[] {
  return [
    ...notes.map((note) => JSON.stringify([pathOf(note), note.trashed, note.text, note.links])),
    ...pictures.map(({ path, hash, isTrashed }) => JSON.stringify([path, hash, isTrashed])),
  ]
}

function withoutTargets({ text }: ShownNote): string {
  return text.replace(/\[\[.*?\]\]|\[[^[\]]*\]\(.*\)|"file": ?".*?"/g, 'LINK')
}

function change(before: ShownNote, after: ShownNote): string {
  return `\n    was ${JSON.stringify(before.text)}\n    is  ${JSON.stringify(after.text)}`
}
