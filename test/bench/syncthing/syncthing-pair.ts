/** Two Syncthing processes that share a folder. They know only each other's address on loopback, from their first start on. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { copyFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { unassignedPort } from '../../support/tcp-proxy.ts'
import { type Collection, type Pair, poll } from './pair.ts'

export const howToGetSyncthing = `This benchmark needs Syncthing 2 on the PATH. Get it from conda-forge:
  micromamba create -y -p /tmp/syncthing -c conda-forge 'syncthing>=2'
  export PATH=$PATH:/tmp/syncthing/bin
or unpack a release from https://syncthing.net/downloads/.`

/** Null unless Syncthing 2 is on the PATH. */
export function syncthingVersion(): string | null {
  const { stdout } = spawnSync('syncthing', ['version'], { encoding: 'utf8' })
  return /^syncthing v(2\.\S+)/.exec(stdout ?? '')?.[1] ?? null
}

class Syncthing {
  readonly folder: string
  readonly id: string
  readonly address: string
  readonly #home: string
  readonly #gui: string
  readonly #key = randomUUID()
  #process: ChildProcess | null = null

  /** `generate` only writes files. */
  constructor(dir: string, port: number, guiPort: number) {
    this.folder = join(dir, 'folder')
    this.#home = join(dir, 'home')
    this.address = `tcp://127.0.0.1:${port}`
    this.#gui = `127.0.0.1:${guiPort}`
    mkdirSync(join(this.folder, '.stfolder'), { recursive: true })
    const home = ['--home', this.#home]
    execFileSync('syncthing', ['generate', ...home, '--no-port-probing'], { stdio: 'ignore' })
    this.id = execFileSync('syncthing', ['device-id', ...home], { encoding: 'utf8' }).trim()
  }

  get pid(): number {
    return this.#process?.pid ?? 0
  }

  /** Replaces the generated configuration. What is left out has its default. */
  shareWith(other: Syncthing): void {
    const file = join(this.#home, 'config.xml')
    const [opening] = readFileSync(file, 'utf8').split('\n')
    const config = `${opening}
      <folder id="notes" path="${this.folder}" type="sendreceive" rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="10">
        <device id="${this.id}"/>
        <device id="${other.id}"/>
        <pullerDelayS>0</pullerDelayS>
        <caseSensitiveFS>true</caseSensitiveFS>
      </folder>
      <device id="${this.id}"><address>${this.address}</address></device>
      <device id="${other.id}"><address>${other.address}</address></device>
      <gui enabled="true" tls="false"><address>${this.#gui}</address><apikey>${this.#key}</apikey></gui>
      <options>
        <listenAddress>${this.address}</listenAddress>
        <globalAnnounceEnabled>false</globalAnnounceEnabled>
        <localAnnounceEnabled>false</localAnnounceEnabled>
        <announceLANAddresses>false</announceLANAddresses>
        <relaysEnabled>false</relaysEnabled>
        <natEnabled>false</natEnabled>
        <stunKeepaliveStartS>0</stunKeepaliveStartS>
        <urAccepted>-1</urAccepted>
        <crashReportingEnabled>false</crashReportingEnabled>
        <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
        <startBrowser>false</startBrowser>
        <setLowPriority>false</setLowPriority>
      </options>
    </configuration>`
    writeFileSync(file, config)
  }

  /** `STMONITORED` leaves out the process that only restarts Syncthing and reports its crashes. */
  start(): void {
    const flags = ['--no-browser', '--no-restart', '--no-upgrade', '--no-port-probing']
    this.#process = spawn('syncthing', ['serve', '--home', this.#home, ...flags], {
      stdio: 'ignore',
      env: { ...process.env, STMONITORED: 'yes' },
    })
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    if (this.#process?.kill(signal)) await once(this.#process, 'exit')
    this.#process = null
  }

  /** Resolves when the scan is over. */
  async scan(paths: readonly string[]): Promise<void> {
    const subs = paths.map((path) => `&sub=${encodeURIComponent(path)}`).join('')
    const response = await this.#call('POST', `db/scan?folder=notes${subs}`)
    if (!response.ok) throw new Error(`Syncthing did not scan: ${await response.text()}`)
  }

  /** False also while it does not listen yet. */
  async hasFiles(count: number): Promise<boolean> {
    const response = await this.#call('GET', 'db/status?folder=notes').catch(() => null)
    if (!response?.ok) return false
    return ((await response.json()) as { localFiles: number }).localFiles === count
  }

  hasLine(path: string, line: string): boolean {
    try {
      return readFileSync(join(this.folder, path), 'utf8').includes(line)
    } catch {
      return false // it is being replaced
    }
  }

  #call(method: string, path: string): Promise<Response> {
    return fetch(`http://${this.#gui}/rest/${path}`, {
      method,
      headers: { 'x-api-key': this.#key },
    })
  }
}

export async function syncthingPair({ notes, files }: Collection): Promise<Pair> {
  const dir = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const create = async (name: string): Promise<Syncthing> =>
    new Syncthing(join(dir, name), await unassignedPort(), await unassignedPort())
  const first = await create('first')
  const second = await create('second')
  first.shareWith(second)
  second.shareWith(first)
  const close = async (): Promise<void> => {
    await Promise.all([first.end('SIGKILL'), second.end('SIGKILL')])
    rmSync(dir, { recursive: true, force: true })
  }
  const write = (path: string, bytes: Buffer): void => {
    mkdirSync(dirname(join(first.folder, path)), { recursive: true })
    writeFileSync(join(first.folder, path), bytes)
  }
  const append = (paths: readonly string[], line: string): Promise<void> => {
    for (const path of paths) appendFileSync(join(first.folder, path), `\n${line}`)
    return first.scan(paths)
  }
  const count = notes.length + files.length
  try {
    for (const [n, bytes] of notes.entries()) write(pathOf(n), bytes)
    for (const [n, bytes] of files.entries()) write(`${n}.bin`, bytes)
    first.start()
    await poll('the first scan', 200, () => first.hasFiles(count))
  } catch (error) {
    await close()
    throw error
  }
  let missed = { paths: [] as string[], line: '' }

  return {
    pids: () => [first.pid, second.pid],
    join: () => {
      second.start()
      return poll('all files', 200, () => second.hasFiles(count))
    },
    edit: async (note, line) => {
      await Promise.all([
        append([pathOf(note)], line),
        poll('an edit', 1, () => second.hasLine(pathOf(note), line)),
      ])
    },
    editWhileAway: async (changed, line) => {
      await second.end('SIGTERM')
      missed = { paths: changed.map(pathOf), line }
      await append(missed.paths, line)
    },
    catchUp: async () => {
      second.start()
      for (const path of missed.paths)
        await poll('all edits', 10, () => second.hasLine(path, missed.line))
    },
    addFile: async (name, source) => {
      await copyFile(source, join(first.folder, name))
      await first.scan([name])
      await poll('the file', 10, () => existsSync(join(second.folder, name)))
    },
    removeFile: async (name) => {
      rmSync(join(first.folder, name))
      await first.scan([name])
      await poll('the file to go', 50, () => !existsSync(join(second.folder, name)))
    },
    close,
  }
}

function pathOf(note: number): string {
  return `Folder ${note % 40}/Note ${note}.md`
}
