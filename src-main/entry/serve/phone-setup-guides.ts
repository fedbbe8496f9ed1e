/** The steps of the setup page that differ between phones. */
import { msg } from '../../../src-shared/i18n/translate.ts'

export const rootPath = '/setup/quire-root.crt'
export const profilePath = '/setup/quire-root.mobileconfig'

interface Guide {
  readonly title: string
  /** The guide is unfolded for these user agents. */
  readonly agents: RegExp
  /** The root, in the form that this system installs. */
  readonly path: string
  readonly download: string
  /** Android shows a fingerprint only after installing. */
  readonly install: string | null
  readonly compare: string
  readonly trust: string | null
  readonly add: string
}

export const guides: readonly Guide[] = [
  {
    title: msg('iPhone or iPad'),
    // An iPad calls itself a Mac.
    agents: /iPhone|iPad|Macintosh/,
    path: profilePath,
    download: msg('Use Safari, and tap Allow.'),
    install: null,
    compare: msg(
      'Open Settings → Profile Downloaded → More Details. It must hold one certificate and nothing else. Tap it, and scroll down to SHA-256.',
    ),
    trust: msg(
      'Go back and tap Install. Then open Settings → General → About → Certificate Trust Settings, and turn on Quire.',
    ),
    add: msg(
      'Open Quire, then tap Share → Add to Home Screen. Do this before pairing: the app doesn’t share Safari’s storage.',
    ),
  },
  {
    title: msg('Android'),
    agents: /Android/,
    path: rootPath,
    download: msg('Use Chrome, and keep the file if it asks. Opening the file doesn’t install it.'),
    install: msg(
      'In Settings, search for “CA certificate”. Tap Install anyway, and choose the downloaded file.',
    ),
    compare: msg(
      'In Settings, search for “Trusted credentials” or “Security certificates”. Under User, tap the new certificate and scroll down to SHA-256.',
    ),
    trust: null,
    add: msg('Open Quire, then choose Add to Home screen in Chrome’s menu.'),
  },
]
