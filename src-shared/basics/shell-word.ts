/** Commands that the user pastes into a terminal: a POSIX shell, or on Windows PowerShell. `platform` is Node's name of the system. */

/** The text as one argument of a program. */
export function quoteForShell(text: string, platform: string): string {
  if (platform === 'win32') return powerShellArgument(text)
  if (/^[\w@%+=:,./-]+$/.test(text)) return text
  return /["$`\\!]/.test(text) ? `'${text.replaceAll("'", `'\\''`)}'` : `"${text}"`
}

/** The text as the first word of a command. */
export function quoteProgram(path: string, platform: string): string {
  const word = quoteForShell(path, platform)
  // PowerShell would only print a string.
  return platform === 'win32' && word !== path ? `& ${word}` : word
}

/**
 * Before version 7.3, PowerShell hands a program its arguments without escaping them (about_Parsing, "Passing arguments that contain
 * quote characters"). No one spelling of such an argument suits both, so the line chooses.
 */
function powerShellArgument(text: string): string {
  const isGarbled = text === '' || text.includes('"') || (/\s/.test(text) && text.endsWith('\\'))
  if (!isGarbled) return powerShellString(text)
  // As the C runtime reads it. With \" in place of "", PowerShell 5.1 would take a later space for unquoted, and quote again.
  const escaped = `"${text.replace(/(\\*)("|$)/g, '$1$1$2$2')}"`
  const isEscaping = "$PSNativeCommandArgumentPassing -in 'Standard', 'Windows'"
  return `$(if (${isEscaping}) { ${literal(text)} } else { ${literal(escaped)} })`
}

/** Double quotes where they do, because cmd.exe reads them too. A bare word may be a number, a list, or split after `-a`. */
function powerShellString(text: string): string {
  if (/^(--)?[a-z][\w=./-]*$/i.test(text)) return text
  return /[$`“”„]/.test(text) ? literal(text) : `"${text}"`
}

/** PowerShell takes curly quotes for straight ones. */
function literal(text: string): string {
  return `'${text.replace(/['‘’‚‛]/g, '$&$&')}'`
}
