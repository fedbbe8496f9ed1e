const passed: ReadonlySet<string> = new Set(['to', 'cc', 'bcc', 'subject', 'body'])

/**
 * Keeps only recipients, subject and body of a `mailto:` URL. Other fields make some mail programs attach local files, and a note
 * is untrusted input. Other URLs are returned unchanged.
 */
export function withoutAttachments(address: string): string {
  const mark = address.indexOf('?')
  if (mark === -1 || !/^mailto:/i.test(address)) return address
  const fields = address
    .slice(mark + 1)
    .split('&')
    .filter((field) => passed.has((field.split('=')[0] ?? '').toLowerCase()))
  return address.slice(0, mark) + (fields.length === 0 ? '' : `?${fields.join('&')}`)
}
