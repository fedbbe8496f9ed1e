import { type ComponentType, useEffect, useState } from 'react'
import { useKeysWait } from './held-keys/use-keys-wait.ts'
import { createStore, useStore } from './store.ts'

const loaders: (() => void)[] = []

/** A component whose code is not part of the start. Unlike `lazy`, it renders at once when loaded, and retries a failed load. Keys wait for it. */
export function defer<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  { isPreloaded = true }: { readonly isPreloaded?: boolean } = {},
): ComponentType<Props> {
  const loaded = createStore<ComponentType<Props> | null>(null)
  // Only a lost connection makes it fail, and the window already shows that.
  if (isPreloaded) loaders.push(() => void load().then(loaded.set, () => undefined))
  return function Deferred(props) {
    const Loaded = useStore(loaded)
    const [hasFailed, setFailed] = useState(false)
    useEffect(() => void load().then(loaded.set, () => setFailed(true)), [])
    useKeysWait(Loaded !== null ? 'over' : hasFailed ? 'failed' : 'waiting')
    return Loaded === null ? null : <Loaded {...props} />
  }
}

/** Call after the first render, so that the components are there before they are needed. */
export function loadDeferred(): void {
  for (const start of loaders) start()
}
