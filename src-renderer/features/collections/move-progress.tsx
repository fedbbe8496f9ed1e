/** Shows the moves and copies to other collections for as long as they take. */
import { t } from '../../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { createStore, useStore } from '../../ui/store.ts'

/** After this time, in ms, the other collection may be waiting for an answer, such as where to store its key. */
export const slowMoveMs = 5_000

/** The sentence of each move that is under way. */
export const sendings = createStore<ReadonlyMap<symbol, string>>(new Map())

export async function whileSending<T>(name: string, send: () => Promise<T>): Promise<T> {
  const key = Symbol()
  const show = (text: string): void => sendings.set(new Map(sendings.get()).set(key, text))
  show(t('Sending to “{name}”…', { name }))
  const timer = setTimeout(
    () => show(t('Waiting for “{name}”… If its window asks a question, answer it.', { name })),
    slowMoveMs,
  )
  try {
    return await send()
  } finally {
    clearTimeout(timer)
    sendings.set(new Map([...sendings.get()].filter(([each]) => each !== key)))
  }
}

export function MoveProgress() {
  const [text] = useStore(sendings).values()
  if (text === undefined) return null
  return (
    <div className="notice-progress">
      <span className="notice-text">{escapeBidi(text)}</span>
      <progress aria-label={escapeBidi(text)} aria-live="off" />
    </div>
  )
}
