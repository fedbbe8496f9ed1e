/** The page's CSP nonce, which the style sheets of editors need. Browsers expose it only through the `nonce` property. */
export function nonceOfPage(): string {
  return document.querySelector<HTMLElement>('meta[property="csp-nonce"]')?.nonce ?? ''
}
