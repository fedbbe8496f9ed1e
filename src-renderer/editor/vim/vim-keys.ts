import { Compartment, type Extension } from '@codemirror/state'
import type { Readable } from '../../ui/store.ts'
import { scopedPlugin } from '../scoped-plugin.ts'

/** Vim's keys while the setting is on. Their code loads only then. */
export function vimKeys(isOn: Readable<boolean>): Extension {
  const slot = new Compartment()
  const off: Extension = []
  const follower = scopedPlugin((view, signal) => {
    const follow = async (): Promise<void> => {
      const { vimMode } = await (isOn.get() ? import('./vim-mode.ts') : { vimMode: off })
      const target = isOn.get() ? vimMode : off
      if (!signal.aborted && slot.get(view.state) !== target)
        view.dispatch({ effects: slot.reconfigure(target) })
    }
    signal.addEventListener(
      'abort',
      isOn.subscribe(() => void follow()),
    )
    void follow()
    return {}
  })
  return [slot.of(off), follower]
}
