import { lazy } from 'react'
import { unknownType } from '../../../src-shared/files/media.ts'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import type { Services } from '../../workspace/services.ts'
import { PdfWidget } from './embed-widget.ts'
import { parseFragment, selectionIn } from './pdf-link.ts'
import type { PdfPorts } from './pdf-ports.ts'

const PdfPage = lazy(async () => ({ default: (await import('./pdf-page.tsx')).PdfPage }))

/** PDFs in tabs, in notes and on paper. pdf.js loads when the first one is met. */
export function pdfViewer(
  { bridge, notices, router }: Pick<Services, 'bridge' | 'notices' | 'router'>,
  openAddress: PdfPorts['openAddress'],
): FileViewer {
  const ports: PdfPorts = {
    bridge,
    readFile: bridge.readFile,
    openFile: router.openFile,
    openAt: router.openAt,
    openAddress,
    notify: notices.notify,
    clear: notices.clear,
  }
  return {
    // Some programs write other bytes before the header, and the type is then unknown.
    shows: ({ type, path }) =>
      type === 'application/pdf' || (type === unknownType && /\.pdf$/i.test(path)),
    isDocument: true,
    locationOf: (fragment) => ({
      page: parseFragment(fragment).page,
      passage: selectionIn(fragment),
    }),
    Page: (props) => <PdfPage {...props} ports={ports} />,
    embed: (embed) => new PdfWidget({ embed, ports }),
    print: async ({ file, fragment }) =>
      (await import('./printed-page.ts')).printedPage(ports, file, parseFragment(fragment).page),
  }
}
