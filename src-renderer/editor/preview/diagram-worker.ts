/** Lays out Mermaid diagrams off the window's thread, where a slow one can be stopped. */

export interface DiagramRequest {
  /** The address of Mermaid's prebuilt script. */
  readonly library: string
  readonly source: string
  readonly config: object
}

export type DiagramResponse =
  | { readonly svg: string; readonly width: number; readonly height: number }
  | { readonly error: string }

interface Scope {
  importScripts(address: string): void
  postMessage(response: DiagramResponse): void
  onmessage: (event: MessageEvent<DiagramRequest>) => void
  fetch: unknown
  mermaid?: {
    render(id: string, source: string, options: object): Promise<DiagramResponse & { svg: string }>
  }
}

const scope = globalThis as unknown as Scope

// The page's content security policy does not reach into a worker.
scope.fetch = () => Promise.reject(new Error('A diagram loads nothing from the network.'))

scope.onmessage = async ({ data: { library, source, config } }) => {
  try {
    if (scope.mermaid === undefined) scope.importScripts(library)
    const drawn = await scope.mermaid?.render('diagram', source, { config })
    if (drawn === undefined || 'error' in drawn) throw new Error('Mermaid did not load.')
    scope.postMessage({ svg: drawn.svg, width: drawn.width, height: drawn.height })
  } catch (error) {
    scope.postMessage({ error: error instanceof Error ? error.message : String(error) })
  }
}
