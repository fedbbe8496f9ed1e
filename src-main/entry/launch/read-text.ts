import { readFileSync } from 'node:fs'

/** Null if the file is missing or unreadable. */
export function readText(path: string): string | null {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return null
  }
}
