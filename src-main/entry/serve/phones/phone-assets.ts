import { join } from 'node:path'
import { assetType, pageOf, readOnce, sameOrigin, workerHeaders } from '../assets.ts'

const pageName = 'phone.html'
/** The names that a build gives. No part begins or ends with a dot, and none is escaped, so a path cannot leave the folder. */
const builtPath = /^(\/[\w@~-]+(\.[\w@~-]+)*)+$/

/** A cached app whose host has a new address opens its socket there. */
const connect = "'self' wss:"
const scripts = "default-src 'none'; script-src 'self'"
/** A worker does not inherit the page's policy. */
const workerPolicies: Readonly<Record<string, string>> = {
  'phone-worker.js': `${scripts}; connect-src ${connect}`,
  'service-worker.js': `${scripts}; connect-src 'self'`,
}

/** The phone's page, or another file of the built window. Null: there is none, or it is the desktop's page. */
export async function phoneAsset(root: string, path: string): Promise<Response | null> {
  if (path !== '/' && !builtPath.test(path)) return null
  const name = path === '/' ? pageName : path.slice(1)
  const type = assetType(name)
  if (type === undefined || (name.endsWith('.html') && name !== pageName)) return null
  // Only these have a hash in their names.
  const isImmutable = name.startsWith('assets/')
  const bytes = await readOnce(join(root, name), isImmutable)
  if (bytes === null) return null
  const headers = {
    ...sameOrigin,
    'content-type': type,
    'cache-control': isImmutable ? 'public, max-age=31536000, immutable' : 'no-cache',
    'referrer-policy': 'no-referrer',
  }
  if (name === pageName) {
    const more = ["manifest-src 'self'", "worker-src 'self'"]
    const page = pageOf(bytes.toString('utf8'), "'self'", "'self'", more)
    return new Response(page.body, { headers: { ...headers, ...page.headers } })
  }
  const policy = workerPolicies[name.toLowerCase()]
  const own = policy === undefined ? workerHeaders(name) : { 'content-security-policy': policy }
  return new Response(bytes, { headers: { ...headers, ...own } })
}
