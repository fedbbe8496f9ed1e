import { useEffect, useRef, useState } from 'react'

/** A value must be stable this long before it is shown, in ms: users need time to read, and screen readers announce each change. */
export const settledMs = 1_000
/** The longest time that an outdated value is shown while the value keeps changing, in ms. */
const outdatedMsMax = 3_000

/** Debounces a value. The first value and urgent values are returned at once. */
export function useSettled<T extends string | null>(value: T, isUrgent = false): T {
  const [settled, setSettled] = useState(value)
  const outdatedSince = useRef<number | null>(null)
  useEffect(() => {
    if (value === settled) {
      outdatedSince.current = null
      return
    }
    if (isUrgent || settled === null) return setSettled(value)
    outdatedSince.current ??= performance.now()
    const left = outdatedSince.current + outdatedMsMax - performance.now()
    const timer = setTimeout(() => setSettled(value), Math.min(settledMs, left))
    return () => clearTimeout(timer)
  }, [value, settled, isUrgent])
  return isUrgent ? value : settled
}
