import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  AppCache,
  type Build,
  type CachePorts,
} from '../../../src-renderer/phone/service-worker/app-cache.ts'
import { cases } from '../../support/volume.ts'

const characterMap = '/pdfjs/cmaps/UniJIS.bcmap'

interface Release {
  readonly build: Build
  readonly contents: Readonly<Record<string, string>>
}

function release(version: string): Release {
  const entry = `/assets/phone-${version}.js`
  const paths = [entry, `/assets/katex-${version}.js`, '/phone-worker.js', characterMap]
  const contents = Object.fromEntries(paths.map((path) => [path, `${path} of ${version}`]))
  const hashOf = (path: string) => createHash('sha256').update(`${contents[path]}`).digest('hex')
  const files = Object.fromEntries(paths.map((path) => [path, hashOf(path)]))
  return {
    build: { version, id: `id-${version}`, entry, files },
    contents: { ...contents, '/': `<script src=".${entry}">` },
  }
}

/** A browser's caches, and the host that it asks. */
class World implements CachePorts {
  readonly stored = new Map<string, Map<string, Response>>()
  readonly requests: string[] = []
  host: (path: string) => string | undefined = () => undefined

  readonly caches = {
    keys: async () => [...this.stored.keys()],
    delete: async (name: string) => this.stored.delete(name),
    match: async (path: RequestInfo | URL, options?: MultiCacheQueryOptions) =>
      this.stored.get(`${options?.cacheName}`)?.get(String(path))?.clone(),
    open: async (name: string) => {
      const cache = this.stored.get(name) ?? new Map<string, Response>()
      this.stored.set(name, cache)
      return { put: async (path, response) => void cache.set(String(path), response) } as Cache
    },
  }

  readonly fetch = async (path: string): Promise<Response> => {
    this.requests.push(path)
    const body = this.host(path)
    const headers = { 'content-security-policy': "default-src 'none'" }
    return new Response(body ?? 'Not found', { status: body === undefined ? 404 : 200, headers })
  }

  async install({ build, contents }: Release, isUpdate = true): Promise<AppCache> {
    this.host = (path) => contents[path]
    const cache = new AppCache(build, this)
    await cache.install({ isUpdate })
    return cache
  }
}

const textOf = async (cache: AppCache, path: string) => (await cache.respond(path))?.text()

test('[V31] an installed app is served with its headers, and without any request', async () => {
  const world = new World()
  const { contents } = release('0.5.0')
  const cache = await world.install(release('0.5.0'))
  world.requests.length = 0
  for (const path of Object.keys(contents).filter((each) => each !== characterMap))
    expect(await textOf(cache, path)).toBe(contents[path])
  expect(await textOf(cache, '/phone.html')).toBe(contents['/'])
  const worker = await cache.respond('/phone-worker.js')
  expect(worker?.headers.get('content-security-policy')).toBe("default-src 'none'")
  expect(world.requests).toEqual([])
})

test('a character map is fetched on first use, and then kept', async () => {
  const world = new World()
  const cache = await world.install(release('0.5.0'))
  expect(world.requests).not.toContain(characterMap)
  await cache.respond(characterMap)
  world.host = () => undefined
  expect(await textOf(cache, characterMap)).toBe(`${characterMap} of 0.5.0`)
})

test('what is no part of the app is left to the network', async () => {
  const cache = await new World().install(release('0.5.0'))
  for (const path of ['/setup', '/index.html', '/service-worker.js', 'constructor'])
    expect(cache.respond(path)).toBeNull()
})

test.each(['/', '/phone-worker.js', '/assets/katex-0.6.0.js'])(
  '[V32] an installation fails if %s is missing or of another build, and the next one completes it',
  async (faulty) => {
    const next = release('0.6.0')
    for (const instead of [undefined, '<script src="./assets/phone-0.7.0.js">']) {
      const world = new World()
      world.host = (path) => (path === faulty ? instead : next.contents[path])
      await expect(new AppCache(next.build, world).install({ isUpdate: true })).rejects.toThrow(
        `the host has no ${faulty}`,
      )
      expect(await textOf(await world.install(next), faulty)).toBe(next.contents[faulty])
    }
  },
)

