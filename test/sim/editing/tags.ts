import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'

interface Tag {
  readonly noteId: string
  readonly device: string
  readonly name: string
  isAdded: boolean
  /** What its device's outbox held last of it; undefined: nothing yet. */
  stored: boolean | undefined
  isForgiven: boolean
}

/** Tags that one device adds and may take away again: a repeat that is applied late would bring one back. */
export class Tags {
  readonly #tags: Tag[] = []

  add(noteId: string, device: string): string {
    const name = `tag ${this.#tags.length}`
    this.#tags.push({ noteId, device, name, isAdded: true, stored: undefined, isForgiven: false })
    return name
  }

  /** One of the device's own that it shows on this note, to be taken away; null when there is none. */
  remove(noteId: string, device: string, visible: readonly string[]): string | null {
    const matching = this.#tags.find(
      (tag) =>
        tag.noteId === noteId &&
        tag.device === device &&
        tag.isAdded &&
        !tag.isForgiven &&
        visible.includes(tag.name),
    )
    if (matching === undefined) return null
    matching.isAdded = false
    return matching.name
  }

  recordSaved(command: NoteCommand): void {
    if (command.kind !== 'note.tags') return
    for (const tag of this.#tags) {
      if (command.add.includes(tag.name)) tag.stored = true
      if (command.remove.includes(tag.name)) tag.stored = false
    }
  }

  crash(device: string): void {
    for (const tag of this.#tags) {
      if (tag.device === device && tag.stored !== tag.isAdded) tag.isForgiven = true
    }
  }

  /** How many are missing, and how many are there although they were taken away. */
  count(tagsOf: (noteId: string) => readonly string[]): { lost: number; duplicated: number } {
    const tags = this.#tags.filter((tag) => !tag.isForgiven)
    const isThere = (tag: Tag) => tagsOf(tag.noteId).includes(tag.name)
    return {
      lost: tags.filter((tag) => tag.isAdded && !isThere(tag)).length,
      duplicated: tags.filter((tag) => !tag.isAdded && isThere(tag)).length,
    }
  }
}
