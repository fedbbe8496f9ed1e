import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { useEffect, useEffectEvent, useState } from 'react'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { DocumentState } from './documents.ts'
import { openShared } from './open-document.ts'
import type { PdfPorts } from './pdf-ports.ts'

export type PdfState = DocumentState<PDFDocumentProxy>

/** The file's document, and a function that tries to open it again. */
export function useDocument(
  ports: PdfPorts,
  file: FileInfo,
): readonly [PdfState, retry: () => void] {
  const [state, setState] = useState<PdfState>({ kind: 'loading' })
  const [attempt, setAttempt] = useState(0)
  const open = useEffectEvent(() => openShared(ports, file))
  // biome-ignore lint/correctness/useExhaustiveDependencies: other content, or another attempt, opens it anew.
  useEffect(() => {
    const document = open()
    const show = (): void => setState(document.get())
    const unsubscribe = document.subscribe(show)
    show()
    return () => {
      unsubscribe()
      document.close()
    }
  }, [file.hash, attempt])
  return [state, () => setAttempt(attempt + 1)]
}
