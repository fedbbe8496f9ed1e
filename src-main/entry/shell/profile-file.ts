import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeJsonFile, encodeJsonFile, type JsonFile } from '../../storage/disk/json-file.ts'

/** A small file in Chromium's profile folder. Losing it does not affect any note. */
export class ProfileFile<Value extends object> {
  /** A later release wrote the file. It stays unchanged, and changes last until the app quits. */
  readonly isNewer: boolean
  readonly #file: JsonFile<Value>
  readonly #path: string
  #value: Value

  constructor(folder: string, file: JsonFile<Value>, defaults: Value) {
    this.#file = file
    this.#path = join(folder, file.path)
    const stored = decodeJsonFile(file, read(this.#path))
    this.#value = stored.ok ? stored.value : defaults
    this.isNewer = !stored.ok && stored.error.kind === 'newer'
  }

  get(): Value {
    return this.#value
  }

  /** A failed write (a full disk, for example) is not fatal: the change then lasts until the app quits. */
  change(part: Partial<Value>): void {
    this.#value = { ...this.#value, ...part }
    if (this.isNewer) return
    const fresh = `${this.#path}.new`
    try {
      writeFileSync(fresh, encodeJsonFile(this.#file, this.#value), { mode: 0o600 })
      renameSync(fresh, this.#path)
    } catch (error) {
      process.stderr.write(`Quire could not save its settings: ${String(error)}\n`)
    }
  }
}

function read(path: string): Uint8Array {
  try {
    return readFileSync(path)
  } catch {
    return new Uint8Array() // missing or unreadable: use the defaults
  }
}
