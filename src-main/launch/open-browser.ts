import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** The program that opens an address in the person's browser; null: there is no screen to open one on. */
export function openerOf(
  platform: string,
  env: Readonly<Record<string, string | undefined>>,
): readonly string[] | null {
  if (platform === 'darwin') return ['open']
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler']
  const hasScreen = env.DISPLAY || env.WAYLAND_DISPLAY || env.BROWSER
  return hasScreen ? ['xdg-open'] : null
}

/**
 * Opens a URL that contains a token. Other users can read process arguments, so the browser gets a one-time URL that redirects
 * to the real one.
 */
export function openBrowser(address: string): void {
  const [command, ...args] = openerOf(process.platform, process.env) ?? []
  if (command === undefined) return
  const path = `/${randomBytes(16).toString('hex')}`
  const server = createServer((request, response) => {
    const isMeant = request.url === path
    response.writeHead(isMeant ? 302 : 404, isMeant ? { location: address } : {}).end()
    if (isMeant) server.close()
  })
  server.unref()
  server.listen(0, '127.0.0.1', () => {
    const { port } = server.address() as AddressInfo
    const opener = spawn(command, [...args, `http://127.0.0.1:${port}${path}`], {
      stdio: 'ignore',
      detached: true,
    })
    opener.on('error', () => undefined) // no opener installed; the URL has been printed
    opener.unref()
  })
}
