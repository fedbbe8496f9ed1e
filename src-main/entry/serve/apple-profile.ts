import { createHash } from 'node:crypto'

/**
 * The root as a configuration profile, with nothing else in it. Some versions of Safari save a bare certificate as a file, and
 * never offer to install it. `name` is a host name, so it needs no escaping.
 */
export function appleProfile(rootDer: Uint8Array, name: string): string {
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
    <key>PayloadContent</key><data>${Buffer.from(rootDer).toString('base64')}</data>
  </dict></array>
</dict></plist>
`
}

function uuidOf(rootDer: Uint8Array, type: string): string {
  const hash = createHash('sha256').update(rootDer).update(type).digest('hex')
  return hash.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
}
