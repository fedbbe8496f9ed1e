import { jsonIn } from '../../src-shared/basics/json.ts'

/** False if the storage is full. An error thrown inside the editor's update would drop the key that was typed. */
export function tryToStore(storage: Pick<Storage, 'setItem'>, key: string, value: string): boolean {
  try {
    storage.setItem(key, value)
    return true
  } catch (error) {
    if (error instanceof DOMException && error.name === 'QuotaExceededError') return false
    throw error
  }
}

/** Null if the text is missing or corrupt. */
export function parseJson(text: string | null): unknown {
  return jsonIn(text ?? 'null') ?? null
}

/** Empty for anything but an object. */
export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

/** Empty if the value is missing or corrupt. */
export function storedArray(storage: Pick<Storage, 'getItem'>, key: string): readonly unknown[] {
  const items = parseJson(storage.getItem(key))
  return Array.isArray(items) ? items : []
}
