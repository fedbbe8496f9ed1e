/** The text as it stands between these quotes in an expression. */
export function escapeInQuotes(quote: string, text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll(quote, `\\${quote}`)
}
