/** What is stored about a view goes by a hash, because its key holds a note's text. */

export function hashOf(key: string): number {
  let hash = 0
  for (let at = 0; at < key.length; at++) hash = (Math.imul(hash, 31) + key.charCodeAt(at)) | 0
  return hash
}

export function isPair(pair: unknown): pair is [hash: number, value: number] {
  return Array.isArray(pair) && pair.length === 2 && pair.every(Number.isFinite)
}
