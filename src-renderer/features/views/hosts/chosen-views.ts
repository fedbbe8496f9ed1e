/** Which of its views each embedded base showed last on this device. */
import { createStoredList } from '../../../ui/stored.ts'
import { hashOf, isPair } from './hashed-keys.ts'

const choicesMax = 500

/** The most recent comes last. */
const choices = createStoredList('quire.chosen-views', isPair)

export function storedChoice(key: string): number | undefined {
  const hash = hashOf(key)
  return choices.get().find(([each]) => each === hash)?.[1]
}

export function storeChoice(key: string, index: number): void {
  const hash = hashOf(key)
  const others = choices.get().filter(([each]) => each !== hash)
  choices.set([...others.slice(1 - choicesMax), [hash, index]])
}
