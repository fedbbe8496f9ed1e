/**
 * Keeps only plain recipients, subject and body of a `mailto:` URL. Other fields make some mail programs attach local files, and
 * a note is untrusted input. Other URLs are returned unchanged.
 */
export function withoutAttachments(address: string): string {
  if (!/^mailto:/i.test(address)) return address
  const [to = '', query = ''] = address.slice('mailto:'.length).split(/\?(.*)/s)
  const fields = query.split('&').flatMap((field) => {
    const [name = '', value = ''] = field.split(/=(.*)/s)
    if (/^(?:to|cc|bcc)$/i.test(name)) return arePlain(value) ? [field] : []
    if (!/^(?:subject|body)$/i.test(name)) return []
    return [`${name}=${value.replace(/[,=\\]/g, encodeURIComponent)}`]
  })
  return `mailto:${arePlain(to) ? to : ''}${fields.length === 0 ? '' : `?${fields.join('&')}`}`
}

/** Letters, digits and the usual punctuation of addresses. Only "@", "+", spaces and non-ASCII letters may be escaped. */
function arePlain(recipients: string): boolean {
  return /^(?:[\w.+'@,;-]|%(?:40|2b|20|[89a-f][\da-f]))*$/i.test(recipients)
}
