import { type DependencyList, useEffect, useState } from 'react'

/**
 * The result of `load`, which runs again when a dependency changes. Null until the first result. The previous result stays while
 * loading, and if `load` resolves to undefined.
 */
export function useLoaded<T>(
  load: () => Promise<T | undefined>,
  dependencies: DependencyList,
): T | null {
  const [loaded, setLoaded] = useState<T | null>(null)
  useEffect(() => {
    let isCurrent = true
    void load().then((result) => {
      if (isCurrent && result !== undefined) setLoaded(result)
    })
    return () => {
      isCurrent = false
    }
    // biome-ignore lint/correctness/useExhaustiveDependencies: the caller names them.
  }, dependencies)
  return loaded
}
