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

/** Empty if the value is missing or corrupt. */
export function storedArray(storage: Pick<Storage, 'getItem'>, key: string): readonly unknown[] {
  try {
    const items: unknown = JSON.parse(storage.getItem(key) ?? '[]')
    return Array.isArray(items) ? items : []
  } catch {
    return []
  }
}
