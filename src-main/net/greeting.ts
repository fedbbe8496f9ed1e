import type { Clock } from '../../src-shared/base/clock.ts'
import type { Bye, Hello } from './hello.ts'
import { helloMs } from './limits.ts'
import type { PeerLink } from './link.ts'

export interface Greeted {
  /** Hands over the link. Call `link.listen` before returning, or frames are lost. */
  hello(hello: Hello): void
  /** The link ended without a hello. `bye` is the peer's reason, if it sent one. */
  failed(reason: string, bye: Bye | null): void
}

/** Waits for the first frame of a link, which must be a hello, and calls `greeted` exactly once. */
export function greet(link: PeerLink, clock: Clock, greeted: Greeted): void {
  let isOver = false
  const fail = (reason: string, bye: Bye | null = null) => {
    if (isOver) return
    isOver = true
    stopClock()
    greeted.failed(reason, bye)
  }
  const stopClock = clock.after(helloMs, () => link.terminate('no hello in time'))
  link.listen({
    onActivity: () => undefined,
    closed: (reason) => fail(reason),
    frame: (frame) => {
      if (isOver) return
      if (frame.kind === 'bye') return fail(frame.bye.reason, frame.bye)
      if (frame.kind !== 'hello') return link.reject(`a ${frame.kind} before a hello`)
      isOver = true
      stopClock()
      greeted.hello(frame.hello)
    },
  })
}
