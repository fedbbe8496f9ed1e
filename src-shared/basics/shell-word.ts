/** The text as one argument of a command that the user pastes into a terminal. `platform` is Node's name of the system. */
export function quoteForShell(text: string, platform: string): string {
  if (/^[\w@%+=:,./-]+$/.test(text)) return text
  const needsSingleQuotes = platform !== 'win32' && /["$`\\!]/.test(text)
  return needsSingleQuotes ? `'${text.replaceAll("'", `'\\''`)}'` : `"${text}"`
}
