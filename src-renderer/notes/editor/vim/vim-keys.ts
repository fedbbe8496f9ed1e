import { Compartment, type Extension } from '@codemirror/state'
import { ViewPlugin } from '@codemirror/view'
import type { Readable } from '../../../ui/store.ts'

/** Vim's keys while the setting is on. Their code loads only then. */
export function vimKeys(isOn: Readable<boolean>): Extension {
  const slot = new Compartment()
  const off: Extension = []
  const follower = ViewPlugin.define((view) => {
    let isAlive = true
    const follow = async (): Promise<void> => {
      const { vimMode } = await (isOn.get() ? import('./vim-mode.ts') : { vimMode: off })
      const target = isOn.get() ? vimMode : off
      if (isAlive && slot.get(view.state) !== target)
        view.dispatch({ effects: slot.reconfigure(target) })
    }
    const unsubscribe = isOn.subscribe(() => void follow())
    void follow()
    return {
      destroy: () => {
        isAlive = false
        unsubscribe()
      },
    }
  })
  return [slot.of(off), follower]
}
