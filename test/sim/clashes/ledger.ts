/** All that the judge knows: what was written, what each link opened then, and what was seen of it after each step. */
import { hashOf } from '../alone/desk.ts'
import { isInTrash, pathOf, type Screen, type ShownLink, type Target } from './screen.ts'

export interface WrittenLink {
  readonly word: string
  /** The label of its note. */
  readonly note: string
  readonly source: string
  /** None: it was dead. Two: a name changed while it was being written. */
  readonly meant: Set<Target>
  /** The device has said that it is saved. */
  isSaved: boolean
  /** The devices that showed it dead while its target was in Trash, and not with its target since. It may come alive. */
  readonly deadOn: Set<string>
  /** Each change that some device showed, in words. */
  readonly sightings: string[]
  readonly spellings: Set<string>
}

export class Ledger {
  readonly links = new Map<string, WrittenLink>()
  /** The labels of the notes, and the hashes of the pictures, that a device has said are saved. */
  readonly saved = new Set<Target>()
  /** The texts of the notes whose links no step concerns, by label. */
  readonly bystanders = new Map<string, string>()
  readonly #pictureLabels = new Map<Target, string>()
  readonly #lastSeen = new Map<string, string>()

  newPicture(label: string): { bytes: Buffer; hash: Target } {
    const content = `The picture ${label}.`
    this.#pictureLabels.set(hashOf(content), label)
    return { bytes: Buffer.from(content), hash: hashOf(content) }
  }

  /** Call before the link is written, since the device may be killed at any time. */
  newLink(word: string, note: string, source: string, meant: Target | null): WrittenLink {
    const link = {
      word,
      note,
      source,
      meant: new Set(meant === null ? [] : [meant]),
      isSaved: false,
      deadOn: new Set<string>(),
      sightings: [],
      spellings: new Set([source]),
    }
    this.links.set(word, link)
    return link
  }

  /** With the name that it has on that screen, if there is one. */
  describe(target: Target | null, screen?: Screen): string {
    if (target === null) return 'nothing'
    const label = this.#pictureLabels.get(target) ?? target
    const note = screen?.notes.find((each) => each.label === target)
    const path = note ? pathOf(note) : screen?.pictures.find(({ hash }) => hash === target)?.path
    if (path === undefined) return label
    return `${label} (${path}${isInTrash(screen, target) ? ', in Trash' : ''})`
  }

  observe(when: string, device: string, screen: Screen): void {
    for (const note of screen.notes.filter(({ trashed }) => !trashed))
      for (const shown of note.links) this.#observeLink(when, device, screen, shown)
  }

  #observeLink(when: string, device: string, screen: Screen, shown: ShownLink): void {
    const { word, source, opens } = shown
    const link = this.links.get(word)
    if (link === undefined) return
    link.spellings.add(source)
    if (link.meant.has(opens)) link.deadOn.delete(device)
    if (opens === null && [...link.meant].some((each) => isInTrash(screen, each)))
      link.deadOn.add(device)
    const key = `${word} on ${device}`
    const seen = `${source} ${opens}`
    if (this.#lastSeen.get(key) === seen) return
    this.#lastSeen.set(key, seen)
    link.sightings.push(`${when}, on ${device}: ${source} opens ${this.describe(opens, screen)}`)
  }
}
