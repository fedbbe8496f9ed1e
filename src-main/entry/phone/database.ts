import { DiskFailed } from '../../storage/disk/disk.ts'
import { NewerFile } from '../../storage/disk/json-file.ts'

/** Of the layout in docs/formats.md. */
const databaseVersion = 1

/** A database that finishes nothing for so long counts as lost. Time in which the phone sleeps counts for little. */
const stalledMsMax = 30_000
const stallChecks = 6

export interface Stores {
  /** `[directory, name]` to an `Entry`. A directory's name ends in `/`. */
  readonly entries: IDBObjectStore
  /** `[Entry.id, number]` to the bytes of that block. What is absent reads as zeros. */
  readonly blocks: IDBObjectStore
}

/** One IndexedDB database, which is opened at its first use. */
export class Database {
  readonly #name: string
  readonly #lost: (reason: string) => void
  readonly #stalledMs: number
  #opening: Promise<IDBDatabase> | null = null
  #unfinished = 0
  #watch: ReturnType<typeof setInterval> | undefined

  /** `lost`: the connection has failed for good, and only another worker can go on. */
  constructor(name: string, lost: (reason: string) => void, stalledMs = stalledMsMax) {
    this.#stalledMs = stalledMs
    this.#name = name
    this.#lost = lost
  }

  /**
   * Runs `work` as one transaction, and resolves when that is durable [V15]. `work` may await only its own requests. Rejects with
   * `DiskFailed`, and has then changed nothing.
   */
  async transact<T>(
    file: string,
    mode: IDBTransactionMode,
    work: (stores: Stores) => Promise<T>,
  ): Promise<T> {
    if (this.#unfinished++ === 0) this.#watchAnew()
    try {
      return await this.#transact(file, mode, work)
    } finally {
      this.#unfinished--
      this.#watchAnew()
    }
  }

  /** After a suspension, Safari may neither finish nor fail a transaction. */
  #watchAnew(): void {
    clearInterval(this.#watch)
    if (this.#unfinished === 0) return
    let checks = 0
    this.#watch = setInterval(() => {
      if (++checks === stallChecks) this.#lost(`${this.#name}: it does not respond`)
    }, this.#stalledMs / stallChecks)
  }

  async #transact<T>(
    file: string,
    mode: IDBTransactionMode,
    work: (stores: Stores) => Promise<T>,
  ): Promise<T> {
    this.#opening ??= this.#open()
    const database = await this.#opening
    try {
      return await runTransaction(
        database.transaction(['entries', 'blocks'], mode, { durability: 'strict' }),
        work,
      )
    } catch (cause) {
      if (cause instanceof DiskFailed) throw cause
      const failure = failureOf(file, cause)
      if (failure.failure === 'broken') this.#lost(failure.message)
      throw failure
    }
  }

  async #open(): Promise<IDBDatabase> {
    try {
      const request = indexedDB.open(this.#name, databaseVersion)
      request.onupgradeneeded = () => {
        request.result.createObjectStore('entries')
        request.result.createObjectStore('blocks')
      }
      const database = await resultOf(request)
      database.onclose = () => this.#lost(`${this.#name}: the browser has closed it`)
      database.onversionchange = () => {
        database.close()
        this.#lost(`${this.#name}: it is being deleted or updated`)
      }
      return database
    } catch (cause) {
      this.#opening = null
      if ((cause as Error).name !== 'VersionError') throw failureOf(this.#name, cause)
      const found = (await indexedDB.databases()).find(({ name }) => name === this.#name)
      throw new NewerFile({ file: this.#name, version: found?.version ?? databaseVersion + 1 })
    }
  }
}

export function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}

function runTransaction<T>(
  transaction: IDBTransaction,
  work: (stores: Stores) => Promise<T>,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const working = work({
      entries: transaction.objectStore('entries'),
      blocks: transaction.objectStore('blocks'),
    })
    transaction.oncomplete = () => resolve(working)
    transaction.onabort = () => reject(transaction.error ?? new Error('it was aborted'))
    working.catch((cause: unknown) => {
      reject(transaction.error ?? cause)
      try {
        transaction.abort()
      } catch {
        // It has ended already.
      }
    })
  })
}

function failureOf(file: string, cause: unknown): DiskFailed {
  const isFull = (cause as Error | null)?.name === 'QuotaExceededError'
  return new DiskFailed(isFull ? 'full' : 'broken', file, String(cause))
}
