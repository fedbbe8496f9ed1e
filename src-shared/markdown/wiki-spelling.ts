/** The name without the characters that would end a wiki link or start its heading or label. */
export function wikiSpelling(name: string): string {
  return /[#|[\]]/.test(name) ? withSpaces(name, /[#|[\]]+/g) : name
}

export function withSpaces(name: string, marks: RegExp): string {
  return name.replace(marks, ' ').replace(/\s+/g, ' ').trim()
}

/** Keyboards and editors differ in the apostrophes and quotes that they type. The result has the same length. */
export function plainQuotes(text: string): string {
  return text.replace(/[‘’‚‛ʼ‹›]/g, "'").replace(/[“”„‟«»]/g, '"')
}
