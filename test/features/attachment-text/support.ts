import { createHash } from 'node:crypto'
import { deflateSync } from 'node:zlib'
import type { RawPage } from '../../support/sample-pdfs.ts'

export const hashOf = (bytes: Uint8Array): string =>
  createHash('sha256').update(bytes).digest('hex')

/** A page that decompresses to `before`, so many bytes of `fill`, and `after`. */
export function bomb(bytes: number, fill = ' ', before = '', after = ''): RawPage {
  const content = Buffer.concat([
    Buffer.from(before),
    Buffer.alloc(bytes, fill),
    Buffer.from(after),
  ])
  return {
    stream: deflateSync(deflateSync(content)),
    entries: '/Filter [/FlateDecode /FlateDecode]',
  }
}

/** Draws each text at its place, in this order. */
export function positioned(
  texts: readonly (readonly [x: number, y: number, text: string])[],
): RawPage {
  const drawn = texts.map(([x, y, text]) => `BT /F1 11 Tf ${x} ${y} Td (${text}) Tj ET`)
  return { stream: Buffer.from(drawn.join('\n'), 'latin1') }
}
