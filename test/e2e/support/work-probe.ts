/** Counts a page's renders and messages. */

export interface WorkProbe {
  /** The components that React has rendered, each once. */
  readonly rendered: Set<object>
  /** The names of the calls, responses and events. The heartbeat is left out. */
  readonly messages: string[]
  /** The names of the calls that have no response yet, by their id. */
  readonly unanswered: Map<number, string>
  /** The latest of each event that the device batches by time. How many it sends depends on the machine. */
  readonly held: Map<string, string>
  /** Starts counting anew, and holds those events back from now on. */
  start(): void
  release(): void
}

interface Fiber {
  readonly flags: number
  readonly alternate: Fiber | null
  readonly child: Fiber | null
  readonly sibling: Fiber | null
}

/** Runs in the page before its scripts, and sets `workProbe` there. */
export function installWorkProbe(): void {
  let batched: readonly string[] = []
  let socket: WebSocket | undefined
  const probe: WorkProbe = {
    rendered: new Set(),
    messages: [],
    unanswered: new Map(),
    held: new Map(),
    start: () => {
      batched = ['notes', 'status', 'links', 'files']
      probe.rendered.clear()
      probe.messages.length = 0
    },
    release: () => {
      for (const data of probe.held.values())
        socket?.dispatchEvent(new MessageEvent('message', { data }))
      probe.held.clear()
    },
  }

  const record = (name: string): void => {
    if (!name.includes('status/alive')) probe.messages.push(name)
  }
  const receive = (message: MessageEvent<string>): void => {
    const { id, hear: event } = JSON.parse(message.data)
    if (message.isTrusted && batched.includes(event)) {
      probe.held.set(event, message.data)
      message.stopImmediatePropagation()
    } else record(event ?? `response to ${probe.unanswered.get(id)}`)
    probe.unanswered.delete(id)
  }
  class CountingSocket extends WebSocket {
    constructor(url: string, protocols: string[]) {
      super(url, protocols)
      socket = this
      this.addEventListener('message', receive)
    }

    override send(data: string): void {
      const { id, call } = JSON.parse(data)
      probe.unanswered.set(id, call)
      record(call)
      super.send(data)
    }
  }

  // React keeps two fibers for each component, and shares the subtrees that it has skipped.
  const performedWork = 1
  const visit = (fiber: Fiber): void => {
    if (fiber.flags & performedWork && !probe.rendered.has(fiber.alternate ?? fiber))
      probe.rendered.add(fiber)
    if (fiber.child === fiber.alternate?.child) return
    for (let child = fiber.child; child !== null; child = child.sibling) visit(child)
  }
  const devTools = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: (_renderer: number, root: { current: Fiber }) => visit(root.current),
  }
  Object.assign(globalThis, {
    workProbe: probe,
    WebSocket: CountingSocket,
    __REACT_DEVTOOLS_GLOBAL_HOOK__: devTools,
  })
}
