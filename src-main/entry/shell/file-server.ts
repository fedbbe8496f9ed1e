import { session } from 'electron'
import type { FileApi } from '../../features/files/file-api.ts'
import { parseProxyList } from '../../features/files/web/proxy.ts'
import { serveInlineFile } from '../serve/file-response.ts'
import { windowOrigin } from './channels.ts'

export type FileServer = (request: Request) => Promise<Response>

/** Serves attachments to the pages, and images from the web, which are fetched through the system's proxy. */
export function fileServer(files: FileApi): FileServer {
  files.setProxyResolver(async (url) =>
    parseProxyList(await session.defaultSession.resolveProxy(url)),
  )
  return async (request) => {
    const response = await serveInlineFile(files, request)
    // So that a page of ours can copy a picture.
    response.headers.set('access-control-allow-origin', windowOrigin)
    return response
  }
}
