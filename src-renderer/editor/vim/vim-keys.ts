import { Compartment, type Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { Readable } from '../../ui/store.ts'
import { scopedPlugin } from '../scoped-plugin.ts'

const loading = new WeakSet<EditorView>()

/** Whether Vim's code is still loading. Until it has loaded, a key that is meant as a command would be typed as text. */
export function isVimLoading(view: EditorView): boolean {
  return loading.has(view)
}

/** Vim's keys while the setting is on. Their code loads only then. */
export function vimKeys(isOn: Readable<boolean>): Extension {
  const slot = new Compartment()
  const off: Extension = []
  const follower = scopedPlugin((view, signal) => {
    const follow = async (): Promise<void> => {
      if (isOn.get()) loading.add(view)
      const { vimMode } = await (isOn.get()
        ? import('./vim-mode.ts').finally(() => loading.delete(view))
        : { vimMode: off })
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
