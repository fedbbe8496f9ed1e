/** "AB:CD:…" in rows of eight bytes, which are easier to compare. */
export function fingerprintRows(fingerprint: string): readonly string[] {
  return fingerprint.replaceAll(':', ' ').match(/\w\w( \w\w){0,7}/g) ?? []
}
