/** Makes the pictures of `sample-pictures.ts`, with Chromium, a Chinese font and ImageMagick. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { findChromium } from '../../e2e/support/chromium.ts'

const grass = Array.from({ length: 900 }, (_, at) => {
  const x = (at * 97) % 240
  const y = 40 + ((at * at * 31) % 130)
  const bend = ((at * 13) % 21) - 10
  return `<path d="M${x} ${y}q0 -12 ${bend} -24" fill="none" stroke="hsl(95 60% ${10 + ((at * 7) % 55)}%)"/>`
})

const pictures = {
  'receipt.png': '<p>Harbor Bakery<br>Two loaves of rye bread<br>Thank you for coming',
  'sideways.jpg': '<p style="writing-mode:sideways-lr">Die Fähre<br>nach Norden',
  'chinese.png': '<p style="background:#222;color:#ddd">请在星期四之前归还梯子',
  'meadow.jpg': `<svg width="240" height="160" style="display:block;background:#583">${grass.join('')}</svg>`,
}

const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
const page = await browser.newPage()
for (const [name, html] of Object.entries(pictures)) {
  const style = 'main{width:fit-content;font:18px/1.5 sans-serif}p{margin:0;padding:12px}'
  await page.setContent(`<style>${style}</style><main>${html}</main>`)
  const type = name.endsWith('.png') ? 'png' : 'jpeg'
  writeFileSync(join(import.meta.dirname, name), await page.locator('main').screenshot({ type }))
}
await browser.close()

const frames = '-colorspace Gray ( +clone -colorspace sRGB -fill red -colorize 100 )'.split(' ')
execFileSync('convert', ['receipt.png', ...frames, 'animated.webp'], { cwd: import.meta.dirname })

const gif = '-size 64x48 -delay 20 xc:red xc:blue -loop 0 -set comment SECRETcomment signed.gif'
for (const options of [gif, '-size 64x48 xc:red signed.avif'])
  execFileSync('convert', options.split(' '), { cwd: import.meta.dirname })
// ImageMagick writes no XMP data into an AVIF file, so its box is added here.
const xmpBox = Buffer.from('0000003d75756964be7acfcb97a942e89c71999491e3afac', 'hex')
const xmp = Buffer.from('<dc:creator>SECRETauthor</dc:creator>')
appendFileSync(join(import.meta.dirname, 'signed.avif'), Buffer.concat([xmpBox, xmp]))
