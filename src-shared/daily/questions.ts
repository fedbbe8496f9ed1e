/** What a template asks before it is filled in. */
import type { Value } from './substitute-values.ts'

export interface Prompt {
  readonly label: string
  /** In the field at first. It is also the answer where nobody can be asked. */
  readonly initial: string
  /** Null: the answer is typed. */
  readonly choices: readonly { readonly label: string; readonly value: string }[] | null
}

export interface Question extends Prompt {
  /** Stays the same if the rest of the template is edited meanwhile. */
  readonly key: string
}

/** By the questions' keys. */
export type Answers = Readonly<Record<string, string>>

/** In UTF-16 units. */
export const answerLengthMax = 10_000

/** Collects the questions of one template while it is filled in, and gives each its answer. */
export class Questions {
  readonly #answers: Answers
  readonly #asked = new Map<string, Question>()
  readonly #counts = new Map<string, number>()

  constructor(answers: Answers = {}) {
    this.#answers = answers
  }

  /** In the order of the template. */
  get asked(): readonly Question[] {
    return [...this.#asked.values()]
  }

  /** `{{ask:Client}}` has one answer, however often it stands in the template. */
  named(label: string): Value {
    return this.#answer({ key: `ask ${label}`, label, initial: '', choices: null })
  }

  /** Each of Templater's prompts has its own answer, as in a list of three goals. */
  prompted(prompt: Prompt): Value {
    const count = (this.#counts.get(prompt.label) ?? 0) + 1
    this.#counts.set(prompt.label, count)
    return this.#answer({ ...prompt, key: `${count} ${prompt.label}` })
  }

  #answer(question: Question): Value {
    this.#asked.set(question.key, question)
    const text = this.#answers[question.key] ?? question.initial
    // A choice is the template's own text, and may be meant as a tag or a link.
    const isChoice = question.choices?.some(({ value }) => value === text) === true
    return { text, isWords: !isChoice && !/^(?:\d+(?:\.\d+)?)?$/.test(text) }
  }
}
