import type { ComponentType } from 'react'
import type { DialogProps } from './dialog.tsx'
import { createService } from './service.ts'
import { createStore, type Readable, useStore } from './store.ts'

/** The dialog that a command has opened. There is one at a time. */
export interface Dialogs extends Readable<ComponentType<DialogProps> | null> {
  open(dialog: ComponentType<DialogProps>): void
  /** Does nothing if another dialog has taken its place. */
  close(dialog: ComponentType<DialogProps>): void
}

export function createDialogs(): Dialogs {
  const store = createStore<ComponentType<DialogProps> | null>(null)
  return {
    get: store.get,
    subscribe: store.subscribe,
    open: store.set,
    close: (dialog) => store.get() === dialog && store.set(null),
  }
}

export const [useDialogs, provideDialogs] = createService<Dialogs>()

export function OpenDialog({ dialogs }: { readonly dialogs: Dialogs }) {
  const Open = useStore(dialogs)
  return Open === null ? null : <Open onClose={() => dialogs.close(Open)} />
}
