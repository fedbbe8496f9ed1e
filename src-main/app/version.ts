/** Must equal the version in package.json; a test checks it. Sent to the other members in every hello. */
export const appVersion = '0.9.0'

/** Names `appVersion` in every response of the local API to a request with the token. */
export const versionHeader = 'quire-version'
