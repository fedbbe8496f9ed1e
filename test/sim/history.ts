import { judgeNotes, type Read, readsMax, type Verdicts } from './checkers/linearizable.ts'

/** One insertion and its acknowledgement. Each insertion is a character that no other insertion has. */
export interface Word {
  readonly character: string
  readonly member: number
  /** saved: its device holds it durably. applied: the group has it. */
  acknowledgement: 'nothing' | 'saved' | 'applied'
  /** Somebody took it away again: asked: it may be gone. applied: it is. */
  deletion: 'not' | 'asked' | 'applied'
  noteId: string | null
  /** By the world's clock; Infinity while nobody knows that the group has it. */
  readonly called: number
  returned: number
}

/** The first of the characters: CJK ideographs, one unit each. */
const firstCharacter = 0x4e00
const wordsMax = 20_000

export class History {
  readonly #words: Word[] = []
  /** Notes that somebody purged: what was in them may be gone, or be rescued by several devices. */
  readonly #purged = new Set<string>()
  #reads = 0
  readonly #recentReads: Read[] = []
  /** The highest log index that anybody was told to be applied. */
  acknowledgedIndex = 0

  next(member: number, called: number): Word | null {
    if (this.#words.length >= wordsMax) return null
    const character = String.fromCharCode(firstCharacter + this.#words.length)
    const word: Word = {
      character,
      member,
      acknowledgement: 'nothing',
      deletion: 'not',
      noteId: null,
      called,
      returned: Number.POSITIVE_INFINITY,
    }
    this.#words.push(word)
    return word
  }

  /** `index` is the log's, 0 for what is only saved. */
  acknowledge(word: Word, as: 'saved' | 'applied', at: { index: number; now: number }): void {
    if (word.acknowledgement !== 'applied') word.acknowledgement = as
    if (as === 'saved') return
    word.returned = at.now
    this.acknowledgedIndex = Math.max(this.acknowledgedIndex, at.index)
  }

  /** The words of a piece of text. */
  in(text: string): readonly Word[] {
    const words: Word[] = []
    for (let at = 0; at < text.length; at++) {
      const number = text.charCodeAt(at) - firstCharacter
      if (number < 0) continue // looked up all the same it would cost as much as a hundred words
      const word = this.#words[number]
      if (word !== undefined) words.push(word)
    }
    return words
  }

  /** Somebody deletes this text from a note. Its writer may never have heard which note it made. */
  remove(noteId: string, text: string): readonly Word[] {
    const words = this.in(text)
    for (const word of words) {
      word.noteId ??= noteId
      if (word.deletion === 'not') word.deletion = 'asked'
    }
    return words
  }

  purge(noteId: string, text: string): void {
    this.#purged.add(noteId)
    for (const word of this.in(text)) word.noteId = noteId
  }

  /** Somebody was shown the newest of every note. */
  recordRead(read: Omit<Read, 'found'>, texts: ReadonlyMap<string, string>): void {
    this.#reads++
    if (this.#recentReads.length >= readsMax) return
    const found = new Map([...texts].map(([noteId, text]) => [noteId, this.in(text)]))
    this.#recentReads.push({ ...read, found })
  }

  get reads(): number {
    return this.#reads
  }

  get acknowledged(): number {
    return this.#words.filter(({ acknowledgement }) => acknowledgement !== 'nothing').length
  }

  /** Is there an order that explains what people wrote and read? */
  judge(): Verdicts {
    return judgeNotes(this.#words, this.#recentReads, (noteId) => this.#purged.has(noteId))
  }

  /** What is wrong with these texts, all there are: acknowledged words are there, each once, the others at most once. */
  problems(texts: readonly string[], isForgiven: (word: Word) => boolean): string[] {
    const seen = new Map<Word, number>()
    for (const word of texts.flatMap((text) => this.in(text))) {
      seen.set(word, (seen.get(word) ?? 0) + 1)
    }
    const problems: string[] = []
    this.#words.forEach((word, number) => {
      if (word.noteId !== null && this.#purged.has(word.noteId)) return
      const times = seen.get(word) ?? 0
      const name = `word ${number} of ${word.member}, ${word.acknowledgement}`
      if (times > 1) problems.push(`${name}, is there ${times} times`)
      if (times > 0 && word.deletion === 'applied') problems.push(`${name}, has come back`)
      const isMissing = times === 0 && word.acknowledgement !== 'nothing' && word.deletion === 'not'
      if (isMissing && !isForgiven(word)) problems.push(`${name}, is lost`)
    })
    return problems
  }
}
