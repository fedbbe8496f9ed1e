import { percentDecodedOrNull } from './utf8.ts'

/**
 * Keeps only plain recipients, subject and body of a `mailto:` URL. Other fields make some mail programs attach local files, and
 * a note is untrusted input. Other URLs are returned unchanged.
 */
export function withoutAttachments(address: string): string {
  if (!/^mailto:/i.test(address)) return address
  const [to = '', query = ''] = address.slice('mailto:'.length).split(/\?(.*)/s)
  const fields = query.split('&').flatMap((field) => {
    const [name = '', value = ''] = field.split(/=(.*)/s)
    if (/^(?:to|cc|bcc)$/i.test(name)) return [`${name}=${plainRecipients(value)}`]
    if (!/^(?:subject|body)$/i.test(name)) return []
    return [`${name}=${value.replace(/[,=\\]/g, encodeURIComponent)}`]
  })
  return `mailto:${plainRecipients(to)}${fields.length === 0 ? '' : `?${fields.join('&')}`}`
}

/** The addresses of an encoded list, without display names. One with other punctuation than the usual is left out. */
function plainRecipients(list: string): string {
  return (percentDecodedOrNull(list) ?? '')
    .split(/[,;]/)
    .map((recipient) => (/<([^<>]*)>\s*$/.exec(recipient)?.[1] ?? recipient).trim())
    .filter((recipient) => /^[\w.+'@~/&\u00a1-\uffff-]+$/.test(recipient))
    .map((recipient) => encodeURI(recipient).replaceAll('&', '%26'))
    .join(',')
}
