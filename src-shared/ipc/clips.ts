/** What the window, the command line and the device share of clipping a web page. */

/** Of a page's HTML, fetched or given. */
export const pageBytesMax = 16 * 1024 * 1024

/** In UTF-16 units. */
export const pageAddressLengthMax = 4096

/** An `http` or `https` address without a user name or password. */
export function isPageAddress(address: string): boolean {
  return (
    address.length <= pageAddressLengthMax && /^https?:\/\/[^\s/?#@]+([/?#].*)?$/i.test(address)
  )
}

/** People leave out `https://`. Null if it is no address of a page. */
export function typedPageAddress(typed: string): string | null {
  const text = typed.trim()
  const address = /^[^\s/:.]+\.[^\s/:]+(:\d+)?(\/|$)/.test(text) ? `https://${text}` : text
  return isPageAddress(address) ? address : null
}
