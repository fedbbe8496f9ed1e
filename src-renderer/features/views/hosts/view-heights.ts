/** The heights that views had, also before a restart, so that the text around one does not jump when its rows arrive. */
import { storedArray, tryToStore } from '../../../ui/storage.ts'
import { hashOf, isPair } from './hashed-keys.ts'

const storageKey = 'quire.view-heights'
const heightsMax = 300
/** Of a view that was never measured, in CSS pixels. */
const usualHeight = 160

/** By a hash of the key, which holds a note's text. The most recent comes last. */
let heights: Map<number, number> | undefined

function all(): Map<number, number> {
  heights ??= new Map(storedArray(localStorage, storageKey).filter(isPair))
  return heights
}

export function heightOf(key: string): number {
  return all().get(hashOf(key)) ?? usualHeight
}

export function rememberHeight(key: string, height: number): void {
  const known = all()
  const hash = hashOf(key)
  known.delete(hash)
  known.set(hash, height)
  if (known.size > heightsMax) known.delete(known.keys().next().value ?? hash)
}

addEventListener('pagehide', () => {
  if (heights !== undefined) tryToStore(localStorage, storageKey, JSON.stringify([...heights]))
})
