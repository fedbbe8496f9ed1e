import { useLayoutEffect } from 'react'
import { type InUse, notInUse } from '../../../ui/held-entries.ts'
import type { View } from '../use-view.ts'

/** Tells the view which of its rows the user is interacting with. */
export function useRowsInUse({ setInUse }: View, { pointed, edited, cursor }: InUse): void {
  useLayoutEffect(() => setInUse({ pointed, edited, cursor }), [setInUse, pointed, edited, cursor])
  useLayoutEffect(() => () => setInUse(notInUse), [setInUse])
}
