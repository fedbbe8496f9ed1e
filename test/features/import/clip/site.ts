/** Pages, and servers for them. Every address that a test gives the device is one of these servers. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'

export const prose =
  'The harbor froze in January, and for six weeks the ferries lay still while people walked, skated and drove across the ice to the islands, as their grandparents had.'

export function pageOf(content: string, head = '<title>The frozen harbor</title>'): string {
  return `<!doctype html><html><head>${head}</head><body>
    <nav><a href="/">Home</a> <a href="/shop">Shop</a></nav>
    <article><p>${prose}</p><p>${prose}</p>${content}<p>${prose}</p><p>${prose}</p></article>
    <footer class="footer">All rights reserved</footer></body></html>`
}

export const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64',
)

const scopes = { '127.0.0.1': 'public', '127.0.0.2': 'private' }

/** Loopback stands for the whole network. A name such as `127-0-0-2.invalid` resolves to its number, and no other is looked up. */
export const addressRules = {
  scopeOf: (address: string) => scopes[address] ?? 'own',
  resolve: async (name: string) => {
    const address = name.replace('.invalid', '').replaceAll('-', '.')
    if (!/^127\.0\.0\.[123]$/.test(address)) throw new Error('unknown name')
    return [{ address, family: 4 }]
  },
}

/** Serves `routes`, and a picture at every other path that ends in `.png`. */
export async function startSite(host = '127.0.0.1') {
  const routes: Record<string, string | RequestListener> = {}
  const requests: string[] = []
  const server = createServer((request, response) => {
    const path = request.url ?? ''
    requests.push(path)
    const route = routes[path]
    if (typeof route === 'function') route(request, response)
    else if (route) response.writeHead(200, { 'content-type': 'text/html' }).end(route)
    else if (path.endsWith('.png')) response.end(png)
    else response.writeHead(404).end()
  })
  await once(server.listen(0, host), 'listening')
  const { port } = server.address() as AddressInfo
  const close = (): void => void server.close().closeAllConnections()
  const byName = `http://${host.replaceAll('.', '-')}.invalid:${port}`
  return { at: `http://${host}:${port}`, byName, port, routes, requests, close }
}
