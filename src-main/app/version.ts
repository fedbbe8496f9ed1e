/** Must equal the version in package.json; a test checks it. Sent to the other members in every hello. */
export const appVersion = '0.9.0'

/** Names `appVersion` in every response of the local API to a request with the token. */
export const versionHeader = 'quire-version'

/** Compares versions such as "0.9.0" and "0.10.0" by their numbers. One that has none counts as the oldest. */
export function isOlderVersion(version: string, than: string): boolean {
  const ours = version.split('.').map((part) => Number.parseInt(part, 10) || 0)
  for (const [at, part] of than.split('.').entries()) {
    const difference = (ours[at] ?? 0) - Number.parseInt(part, 10)
    if (difference !== 0) return difference < 0
  }
  return false
}
