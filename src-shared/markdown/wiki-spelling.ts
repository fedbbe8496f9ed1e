/** The name without the characters that would end a wiki link or start its heading or label. */
export function wikiSpelling(name: string): string {
  return /[#|[\]]/.test(name) ? withSpaces(name, /[#|[\]]+/g) : name
}

export function withSpaces(name: string, marks: RegExp): string {
  return name.replace(marks, ' ').replace(/\s+/g, ' ').trim()
}
