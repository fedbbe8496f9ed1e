import { withoutAttachments } from '../../src-shared/basics/mail-address.ts'
import { percentDecodedOrNull } from '../../src-shared/basics/utf8.ts'

const schemes = new Set(['https:', 'http:', 'mailto:'])
const addressLengthMax = 2_048

/** Parses an address that is safe to open: only with an explicit https, http or mailto scheme. */
export function safeLink(address: string): URL | null {
  if (address.length > addressLengthMax || !URL.canParse(address)) return null
  const url = new URL(withoutAttachments(new URL(address).href))
  if (!schemes.has(url.protocol)) return null
  // A user name before the host is a phishing trick: it looks like the host.
  if (url.protocol !== 'mailto:' && (url.username !== '' || url.password !== '')) return null
  return url
}

/** The host or mail recipient, which the confirmation dialog shows prominently. */
export function destination(url: URL): string {
  return url.protocol === 'mailto:'
    ? (percentDecodedOrNull(url.pathname) ?? url.pathname)
    : url.host
}
