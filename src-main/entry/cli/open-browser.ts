import { spawn } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** The program that opens an address in the user's browser; null: there is no screen to open one on. */
export function openerOf(
  platform: string,
  env: Readonly<Record<string, string | undefined>>,
): readonly string[] | null {
  if (platform === 'darwin') return ['open']
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler']
  const hasScreen = env.DISPLAY || env.WAYLAND_DISPLAY || env.BROWSER
  return hasScreen ? ['xdg-open'] : null
}

/** How long the one-time URL waits for the browser. */
const browserMsMax = 30_000

/**
 * Opens a URL that contains a token. Other users can read process arguments, so the browser gets a one-time URL that redirects
 * to the real one. Resolves when the browser has followed it or cannot be expected to.
 */
export function openBrowser(
  address: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): Promise<void> {
  const [command, ...args] = openerOf(process.platform, env) ?? []
  if (command === undefined) return Promise.resolve()
  const path = `/${crypto.randomUUID()}`
  return new Promise((resolve) => {
    const server = createServer((request, response) => {
      if (request.url !== path) return void response.writeHead(404).end()
      server.close()
      response.writeHead(302, { location: address, connection: 'close' }).end(resolve)
    })
    server.unref()
    const timer = setTimeout(resolve, browserMsMax)
    server.once('close', () => clearTimeout(timer))
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo
      const url = `http://127.0.0.1:${port}${path}`
      const opener = spawn(command, [...args, url], { env, stdio: 'ignore', detached: true })
      // Without a browser the user still has the printed address.
      opener.on('error', () => resolve()).on('exit', (code) => code === 0 || resolve())
      opener.unref()
    })
  })
}
