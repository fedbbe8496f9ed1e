export const noteId = (n: number) => n.toString(16).padStart(32, '0')
export const noteIds = (count: number) => Array.from({ length: count }, (_, n) => noteId(n))
export const time = (ms: number) => new Date(Date.UTC(2030, 0, 1) + ms).toISOString()
