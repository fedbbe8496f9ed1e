import { crc32, deflateSync } from 'node:zlib'

const sentence =
  'The starter should have **doubled** by morning, as [[Sourdough]] says, and smell *faintly* of apples; if it has not, wait another hour or two before you mix. '

function section(number: number): string {
  const list = '- [ ] Weigh the `flour`\n- Warm the water #kitchen\n'
  return `## Day ${number}\n\n${sentence.repeat(4)}\n\n${list}\n> See [the notes](https://example.org/${number}).\n\n${sentence.repeat(4)}\n\n`
}

/** Prose with headings, lists, quotes and links. A megabyte of it stays below the editor's limit of lines. */
export function proseOf(length: number): string {
  let text = ''
  for (let number = 1; text.length < length; number++) text += section(number)
  return `${text.slice(0, text.lastIndexOf('. ', length) + 2)}\n\nAt last `
}

export const pictureCount = 200

/** 200 pictures, 50 tables and 100 formulas. */
export function illustrated(): string {
  const table = `| Flour | Water | Notes |\n|---|--:|---|\n${'| Rye | 78 % | **dense**, keeps well |\n'.repeat(4)}\n`
  const formula = (at: number) => `$$\n\\int_0^{${at}} \\frac{x^2}{\\sqrt{1 + x}} \\, dx\n$$\n\n`
  return Array.from({ length: pictureCount }, (_, at) => {
    return `${sentence}\n\n![](${at}.png)\n\n${at % 4 === 0 ? table : ''}${at % 2 === 1 ? formula(at) : ''}`
  }).join('')
}

/** A grey PNG of 640 by 360 pixels, different for each number. */
export function picture(number: number): Buffer {
  const word = (value: number) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex')
  const chunk = (kind: string, ...data: Buffer[]) => {
    const body = Buffer.concat([Buffer.from(kind), ...data])
    return Buffer.concat([word(body.length - 4), body, word(crc32(body))])
  }
  const row = Buffer.concat([Buffer.alloc(1), Buffer.alloc(640, number)])
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', word(640), word(360), Buffer.from([8, 0, 0, 0, 0])),
    chunk('IDAT', deflateSync(Buffer.concat(Array(360).fill(row)))),
    chunk('IEND'),
  ])
}
