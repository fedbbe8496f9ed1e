import { createStore } from '../../ui/store.ts'
import type { Services } from '../../workspace/services.ts'

type Save = () => Promise<void>

export interface DrawingPorts
  extends Pick<Services, 'bridge' | 'sessions' | 'notices' | 'additions'> {
  /** The open drawings with changes that their notes lack, each by the function that saves it. */
  readonly unsaved: { set(save: Save, isUnsaved: boolean): void }
}

/** Closing, reloading, quitting and hiding the window save the open drawings first. */
export function drawingPorts(services: Services): DrawingPorts {
  const waiting = new Set<Save>()
  const count = createStore(0)
  const flush = async (): Promise<void> =>
    void (await Promise.all([...waiting].map((save) => save())))
  services.unconfirmed.addFile({
    isUnsaved: () => waiting.size > 0,
    problem: () => null,
    flush,
    subscribe: count.subscribe,
  })
  // A phone ends a hidden page without asking.
  document.addEventListener('visibilitychange', () => void flush())
  const set = (save: Save, isUnsaved: boolean): void => {
    if (isUnsaved) waiting.add(save)
    else waiting.delete(save)
    count.set(waiting.size)
  }
  return { ...services, unsaved: { set } }
}
