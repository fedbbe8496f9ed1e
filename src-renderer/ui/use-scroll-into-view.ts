import { type RefObject, useEffect, useRef } from 'react'

/** A ref whose element is scrolled into view when it first appears, and whenever `trigger` changes. */
export function useScrollIntoView<T extends HTMLElement>(trigger: unknown): RefObject<T | null> {
  const ref = useRef<T>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: `trigger` stands for a change of the element.
  useEffect(() => void ref.current?.scrollIntoView({ block: 'nearest' }), [trigger])
  return ref
}
