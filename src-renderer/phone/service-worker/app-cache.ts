/** The files of one build in the browser's cache. The numbers refer to ../README.md. */
import { isBrowserTooOld } from '../../../src-shared/basics/browsers.ts'
import { manifestPath } from './messages.ts'

/** Written into the service worker by src-main/entry/launch/phone-build.ts. */
export interface Build {
  /** The release, such as `0.5.0`. */
  readonly version: string
  /** A hash over all its files. */
  readonly id: string
  /** The page's script, whose name holds the hash of all others. The page itself differs with each request. */
  readonly entry: string
  /** The SHA-256 of each file, by its path. */
  readonly files: Readonly<Record<string, string>>
}

export interface CachePorts {
  readonly caches: Pick<CacheStorage, 'open' | 'keys' | 'delete' | 'match'>
  fetch(path: string, options: RequestInit): Promise<Response>
}

const pagePath = '/'
const prefix = 'quire-app '

/** Many files that only some PDFs in East Asian scripts need. */
const isOptional = (path: string): boolean => path.startsWith('/pdfjs/cmaps/')

const downloadsMax = 6

export class AppCache {
  readonly #build: Build
  readonly #ports: CachePorts
  readonly #name: string

  constructor(build: Build, ports: CachePorts) {
    this.#build = build
    this.#ports = ports
    this.#name = `${prefix}${build.version} ${build.id}`
  }

  /** Rejects unless the whole build is cached [V32], or if it must not replace the present one [V34]. Keeps what it got, for the next try. */
  async install({ isUpdate }: { readonly isUpdate: boolean }): Promise<void> {
    if (isBrowserTooOld()) throw new Error('the browser is too old for this build')
    if (isUpdate && (await this.#hasLaterBuild())) throw new Error('a later version is installed')
    const lacking = Object.keys(this.#build.files).filter((path) => !isOptional(path))
    const download = async (): Promise<void> => {
      for (let path = lacking.pop(); path !== undefined; path = lacking.pop()) await this.#get(path)
    }
    await Promise.all(Array.from({ length: downloadsMax }, download))
    // Last, so that it marks a build as whole.
    await this.#get(pagePath)
  }

  /** Call it when no page runs on another build any more [V33], and none is being installed. */
  async dropOthers(): Promise<void> {
    for (const name of await this.#names())
      if (name !== this.#name) await this.#ports.caches.delete(name)
  }

  /** Null: the path is no part of the app. A cached file needs no network [V31]. */
  respond(path: string): Promise<Response> | null {
    if (path === pagePath || path === '/phone.html') return this.#get(pagePath)
    return Object.hasOwn(this.#build.files, path) ? this.#get(path) : null
  }

  /** The host writes the collection's name into the manifest. If it does not answer with one, the cached one stays. */
  refreshManifest(): Promise<Response> {
    return this.#download(manifestPath).catch(() => this.#get(manifestPath))
  }

  async #get(path: string): Promise<Response> {
    const options = { cacheName: this.#name, ignoreVary: true }
    return (await this.#ports.caches.match(path, options)) ?? this.#download(path)
  }

  async #download(path: string): Promise<Response> {
    const { caches, fetch } = this.#ports
    const response = await fetch(path, { cache: 'no-store', redirect: 'error' })
    if (!response.ok || !(await this.#belongs(path, response.clone())))
      throw new Error(`the host has no ${path} of this build`)
    await (await caches.open(this.#name)).put(path, response.clone())
    return response
  }

  async #belongs(path: string, response: Response): Promise<boolean> {
    if (path === pagePath) return (await response.text()).includes(this.#build.entry)
    if (path === manifestPath) return (await response.json()).id === pagePath
    const hash = await crypto.subtle.digest('SHA-256', await response.arrayBuffer())
    return new Uint8Array(hash).toHex() === this.#build.files[path]
  }

  async #hasLaterBuild(): Promise<boolean> {
    for (const cacheName of await this.#names()) {
      const [version = ''] = cacheName.slice(prefix.length).split(' ')
      if (version.localeCompare(this.#build.version, 'en', { numeric: true }) <= 0) continue
      const page = await this.#ports.caches.match(pagePath, { cacheName, ignoreVary: true })
      if (page !== undefined) return true
    }
    return false
  }

  async #names(): Promise<readonly string[]> {
    return (await this.#ports.caches.keys()).filter((name) => name.startsWith(prefix))
  }
}
