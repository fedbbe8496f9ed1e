/**
 * The page that a phone opens from the QR code, and the root certificate. Both come over plain HTTP, so anybody on the network may
 * have changed them. That is why the page shows no fingerprint: only the phone's settings and the host's screen can be compared.
 */
import { createHash } from 'node:crypto'
import { html, raw } from 'hono/html'
import { chooseLanguage, type Language, loadCatalog } from '../../../src-shared/i18n/languages.ts'
import { msg } from '../../../src-shared/i18n/translate.ts'
import { guides, profilePath, rootPath } from './phone-setup-guides.ts'

export interface Setup {
  readonly rootDer: Uint8Array
  readonly name: string
  readonly appUrl: string
  readonly addressUrls: readonly string[]
}

const style = `
:root { color-scheme: light dark; --paper: #fffefb; --card: #faf8f4; --line: #e6e1d7; --ink: #23211d; --soft: #56524a; --accent: #276a58; --on-accent: #fff; --wash: #fdf3dc }
@media (prefers-color-scheme: dark) {
  :root { --paper: #1c1b19; --card: #252421; --line: #3a3833; --ink: #ebe7df; --soft: #bab4a8; --accent: #7cc3ab; --on-accent: #10201a; --wash: #3a2f1a }
}
body { max-width: 34rem; margin: 0 auto; padding: 24px 16px 40px; background: var(--paper); color: var(--soft); font: 16px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1, h2, summary { margin: 0; color: var(--ink); font-size: 1rem; font-weight: 650 }
h1 { font-size: 1.5rem }
p { margin: 4px 0 12px }
details { margin: 12px 0; padding: 0 14px; border: 1px solid var(--line); border-radius: 11px; background: var(--card) }
summary { padding: 12px 0 }
ol { margin: 0; padding: 0 0 0 24px }
li { margin-bottom: 20px }
li::marker { color: var(--accent); font-weight: 650 }
a { display: block; padding: 10px 0; color: var(--accent) }
.button { padding: 12px; border-radius: 8px; background: var(--accent); color: var(--on-accent); font-weight: 600; text-align: center; text-decoration: none }
.caution { padding: 10px 12px; border-radius: 8px; background: var(--wash); color: var(--ink) }
`
const styleHash = createHash('sha256').update(style).digest('base64')

const commonHeaders = {
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'content-security-policy': `default-src 'none'; style-src 'sha256-${styleHash}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`,
}

/** Null: the request is for none of them. */
export async function setupResponse(request: Request, setup: Setup): Promise<Response | null> {
  if (request.method !== 'GET' && request.method !== 'HEAD') return null
  const { pathname } = new URL(request.url)
  const headersOf = (type: string) => ({ ...commonHeaders, 'content-type': type })
  if (pathname === profilePath) {
    const headers = headersOf('application/x-apple-aspen-config')
    return new Response(appleProfile(setup.rootDer, setup.name), { headers })
  }
  if (pathname === rootPath) {
    // Android installs only a file that was saved.
    const headers = {
      ...headersOf('application/x-x509-ca-cert'),
      'content-disposition': 'attachment',
    }
    return new Response(Uint8Array.from(setup.rootDer), { headers })
  }
  if (pathname !== '/setup') return null
  const agent = request.headers.get('user-agent') ?? ''
  const headers = headersOf('text/html; charset=utf-8')
  return new Response(await pageOf(setup, languageOf(request), agent), { headers })
}

/** The phone's language, which need not be that of this process. */
export function languageOf(request: Request): Language {
  const preferred = request.headers.get('accept-language')?.split(',') ?? []
  const tags = preferred.map((each) => each.replace(/;.*/, '').trim())
  return chooseLanguage(null, tags)
}

async function pageOf(setup: Setup, language: Language, agent: string): Promise<string> {
  // Not `t`, which speaks the language of this process.
  const catalog = await loadCatalog(language)
  const text = (english: string) => catalog[english] || english
  const step = (title: string, body: string, more: unknown = '') =>
    html`<li><h2>${text(title)}</h2><p>${text(body)}</p>${more}</li>`
  const button = (href: string, label: string) =>
    html`<a class="button" href="${href}">${text(label)}</a>`
  const caution = msg(
    'Compare every character with the fingerprint in Quire on your computer. This page can’t vouch for the certificate. If they differ, remove it and stop.',
  )
  const pair = msg(
    'Open Quire from the home screen. On your computer, confirm that the fingerprints match, and enter the code that it then shows.',
  )
  const sections = guides.map(
    (guide) => html`<details name="guide" ${guide.agents.test(agent) ? 'open' : ''}>
      <summary>${text(guide.title)}</summary>
      <ol>
        ${step(msg('Download the certificate'), guide.download, button(guide.path, msg('Download')))}
        ${guide.install === null ? '' : step(msg('Install it'), guide.install)}
        ${step(msg('Compare its fingerprint'), guide.compare, html`<p class="caution">${text(caution)}</p>`)}
        ${guide.trust === null ? '' : step(msg('Install and trust it'), guide.trust)}
        ${step(msg('Add Quire to the home screen'), guide.add, button(setup.appUrl, msg('Open Quire')))}
        ${step(msg('Pair'), pair)}
      </ol>
    </details>`,
  )
  const title = text(msg('Set up Quire on this phone'))
  const page = await html`<!doctype html>
    <html lang="${language}">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>${title}</title>
      <style>${raw(style)}</style>
      <main>
        <h1>${title}</h1>
        <p>${text(msg('To work offline, Quire needs this phone to trust a certificate from your computer. It is valid only for that computer’s name and for private network addresses, not for websites.'))}</p>
        <p>${text(msg('The phone’s settings list it as:'))} <b>Quire ${setup.name}</b></p>
        ${sections}
        <details>
          <summary>${text(msg('If Quire doesn’t open'))}</summary>
          <p>${text(msg('A warning about the connection means that the certificate isn’t trusted yet. Don’t skip it: go back to the steps above.'))}</p>
          <p>${text(msg('If the server isn’t found, turn off any VPN or ad blocker, or open Quire by an address below. Then have your router always give the computer that address.'))}</p>
          ${setup.addressUrls.map((url) => html`<a href="${url}">${url}</a>`)}
        </details>
      </main>
    </html>`
  return page.toString()
}

/**
 * The root as a configuration profile, with nothing else in it. Some versions of Safari save a bare certificate as a file, and
 * never offer to install it. `name` is a host name, so it needs no escaping.
 */
function appleProfile(rootDer: Uint8Array, name: string): string {
  const payload = (type: string, identifier: string): string => `
    <key>PayloadType</key><string>${type}</string>
    <key>PayloadVersion</key><integer>1</integer>
    <key>PayloadDisplayName</key><string>Quire ${name}</string>
    <key>PayloadIdentifier</key><string>${identifier}</string>
    <key>PayloadUUID</key><string>${uuidOf(rootDer, type)}</string>`
  // A later root of this device has the same identifier, and so replaces this one.
  const identifier = `app.quire.${name}`
  return `<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0"><dict>${payload('Configuration', identifier)}
  <key>PayloadContent</key><array><dict>${payload('com.apple.security.root', `${identifier}.root`)}
    <key>PayloadContent</key><data>${rootDer.toBase64()}</data>
  </dict></array>
</dict></plist>
`
}

function uuidOf(rootDer: Uint8Array, type: string): string {
  const hash = createHash('sha256').update(rootDer).update(type).digest('hex')
  return hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
}
