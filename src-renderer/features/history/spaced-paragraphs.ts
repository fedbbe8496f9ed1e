/**
 * The comparison makes one part of two changes that have only an empty line between them. A space on that line keeps them apart, so
 * each paragraph can be restored by itself.
 */
export function withSpacedParagraphs(text: string): string {
  return text.replace(/(?<=^|\n)(?= *(?:\n|$))/g, ' ')
}

export function withoutSpacedParagraphs(text: string): string {
  return text.replace(/(?<=^|\n) (?= *(?:\n|$))/g, '')
}
