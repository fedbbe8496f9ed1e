/** Writes a Word document off the window's thread, where it can be stopped. Only this script has the library. */
import type { WordRequest, WordResponse } from './request.ts'
import { isReadAsTex, writeDocument } from './write-document.ts'

interface Scope {
  postMessage(response: WordResponse, transferred?: readonly ArrayBuffer[]): void
  onmessage: (event: MessageEvent<WordRequest>) => void
}

const scope = globalThis as unknown as Scope

scope.onmessage = async ({ data }) => {
  try {
    const bytes = await writeDocument(data, () => scope.postMessage({ kind: 'converted' }))
    const unenclosed = data.enclosed.filter((tex) => !isReadAsTex(tex))
    scope.postMessage({ kind: 'written', bytes, unenclosed }, [bytes.buffer])
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    scope.postMessage({ kind: 'failed', message })
  }
}
