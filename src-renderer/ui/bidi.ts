const bidiControls = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu

/**
 * Replaces bidirectional control characters in untrusted text with a visible sign, so that "invoice\u202Efdp.exe" cannot appear
 * as another name.
 */
export function escapeBidi(text: string): string {
  return text.replace(bidiControls, '•')
}
