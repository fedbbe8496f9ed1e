import type { Multicast, MulticastSession } from './multicast.ts'

/** Loads its library at the first session, which a device that is alone never opens. Calls wait for that, in their order. */
export function lazyMulticast(load: () => Promise<Multicast>): Multicast {
  return {
    open: (failed) => {
      const opening: Promise<MulticastSession | null> = load()
        .then((multicast) => multicast.open(failed))
        .catch((error: NodeJS.ErrnoException) => {
          failed({ on: '*', code: error.code ?? error.message })
          return null
        })
      return {
        advertise: (service) => void opening.then((session) => session?.advertise(service)),
        browse: (handlers) => void opening.then((session) => session?.browse(handlers)),
        close: (goodbye) => opening.then((session) => session?.close(goodbye)),
      }
    },
  }
}