test('[V33] a file that the browser has dropped is not replaced by one of another build', async () => {
  const world = new World()
  const cache = await world.install(release('0.5.0'))
  for (const files of world.stored.values()) files.delete('/phone-worker.js')
  world.host = (path) => release('0.6.0').contents[path]
  await expect(cache.respond('/phone-worker.js')).rejects.toThrow('the host has no')
})

test('[V33] the old build is served until the new one drops it, which leaves other caches alone', async () => {
  const world = new World()
  await world.caches.open('something else')
  const old = await world.install(release('0.5.0'))
  const next = await world.install(release('0.6.0'))
  expect(await textOf(old, '/assets/katex-0.5.0.js')).toBe('/assets/katex-0.5.0.js of 0.5.0')
  expect(await textOf(old, '/phone-worker.js')).toBe('/phone-worker.js of 0.5.0')
  await next.dropOthers()
  expect(await world.caches.keys()).toEqual(['something else', 'quire-app 0.6.0 id-0.6.0'])
})

test('[V34] an earlier release is refused, unless the phone has no app that runs', async () => {
  const world = new World()
  await world.install(release('0.10.0'))
  await expect(world.install(release('0.9.0'))).rejects.toThrow('a later version is installed')
  await expect(world.install(release('0.9.0'), false)).resolves.toBeDefined()
})

test('[V34] a browser that is too old for a build fetches none of it, and takes it once it is updated', async () => {
  const world = new World()
  const old = await world.install(release('0.8.0'))
  world.requests.length = 0
  onTestFinished(() => void vi.unstubAllGlobals())
  vi.stubGlobal('RegExp', new Proxy(RegExp, { has: (_, name) => name !== 'escape' }))
  await expect(world.install(release('0.9.0'))).rejects.toThrow('the browser is too old')
  expect(world.requests).toEqual([])
  expect(await textOf(old, '/phone-worker.js')).toBe('/phone-worker.js of 0.8.0')
  vi.unstubAllGlobals()
  await expect(world.install(release('0.9.0'))).resolves.toBeDefined()
})

test('whatever the host serves and however an update is cut off, the active build is whole and never goes back', async () => {
  const step = fc.record({
    minor: fc.integer({ min: 8, max: 11 }),
    /** The host changes to this release after so many requests; 7 is none at all. */
    nextMinor: fc.integer({ min: 7, max: 11 }),
    after: fc.nat(6),
  })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 6 }), async (steps) => {
      const world = new World()
      let activeMinor = 9
      let active = await world.install(release('0.9.0'))
      for (const { minor, nextMinor, after } of steps) {
        const offered = release(`0.${minor}.0`)
        const later: Release['contents'] =
          nextMinor === 7 ? {} : release(`0.${nextMinor}.0`).contents
        world.requests.length = 0
        world.host = (path) => (world.requests.length > after ? later : offered.contents)[path]
        const cache = new AppCache(offered.build, world)
        const [installed] = await Promise.allSettled([cache.install({ isUpdate: true })])
        if (installed.status === 'fulfilled') {
          expect(minor).toBeGreaterThanOrEqual(activeMinor)
          await cache.dropOthers()
          active = cache
          activeMinor = minor
        }
        world.host = () => undefined
        for (const [path, text] of Object.entries(release(`0.${activeMinor}.0`).contents))
          if (path !== characterMap) expect(await textOf(active, path)).toBe(text)
      }
    }),
    cases(25),
  )
})

test('[V32] the manifest may name a collection, and only a manifest of the app replaces it', async () => {
  const path = '/manifest.webmanifest'
  const named = (name: string) => JSON.stringify({ id: '/', name })
  const { build, contents } = release('0.8.0')
  const withManifest = (manifest: string): Release => ({
    build: { ...build, files: { ...build.files, [path]: 'the hash of the unnamed one' } },
    contents: { ...contents, [path]: manifest },
  })
  await expect(new World().install(withManifest('<h1>Sign in</h1>'))).rejects.toThrow()

  const world = new World()
  const cache = await world.install(withManifest(named('Work')))
  const refreshed = async () => (await cache.refreshManifest()).text()
  world.host = () => named('Office')
  expect(await textOf(cache, path)).toBe(named('Work'))
  expect(await refreshed()).toBe(named('Office'))
  for (const answer of [undefined, '<h1>Sign in</h1>', 'null', '{"id":"/other"}']) {
    world.host = () => answer
    expect(await refreshed()).toBe(named('Office'))
  }
  expect(await textOf(cache, path)).toBe(named('Office'))
})
