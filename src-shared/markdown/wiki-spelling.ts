/** The name without the characters that would end a wiki link or start its heading or label. */
export function wikiSpelling(name: string): string {
  return /[#|[\]]/.test(name) ? withSpaces(name, /[#|[\]]+/g) : name
}

export function withSpaces(name: string, marks: RegExp): string {
  return name.replace(marks, ' ').replace(/\s+/g, ' ').trim()
}

const oddSpaces = /[\u00a0\u2000-\u200a\u202f\u3000]/g

/** Keyboards and editors differ in the apostrophes, quotes and spaces that they type. The result has the same length. */
export function plainSigns(text: string): string {
  return text
    .replace(/[‘’‚‛ʼ‹›]/g, "'")
    .replace(/[“”„‟«»]/g, '"')
    .replace(oddSpaces, ' ')
}

/** Whether the text has a space such as the no-break one, also percent-encoded. */
export function hasOddSpace(text: string): boolean {
  return text.search(oddSpaces) >= 0 || /%C2%A0|%E2%80%(?:8[\dA]|AF)|%E3%80%80|&nbsp;/i.test(text)
}
